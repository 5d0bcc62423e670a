// An exercise through the CLI, on an in-memory cluster. test/e2e/exercise.test.ts kills a real
// runner.

import { execFileSync } from "node:child_process";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { type MemoryTarget, memoryTarget } from "../../../../test/support/memory-target.ts";
import { needsPrograms } from "../../../../test/support/needs.ts";
import { captureIo, invokeCli } from "../../../../test/support/run-cli.ts";
import { withoutDefaults } from "../../../../test/support/without-defaults.ts";
import type { Io } from "../../../app/io.ts";
import { runCli } from "../../../cli/main.ts";
import { createError } from "../../../core/errors.ts";
import type { Target } from "../../../core/target/target.ts";
import { say } from "../../../text/say.ts";
import { lastFourQuarters } from "../../../util/period.ts";
import { selectRuns } from "../../audit/evidence/pack/select.ts";
import type { ExerciseRecord } from "../core/records/exercise-record.ts";
import { listExercises } from "../journal/exercise-journal.ts";

let cwd: string;
let memory: MemoryTarget;
let differences: Partial<Target>;
vi.mock("../../../app/target/open-target.ts", async (original) => ({
  ...(await original<object>()),
  openTarget: async () => ({
    ...memory,
    type: "cluster",
    name: "shop",
    throwAway: false,
    ...differences,
  }),
}));
// Only real clusters need four minutes to become healthy.
vi.mock("../../../runner/health.ts", async (original) => {
  const { waitUntilHealthy } = await original<typeof import("../../../runner/health.ts")>();
  return {
    waitUntilHealthy: (target: Target, sinceMs: number, signal: AbortSignal) =>
      waitUntilHealthy(target, sinceMs, signal, 500),
  };
});
// The in-memory cluster has no metrics to wait for.
vi.mock("../../readiness/collect.ts", async (original) => {
  const real = await original<typeof import("../../readiness/collect.ts")>();
  const collect: typeof real.collect = (options, signal) =>
    real.collect({ ...options, sampleMs: 0 }, signal);
  return { ...real, collect };
});
vi.mock("../../../probes/client.ts", () => {
  const start = async () => ({
    rows: [],
    sentinelPrefix: null,
    sampleAtFullRate: () => undefined,
    stop: async () => undefined,
  });
  return { preloadProbes: () => ({ start, [Symbol.dispose]: () => undefined }) };
});
vi.setConfig({ testTimeout: 120_000 });

const write = (name: string, text: string) => writeFileSync(join(cwd, name), text);
const playbook = (name: string, more = "") =>
  write(
    `${name}.yaml`,
    withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ${name}, title: "Drill <${name}>", owner: storage }
spec:
  environments: [disposable, production]
  parameters: { hold: { type: duration, default: 0s } }
  probes: {}
  sentinel: false
  baseline: 1ms
  after: { recoveredFor: 1ms, soak: 1ms }
  method: [{ name: Crash, drill: etcd-member-crash, with: { member: leader }, hold: "\${{ parameters.hold }}" }]
  ${more}
`),
  );
const suite = (playbooks: string) =>
  write(
    "suite.yaml",
    `apiVersion: firedrill.dev/v1
kind: Suite
metadata: { name: q4, title: Fourth quarter }
spec:
  exercise: { scenario: A rack fails, absent: [{ name: storage lead }] }
  playbooks: [${playbooks}]
`,
  );
const cli = (...args: readonly string[]) => invokeCli(cwd, ...args);
const plan = (...more: readonly string[]) =>
  cli("plan", "suite.yaml", "--target", "cluster:shop", "--out", "exercise.json", ...more);
const folder = () => listExercises(join(cwd, "reports"))[0] ?? "";
const read = (name: string) => readFileSync(join(folder(), name), "utf8");
const record = () => JSON.parse(read("exercise.json")) as ExerciseRecord;
const statuses = () => record().drills.map(({ status }) => status);
const noTerminal: Io["ask"] = () => Promise.reject(createError("USAGE", say`no terminal`));

function start(args: readonly string[] = [], piped = "") {
  const { io, ran } = captureIo(cwd, { stdin: async () => Buffer.from(piped) });
  const ended = runCli(["run", "--plan", "exercise.json", ...args], {
    ...io,
    ask: noTerminal,
  }).then(ran);
  return { ended, until: (words: string) => expect.poll(() => ran(0).out).toContain(words) };
}
const run = (...args: readonly string[]) => start(args).ended;
const step = (answers: string, ...args: readonly string[]) =>
  start(["--step", ...args], answers.replaceAll(" ", "\n")).ended;

beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "fd-exercise-"));
  memory = memoryTarget({ lacks: ["kube"] });
  differences = {};
  for (const name of ["a", "b"]) playbook(name);
  suite("a.yaml, b.yaml");
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

describe("the exercise plan", () => {
  test("names the worst moment and the drills that can't run, and changes nothing", async () => {
    playbook("five", 'requires: { etcd: { members: ">=5" } }');
    suite("a.yaml, five.yaml, { playbook: a.yaml, set: { hold: 2s } }");
    expect((await plan()).code).toBe(5);
    const { out } = await cli("approve", "--show", "exercise.json");
    expect(out).toMatch(
      /cluster:shop \(disposable\)[^]*Planned by "tester"[^]*Absent on purpose: storage lead/,
    );
    expect(out).toMatch(/five\n +- 3 voting members, at least 5 required/);
    expect(out).toContain('Worst moment: drill 2, Drill <a>. "Crash": 1 of 3 voting members down');
    expect(memory.performed).toEqual([]);
  });

  test.each(["suite.yaml", "percona.yaml"])(
    "of %s has one notice of what is experimental, which is not saved",
    async (file) => {
      playbook("percona");
      suite("a.yaml, percona.yaml, { playbook: percona.yaml, set: { hold: 2s } }");
      const { code, out } = await cli("plan", file, "--target", "cluster:shop", "--out", "p.json");
      expect(code).toBe(0);
      expect(out.match(/^Experimental.*the playbook databases\/percona/gm)).toHaveLength(1);
      expect(readFileSync(join(cwd, "p.json"), "utf8")).not.toMatch(/experimental/i);
    },
  );

  test("includes every drill that init writes for production", async () => {
    memory = memoryTarget({ kubernetes: "kubeadm", environment: "production" });
    expect((await cli("init", "--for", "cluster:shop")).out).toContain(
      "left out: workloads/node-drain",
    );
    expect(await cli("plan", "exercises/shop.yaml", "--target", "cluster:shop")).toMatchObject({
      code: 0,
    });
  });

  test("reports a wrong value with its position in the suite", async () => {
    suite("a.yaml, { playbook: b.yaml, set: { hlod: 2s } }");
    expect((await plan()).err).toMatch(/^suite.yaml:6:\d+: no parameter "hlod"/);
    suite("a.yaml, b.yaml");
    expect((await plan("--set", "rto=1s")).err).toContain(
      'no parameter "rto" in any of the playbooks',
    );
  });

  test("is refused if it was edited, or with a list of everything that changed since", async () => {
    await plan();
    rmSync(join(cwd, "a.yaml"));
    appendFileSync(join(cwd, "b.yaml"), "# more\n");
    differences = {
      facts: async () => ({ versions: { etcd: "3.7.0" }, constants: {}, limits: [], sources: {} }),
    };
    expect(await run()).toMatchObject({
      code: 5,
      err: expect.stringMatching(/etcd was 3.6.16.*"a.yaml" is gone.*"b.yaml" changed/),
    });
    write(
      "exercise.json",
      readFileSync(join(cwd, "exercise.json"), "utf8").replace("A rack", "A disk"),
    );
    expect(await run()).toMatchObject({
      code: 5,
      err: expect.stringContaining("was changed after it was made"),
    });
    expect(memory.performed).toEqual([]);
  });
});

describe("the evidence", () => {
  const editSuite = (from: string | RegExp, to: string) =>
    write("suite.yaml", readFileSync(join(cwd, "suite.yaml"), "utf8").replace(from, to));

  test("an exercise without a key says that it is unsigned", async () => {
    suite("a.yaml");
    await plan();
    const { code, out } = await step("go");
    expect(code).toBe(0);
    for (const text of [out, read("report.html"), read("report.md")])
      expect(text).toContain("Unsigned");
  });

  test("the key from init signs every part, across a pause", async () => {
    await cli("init", "--for", "cluster:shop");
    const [key] =
      /signingKey: .*/.exec(readFileSync(join(cwd, "exercises/shop.yaml"), "utf8")) ?? [];
    editSuite("scenario:", `${key}, scenario:`);
    await plan();
    await step("go stop");
    expect((await cli("note", "Lunch")).code).toBe(0);
    await run();
    expect(read("report.html")).toContain("Signed with key");
    expect(read("report.html")).not.toContain("Unsigned");
    expect(await cli("report", "verify", record().id, "--key", "exercises/shop.pub")).toMatchObject(
      { code: 0 },
    );

    // With a drill's journal altered, the exercise gets no result that it never had.
    const journal = join(cwd, "reports", record().drills[0]?.run ?? "", "events.jsonl");
    writeFileSync(journal, readFileSync(journal, "utf8").replace("tester", "nobody"));
    const { code, out } = await cli("report", "verify", record().id, "--key", "exercises/shop.pub");
    expect(code).toBe(1);
    expect(out).toContain(
      "says PASSED, which can't be confirmed: a drill's journal is missing or was changed",
    );
    expect(out).not.toMatch(/FAILED|run\.json says|does not match the journal/);
  });

  test("a missing key stops the exercise before any fault", async () => {
    editSuite("scenario:", "signingKey: gone.key, scenario:");
    await plan();
    expect((await run()).err).toContain('"gone.key" is not on this machine');
    expect(memory.performed).toEqual([]);
  });

  test("the open findings of check are shown and proposed, without changing the outcome", async () => {
    differences = { environment: "production" };
    suite("a.yaml");
    editSuite("scenario:", "backups: lost, scenario:");
    await plan();
    expect((await run()).code).toBe(0);
    for (const file of ["report.html", "report.md"])
      expect(read(file)).toMatch(/backup-age.*high.*no file or folder/);
    expect(JSON.stringify(record().proposals)).toContain("no file or folder");
  });
});

test("the index, clauses and pack include the exercise, and a redacted pack omits it", async () => {
  await plan();
  await run();
  const { id, startedAt, endedAt } = record();
  write(
    "review.yaml",
    "reviewer: audit\ndecision: accepted-with-findings\nfindings: [{ title: Slow page, severity: low, owner: sre, due: 2099-01-01 }]\n",
  );
  expect(await cli("report", "review", id, "--file", "review.yaml", "--unsigned")).toMatchObject({
    code: 0,
  });
  const pack = (...more: readonly string[]) =>
    cli(
      "report",
      "pack",
      "--from",
      startedAt.slice(0, 10),
      "--to",
      endedAt.slice(0, 10),
      "-o",
      ...more,
    );
  const packed = (name: string) => readFileSync(join(cwd, name), "utf8");
  expect(await pack("whole")).toMatchObject({
    code: 0,
    out: expect.stringContaining("1 of 1 exercise verified"),
  });
  expect((await cli("report", "verify", join("whole", id))).code).toBe(0);
  expect(packed("whole/index.html")).toMatch(
    new RegExp(`${id}/report.html.*2 of 2 drills passed.*1 finding, 1 open.*Slow page`, "s"),
  );
  expect(packed("whole/clauses.html")).toContain("storage lead");

  expect(await pack("redacted", "--redact")).toMatchObject({
    code: 0,
    out: expect.stringContaining("left out the records of 1 exercise"),
  });
  expect(listExercises(join(cwd, "redacted"))).toEqual([]);
  expect(packed("redacted/clauses.json")).not.toMatch(/storage lead|shop/);

  const lastRun = selectRuns(
    join(cwd, "reports"),
    lastFourQuarters(endedAt.slice(0, 10)),
    true,
  ).runs.at(-1);
  const lateStart = { name: "", fileName: "", from: lastRun?.startedAt ?? "", until: "9999" };
  expect(selectRuns(join(cwd, "reports"), lateStart, true)).toMatchObject({
    exercises: [id],
    runs: [{}, {}],
  });

  writeFileSync(join(folder(), "exercise.json"), read("exercise.json").replace("A rack", "A site"));
  expect(await pack("edited")).toMatchObject({
    code: 1,
    out: expect.stringContaining(`verification failed: ${id}`),
  });
  expect(JSON.parse(packed("edited/index.json"))).toMatchObject({
    exercises: [],
    problems: [expect.stringContaining("exercise.json does not match")],
  });
});

test("a leader change invalidates no later drill, the evidence covers every run, and the next exercise compares results", async () => {
  await plan();
  const ended = await run();
  expect(ended.code, ended.out + ended.err).toBe(0);
  const { id, drills } = record();
  expect(drills[1]?.victims).toHaveLength(1);
  expect(drills[1]?.victims).not.toEqual(drills[1]?.plannedVictims);
  expect(read("report.html")).toContain(
    `<a href="../${drills[1]?.run}/report.html">Drill &lt;b&gt;</a>`,
  );
  expect((await cli("report", "verify", id)).code).toBe(0);
  rmSync(join(cwd, "reports", drills[1]?.run ?? ""), { recursive: true });
  expect(await cli("report", "verify", id)).toMatchObject({
    code: 1,
    out: expect.stringContaining("is missing or was changed"),
  });
  expect(await run()).toMatchObject({ code: 5, err: expect.stringContaining("--restart") });
  expect((await step("skip skip", "--restart")).code).toBe(3);
  expect(read("report.md")).toMatch(/Drills passed: 0 of 2 \(last time, [\d-]+: 2 of 2/);
});

test("the first answer wins, stop undoes immediately, and the interrupted drill reruns", async () => {
  await plan("--set", "hold=10m");
  const running = start(["--step"]);
  await running.until("firedrill answer 1");
  expect(await run()).toMatchObject({ code: 5, err: expect.stringContaining("already running") });
  expect((await cli("answer", "1", "skip", "--by", "ada")).code).toBe(0);
  await running.until("firedrill answer 2");
  expect(await cli("answer", "1", "go")).toMatchObject({
    code: 5,
    err: expect.stringContaining('ada already answered "skip"'),
  });
  await cli("answer", "2", "go");
  await running.until("== Recovery");
  await cli("note", "--decision", "<b>enough</b>");
  expect((await cli("stop")).code).toBe(0);
  expect((await running.ended).code).toBe(130);
  expect([...memory.cluster.members.values()].map((member) => member.running)).toEqual([
    true,
    true,
    true,
  ]);
  expect(statuses()).toEqual(["skipped", "interrupted"]);
  await cli("note", "after the stop");
  expect(read("report.html")).toMatch(/Decision · &lt;b&gt;enough[^]*after the stop/);
  expect(read("junit.xml")).toMatch(/skipped="2"[^]*<error type="aborted"/);
  expect((await cli("report", "verify", folder())).code).toBe(0);
  expect((await step("stop")).out).toContain("firedrill answer 2");
  writeFileSync(join(folder(), "exercise.jsonl"), read("exercise.jsonl").replace(/[^\n]*\n$/, ""));
  expect(await run()).toMatchObject({ code: 5, err: expect.stringContaining("files changed") });
});

test("skipping a later drill in advance records the reason, answers no open question and leaves its assumption open", async () => {
  const stated =
    "assumptions: [{ assumption: A holds, testedBy: [a] }, { assumption: B holds, testedBy: [b] }, C holds], scenario:";
  write("suite.yaml", readFileSync(join(cwd, "suite.yaml"), "utf8").replace("scenario:", stated));
  await plan();
  const running = start(["--step"]);
  await running.until("firedrill answer 1");
  expect((await cli("answer", "2", "go")).code).toBe(5);
  expect((await cli("answer", "2", "skip", "storage is away")).code).toBe(0);
  expect((await cli("answer", "1", "go")).code).toBe(0);
  expect(await running.ended).toMatchObject({
    code: 0,
    out: expect.stringContaining("== Result: passed"),
  });
  expect(statuses()).toEqual(["passed", "skipped"]);
  expect(read("report.md")).toMatch(
    /Not tested: .*\(skipped\); the assumption "B holds"; the assumption "C holds"; the loss of a whole machine; a restore from a backup/,
  );
  expect(read("report.md")).toMatch(
    /A holds → held[^]*B holds → still open[^]*C holds → not tested[^]*Skip drill 2: storage is away/,
  );
});

test("no drill starts that might outlast the window, and a freeze stops the running one", async () => {
  suite("a.yaml, { playbook: b.yaml, set: { hold: 20m } }");
  await plan();
  expect((await run("--until", new Date(Date.now() + 900_000).toISOString())).code).toBe(5);
  expect([statuses(), record().verdict]).toEqual([
    ["passed", "not run"],
    expect.stringContaining("the time window ends"),
  ]);
  let isFrozen = false;
  differences = {
    freeze: () =>
      isFrozen ? [{ from: new Date(0), until: new Date(4e12), reason: "release" }] : [],
  };
  const running = start();
  await running.until("== Recovery");
  isFrozen = true;
  expect((await running.ended).code).toBe(5);
  expect([statuses(), record().verdict]).toEqual([
    ["passed", "interrupted"],
    expect.stringContaining("release"),
  ]);
});

test.each([
  ["one that the drill hit is left broken", "m1", 4, "passed", "did not recover after drill 1"],
  ["any other is a real failure", "m3", 5, "interrupted", "the drill did not touch m3"],
])("a member is down after a drill: %s", async (_title, name, code, status, words) => {
  await plan();
  differences = {
    readState: async (signal) => {
      const view = await memory.readState(signal);
      if (!read("exercise.jsonl").includes("drill.ended")) return view;
      return {
        ...view,
        members: view.members.map((member) => ({ ...member, answers: member.name !== name })),
      };
    },
  };
  expect((await run()).code).toBe(code);
  expect([statuses(), record().verdict]).toEqual([
    [status, "not run"],
    expect.stringContaining(words),
  ]);
  const adopt = [
    "report",
    "review",
    folder(),
    "--adopt",
    "P1",
    "--reviewer",
    "ada",
    "--unsigned",
    "--owner",
    "network",
  ];
  expect((await cli(...adopt)).code).toBe(2);
  expect((await cli(...adopt, "--due", "2027-01-31")).code).toBe(0);
  expect(read("report.reviewed.md")).toContain("| network | due 2027-01-31 |");
  expect(await cli("report", "verify", folder())).toMatchObject({
    code: 0,
    out: expect.not.stringContaining("there is no review.json"),
  });
});

test(
  "one approval covers all drills and a continuation, but not a second exercise",
  needsPrograms("ssh-keygen"),
  async () => {
    for (const name of ["ada", "bob"]) {
      execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", join(cwd, name)]);
      appendFileSync(
        join(cwd, "signers"),
        `${name} ${readFileSync(join(cwd, `${name}.pub`), "utf8")}`,
      );
    }
    differences = {
      environment: "production",
      approvers: { allowedSigners: join(cwd, "signers"), revokedKeys: null },
    };
    await plan();
    expect((await cli("run", "--target", "cluster:shop", "suite.yaml")).err).toContain(
      "plan the drills as one exercise",
    );
    expect(await run()).toMatchObject({
      code: 5,
      err: expect.stringContaining("firedrill approve exercise.json"),
    });
    await cli("approve", "--key", "ada", "exercise.json");
    expect((await run("--operator-key", "ada")).code).toBe(5);
    expect(memory.performed).toEqual([]);
    expect((await step("go stop", "--operator-key", "bob")).code).toBe(130);
    expect((await run("--operator-key", "bob")).code).toBe(0);
    expect(record()).toMatchObject({ approvers: ["ada"], operators: ["bob"] });
    expect(await cli("report", "verify", "--allowed-signers", "signers", folder())).toMatchObject({
      code: 0,
      out: expect.stringContaining("ada signed with key"),
    });
    expect(await run("--operator-key", "bob", "--restart")).toMatchObject({
      code: 5,
      err: expect.stringContaining("can't be used again"),
    });
  },
);
