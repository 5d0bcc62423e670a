// A runbook's verdicts and refusals, on a real etcd that has run full.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { eventsOfType, pause, processesNaming, tempCli } from "../e2e/support/cli.ts";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";

const cli = tempCli();
beforeAll(async () => {
  await cli.run(["up", "--name", "lab", "--quota", "16MiB"]);
});
afterAll(() => cli[Symbol.asyncDispose]());

const SHRINK = `revision=$(etcdctl del --prefix "/firedrill/$FIREDRILL_RUN/fill/" -w fields | sed -n 's/"Revision" : //p')
etcdctl --command-timeout 30s compact --physical "$revision"
etcdctl --command-timeout 30s defrag`;

function write(blocks: readonly string[], settings = "", fault = "drill: etcd-nospace"): string {
  cli.file(
    "book.md",
    `# Full\n${blocks.map((code, index) => `\n## ${index + 1}. Step\n\n\`\`\`sh\n${code}\n\`\`\`\n`).join("")}`,
  );
  return cli.file(
    "book.yaml",
    withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: book, title: Book }
spec:
  baseline: 500ms
  probes: { write: { type: etcd-write, ${WIDE_PROBE} } }
  after: { recoveredFor: 1s, recoverWithin: 15s, soak: 0s }
  method:
    - { name: Break, ${fault} }
    - { name: Repair, runbook: book.md, by: firedrill, on: runner, limit: 2m, ${settings} }
`),
  );
}

async function run(code: number, ...args: readonly string[]): Promise<string> {
  const { stdout, stderr, ...ended } = await cli.run(["run", "--target", "local:lab", ...args], {
    cwd: cli.dir,
  });
  expect(ended.code, stdout + stderr).toBe(code);
  return (stdout + stderr).replace(/\s+/g, " ");
}
const ending = () => eventsOfType(cli.newestRun(), "runbook.ended")[0]?.data;

test("the right runbook passes, and what it prints is recorded nowhere", async () => {
  cli.file("key", "plum-walrus-42");
  const printed = await run(
    0,
    write([`cat key; cat key >&2\n${SHRINK}`, "etcdctl alarm <verb>"], "values: { verb: disarm }"),
  );
  expect(ending()).toMatchObject({ result: "repaired", netFired: false });
  expect(printed + readFileSync(join(cli.newestRun(), "events.jsonl"), "utf8")).not.toContain(
    "walrus",
  );
});

test("init's playbook passes etcd's usual procedure, and fails one that also deletes the data", async () => {
  const compact = SHRINK.replace(/del --prefix \S+/, "get none");
  write([compact, "etcdctl alarm disarm; etcdctl put /shop/order 1"]);
  await cli.run(["init", "--runbook", "book.md"], { cwd: cli.dir });
  const drafted = readFileSync(join(cli.dir, "playbooks/book.yaml"), "utf8")
    .replace("limit: 30m", "limit: 2m\n      on: runner")
    .replace("  after:", "  baseline: 1s\n$&\n    recoveredFor: 1s\n    soak: 0s");
  const playbook = cli.file("playbooks/book.yaml", drafted);
  await run(0, "--set", "by=firedrill", playbook);
  write([`etcdctl del --prefix /shop/\n${compact}`, "etcdctl alarm disarm"]);
  expect(await run(1, "--set", "by=firedrill", playbook)).toContain('1 missing: "/shop/order"');
});

test("a new reason for bad health is journaled, and status shows it", async () => {
  const until = "until: [{ keyspace-intact: { prefix: /goal/, atLeast: 2 } }]";
  const blocks = [
    "etcdctl put /goal/1 x",
    "until [ -e seen ]; do sleep 0.2; done; etcdctl put /goal/2 x",
  ];
  const running = run(
    0,
    write(blocks, until, "drill: etcd-member-crash, with: { member: follower }"),
  );
  await expect
    .poll(async () => (await cli.run(["status"])).stdout, { interval: 2000, timeout: 90_000 })
    .toContain("not healthy yet: found 1 key");
  cli.file("seen", "");
  await running;
});

test("commands that all exit with 0 and repair nothing fail, and the net repairs the cluster", async () => {
  expect(await run(1, write(["true", "etcdctl alarm list"]))).toContain("book.md:12");
  expect(ending()).toMatchObject({
    result: "failed",
    netFired: true,
    because: expect.stringContaining("alarm NOSPACE"),
  });
  expect((await cli.run(["status"])).code).toBe(0);
});

test("a goal that holds before the first step is inconclusive", async () => {
  await run(
    3,
    write(
      ["true"],
      "until: [{ command: { argv: ['true'] } }]",
      "drill: etcd-member-crash, with: { member: follower }",
    ),
  );
  expect(ending()).toMatchObject({ result: "untested" });
});

test.each([
  [["done"], ["enough"], 0, "repaired"],
  [["done"], ["more", "used kill"], 1, "failed"],
  [["other", "used kill"], ["step", "2", "works"], 3, "untested"],
])("people who answer %j and then %j get exit code %i", async (answer, then, code, result) => {
  const file = write(
    ["ps", "kill -CONT <pid>"],
    "",
    "drill: etcd-member-pause, with: { member: follower }",
  );
  const after = cli.newestRun();
  const running = run(
    code,
    cli.file("book.yaml", readFileSync(file, "utf8").replace("by: firedrill", "by: people")),
  );
  await cli.untilEvent(({ type }) => type === "runbook.health", { after });
  const asked = (stage: unknown) =>
    cli.untilEvent(({ type, data }) => type === "runbook.asked" && data.stage === stage, { after });
  for (const [stage, ...words] of [
    ["notice", "noticed"],
    ["decide", "decided"],
    [1, "step", "1", "done"],
  ] as const) {
    await asked(stage);
    await cli.run(["answer", ...words]);
  }
  await asked(2);
  await cli.run(["answer", "step", "2", ...answer]);
  // Health that returns sooner raises no doubt.
  await pause(2100);
  for (const pid of processesNaming(cli.home)) process.kill(pid, "SIGCONT");
  await cli.untilEvent(({ type }) => type === "runbook.doubted", { after });
  expect((await cli.run(["status"])).stdout).toContain("|unsure [NOTE]");
  expect(await cli.run(["answer", ...then])).toMatchObject({ code: 0 });
  await running;
  expect(cli.record().runbooks).toMatchObject([{ result, netFired: false }]);
});

test("a runbook that changed after its plan is refused", async () => {
  const plan = join(cli.dir, "plan.json");
  expect(
    (await cli.run(["plan", "--target", "local:lab", "--out", plan, write(["echo planned"])]))
      .stdout,
  ).toContain("| echo planned");
  expect(await run(5, "--plan", plan, write(["echo changed"]))).toContain(
    'the runbook "book.md" has changed',
  );
});

test.each([
  ["another cluster", 5, "kubectl --context prod get pods", "", undefined, 'context "prod"'],
  [
    "a drill that repairs by itself",
    5,
    "true",
    "",
    "drill: etcd-member-replace",
    "no fault to repair",
  ],
  [
    "an undo that restarts members",
    5,
    "true",
    "",
    "drill: etcd-nospace, with: { quota: 8MiB }",
    "could overwrite",
  ],
  [
    "a placeholder without a value",
    2,
    "echo <node> x",
    "",
    undefined,
    '"node" (book.md:6) has no value',
  ],
  [
    "a value with shell in it",
    2,
    "true",
    "values: { node: 'a; b' }",
    undefined,
    "pasted into commands",
  ],
  ["settings of no step", 2, "true", "steps: { 7: { skip: true } }", undefined, 'no step "7"'],
])("%s is refused", async (_name, code, block, settings, fault, message) => {
  expect(await run(code, write([block], settings, fault))).toContain(message);
});
