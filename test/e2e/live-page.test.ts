// The live page in Chromium, on real etcd.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { axeViolations } from "../browser/support/chromium.ts";
import { inChromium } from "../browser/support/pages.ts";
import { createReader } from "../support/reader.ts";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { eventsOfType, processesNaming, tempCli } from "./support/cli.ts";
import { readLinks } from "./support/live-page.ts";

const CALL = { width: 1280, height: 720 };
const MARKUP = "<img src=x onerror=alert(1)>";
const RUNBOOK = `# A frozen member

## Find the member

Look for a process in state T, such as \`${MARKUP}\`.

\`\`\`sh
ps -C etcd -o pid,state,args | grep ' T '
\`\`\`

## Tell the team

Write in the channel.

## Wake it

Send it SIGCONT.
`;

const cli = tempCli();
const playbook = (name: string, next: string, more = ""): string =>
  cli.file(
    `${name}.yaml`,
    withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ${name}, title: A follower freezes }
spec:
  objectives: [{ id: writes-back, rto: 2m }]
  probes: { writes: { type: etcd-write, ${WIDE_PROBE} } }
  baseline: 1s
  guards: { maxDuration: 10m }
  steadyState: [{ etcd-healthy: {}, within: 30s }]
  method: [{ name: Freeze a follower, drill: etcd-member-pause, with: { member: follower }, ${more} }, { name: Next, ${next} }]
  after: { recoveredFor: 1s, soak: 0s }
`),
  );
const [short, long] = [playbook("short", "hold: 1s"), playbook("long", "hold: 3m", "deadline: 8m")];
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const see = (page: Page, text: string | RegExp) =>
  page.getByText(text).first().waitFor({ timeout: 60_000 });

beforeAll(async () => expect(await cli.run(["up", "--name", "lab"])).toMatchObject({ code: 0 }));
afterAll(() => cli[Symbol.asyncDispose]());

test("a run needs no open page", async () => {
  const output = await createReader(cli).runLine("docs/guides/live-page.md", "--web", {
    values: { "etcd/leader-crash": short },
  });
  expect(output).toContain("To watch only: http://127.0.0.1:");
});

inChromium((tab) => {
  test("people take a blind exercise from the first question to its report", async () => {
    cli.file("frozen.md", RUNBOOK);
    const plan = join(cli.dir, "exercise.json");
    const drills = [short, playbook("thaw", "runbook: frozen.md, limit: 3m")];
    expect(
      await cli.run(["plan", "--target", "local:lab", "--out", plan, ...drills]),
    ).toMatchObject({ code: 0 });
    const runner = cli.start(["run", "--plan", plan, "--step", "--web", "--blind"]);
    const { control, watch } = await readLinks(runner);
    await using leader = await tab.open(control, CALL);
    await using watcher = await tab.open("about:blank", CALL);
    const { page } = leader;
    let received = "";
    watcher.page.on("websocket", (socket) =>
      socket.on("framereceived", ({ payload }) => (received += payload.toString())),
    );
    await watcher.page.goto(watch);
    await button(page, "Skip").dblclick({ delay: 500 });
    await see(page, "Start drill 2");
    await button(page, "Go").click();
    await page.getByLabel("Your name").fill("<b>Ana");
    await page.getByLabel("Note").fill(MARKUP);
    await see(page, "Have you noticed");
    expect(await page.evaluate("document.activeElement.value")).toBe(MARKUP);
    await button(page, "Add decision").press("Enter");
    await see(watcher.page, `<b>Ana ${MARKUP}`);
    await button(page, "We noticed it").click();
    await see(watcher.page, "Have you decided");
    expect(await watcher.page.getByRole("button").count()).toBe(0);
    expect(received).not.toContain("Find the member");
    const key = await page.locator("[data-key]").getAttribute("data-key");
    const answer = async (): Promise<number> => {
      const body = JSON.stringify({ action: "done", key });
      return (
        await fetch(`${control}act`, {
          method: "POST",
          headers: { origin: new URL(control).origin },
          body,
        })
      ).status;
    };
    expect(new Set(await Promise.all([answer(), answer()]))).toEqual(new Set([200, 409]));
    await see(page, "Step 1 of 3");
    expect(await answer()).toBe(409);

    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await button(page, "Copy").click();
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme });
      expect(await axeViolations(page)).toEqual([]);
    }
    for (const source of ["navigator.clipboard.readText()", "getSelection().toString()"])
      expect(await page.evaluate(source)).toBe("ps -C etcd -o pid,state,args | grep ' T '");
    expect(await page.locator("img").count()).toBe(0);
    await button(page, "Done").click();
    await see(page, "Step 2 of 3");
    await page.locator("#step [data-answer=skipped]:enabled").waitFor();
    for (const pressed of ["Tab", "Tab", "Enter"]) await page.keyboard.press(pressed);
    await see(page, "Step 3 of 3");
    expect(received).not.toMatch(/freeze|follower|frozen|thaw|member-pause|\bm[123]\b/);
    await page.getByLabel("Note").fill("Woke them all");
    for (const pid of processesNaming(cli.home)) process.kill(pid, "SIGCONT");
    await button(page, "Did something else").click();
    await see(page, "Would step 3 have worked as written?");
    await page.getByText("Correct this answer").first().click();
    await button(page, "Skip").click();
    await see(watcher.page, "correction to step 1: skipped");
    expect(await axeViolations(page)).toEqual([]);
    await button(page, "It would not have worked").click();

    expect((await runner.ended).code).toBe(1);
    const answers = eventsOfType(cli.newestRun(), "runbook.answered").map(
      ({ data }) => data.note ?? data.answer,
    );
    expect(answers).toEqual(["done", "done", "done", "skipped", "Woke them all"]);
    expect(eventsOfType(cli.newestRun(), "runbook.ended")[0]?.data.netFired).toBe(false);
    await watcher.page.locator(".verdict .word").waitFor();
    await page.locator("a[href^='../']").first().dispatchEvent("click");
    await page.locator("#evidence").waitFor();
    await page.goBack();
    await page.locator("a[href^='../']").first().waitFor({ state: "attached" });
    expect([await axeViolations(page), leader.said]).toEqual([[], []]);
    const files = readdirSync(cli.reports, { recursive: true, encoding: "utf8" }).filter((name) =>
      /\.(jsonl?|html|md)$/.test(name),
    );
    const stored = files.map((name) => readFileSync(join(cli.reports, name), "utf8")).join("");
    for (const link of [control, watch]) expect(stored).not.toContain(link.split("/")[3]);
  });

  test("Stop undoes the fault and ends a list of runs, in Chinese", async () => {
    const runner = cli.start([
      "run",
      "--target",
      "local:lab",
      "--web",
      "--lang",
      "zh-CN",
      short,
      long,
      playbook("last", "hold: 1s"),
    ]);
    await using opened = await tab.open((await readLinks(runner)).control, CALL);
    const { page } = opened;
    await see(page, "3 min");
    await see(page, /故障中.*Freeze a follower/);
    await page.locator("#text").fill("客户来电");
    await button(page, "添加备注").click();
    await page.locator("#notes p").waitFor();
    expect(await axeViolations(page)).toEqual([]);
    await button(page, "停止并回滚").click();
    expect((await runner.ended).code).toBe(130);
    expect(cli.record()).toMatchObject({
      aborted: { by: "stop" },
      leftBroken: false,
      run: { playbook: { name: "long" } },
    });
    await page.getByRole("link").nth(1).click();
    await page.locator(".verdict .word", { hasText: "已中止" }).waitFor();
  });

  test("a killed runner shows as a lost connection", async () => {
    const runner = cli.start(["run", "--target", "local:lab", "--web", long]);
    await using opened = await tab.open((await readLinks(runner)).control, CALL);
    await see(opened.page, "Broken since");
    runner.child.kill("SIGKILL");
    await see(opened.page, "Connection lost");
    await button(opened.page, "Stop and undo").click();
    await see(opened.page, "Firedrill did not answer");
    expect(await cli.run(["recover"])).toMatchObject({ code: 0 });
  });
});
