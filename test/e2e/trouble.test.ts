// Bad input and failures: each gives a clear message and the right exit code, and loses or leaves
// nothing.

import { spawnSync } from "node:child_process";
import { chownSync, existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readJournal } from "../../src/journal/journal.ts";
import { doesNotApply } from "../support/needs.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { eventsOfType, readRunEvents, tempCli } from "./support/cli.ts";

const notRoot = process.getuid?.() === 0 ? null : "only root can give a folder away, or mount one";

const HEAD = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: trouble, title: Trouble }
spec:
`;

test("a bad playbook reports all problems with their positions, exits 2 and starts no cluster", async () => {
  await using cli = tempCli();
  const file = cli.file(
    "bad.yaml",
    `${HEAD}  method:\n    - { name: one, drill: etcd-member-crsh }\n    - { name: two, drill: etcd-member-crash, hold: 20 }\n`,
  );
  const ended = await cli.run(["run", file]);
  expect(ended.code).toBe(2);
  expect(ended.stderr).toMatch(/bad\.yaml:6:\d+.*etcd-member-crsh/);
  expect(ended.stderr).toContain("etcd-member-crash");
  expect(ended.stderr).toMatch(/bad\.yaml:7:\d+.*unit/);
  expect(existsSync(cli.reports)).toBe(false);
  expect(existsSync(join(cli.home, "targets"))).toBe(false);
});

test.each([
  ["10 MB", () => `${HEAD}# ${"x".repeat(10_000_000)}\n`],
  [
    "nested aliases",
    () =>
      `a: &a [x, x, x, x, x, x, x, x, x]\n${"bcdefghij"
        .split("")
        .map(
          (name, index) =>
            `${name}: &${name} [${Array(9)
              .fill(`*${"abcdefghi"[index] ?? "a"}`)
              .join(", ")}]`,
        )
        .join("\n")}\n`,
  ],
  ["binary", () => "\u0000\u0001\u0002\uFFFD\u0000"],
])("a playbook of %s is refused, exit 2", async (name, text) => {
  await using cli = tempCli();
  const ended = await cli.run(["validate", cli.file("odd.yaml", text())]);
  expect([name, ended.code]).toEqual([name, 2]);
  expect(ended.stderr + ended.stdout).toContain("odd.yaml");
  expect(ended.stderr).not.toContain("this is a bug");
});

test("a role that matches no member is refused with exit 5", async () => {
  await using cli = tempCli();
  const file = cli.file(
    "empty.yaml",
    withoutDefaults(
      `${HEAD}  baseline: 500ms\n  method:\n    - { name: one, drill: etcd-member-crash, with: { member: learner } }\n`,
    ),
  );
  const ended = await cli.run(["run", file]);
  expect(ended.code, ended.stdout + ended.stderr).toBe(5);
  expect(ended.stdout).toContain('no member currently matches "learner"');
  expect(eventsOfType(cli.newestRun(), "act")).toEqual([]);
});

test("a missing etcd exits 3 with a message that lists what was tried", async () => {
  await using cli = tempCli();
  const ended = await cli.run(["up"], {
    env: {
      PATH: join(cli.dir, "nothing"),
      XDG_CACHE_HOME: join(cli.dir, "cache"),
      FIREDRILL_ASSETS: join(cli.dir, "nothing"),
    },
  });
  expect(ended.code).toBe(3);
  expect(ended.stderr).toMatch(/^firedrill: .*etcd/m);
  expect(ended.stderr).toMatch(/next: .*(PATH|FIREDRILL_ASSETS)/s);
});

test("a port in use is named, exits 2 and leaves no target behind", async () => {
  await using cli = tempCli();
  const server = createServer().listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const { port } = server.address() as { port: number };
  const ended = await cli.run(["up", "--base-port", String(Math.max(1024, port - 2))]);
  server.close();
  expect(ended.code, ended.stderr).toBe(2);
  expect(ended.stderr).toContain(String(port));
  expect(readdirSync(join(cli.home, "targets"))).toEqual([]);
});

test("a member that fails to start shows its last output, exits 3 and leaves nothing behind", async () => {
  await using cli = tempCli();
  const ended = await cli.run(["up", "--etcd-arg=--no-such-flag"]);
  expect(ended.code, ended.stderr).toBe(3);
  expect(ended.stderr).toContain("no-such-flag");
  expect(readdirSync(join(cli.home, "targets"))).toEqual([]);
});

test(
  "the undo fails with exit 4 and names the owner if a data folder changed owner, and recover succeeds once that is fixed",
  doesNotApply(notRoot),
  async () => {
    await using cli = tempCli();
    expect((await cli.run(["up", "--name", "lab"])).code).toBe(0);
    const file = cli.file(
      "owned.yaml",
      withoutDefaults(
        `${HEAD}  baseline: 500ms\n  method:\n    - { name: one, drill: etcd-member-crash, with: { member: m2 }, hold: 3s }\n  after: { recoveredFor: 1s, soak: 1s, recoverWithin: 5s }\n`,
      ),
    );
    const started = cli.start(["run", "--target", "local:lab", file]);
    await cli.untilEvent(({ type }) => type === "hold");
    const data = join(cli.home, "targets", "lab", "members", "m2", "data");
    chownSync(data, 65_534, 65_534);
    const ended = await started.ended;
    expect(ended.code, ended.stdout + ended.stderr).toBe(4);
    expect(ended.stdout).toMatch(/belongs to (nobody|user 65534)/);
    expect(cli.record().leftBroken).toBe(true);
    expect((await cli.run(["status"])).code).toBe(4);
    chownSync(data, 0, 0);
    const recovered = await cli.run(["recover"]);
    expect(recovered.code, recovered.stdout + recovered.stderr).toBe(0);
    expect((await cli.run(["status"])).code).toBe(0);
  },
);

test(
  "a disk that fills up during journaling stops and undoes the run, and the journal records what was done",
  doesNotApply(notRoot),
  async () => {
    await using cli = tempCli();
    const small = join(cli.dir, "small");
    mkdirSync(small);
    if (spawnSync("mount", ["-t", "tmpfs", "-o", "size=640k", "tmpfs", small]).status !== 0)
      throw new Error("this machine cannot mount a tmpfs; run as a user that can, or not as root");
    try {
      const file = cli.file(
        "full.yaml",
        withoutDefaults(
          `${HEAD}  probes:\n    w: { type: etcd-write, every: 10ms, deadline: 1s }\n    r: { type: etcd-read, every: 10ms, deadline: 1s }\n  baseline: 500ms\n  method:\n    - { name: one, drill: etcd-member-crash, with: { member: follower }, hold: 120s }\n  after: { recoveredFor: 1s, soak: 1s }\n`,
        ),
      );
      const ended = await cli.run(["run", "--reports", small, file]);
      expect(ended.code, ended.stdout + ended.stderr).toBe(5);
      expect(ended.stdout).toMatch(/disk .*full/);
      const run = readdirSync(small).find((name) => /^\d{8}T/.test(name));
      const journal = readJournal(join(small, run ?? "", "events.jsonl"));
      expect(journal.problem).toBeNull();
      expect(journal.sealed).toBe(true);
      expect(
        journal.events.some((event) => event.type === "step.undone" && event.data.verified),
      ).toBe(true);
      const ledger = readFileSync(join(small, "ledger.jsonl"), "utf8").trim().split("\n");
      expect(ledger.map((line) => (JSON.parse(line) as { event: string }).event)).toEqual([
        "opened",
        "closed",
      ]);
    } finally {
      spawnSync("umount", [small]);
    }
  },
);

test("unknown commands, options and targets get a did-you-mean, exit 2", async () => {
  await using cli = tempCli();
  const command = await cli.run(["vaildate"]);
  expect([command.code, command.stderr]).toEqual([
    2,
    'firedrill: there is no command "vaildate"\n  next: did you mean "validate"? see: firedrill --help\n',
  ]);
  const option = await cli.run(["run", "--targt", "local"]);
  expect(option.code).toBe(2);
  expect(option.stderr).toContain('did you mean "--target"?');
  const target = await cli.run([
    "run",
    "--target",
    "local:nowhere",
    "playbooks/etcd/leader-crash.yaml",
  ]);
  expect(target.code).toBe(2);
  expect(target.stderr + target.stdout).toContain("nowhere");
});

test("a wall clock that jumps back two hours in the middle of a run changes no duration, no order and no verdict", async () => {
  await using cli = tempCli();
  // Preloaded into all of Firedrill's processes and threads. Once the marker exists, Date returns
  // two hours earlier.
  const marker = join(cli.dir, "jump-now");
  const shim = cli.file(
    "jump.mjs",
    `import { existsSync } from "node:fs";
const Real = Date;
let backMs = 0;
setInterval(() => { if (existsSync(${JSON.stringify(marker)})) backMs = 7_200_000; }, 50).unref();
globalThis.Date = class extends Real {
  constructor(...args) { if (args.length === 0) super(Real.now() - backMs); else super(...args); }
  static now() { return Real.now() - backMs; }
};
`,
  );
  const started = cli.start(["run", "--set", "hold=3s", "etcd/quorum-loss"], {
    env: { NODE_OPTIONS: `--import=${shim}` },
  });
  await cli.untilEvent((event) => event.type === "step.injected");
  cli.file("jump-now", "");
  const ended = await started.ended;
  expect(ended.code, ended.stdout + ended.stderr).toBe(0);
  const events = readRunEvents(cli.newestRun());
  const walls = events.map(({ ts }) => Date.parse(ts));
  expect(Math.min(...walls), "the clock did jump").toBeLessThan((walls[0] ?? 0) - 7_000_000);
  for (const [index, event] of events.entries())
    expect(event.atMs).toBeGreaterThanOrEqual(events[index - 1]?.atMs ?? 0);
  expect(readJournal(join(cli.newestRun(), "events.jsonl")).problem).toBeNull();
  const record = cli.record();
  const restored = record.steps
    .flatMap(({ recoveries }) => recoveries)
    .find(({ kind }) => kind === "serviceRestored");
  expect(restored?.measured?.valueMs).toBeGreaterThan(0);
  expect(restored?.measured?.valueMs).toBeLessThan(record.durationMs);
  expect((await cli.run(["status"])).code).toBe(0);
});
