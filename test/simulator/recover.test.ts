// Tests recovery of what a dead runner left: timers, and claim marks on machines that were off when
// `recover` started.

import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { createError } from "../../src/core/errors.ts";
import type { Op } from "../../src/core/operations/index.ts";
import type { EventBody, StepIntent } from "../../src/core/records/event.ts";
import type { Precautions } from "../../src/core/target/precautions.ts";
import type { Residue, Target } from "../../src/core/target/target.ts";
import { createJournal, readJournal } from "../../src/journal/journal.ts";
import { ledgerFile } from "../../src/journal/ledger.ts";
import { type ActiveRun, exactUndoFile, listActive, openActive } from "../../src/runner/state.ts";
import { keepExactUndo } from "../../src/runner/undo/exact-undo.ts";
import {
  closeUnrecovered,
  describePending,
  needsMachines,
  recoverRun,
} from "../../src/runner/undo/recover.ts";
import type { RecoverOptions } from "../../src/runner/undo/sweep.ts";
import { messageText, say, type Text } from "../../src/text/say.ts";
import { bootId } from "../../src/util/process-identity.ts";
import { withSecrets } from "../../src/util/secrets/known.ts";
import { memoryTarget } from "../support/memory-target.ts";
import { saying } from "../support/message-values.ts";
import { intent, runStarted } from "../support/synthetic-run.ts";
import { inVirtualTime, virtualClock } from "../support/virtual-clock.ts";
import { loggingPrecautions } from "../support/watched-run.ts";

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "fd-recover-"));
});
afterEach(() => rmSync(home, { recursive: true }));

const OPTIONS = { operator: "ada", onEvent: () => undefined, onProgress: () => undefined };

function deadRun(...events: readonly EventBody[]) {
  const journal = createJournal(join(home, "reports", "r1", "events.jsonl"), 0, () => undefined);
  journal.append({ type: "run.started", data: { ...runStarted(), run: "r1" } });
  for (const event of events) journal.append(event);
  journal.close();
  const active = {
    run: "r1",
    pid: 1,
    startTime: "?",
    bootId: bootId(),
    journal: journal.file,
    playbook: "p",
    target: { type: "memory", name: "lab", fingerprint: "f", throwAway: false },
  };
  openActive(home, active);
  return active;
}

function recover(run: ActiveRun, target: Target, more: Partial<RecoverOptions> = {}) {
  return inVirtualTime(() => recoverRun(run, target, { ...OPTIONS, home, ...more }));
}

test("an undo continues on machines it has just powered on, and the run is closed once", async () => {
  const active = deadRun({ type: "step.intent", data: intent("s1", "Switch off") });
  const blind: Target = {
    ...memoryTarget({ lacks: ["etcd"] }),
    perform: async () => {
      throw createError("NOT_ACCOMPLISHED", say`no answer`);
    },
  };
  const recovered = await recover(active, blind, { reopen: async () => memoryTarget() });
  expect(recovered.left).toEqual([]);
  const endings = readJournal(active.journal).events.flatMap(({ type, data }) =>
    type === "run.finished" ? [data.leftBroken] : [],
  );
  expect(endings).toEqual([false]);
});

test("claim marks on machines that were off are taken over once they are on, and all are released", async () => {
  const active = deadRun();
  const marks = new Map([
    ["cp-1", "dead"],
    ["cp-2", "dead"],
  ]);
  const inReach = new Set(["cp-1"]);
  const claim: Precautions["claim"] = async () => {
    const taken = [...marks.keys()].filter((node) => inReach.has(node));
    inReach.add("cp-2");
    for (const node of taken) marks.set(node, "recover");
    return {
      detail: "",
      [Symbol.asyncDispose]: async () => {
        for (const node of taken) marks.delete(node);
      },
    };
  };
  const target: Target = {
    ...memoryTarget(),
    precautions: {
      claim,
      findings: async () => ({ changes: [], healers: [] }),
    } as unknown as Precautions,
    residue: async () =>
      [...marks]
        .filter(([, by]) => by === "dead")
        .map(([node]) => ({ kind: "claim", what: `its mark is on ${node}`, fix: [] })),
  };
  const recovered = await recover(active, target);
  expect(recovered.left).toEqual([]);
  expect([...marks]).toEqual([]);
});

test("the timer of a step that had just ended is disarmed, and another run's timer is not", async () => {
  const active = deadRun(
    { type: "step.intent", data: intent("s1", "Replace") },
    { type: "step.settled", data: { step: "s1" } },
  );
  const [target, { signal }] = [memoryTarget(), new AbortController()];
  for (const id of ["r1/s1", "r2/s1"])
    await target.armUndoTimer({ id, afterMs: 60_000, ops: [] }, signal);
  await recover(active, target);
  expect((await target.undoTimers(signal)).map(({ id }) => id)).toEqual(["r2/s1"]);
});

test("an undo with a password runs as it was planned, and never as the journal redacted it", async () => {
  const argv = ["kubectl", "set", "env", "deploy/db", "PASSWORD=hunter2"];
  const planned = intent("s1", "Rotate", { undo: [{ op: "command.run", argv, timeoutMs: 1000 }] });
  const ran: unknown[] = [];
  const target: Target = {
    ...memoryTarget(),
    perform: async (op) => (op.op === "command.run" ? ran.push(op.argv) : null),
  };
  const active = deadRun({ type: "step.intent", data: planned });

  const elsewhere = await recover(active, target);
  expect([elsewhere.left.map((line) => messageText(line)), ran]).toEqual([
    [expect.stringContaining("Undo it by hand")],
    [],
  ]);

  keepExactUndo(home, "r1", planned);
  expect(statSync(exactUndoFile(home, "r1")).mode & 0o777).toBe(0o600);
  expect([(await recover(active, target)).left, ran]).toEqual([[], [argv]]);
  expect(readFileSync(active.journal, "utf8")).not.toContain("hunter2");
  expect(existsSync(exactUndoFile(home, "r1"))).toBe(false);
});

test("a journaled undo names its secret, and runs only once the value is given", async () => {
  const argv = ["mysql", "-pInvented7Horse"];
  const planned = intent("s1", "Lock", { undo: [{ op: "command.run", argv, timeoutMs: 1000 }] });
  const ran: unknown[] = [];
  const target: Target = {
    ...memoryTarget(),
    perform: async (op) => (op.op === "command.run" ? ran.push(op.argv) : null),
  };
  const timer = { id: "r1/s1", afterMs: 600_000, ops: planned.undo };
  await target.armUndoTimer(timer, new AbortController().signal);
  const die = () => deadRun({ type: "step.intent", data: planned });
  const active = withSecrets({ MYSQL_PWD: "Invented7Horse" }, die);
  const recoverWith = (env: Record<string, string>) =>
    withSecrets(env, () => recover(active, target));

  const { left } = await recoverWith({ MYSQL_PWD: "Another7Horse" });
  expect(left.map((line) => messageText(line))).toContainEqual(
    expect.stringContaining("Set FIREDRILL_SECRET_MYSQL_PWD"),
  );
  expect(ran).toEqual([]);

  const given = await recoverWith({ FIREDRILL_SECRET_MYSQL_PWD: "Invented7Horse" });
  expect([given.left, ran]).toEqual([[], [argv]]);
  expect(readFileSync(active.journal, "utf8")).not.toContain("Invented7Horse");
});

test("a timer is disarmed although the target was unreachable at first", async () => {
  const active = deadRun({ type: "step.intent", data: intent("s1", "Crash") });
  const target = memoryTarget();
  const refusals = [createError("TARGET_UNREACHABLE", say`no answer`)];
  const disarmUndoTimer: Target["disarmUndoTimer"] = async (...args) => {
    const refusal = refusals.pop();
    if (refusal !== undefined) throw refusal;
    return target.disarmUndoTimer(...args);
  };
  await recover(active, { ...target, disarmUndoTimer });
  expect([refusals, await target.undoTimers(new AbortController().signal)]).toEqual([[], []]);
});

import { writeFileSync } from "node:fs";

const texts = (all: readonly Text[]) => all.map((each) => messageText(each));
const isOpen = () => listActive(home).length > 0;
const readLedger = (): unknown =>
  JSON.parse(readFileSync(ledgerFile(join(home, "reports")), "utf8"));
const fault = (over: Partial<StepIntent> = {}): EventBody => ({
  type: "step.intent",
  data: intent("s1", "Crash", over),
});
const SETTLED: EventBody = { type: "step.settled", data: { step: "s1" } };
const COMPLETED = [fault({ cleanup: [{ op: "snapshot.remove", file: "/f" }] }), SETTLED];
const FAILING = { perform: () => Promise.reject(new Error("no answer")) };
const leaving = (more: Partial<Residue> = {}) => ({
  residue: async () => [{ kind: "rule", what: "a rule", fix: [], ...more }],
});
const UNKNOWN_OP = { op: "member.stop", member: "m1", how: "in a new way" } as unknown as Op;

test.each<
  [string, EventBody[], Partial<Target>, restored: string[], left: string[], pending: string[]]
>([
  ["a fault", [fault()], {}, ["undone"], [], []],
  ["an undo that fails", [fault()], FAILING, [], ["could not be undone"], ['undo "Crash"']],
  [
    "an undo of a newer version",
    [fault({ undo: [UNKNOWN_OP] })],
    {},
    [],
    ["does not know"],
    ['undo "Crash"'],
  ],
  ["a completed procedure", COMPLETED, {}, ["leftovers"], [], []],
  ["one without leftovers", [fault(), SETTLED], {}, [], [], []],
  [
    "one whose undo had begun",
    [...COMPLETED, { type: "step.reopened", data: { step: "s1" } }],
    {},
    ["undone"],
    [],
    [],
  ],
  ["a cleanup that fails", COMPLETED, FAILING, [], ["no answer"], ["clean up after"]],
  ["a leftover", [], leaving(), [], ["a rule"], []],
  ["a harmless leftover", [], leaving({ harmless: true }), [], [], []],
])(
  "a run stays open until all is repaired: %s",
  async (_name, events, over, restored, left, pending) => {
    const active = deadRun(...events);
    const result = await recover(active, { ...memoryTarget(), ...over });
    expect([result.restored, result.left, describePending(active)].map(texts)).toEqual(
      [restored, left, pending].map((parts) => saying(...parts)),
    );
    expect([isOpen(), readJournal(active.journal).sealed]).toEqual([left.length > 0, true]);
  },
);

test("the journal and the ledger say who recovered a run, and what was left", async () => {
  const active = deadRun();
  expect(await recover(active, { ...memoryTarget(), ...leaving() })).toMatchObject({
    run: "r1",
    target: "memory:memory",
  });
  expect(readJournal(active.journal).events[1]).toMatchObject({
    data: { by: "ada", reason: expect.stringContaining("runner exited") },
  });
  const detail = expect.stringMatching(/^recovered by a later process: .*a rule/);
  expect(readLedger()).toMatchObject({
    event: "closed",
    target: "memory:lab",
    operator: "ann",
    exitCode: 4,
    detail,
  });
});

test("a target that can't be scanned gets no all-clear, and its claim is released", async () => {
  const log: string[] = [];
  const target = {
    ...memoryTarget(),
    precautions: loggingPrecautions(log),
    residue: FAILING.perform,
  };
  await expect(recover(deadRun(), target)).rejects.toMatchObject({ code: "TARGET_UNREACHABLE" });
  expect([isOpen(), log]).toEqual([true, ["taken over", "given back"]]);
});

test.each([
  ["missing", (file: string) => rmSync(file)],
  ["empty", (file: string) => writeFileSync(file, "")],
])("if the journal is %s, the target is swept", async (_name, damage) => {
  const active = deadRun(fault());
  damage(active.journal);
  const progress: Text[] = [];
  const onProgress = (line: Text) => progress.push(line);
  expect(texts(describePending(active))).toEqual(saying("search the target"));
  expect([
    (await recover(active, { ...memoryTarget(), ...leaving() }, { onProgress })).left,
    isOpen(),
  ]).toEqual([["a rule"], true]);
  expect([(await recover(active, memoryTarget(), { onProgress })).left, isOpen()]).toEqual([
    [],
    false,
  ]);
  expect(texts(progress)).toEqual(saying("no journal", "no journal", "nothing left behind"));
});

test("a dead exercise only gives its cluster back", async () => {
  const log: string[] = [];
  const exercise = { ...deadRun(fault()), isExercise: true } as const;
  const target = { ...memoryTarget(), precautions: loggingPrecautions(log) };
  expect(texts(describePending(exercise))).toEqual(saying("release the exercise's lock"));
  const { restored, left } = await recover(exercise, target);
  expect([texts(restored), left, target.performed, isOpen()]).toEqual([
    saying("no longer holds"),
    [],
    [],
    false,
  ]);
  expect(log).toEqual(["taken over", "given back"]);
  expect(closeUnrecovered(exercise, "forgotten", { ...OPTIONS, home })).toBeNull();
});

test.each([
  ["whole", () => undefined, "inconclusive"],
  ["missing", (file: string) => rmSync(file), "error"],
  ["empty", (file: string) => writeFileSync(file, ""), "error"],
])("a forgotten run whose journal is %s is recorded as left broken", (name, damage, outcome) => {
  const active = deadRun(fault());
  damage(active.journal);
  const journal = closeUnrecovered(active, "forgotten", { ...OPTIONS, home });
  const reopened = journal === null ? null : readJournal(journal).events[2];
  expect([reopened, isOpen()]).toMatchObject([
    name === "whole" ? { type: "recover.started", data: { reason: "forgotten" } } : null,
    false,
  ]);
  expect(readLedger()).toMatchObject({
    event: "closed",
    target: "memory:lab",
    outcome,
    exitCode: 4,
  });
});

const START: Op = { op: "member.start", member: "m1" };
const WAIT: Op = { op: "wait.answers", members: ["m1"], withLeader: true };
const UNCORDON: Op = { op: "kube.cordon", node: "w-1", unschedulable: false, tag: "fd-ab12-1" };

test.each<[string, Op[], boolean]>([
  ["a start", [START], true],
  ["a wait", [WAIT], true],
  ["a power switch", [{ op: "node.power", node: "w-1", how: "start" }, START], false],
  ["the API", [UNCORDON, WAIT], false],
  ["the API and a start", [UNCORDON, START], true],
])("whether nothing can be undone without a shell: %s", (_name, undo, isNeeded) => {
  expect(
    needsMachines(deadRun(fault({ undo }), { type: "step.intent", data: intent("s2", "Other") })),
  ).toBe(isNeeded);
});

test("a fault that could not be undone keeps its timer, and is not tried again in the same way", async () => {
  const target = { ...memoryTarget(), ...FAILING };
  const { left } = await recover(deadRun(fault()), target, { reopen: async () => memoryTarget() });
  expect([left.length, await target.undoTimers(new AbortController().signal)]).toMatchObject([
    1,
    [{ id: "r1/s1" }],
  ]);
});

test.each([
  ["firedrill", ["blocks on m1"]],
  ["people", []],
])(
  "after a runbook by %s, blocks end first, then disks are released, then the last fault is undone",
  async (by, first) => {
    const log: string[] = [];
    const stall = fault({ undo: [{ op: "disk.release", tag: "fd-ab12-1", node: "m1" }] });
    const runbook = {
      type: "runbook.started",
      data: { step: "s3", file: "r.md", by, faults: [], steps: [{ on: ["m1"], parts: [] }] },
    };
    const active = deadRun(
      stall,
      { type: "step.intent", data: intent("s2", "Later") },
      runbook as unknown as EventBody,
    );
    const target: Target = { ...memoryTarget(), perform: async ({ op }) => log.push(op) };
    await recover(active, target, {
      adapters: { endBlocks: async (_target, _run, on) => void log.push(`blocks on ${on.join()}`) },
    });
    expect(log).toEqual([
      ...first,
      "disk.release",
      "member.start",
      "disk.release",
      "etcd.deletePrefix",
    ]);
  },
);

test.each([
  [0, ["undone"], []],
  [1, [], ["is not fenced", "stays cut off"]],
])(
  "after a promotion, a site is reconnected only behind its fence (whose check exits with %i)",
  async (exitCode, restored, left) => {
    const cuts = { customers: true, replication: true, isStateless: false };
    const active = deadRun(
      fault({ site: "a", siteEffect: { cuts } }),
      {
        type: "step.intent",
        data: intent("s2", "Fence", {
          site: "a",
          siteEffect: { fence: { check: ["x"], lift: ["y"] } },
          undo: [],
        }),
      },
      { type: "step.settled", data: { step: "s2" } },
      { type: "step.started", data: { step: "s3", name: "Promote", kind: "runbook", drill: null } },
      {
        type: "runbook.ended",
        data: { step: "s3", result: "repaired", netFired: false, at: null, because: "" },
      },
    );
    const site: Target = { ...memoryTarget(), perform: async () => ({ exitCode }) };
    const result = await recover(active, {
      ...site,
      sites: { targets: new Map(Object.entries({ a: site, b: site })) },
    } as unknown as Target);
    expect([result.restored, result.left].map(texts)).toEqual([
      saying(...restored),
      saying(...left),
    ]);
  },
);

test("the operator is told of harmless leftovers", async () => {
  const progress: Text[] = [];
  const active = deadRun(
    fault({ undo: [{ op: "data.bringBack", member: "m1", tag: "fd-ab12-1" }] }),
  );
  const target = {
    ...memoryTarget({ kubernetes: "own" }),
    ...leaving({ harmless: true }),
    perform: async () => null,
  };
  await recover(active, target, { onProgress: (line) => progress.push(line) });
  expect(texts(progress)).toEqual(saying("undoing", "a rule"));
});

test.each([
  ["the same boot", bootId(), 9000],
  ["a reboot", "another", 5000],
])("the journal's clock goes on after %s", async (_name, boot, atMs) => {
  const active = deadRun();
  rmSync(active.journal);
  await virtualClock(5000).run(async () => {
    const journal = createJournal(active.journal, 0, () => undefined);
    journal.append({
      type: "run.started",
      data: runStarted({ host: { ...runStarted().host, bootId: boot } }),
    });
    journal.close();
  });
  await virtualClock(9000).run(() => recoverRun(active, memoryTarget(), { ...OPTIONS, home }));
  expect(readJournal(active.journal).events[1]).toMatchObject({ type: "recover.started", atMs });
});

test("a completed step's timer is disarmed even if the target can't list its timers", async () => {
  const cleanup: Op[] = [{ op: "member.start", member: "m2" }];
  const active = deadRun(
    { type: "step.intent", data: intent("s1", "Restore", { cleanup }) },
    { type: "deadman.armed", data: { step: "s1", id: "r1/s1", afterMs: 1 } },
    { type: "step.settled", data: { step: "s1" } },
  );
  const disarmed: string[] = [];
  const target: Target = {
    ...memoryTarget(),
    undoTimers: () => Promise.reject(new Error("no answer")),
    disarmUndoTimer: async (id) => disarmed.push(id) > 0,
  };
  await recover(active, target);
  expect(disarmed).toEqual(["r1/s1"]);
});
