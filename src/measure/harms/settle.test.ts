import { expect, test } from "vitest";
import { ALWAYS_UP, objective, probeRows, rto } from "../../../test/support/judged-run.ts";
import { measureCrash, runWith, type Some, some } from "../../../test/support/run-facts.ts";
import { down } from "../../../test/support/synthetic-run.ts";
import { type Acceptance, ETCD_STORE, type Harm } from "../../core/harm.ts";
import type { ObjectiveSpec } from "../../core/objective.ts";
import { type Evidence, findRecovery } from "../recovery.ts";
import { settleHarm } from "./settle.ts";

const [CRASH, EVIDENCE] = measureCrash({
  rows: probeRows({
    "http web": down(10_000, 12_000),
    "http up": ALWAYS_UP,
    "http dead": down(10_000, 99_000),
    "workload-ready pods": ALWAYS_UP,
    "command-ledger db": ALWAYS_UP,
  }),
});
const [WINDOW] = EVIDENCE.windows;
const HIGH_MS =
  (WINDOW && findRecovery("serviceRestored", WINDOW, ["web"], EVIDENCE).bounds?.highMs) ?? 0;

const LOSS: Harm = {
  kind: "lost-data",
  subject: ETCD_STORE,
  durationMs: 2000,
  count: 20,
  summary: "",
};
const OUTAGE: Harm = { ...LOSS, kind: "outage", subject: "web", step: "s1" };
const LASTING = { ...OUTAGE, lasts: true } as const;
const UNTIL_UNDO = { ...OUTAGE, untilUndo: true } as const;
const ROWS = { ...LOSS, subject: "db" };
const WEB = { probes: ["web"] };
const rpo = (...probes: string[]) => objective({ kind: "rpo-writes", limit: 0 }, { probes });
const failures = (limit: number) => objective({ kind: "failed-requests", limit });

function settle(
  harm: Harm,
  objectives: ObjectiveSpec[],
  accept: Some<Acceptance>[] = [],
  more: Partial<Evidence> = {},
) {
  const collected = runWith({ rows: CRASH.rows, objectives, run: { accept } });
  return settleHarm(harm, collected, { ...EVIDENCE, ...more });
}

test.each<[string, Harm, ObjectiveSpec, boolean]>([
  ["etcd's loss, by any RPO", LOSS, rpo(), true],
  ["etcd's loss, by a database's", LOSS, rpo("db"), false],
  ["a database's loss, by its RPO", ROWS, rpo("db"), true],
  ["a database's loss, by etcd's", ROWS, rpo("web"), false],
  ["a loss, by an RTO", LOSS, rto(1), false],
  ["an outage, by an RPO", OUTAGE, rpo(), false],
  ["an outage, by its probe's RTO", OUTAGE, rto(9000, { probes: ["up", "web"] }), true],
  ["an outage, by another probe's", OUTAGE, rto(9000, { probes: ["up"] }), false],
  ["an outage, by another step's", OUTAGE, rto(9000, { step: "other" }), false],
  ["outages that add up to the RTO", { ...OUTAGE, durationMs: HIGH_MS }, rto(HIGH_MS, WEB), true],
  ["outages that add up to more", { ...OUTAGE, durationMs: 9000 }, rto(HIGH_MS, WEB), false],
  [
    "those, by an RTO that may be missed",
    { ...OUTAGE, durationMs: 9000 },
    rto(HIGH_MS - 1, WEB),
    true,
  ],
  [
    "those, by one that never recovered",
    { ...OUTAGE, subject: "dead" },
    rto(1, { probes: ["dead"] }),
    true,
  ],
  ["an outage, by a count", OUTAGE, failures(99), true],
  ["one until the undo, by a count that may be kept", UNTIL_UNDO, failures(19), false],
  ["one until the undo, by an exceeded count", UNTIL_UNDO, failures(18), true],
])("whether it is judged: %s", (_name, harm, spec, isJudged) => {
  expect(settle(harm, [spec])).toEqual(
    isJudged ? { ...harm, status: "judged", by: "goal" } : { ...harm, status: "not-judged" },
  );
});

test.each<[Harm, Some<Acceptance>, boolean]>([
  [OUTAGE, { probe: "web" }, true],
  [OUTAGE, { probe: "up" }, false],
  [OUTAGE, { probe: "web", step: "Kill the leader" }, true],
  [OUTAGE, { probe: "web", step: "Other" }, false],
  [OUTAGE, { probe: "web", upToMs: 2000 }, true],
  [OUTAGE, { probe: "web", upToMs: 1999 }, false],
  [UNTIL_UNDO, { probe: "web", upToMs: 9000 }, false],
  [LASTING, { probe: "web", upToMs: 9000 }, false],
  [LASTING, { probe: "web" }, true],
  [ROWS, { lostWrites: "db" }, true],
  [LOSS, { lostWrites: "db" }, false],
  [{ ...ROWS, kind: "unfinished-check" }, { lostWrites: "db" }, false],
  [{ ...ROWS, kind: "changed-data" }, { lostWrites: "db" }, false],
])("whether it is accepted (%#)", (harm, acceptance, isAccepted) => {
  const { status, by } = settle(harm, [], [{ ...acceptance, reason: "known" }]);
  expect([status === "accepted", by]).toEqual([isAccepted, isAccepted ? "known" : undefined]);
});

const PODS = { ...OUTAGE, subject: "pods" };
const TAKES_PODS = { windows: EVIDENCE.windows.map((each) => ({ ...each, takesPods: true })) };
const onlooker = (probe: string): Partial<Evidence> => ({
  placed: some([{ probe: "web" }, { probe, isOnlooker: true }]),
});

test.each<[string, Harm, ObjectiveSpec[], Partial<Evidence>, string]>([
  ["changed data", { ...LOSS, kind: "changed-data" }, [rpo()], {}, "failed"],
  ["a lost heartbeat", { ...OUTAGE, kind: "lost-heartbeat" }, [], {}, "failed"],
  ["a broken path", { ...OUTAGE, kind: "broken-path" }, [], {}, "failed"],
  ["a lasting outage", LASTING, [failures(999)], {}, "failed"],
  ["an onlooker's outage", OUTAGE, [], onlooker("web"), "judged"],
  ["an outage beside an onlooker", OUTAGE, [], onlooker("up"), "not-judged"],
  ["replicas that the fault took", PODS, [], TAKES_PODS, "fault"],
  ["replicas that it didn't", PODS, [], {}, "not-judged"],
  ["requests to those pods", OUTAGE, [], TAKES_PODS, "not-judged"],
])("the status of %s", (_name, harm, objectives, evidence, status) => {
  expect(settle(harm, objectives, [], evidence).status).toBe(status);
});
