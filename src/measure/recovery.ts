// Measures the four recoveries after a fault: service restored, data verified, redundancy restored
// and back to normal. Each is looked for in the fault's window, the part of the run that belongs to
// its step. An unobserved recovery is null with a reason, never zero.

import type { FaultGoal } from "../core/fault-goal.ts";
import type { RecoveryKind } from "../core/fields.ts";
import { isLifeline } from "../core/probe.ts";
import { isRedundancyProbe, isReplicasProbe, probeTraits } from "../core/probe-traits.ts";
import type { AlarmSeen } from "../core/records/alarm.ts";
import { declaredProbe, type ProbePlaced, type ProbeSkipped } from "../core/records/customers.ts";
import type { EventBody } from "../core/records/event.ts";
import type { Measured, Recovery } from "../core/records/record.ts";
import { recordedText } from "../core/records/recorded.ts";
import type { RunStarted } from "../core/records/run-started.ts";
import { counted, say, type Text } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { type Intervention, wasFailingAt } from "./credit/interventions.ts";
import type { Fault } from "./fold/fault-text.ts";
import { type ProbeNaming, quotedList } from "./fold/words.ts";
import { type HoldQuery, type HoldResult, judgeHold } from "./hold.ts";
import { chanceMs } from "./partial-outage.ts";
import { roundMs, type Timeline } from "./timeline.ts";

export type Observed = Extract<EventBody, { type: "observed" }>["data"];

export function isAbout(kind: RecoveryKind, { what }: Observed): boolean {
  return what === kind || (kind === "redundancyRestored" && what === "redundancyLost");
}

/** Whether probes of this type send the same requests as clients. */
export function isClientProbe(type: string): boolean {
  const { measures } = probeTraits(type);
  return measures !== "internals" && measures !== "redundancy" && !isLifeline(type);
}

/** Type and default id of the probe that checks whether nodes and workloads are back. */
export const KUBE_REDUNDANCY = "kube-redundancy";

/** A drill step and its time window. */
export interface FaultWindow extends Fault {
  readonly stepId: string;
  readonly faultAtMs: number;
  /** Start of the operations, if the fault took time to build up. */
  readonly buildUpAtMs?: number;
  /** Start of the next step that broke something; Infinity if there is none. */
  readonly untilMs: number;
  /** `untilMs` is the start of the team's rollback. */
  readonly endsAtRollback?: true;
  /** The step is a change that stays. */
  readonly stays?: true;
  /** False for a read-only step, such as taking a snapshot. */
  readonly isFault: boolean;
  /** The drill's fingerprint changed as expected, which confirms the fault. */
  readonly effectProved: boolean;
  /** The step ran but did not complete. */
  readonly isIncomplete?: true;
  /** Something else ended the fault before its undo. */
  readonly endedEarly?: true;
  /** Start times of the undo, recovery procedure or runbook, ascending. */
  readonly repairsAtMs: readonly number[];
  /** All that Firedrill or the team did to end it, in time order. */
  readonly interventions: readonly Intervention[];
  readonly goal?: FaultGoal;
  /** It takes pods down, or their nodes. */
  readonly takesPods: boolean;
  /** Set if a runbook had to repair the fault, which then outlasts the start of the repair. */
  readonly heldUntilMs?: number;
}

/** How long the fault was in place, in ms; Infinity if no repair began. */
export function heldTime({ faultAtMs, heldUntilMs, repairsAtMs }: FaultWindow): number {
  return (heldUntilMs ?? repairsAtMs[0] ?? Number.POSITIVE_INFINITY) - faultAtMs;
}

/** Input to all findings of a run. */
export interface Evidence extends ProbeNaming {
  readonly windows: readonly FaultWindow[];
  /** Each probe's "any endpoint" row, keyed by probe id in the playbook's order. */
  readonly timelines: ReadonlyMap<string, Timeline>;
  readonly placed: readonly ProbePlaced[];
  readonly skipped: readonly ProbeSkipped[];
  readonly observed: readonly Observed[];
  readonly alarms: readonly AlarmSeen[];
  /**
   * The last data check, if it found the data intact. `isAll` is true if nothing else needs
   * verifying.
   */
  readonly intactAtEnd: {
    readonly atMs: number;
    readonly acked: number;
    readonly lost: number;
    readonly isAll: boolean;
  } | null;
  readonly recoveredForMs: number;
  readonly rules: RunStarted["rules"];
  /** End of the run, ms since its start. */
  readonly endMs: number;
}

/** A recovery, with the details needed to judge an objective. */
export interface RecoveryFinding {
  readonly recovery: Recovery<Text>;
  /**
   * The value that objectives are judged on: the longest interruption or, if none was seen, the
   * bound on an unseen one.
   */
  readonly bounds: Measured | null;
  /** The interruption that `bounds` describes; null if it is simply the time from the fault. */
  readonly longest: { readonly afterFaultMs: number; readonly isOnly: boolean } | null;
  /** No interruption was seen at all. */
  readonly unseen: boolean;
  /** "notHeld" means up at the end of the window, but not for a full hold window. */
  readonly status: "measured" | "notHeld" | "notRestored" | "notMeasured";
  /** The action that ended the interruption; absent if it ended by itself. */
  readonly endedBy?: Intervention;
  /** Lower bound of the recovery time if not restored. */
  readonly atLeastMs: number;
  /** Unsampled time after the fault if that limits the result, otherwise 0. */
  readonly lostMs: number;
}

/**
 * Timelines of the named probes, and the names that have none. An empty list selects all
 * client-facing probes.
 */
export function pickTimelines(
  evidence: Evidence,
  probes: readonly string[],
): { readonly timelines: readonly Timeline[]; readonly absent: readonly string[] } {
  if (probes.length === 0) {
    return {
      timelines: [...evidence.timelines.values()].filter(({ series }) =>
        isClientProbe(series.type),
      ),
      absent: [],
    };
  }
  const all = [...evidence.timelines.values()];
  const found = probes.map((id) =>
    all.filter(({ series }) => series.probe === id || declaredProbe(series.probe) === id),
  );
  return {
    timelines: [...new Set(found.flat())],
    absent: probes.filter((_, index) => found[index]?.length === 0),
  };
}

/** One kind of recovery after one fault. `probes` matter for `serviceRestored` only. */
export function findRecovery(
  kind: RecoveryKind,
  window: FaultWindow,
  probes: readonly string[],
  evidence: Evidence,
): RecoveryFinding {
  const found = timeRecovery(kind, window, probes, evidence);
  const { recovery } = found;
  if (recovery.measured === null || found.unseen) return found;
  const backAtMs = window.faultAtMs + recovery.measured.valueMs;
  const { timelines } = pickTimelines(evidence, probes);
  const endedBy = window.interventions.findLast(({ by, atMs }) =>
    kind === "serviceRestored" && by === "undo"
      ? timelines.some((timeline) => wasFailingAt(timeline, window.faultAtMs, atMs))
      : atMs <= backAtMs,
  );
  return {
    ...found,
    recovery: { ...recovery, by: endedBy?.by ?? "system" },
    ...(endedBy && { endedBy }),
  };
}

function timeRecovery(
  kind: RecoveryKind,
  window: FaultWindow,
  probes: readonly string[],
  evidence: Evidence,
): RecoveryFinding {
  if (kind === "serviceRestored") {
    const { timelines, absent } = pickTimelines(evidence, probes);
    if (absent.length > 0) return notMeasured(kind, describeMissingSamples(absent));
    return fromProbes(kind, window, timelines, evidence);
  }
  if (kind === "redundancyRestored") {
    const finer = [...evidence.timelines.values()].filter(({ series }) =>
      isRedundancyProbe(series.type),
    );
    const finding = fromSpares(window, finer, evidence);
    const polled = fromObserved(kind, window, evidence);
    if (finer.some(({ series }) => series.type === KUBE_REDUNDANCY) && isLaterThan(polled, finding))
      return withLastReturn(polled, finding);
    if (finding.status === "measured" || finding.status === "notRestored") return finding;
    return polled.status === "measured" || finding.status === "notMeasured" ? polled : finding;
  }
  const polled = fromObserved(kind, window, evidence);
  return kind === "dataVerified" && polled.status !== "measured"
    ? fromLastCheck(polled, window, evidence)
    : polled;
}

/**
 * A probe of replicas samples more often than those of redundancy, so it counts too if it saw pods
 * missing later than they did. Otherwise its unread time would only widen their bounds.
 */
function fromSpares(
  window: FaultWindow,
  spares: readonly Timeline[],
  evidence: Evidence,
): RecoveryFinding {
  const time = (timelines: readonly Timeline[]): RecoveryFinding =>
    fromProbes("redundancyRestored", window, timelines, evidence);
  const finding = time(spares);
  if (finding.status !== "measured") return finding;
  const replicas = [...evidence.timelines.values()].filter(({ series }) =>
    isReplicasProbe(series.type),
  );
  const backMs = ({ unseen, recovery }: RecoveryFinding): number =>
    unseen ? 0 : (recovery.measured?.valueMs ?? 0);
  const joined = backMs(time(replicas)) > backMs(finding) ? time([...spares, ...replicas]) : null;
  return joined?.status === "measured" ? joined : finding;
}

/** A run that ended early may have checked its data only at the end, which gives an upper bound. */
function fromLastCheck(
  polled: RecoveryFinding,
  window: FaultWindow,
  { intactAtEnd }: Evidence,
): RecoveryFinding {
  if (intactAtEnd === null || intactAtEnd.atMs < window.faultAtMs) return polled;
  const { atMs, acked, lost, isAll } = intactAtEnd;
  if (!isAll)
    return notMeasured(
      "dataVerified",
      say`etcd's data was checked at the end of the run, but the API servers' caches were not`,
    );
  const valueMs = roundMs(atMs - window.faultAtMs);
  const value: Measured = { valueMs, lowMs: 0, highMs: valueMs, resolutionMs: 0 };
  return measured(
    "dataVerified",
    value,
    say`${counted(acked, "acknowledged write")} checked at the end of the run, ${lost} lost; members agree`,
    { neverLost: false, sinceRepairMs: sinceRepair(window, atMs) },
  );
}

/**
 * Whether the runner saw recovery later than the probes did. Its view then wins, because it checks
 * processes and sees a stopped standby that API clients can't.
 */
function isLaterThan(polled: RecoveryFinding, probed: RecoveryFinding): boolean {
  if (polled.status === "notRestored") return probed.status === "measured";
  const [seen, sampled] = [polled.bounds, probed.recovery.measured === null ? null : probed.bounds];
  return (
    polled.status === "measured" &&
    probed.status === "measured" &&
    seen !== null &&
    sampled !== null &&
    seen.lowMs > sampled.highMs
  );
}

/** The recovery that the runner observed, extended to the probes' recovery if that came later. */
function withLastReturn(polled: RecoveryFinding, { recovery }: RecoveryFinding): RecoveryFinding {
  const [seen, sampled] = [polled.recovery.measured, recovery.measured];
  if (seen === null || sampled === null || sampled.lowMs <= seen.highMs) return polled;
  return measured(recovery.kind, sampled, recovery.why, {
    neverLost: false,
    sinceRepairMs: recovery.sinceRepairMs,
  });
}

/** The reason given for probes that have no samples. */
export function describeMissingSamples(probes: readonly string[]): Text {
  return say`there are no samples of probe ${quotedList(probes)}`;
}

/** How this run's rules find the interruptions after a fault. */
export function holdQuery(
  window: FaultWindow,
  timelines: readonly Timeline[],
  { rules, probeNames }: Evidence,
): HoldQuery {
  const { faultAtMs, untilMs, takesPods, interventions } = window;
  const span = { fromMs: faultAtMs, toMs: untilMs };
  return {
    timelines,
    probeNames,
    faultAtMs,
    untilMs,
    ...(window.endsAtRollback && { endsAtRollback: true }),
    holdMs: rules.recoveredForMs,
    joinMs: chanceMs(timelines, span, true),
    noticedUntilMs: takesPods ? (interventions[0]?.atMs ?? untilMs) : faultAtMs,
  };
}

function fromProbes(
  kind: RecoveryKind,
  window: FaultWindow,
  timelines: readonly Timeline[],
  evidence: Evidence,
): RecoveryFinding {
  const answer = judgeHold(holdQuery(window, timelines, evidence));
  const errorMs = Math.max(0, ...timelines.map(({ series }) => series.clockErrorMs ?? 0));
  return { ...withClockError(toFinding(kind, window, answer), errorMs), lostMs: answer.lostMs };
}

/**
 * Widens a recovery by the clock error: the runner times the fault, but the probe times the return.
 * A pause between two responses uses only one clock.
 */
function withClockError(finding: RecoveryFinding, errorMs: number): RecoveryFinding {
  if (errorMs === 0 || finding.unseen) return finding;
  const widen = ({ valueMs, lowMs, highMs, resolutionMs }: Measured): Measured => ({
    valueMs,
    lowMs: roundMs(Math.max(0, lowMs - errorMs)),
    highMs: roundMs(highMs + errorMs),
    resolutionMs: roundMs(resolutionMs + errorMs),
  });
  const { recovery, bounds, atLeastMs } = finding;
  return {
    ...finding,
    recovery: {
      ...recovery,
      measured: recovery.measured && widen(recovery.measured),
      ...(recovery.longest && { longest: widen(recovery.longest) }),
    },
    bounds: bounds && widen(bounds),
    atLeastMs: roundMs(Math.max(0, atLeastMs - errorMs)),
  };
}

function toFinding(kind: RecoveryKind, window: FaultWindow, answer: HoldResult): RecoveryFinding {
  switch (answer.kind) {
    case "restored": {
      const { measured: value, longest, atMs, why } = answer;
      const found = measured(kind, value, why, {
        neverLost: false,
        sinceRepairMs: sinceRepair(window, atMs),
      });
      if (longest.measured === value) return found;
      return {
        ...found,
        recovery: { ...found.recovery, longest: longest.measured },
        bounds: longest.measured,
        longest: {
          afterFaultMs: roundMs(longest.fromMs - window.faultAtMs),
          isOnly: longest.isOnly,
        },
      };
    }
    case "neverLost":
      return measured(kind, answer.measured, answer.why, { neverLost: true, sinceRepairMs: null });
    case "unclear":
      return {
        ...notMeasured(kind, answer.why),
        bounds: answer.measured,
        unseen: true,
        status: "measured",
      };
    case "notRestored":
      return {
        ...notMeasured(kind, answer.why),
        status: answer.backAtEnd ? "notHeld" : "notRestored",
        atLeastMs: answer.atLeastMs,
      };
    case "notMeasured":
      return notMeasured(kind, answer.why);
  }
}

/**
 * Derives a recovery from the runner's polls, which are coarser than a probe, as the resolution
 * shows.
 */
function fromObserved(
  kind: Exclude<RecoveryKind, "serviceRestored">,
  window: FaultWindow,
  evidence: Evidence,
): RecoveryFinding {
  const isLoss = (poll: Observed): boolean =>
    poll.what === "redundancyLost" || (poll.what === kind && !poll.ok);
  const relevant = evidence.observed
    .filter((poll) => poll.atMs >= window.faultAtMs && isAbout(kind, poll))
    .toSorted((a, b) => a.atMs - b.atMs);
  const own = relevant.filter(({ atMs }) => atMs < window.untilMs);
  // If recovery was not seen before the next fault, a later observation still gives an upper bound.
  const ownLast = own.at(-1);
  const polls = ownLast !== undefined && !isLoss(ownLast) ? own : relevant;
  if (polls.length === 0) return notMeasured(kind, say`no samples were taken after the fault`);
  const lastLoss = polls.findLastIndex(isLoss);
  const seen = polls.slice(lastLoss + 1).find((poll) => !isLoss(poll));
  if (seen === undefined) {
    const loss = polls[lastLoss];
    const time = formatDuration(evidence.endMs - window.faultAtMs);
    const why =
      loss === undefined
        ? say`recovery was not seen in the ${time} after the fault`
        : say`recovery was not seen in the ${time} after the fault: ${recordedText(loss.detail, loss.message)}`;
    return {
      ...notMeasured(kind, why),
      status: "notRestored",
      atLeastMs: roundMs(Math.max(0, evidence.endMs - window.faultAtMs)),
    };
  }
  const valueMs = roundMs(seen.atMs - window.faultAtMs);
  // Redundancy seen at every poll may still have been lost between polls; data and steady state are
  // always checked afterwards.
  const neverLost = kind === "redundancyRestored" && lastLoss < 0;
  const value: Measured = {
    valueMs,
    lowMs: neverLost ? 0 : roundMs(Math.max(0, valueMs - seen.resolutionMs)),
    highMs: roundMs(valueMs + seen.resolutionMs),
    resolutionMs: seen.resolutionMs,
  };
  const why =
    seen.atMs >= window.untilMs
      ? say`${recordedText(seen.detail, seen.message)}; this recovery was seen only after a later fault`
      : recordedText(seen.detail, seen.message);
  return measured(kind, value, why, {
    neverLost,
    sinceRepairMs: neverLost ? null : sinceRepair(window, seen.atMs),
  });
}

function sinceRepair(window: FaultWindow, atMs: number): number | null {
  const startedAtMs = window.repairsAtMs.findLast((repairAtMs) => repairAtMs <= atMs);
  return startedAtMs === undefined ? null : roundMs(atMs - startedAtMs);
}

function measured(
  kind: RecoveryKind,
  value: Measured,
  why: Text,
  rest: { readonly neverLost: boolean; readonly sinceRepairMs: number | null },
): RecoveryFinding {
  return {
    recovery: { kind, measured: value, why, ...rest },
    bounds: value,
    longest: null,
    unseen: rest.neverLost,
    status: "measured",
    atLeastMs: value.lowMs,
    lostMs: 0,
  };
}

function notMeasured(kind: RecoveryKind, why: Text): RecoveryFinding {
  return {
    recovery: { kind, measured: null, neverLost: false, why, sinceRepairMs: null },
    bounds: null,
    longest: null,
    unseen: false,
    status: "notMeasured",
    atLeastMs: 0,
    lostMs: 0,
  };
}
