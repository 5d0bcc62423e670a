// Takes docs/images/live-page.png in the middle of a runbook drill.
//   node scripts/record-live-page.ts      (needs etcd, and Chromium on PATH)
import { rmSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { execa } from "execa";
import { findChromium, openChromium } from "../test/browser/support/chromium.ts";
import { createWorkplace, OPERATOR, ROOT } from "./samples/workplace.ts";

const RUNBOOK = `# etcd is out of space

## Read the alarm

~~~sh
etcdctl alarm list
~~~

## Defragment the members

~~~sh
etcdctl defrag --cluster
~~~

## Clear the alarm

~~~sh
etcdctl alarm disarm
~~~
`;
const PLAYBOOK = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: out-of-space, title: etcd runs out of space }
spec:
  objectives: [{ id: writes-back, rto: 10m }]
  method:
    - { name: Fill etcd, drill: etcd-nospace }
    - { name: Follow the runbook, runbook: runbook.md, on: runner, limit: 10m }
`;
/** The time that a person takes for each answer, so that the clocks have something to show. */
const ANSWER_MS = 3_000;

const chromium = findChromium();
if (chromium === null) throw new Error("Chromium is not on PATH. Install it.");
const { dir, env, run, write } = createWorkplace("live-page");
write("runbook.md", RUNBOOK);
write("playbook.yaml", PLAYBOOK);
run("firedrill up --name lab --quota 16MiB");
const args = ["run", "--target", "local:lab", "--web", "--operator", OPERATOR, "playbook.yaml"];
const runner = execa(join(dir, "bin/firedrill"), args, { cwd: dir, env, all: true, reject: false });

async function readControlLink(): Promise<string> {
  for await (const line of createInterface({ input: runner.all })) {
    const [link] = /http:\/\/127\.0\.0\.1:\S+/.exec(line) ?? [];
    if (link !== undefined) return link;
  }
  throw new Error(`The run ended without a link.\n${(await runner).all}`);
}

try {
  const link = await readControlLink();
  runner.all.resume();
  await using browser = await openChromium(chromium);
  const page = await browser.newPage({ viewport: { width: 1280, height: 760 } });
  await page.goto(link);
  for (const name of ["We noticed it", "We have decided", "Done"]) {
    const button = page.getByRole("button", { name, exact: true });
    await button.waitFor({ timeout: 120_000 });
    await page.waitForTimeout(ANSWER_MS);
    await button.click();
  }
  await page.getByText("Step 2 of 3").first().waitFor();
  await page.waitForTimeout(ANSWER_MS);
  await page.screenshot({ path: join(ROOT, "docs/images/live-page.png") });
} finally {
  runner.kill("SIGINT");
  await runner;
  run("firedrill down lab");
  rmSync(dir, { recursive: true });
}
