// Each rule of the outcome, with all the reasons that a reader gets.
import { describe, expect, test } from "vitest";
import { goodInspection, goodRebuild } from "../../../test/support/inspections.ts";
import {
  ALWAYS_UP,
  act,
  at,
  check,
  firstIntent,
  foldCrash,
  otherFault,
} from "../../../test/support/judged-run.ts";
import { saying } from "../../../test/support/message-values.ts";
import { printedRun } from "../../../test/support/printed-run.ts";
import {
  type Behaviour,
  type CrashOptions,
  crashRun,
  down,
  intent,
  journal,
  NOT_SAMPLED,
  RPO_0,
  RTO_5S,
  runStarted,
  SENTINEL_OK,
  type Timed,
} from "../../../test/support/synthetic-run.ts";
import type { Op } from "../../core/operations/index.ts";
import type { Plan, PlannedStep } from "../../core/plan.ts";
import type { CheckedEffect } from "../../core/records/event.ts";
import type { BackupInspection } from "../../features/backups/core/inspection.ts";
import { judgeBackup } from "../../features/backups/core/verdict.ts";
import { judge } from "./fold.ts";

type Row = [name: string, options: CrashOptions, outcome: string, reasons: string[]];

/** Without an objective or an outage, the rule under test gives the only reasons. */
function expectOutcome(
  _name: string,
  options: CrashOptions,
  outcome: string,
  reasons: string[],
): void {
  const record = foldCrash({
    ...(!options.started?.objectives?.length && { behave: () => 2 }),
    ...options,
    started: { objectives: [], ...options.started },
  });
  expect([record.outcome, ...record.reasons]).toEqual([outcome, ...saying(...reasons)]);
}

const plus = (...more: Timed[]): CrashOptions => ({ more });
const CLEAN = "No objective was set";
const SLOW: CrashOptions = { behave: down(10_000, 17_000), started: { objectives: [RTO_5S] } };
const LAPSED = at(25_000, "deadman.lapsed", { step: "s1" });
const STOPPED = at(31_000, "aborted", { by: "stop", reason: "enough" });
const DIED = at(31_000, "recover.started", { by: "bo", reason: "died" });
const FINISHED = at(30_000, "run.finished", {
  outcome: "failed",
  leftBroken: true,
  reasons: [],
  verdicts: {},
});
const DEGRADED = at(29_000, "observed", {
  what: "redundancyLost",
  ok: false,
  detail: "m1",
  resolutionMs: 1,
  atMs: 29_000,
});
const UNFINISHED_STEP = at(21_000, "step.finished", {
  step: "s1",
  ok: false,
  problem: "timed out",
});

function effect(over: Partial<CheckedEffect>): Timed {
  return at(10_300, "effect.checked", {
    step: "s1",
    proved: false,
    because: "blocked",
    before: 1,
    after: 1,
    ...over,
  });
}

function residue(...names: string[]): Timed {
  return at(41_000, "residue.scanned", {
    found: names.map((what) => ({ kind: "rule", what, fix: [] })),
  });
}

test.each<Row>([
  ["nothing objects", {}, "passed", [CLEAN]],
  ["a met objective", { started: { objectives: [RTO_5S] } }, "passed", ["recovered 1 s"]],
  ["checks that hold", plus(check("before"), check("during"), check("after")), "passed", [CLEAN]],
  ["a failed check", plus(check("during", { ok: false })), "failed", ["failed during"]],
  [
    "an unclear check",
    plus(check("during", { ok: false, unclear: true })),
    "inconclusive",
    ["could not be judged"],
  ],
  [
    "a failure outweighs a doubt",
    { proved: false, more: [check("after", { ok: false })] },
    "failed",
    ["failed after", "no confirmed"],
  ],
  [
    "a procedure that is blocked",
    plus(effect({ failed: true }), UNFINISHED_STEP),
    "failed",
    ["not be completed: blocked"],
  ],
  ["a step that ends in an error", plus(UNFINISHED_STEP), "inconclusive", ["failed: timed out"]],
  ["a lapsed timer", plus(LAPSED), "inconclusive", ["auto-undo timer timed out waiting"]],
  [
    "a lapsed timer outweighs a failure",
    plus(LAPSED, check("after", { ok: false })),
    "inconclusive",
    ["timer", "failed after"],
  ],
  [
    "one lapsed timer voids all objectives",
    { ...SLOW, more: [LAPSED, ...otherFault(30_000)] },
    "inconclusive",
    ["Kill", "not judged"],
  ],
  ["redundancy is not back", plus(DEGRADED), "failed", ["redundancy was not back"]],
  [
    "a stopped run doesn't wait for redundancy",
    plus(DEGRADED, STOPPED),
    "aborted",
    ["was stopped"],
  ],
  ["a dead run doesn't wait for redundancy", plus(DEGRADED, DIED), "inconclusive", ["died"]],
  [
    "a journal without an end",
    { seal: false, more: [DEGRADED] },
    "inconclusive",
    ["did not finish"],
  ],
  [
    "a journal without a seal",
    { seal: false, more: [FINISHED] },
    "inconclusive",
    ["seal is missing"],
  ],
  ["a later process had to repair it", plus(FINISHED, DIED), "failed", ["repaired it later"]],
  [
    "it repaired one of two",
    { undoVerified: null, more: [...otherFault(27_000), FINISHED, DIED] },
    "failed",
    ["no undo"],
  ],
  [
    "broken and unproved",
    { undoVerified: null, proved: false },
    "inconclusive",
    ["no undo", "no confirmed"],
  ],
  ["three leftovers", plus(residue("a", "b", "c")), "failed", ["behind: a; b; c."]],
  ["five leftovers", plus(residue("a", "b", "c", "d", "e")), "failed", ["a; b; c and 2 more"]],
  [
    "an intent without an undo",
    plus(at(30_000, "step.intent", intent("s2", "Next"))),
    "failed",
    ['"Next" was started'],
  ],
  [
    "an etcd write is lost under an RTO",
    { started: { objectives: [RTO_5S] }, data: { ...SENTINEL_OK, lost: 1 } },
    "inconclusive",
    ["no objective sets", "recovered"],
  ],
])("%s", expectOutcome);

describe("a fault that ends by itself", () => {
  const ended = (atMs: number) =>
    at(atMs, "fault.ended", { step: "s1", atMs, because: "restarted", expected: true });
  const HEALS = firstIntent({ healsWithinMs: 5000 });

  test.each<Row>([
    [
      "unexpectedly",
      plus(at(13_000, "fault.ended", { step: "s1", atMs: 13_000, because: "x" })),
      "inconclusive",
      ["early, after 3 s"],
    ],
    ["at its limit", plus(HEALS, ended(15_000)), "passed", ["healed after 5 s (limit 5 s)"]],
    ["just after its limit", plus(HEALS, ended(15_001)), "inconclusive", ["too close"]],
    ["a poll after its limit", plus(HEALS, ended(16_500)), "inconclusive", ["too close"]],
    ["later", plus(HEALS, ended(16_501)), "failed", ["healed after 6.5 s"]],
    ["never", plus(HEALS), "failed", ["did not heal"]],
    ["without ever being proved", { proved: null, more: [HEALS] }, "inconclusive", ["not checked"]],
    ["in a step that broke off", plus(HEALS, UNFINISHED_STEP), "inconclusive", ["timed out"]],
  ])("%s", expectOutcome);
});

describe("what a drill measures itself", () => {
  const held = (proved: boolean) =>
    at(20_000, "step.held", {
      step: "s1",
      fromMs: 11_000,
      toMs: 20_000,
      proved,
      because: "a sync",
    });
  const lease = (state: string, ok = true) =>
    act(25_000, { op: "wait.lease", tag: "t" }, { ok, evidence: { lease: state } });
  const restart = (afterMs: number | null) =>
    act(
      25_000,
      { op: "wait.restarted", tag: "t", member: "m2", withinMs: 9 },
      { evidence: { afterMs } },
    );

  test.each<Row>([
    ["an effect that lasts", plus(held(true)), "passed", [CLEAN, "A sync"]],
    ["an effect that fades", plus(held(false)), "inconclusive", ["no confirmed effect"]],
    ["a kept lease", plus(lease("kept")), "passed", [CLEAN, "etcd kept a lease"]],
    [
      "a kept lease without a proved fault",
      { proved: null, more: [lease("kept")] },
      "inconclusive",
      ["not checked"],
    ],
    ["a revoked lease", plus(lease("lost")), "failed", ["revoked"]],
    [
      "a revoked lease without a proved fault",
      { proved: null, more: [lease("lost")] },
      "failed",
      ["revoked", "not checked"],
    ],
    ["an unread lease", plus(lease("unknown")), "inconclusive", ["could not check"]],
    ["a failed try", plus(lease("lost", false)), "passed", [CLEAN]],
    ["a member that restarts", plus(restart(5)), "passed", [CLEAN, "came back"]],
    ["a member that stays down", plus(restart(null)), "failed", ["did not come back"]],
  ])("%s", expectOutcome);
});

describe("backups", () => {
  const demands = { subject: "s", maxAgeMs: null, ignore: [], hasKit: false, earlier: null };
  const verdict = (facts: Partial<BackupInspection>) => judgeBackup(goodInspection(facts), demands);

  test.each<[string, Partial<BackupInspection>, Partial<CheckedEffect>, string, string]>([
    ["good", {}, { proved: true }, "passed", "The backup restores"],
    ["empty", { amounts: [] }, { failed: true }, "failed", "none of your data"],
    ["uncounted", { amounts: null }, {}, "inconclusive", "Could not check"],
    [
      "uncounted, in a step that failed",
      { amounts: null },
      { failed: true },
      "failed",
      "could not be completed",
    ],
  ])("%s", (name, facts, proof, outcome, reason) => {
    expectOutcome(name, plus(effect({ ...proof, backup: verdict(facts) })), outcome, [reason]);
  });

  test("a good backup whose rebuild fails", () => {
    const backup = { ...verdict({}), rebuild: goodRebuild({ dns: "no" }) };
    expectOutcome("", plus(effect({ failed: true, backup })), "failed", ["seen at dns"]);
  });

  const file = {
    source: "f",
    takenAt: null,
    sizeBytes: 1,
    sha256: null,
    revision: 1,
    steps: [],
    problem: null,
  };
  const stored = (more: object) =>
    act(11_000, { op: "backup.rehearse" } as Op, {
      evidence: { ...file, keys: 7, servedInMs: 2000, ...more },
    });
  const unknown = {
    cluster: null,
    encryptedWith: null,
    certificates: null,
    leases: null,
    notServed: null,
  };
  const kubernetes = {
    ...unknown,
    apiServer: "1",
    servedInMs: 3000,
    objects: { pods: 2, nodes: 3 },
    unreadable: [],
  };
  const VERIFY: Op = { op: "snapshot.verify", file: "/f", sentinelPrefix: null };
  const verified = [firstIntent({ breaks: [VERIFY], victims: [] }), act(11_000, VERIFY)];
  const removed = (ok: boolean) =>
    act(25_000, { op: "snapshot.remove", file: "/f" }, { phase: "undo", ok });

  test.each<Row>([
    ["a stored rehearsal of etcd", plus(stored({})), "passed", ["7 keys after 2 s"]],
    [
      "a stored rehearsal of Kubernetes",
      plus(stored({ kubernetes })),
      "passed",
      ["served 5 objects after 3 s"],
    ],
    ["one with a problem", plus(stored({ problem: { what: "x", cure: null } })), "passed", [CLEAN]],
    [
      "a rebuild from git",
      plus(stored({ of: "git", tookMs: 1, back: 4, things: [] })),
      "passed",
      ["4 items"],
    ],
    [
      "a snapshot that is kept",
      plus(...verified, removed(false)),
      "passed",
      ["A snapshot was verified."],
    ],
    ["a snapshot that is deleted", plus(...verified, removed(true)), "passed", ["then deleted"]],
    [
      "a snapshot and its check",
      plus(...verified, check("during", { observed: "fresh" }), check("after")),
      "passed",
      ["Checked: fresh"],
    ],
    ["a snapshot before a fault", plus(...verified, ...otherFault(30_000)), "passed", [CLEAN]],
    [
      "an unverified snapshot",
      plus(firstIntent({ breaks: [VERIFY] }), act(11_000, VERIFY, { ok: false })),
      "passed",
      [CLEAN],
    ],
  ])("%s", expectOutcome);
});

describe("a busy machine", () => {
  const blind =
    (fromMs: number, toMs: number): Behaviour =>
    (dueMs) =>
      dueMs >= fromMs && dueMs < toMs ? NOT_SAMPLED : 2;
  const failed = check("after", { ok: false });
  const hidden: CrashOptions = {
    behave: blind(10_000, 20_000),
    started: { objectives: [RTO_5S, RPO_0] },
  };

  test.each<Row>([
    [
      "is named from a fifth of the time",
      { behave: blind(20_000, 26_000), more: [failed] },
      "failed",
      ["Shop", "was busy: 6 s"],
    ],
    [
      "is not named below that",
      { behave: blind(20_000, 25_900), more: [failed] },
      "failed",
      ["Shop"],
    ],
    [
      "doesn't count before the fault",
      { behave: blind(100, 9900), more: [failed] },
      "failed",
      ["Shop"],
    ],
    [
      "is named beside an objective",
      {
        ...hidden,
        behave: blind(30_000, 36_000),
        started: { objectives: [RPO_0] },
        more: [failed],
      },
      "failed",
      ["Shop", "was busy", "None of"],
    ],
    ["is no excuse for a pass", { behave: blind(20_000, 30_000) }, "passed", [CLEAN]],
    [
      "may hide an outage",
      hidden,
      "inconclusive",
      ["too busy to measure: 10 s", "unseen", "None of"],
    ],
    [
      "is not blamed for a death",
      { ...hidden, more: [at(60_000, "recover.started", { by: "bo", reason: "died" })] },
      "inconclusive",
      ["died", "unseen", "None of"],
    ],
  ])("%s", expectOutcome);
});

describe("a run that injects no fault", () => {
  const planned = (...kinds: PlannedStep["kind"][]): Timed[] => {
    const steps = kinds.map((kind) => ({ id: kind, name: kind, kind }));
    return [
      at(1, "plan.resolved", {
        plan: { steps, target: { members: [] } } as unknown as Plan,
        digest: "",
      }),
      ...kinds.map((kind) => at(2, "step.started", { step: kind, name: kind, kind, drill: null })),
    ];
  };
  const guard = (ok: boolean) => at(1, "guard.checked", { guard: "quorum", ok, detail: "too few" });
  const byGuard = at(9, "aborted", { by: "guard", reason: "too risky" });
  const intended = at(3, "step.intent", intent("drill", "drill", { undo: [] }));
  const acted = act(3, { op: "member.start", member: "m1" }, { step: "drill" });

  test.each<[string, Timed[], string, string[]]>([
    ["and has no plan", [], "inconclusive", ["No fault was injected"]],
    [
      "although it planned one",
      planned("check", "drill"),
      "inconclusive",
      ["No fault was injected"],
    ],
    ["and only checks", [guard(true), check("before"), ...planned("check")], "passed", [CLEAN]],
    [
      "and fails a check",
      [check("during", { ok: false }), ...planned("check")],
      "failed",
      ["failed during"],
    ],
    ["because a guard refuses", [guard(false)], "refused", ["did not start: too few"]],
    ["because its step is refused", [...planned("drill"), byGuard], "refused", ["Too risky"]],
    [
      "but recorded an intent",
      [...planned("check", "drill"), intended, guard(false), byGuard],
      "aborted",
      ["guard stopped", "No fault was injected"],
    ],
    [
      "but acted",
      [...planned("drill"), acted, byGuard],
      "aborted",
      ["guard stopped", "No fault was injected"],
    ],
  ])("%s", (_name, more, outcome, reasons) => {
    const events = journal([at(0, "run.started", runStarted({ objectives: [] })), ...more]);
    const byAGuard = outcome === "refused" || outcome === "aborted";
    expect(judge(events)).toMatchObject({
      outcome,
      byGuard: byAGuard,
      reasons: saying(...reasons),
    });
  });
});

test("a damaged journal never passes", () => {
  const record = printedRun(crashRun(), { head: "", problem: "line 9 is cut" });
  expect(record).toMatchObject({
    outcome: "inconclusive",
    complete: false,
    reasons: saying("line 9 is cut", "recovered"),
  });
});

test("the headline of a run without an outage has the drill's own result", () => {
  const healed = at(15_000, "fault.ended", {
    step: "s1",
    atMs: 15_000,
    because: "restarted",
    expected: true,
  });
  expect(
    foldCrash({ behave: ALWAYS_UP, more: [firstIntent({ healsWithinMs: 5000 }), healed] }).verdict,
  ).toContain("healed after");
});

test("the record keeps remarks and the times of checks, and has no field for what didn't happen", () => {
  const remark = at(5, "remark", { kind: "note", by: "bo", text: "seen" });
  const record = foldCrash(
    plus(remark, check("after", { tookMs: 7 }), check("after", { tookMs: 0 })),
  );
  expect(record).toMatchObject({
    schema: "firedrill.dev/run/v1",
    sentinelPrefix: "/x/",
    remarks: [{ text: "seen" }],
    assertions: [{ tookMs: 7 }, { tookMs: null }],
  });
  expect(
    ["alarms", "approval", "customers", "ledgers", "sites"].filter((key) => key in record),
  ).toEqual([]);
});
