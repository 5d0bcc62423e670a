// People follow a runbook on real etcd: at the runner's terminal, and from others.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { basename, join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from "vitest";
import { shellWords } from "../../src/util/shell-words.ts";
import { createReader } from "../support/reader.ts";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { eventsOfType, packageDir, pause, tempCli } from "./support/cli.ts";

const cli = tempCli();
const PATIENT = { timeout: 90_000 };
const SPOILERS = /walrus|etcd-member-crash|\bm[123]\b/i;
const COMMAND = `cat <<EOF\n${"x".repeat(300)}\nEOF`;
cli.file(
  "book.md",
  ["Look", "Write", "Check", "Tell"]
    .map((title, n) => `## ${n + 1}. ${title}\n\n\`\`\`sh\n${COMMAND}\n\`\`\`\n`)
    .join("\n"),
);
const playbook = cli.file(
  "walrus.yaml",
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: walrus, title: The walrus dies }
spec:
  baseline: 500ms
  probes: { write: { type: etcd-write, ${WIDE_PROBE} } }
  after: { recoveredFor: 1s, soak: 0s }
  method:
    - { name: Kill the walrus, drill: etcd-member-crash, with: { member: follower } }
    - { name: Revive the walrus, runbook: book.md, on: runner, limit: 4m }
`),
);
beforeAll(async () => {
  await cli.run(["up", "--name", "lab"]);
});
afterEach(async ({ task }) => {
  if (task.result?.state === "fail")
    for (const args of [["stop", "--wait"], ["recover"]]) await cli.run(args);
});
afterAll(() => cli[Symbol.asyncDispose]());

test("other terminals answer a blind run, and one of two simultaneous answers counts", async () => {
  const reader = createReader(cli);
  const { shell } = reader;
  expect(await shell("firedrill run --blind etcd/leader-crash", { code: 2 })).toContain(
    "--blind needs a playbook with a manual runbook",
  );
  const { child, output, ended } = cli.start(["run", "--blind", "--target", "local:lab", playbook]);
  await expect.poll(output, PATIENT).toContain("firedrill answer noticed");
  expect(output()).not.toMatch(/book\.md|Look/);
  expect(await shell("firedrill answer step 1 done", { code: 5 })).toContain(
    "answer the current question: firedrill answer noticed",
  );
  const [replies, status] = (
    await reader.runBlock("docs/guides/runbooks.md", "firedrill answer noticed")
  ).split(/^local:lab/m);
  expect(status).toMatch(/book\.md: step 2\n {2}The safety net \(automatic undo\) fires in/);
  const both = await Promise.all(
    ["ann", "bob"].map((by) => cli.run(["answer", "step", "2", "done", "--json", "--by", by])),
  );
  const winner = eventsOfType(cli.newestRun(), "runbook.answered").at(-1)?.data.by;
  expect(winner === "ann" ? both : both.toReversed()).toMatchObject([
    { code: 0, stdout: expect.stringContaining(`"run":"${basename(cli.newestRun()).slice(-6)}"`) },
    { code: 5, stderr: expect.stringContaining(`${winner} already answered`) },
  ]);
  expect(output()).toContain(`\n${COMMAND}\n`);
  expect(output() + replies).not.toMatch(SPOILERS);
  child.kill("SIGKILL");
  await ended;
  for (const late of ["answer step 3 done", "note hello"])
    expect(await shell(`firedrill ${late}`, { code: 2 })).toContain("the runner died");
  await shell("firedrill recover");
});

test("a blind exercise prompts at its terminal, and a stop keeps the next drill hidden", async () => {
  const plan = join(cli.dir, "plan.json");
  const suite =
    "apiVersion: firedrill.dev/v1\nkind: Suite\nmetadata: { name: evening, title: Evening }\nspec: { playbooks: [walrus.yaml, etcd/leader-crash] }";
  expect(
    await cli.run(["plan", "--target", "local:lab", "--out", plan, cli.file("suite.yaml", suite)]),
  ).toMatchObject({ code: 0 });
  const command = shellWords([
    process.execPath,
    join(packageDir, "bin/firedrill.js"),
    "run",
    "--blind",
    "--step",
    "--plan",
    plan,
  ]);
  const terminal = spawn("script", ["-qec", command, "/dev/null"], {
    env: { ...cli.env, CI: "", TERM: "xterm" },
  });
  onTestFinished(() => void terminal.kill());
  let screen = "";
  terminal.stdout.setEncoding("utf8").on("data", (text: string) => (screen += text));
  const type = async (after: string, keys: string): Promise<void> => {
    await expect.poll(() => screen, PATIENT).toContain(after);
    // A quicker answer counts as typed ahead.
    await pause(400);
    terminal.stdin.write(keys);
  };
  await type("go, skip or stop?", "go\r");
  await type("noticing: type", "done\r");
  await type("deciding: type", "half a wor");
  await cli.run(["answer", "decided"]);
  await type("step 1: type", "other used ");
  await cli.run(["note", "paged late"]);
  await type("paged late", "the console\r");
  await type("step 2: type", "note no VPN\r");
  await type(": no VPN", "skip\r");
  await type("step 3: type", "step 2 done\r");
  await type("correction to step 2: done", "more a restart\r");
  await type("we had to do more", "stop\r");
  expect(await once(terminal, "close"), screen).toEqual([130, null]);
  expect(screen).toMatch(/step 1: did something else \(.*\): used the console.*step 2: skipped/s);
  const [hidden, revealed] = screen.split("What was hidden:");
  expect(hidden).not.toMatch(SPOILERS);
  expect(revealed).toMatch(/Kill the walrus.*== Undo.*To continue: .*--blind/s);
  expect(screen).not.toMatch(/leader.crash/i);
});
