// Judges objectives. An objective is met only if the pessimistic bound is within its limit, and
// missed only if the optimistic bound is not; anything in between or unmeasured is inconclusive.
// Unsampled time counts as down in the first and up in the second, so it only widens the bounds.
import { countsRequests, type ObjectiveSpec } from "../core/objective.ts";
import type { Verdict } from "../core/outcome.ts";
import type { Measured, ObjectiveResult } from "../core/records/record.ts";
import { sentence, storedEnglish } from "../text/layout.ts";
import { say, type Text } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { judgeDetection } from "./detection.ts";
import { destroysAllData, faultText } from "./fold/fault-text.ts";
import {
  isWidened,
  measuredText,
  quotedList,
  recoverySubject,
  thresholdText,
} from "./fold/words.ts";
import { type Judged, unmeasured } from "./judged.ts";
import { applicationTimelines, findMeasurer, type Measurer } from "./layers.ts";
import type { DataLedgers } from "./ledgers.ts";
import {
  type Evidence,
  type FaultWindow,
  findRecovery,
  heldTime,
  pickTimelines,
} from "./recovery.ts";
import { describeCountedFaults, findShortfall, judgeRequests, type Shortfall } from "./requests.ts";
import { judgeRpo, type SentinelEvidence } from "./rpo.ts";
import { runnerTimelines } from "./samples/trusted-series.ts";
import { lostTime } from "./timeline.ts";

const RECOVERED_TEXT = {
  writes: say`writes recovered`,
  reads: say`reads recovered`,
  service: say`service recovered`,
  replicas: say`replicas recovered`,
  api: say`the API recovered`,
  data: say`data was checked`,
  redundancy: say`full redundancy was back`,
  normal: say`normal operation was back`,
};

const OUTAGE_TEXT = {
  writes: say`writes were down`,
  reads: say`reads were down`,
  service: say`service was down`,
  replicas: say`replicas were missing`,
  api: say`the API was down`,
  data: say`data was not verified{@meanwhile}`,
  redundancy: say`redundancy was reduced`,
  normal: say`operation was not normal`,
};

const KEPT_TEXT = {
  writes: say`writes kept working`,
  reads: say`reads kept working`,
  service: say`service kept working`,
  replicas: say`replicas stayed ready`,
  api: say`the API kept working`,
  data: say`data stayed intact`,
  redundancy: say`redundancy stayed full`,
  normal: say`operation stayed normal`,
};

/** One probe's resolution must not be claimed for the whole API. */
const KEPT_BY_PROBE = new Map<string | undefined, Text>([
  ["api-read", say`the API's reads kept working`],
  ["api-write", say`the API's writes kept working`],
]);

/** The API is not down while open connections still work. */
const NEW_CONNECTIONS = {
  recovered: say`new API connections recovered`,
  down: say`new API connections failed`,
  kept: say`new API connections kept working`,
  notRecovered: say`new API connections had not recovered`,
};

const NOT_RECOVERED_TEXT = {
  writes: say`writes had not recovered`,
  reads: say`reads had not recovered`,
  service: say`service had not recovered`,
  replicas: say`replicas had not recovered`,
  api: say`the API had not recovered`,
  data: say`data was not verified`,
  redundancy: say`full redundancy was not back`,
  normal: say`normal operation was not back`,
};

function wordsFor(
  subject: keyof typeof KEPT_TEXT,
  measurer: Measurer | null,
): Record<"recovered" | "down" | "kept" | "notRecovered", Text> {
  if (measurer?.subject === "probes" && subject === "service") {
    const names = measurer.isControlPlane ? say`the control plane` : quotedList(measurer.probes);
    return {
      recovered: say`${names} recovered`,
      down: say`${names} failed{@probes}`,
      kept: say`${names} kept working`,
      notRecovered: say`${names} had not recovered`,
    };
  }
  if (measurer?.subject === "api" && measurer.probes.join() === "api-connect")
    return NEW_CONNECTIONS;
  const key =
    measurer?.subject === "replicas" || measurer?.subject === "api" ? measurer.subject : subject;
  return {
    recovered: RECOVERED_TEXT[key],
    down: OUTAGE_TEXT[key],
    kept: (key === "api" ? KEPT_BY_PROBE.get(measurer?.probes.join()) : null) ?? KEPT_TEXT[key],
    notRecovered: NOT_RECOVERED_TEXT[key],
  };
}

/** Says what was down, as in "writes were down". */
export function describeDown(spec: ObjectiveSpec, window: FaultWindow, evidence: Evidence): Text {
  const types = pickTimelines(evidence, spec.probes).timelines.map(({ series }) => series.type);
  const measurer = findMeasurer(window, spec.probes, evidence);
  // A workload's sentence must name it, even if it is the whole service.
  const isNamed = (evidence.probeNames?.size ?? 0) > 0;
  return wordsFor(
    recoverySubject("serviceRestored", types),
    isNamed ? { ...measurer, subject: "probes" } : measurer,
  ).down;
}

export function judgeObjective(
  spec: ObjectiveSpec,
  evidence: Evidence,
  sentinel: SentinelEvidence,
  ledgers: DataLedgers = new Map(),
): ObjectiveResult<Text> {
  const fault = measuredFault(spec, evidence.windows, sentinel.check?.lost ?? 0);
  return {
    spec,
    promise: thresholdText(spec.promise),
    ...judgeThreshold(spec, evidence, sentinel, ledgers),
    ...(fault === null ? {} : { fault }),
  };
}

/** The fault that an objective measured; null if the run has only one. */
function measuredFault(
  spec: ObjectiveSpec,
  windows: readonly FaultWindow[],
  lost: number,
): Text | null {
  const faults = windows.filter(({ isFault }) => isFault);
  const window = objectiveWindow(spec, windows);
  if (faults.length < 2 || window === undefined) return null;
  if (spec.promise.kind.startsWith("rpo")) return lossScope(windows, lost);
  return say`after ${countsRequests(spec.promise) ? describeCountedFaults(spec, window, windows) : faultText(window)}{@fault}`;
}

/**
 * Lost writes are counted over the whole run, so they belong to one of several faults only if that
 * one destroyed all data. Null with one fault.
 */
export function lossScope(windows: readonly FaultWindow[], lost: number): Text | null {
  const faults = windows.filter(({ isFault }) => isFault);
  if (faults.length < 2) return null;
  const [only, ...others] = faults.filter(destroysAllData);
  return lost > 0 && only !== undefined && others.length === 0
    ? say`after ${faultText(only)}{@fault}`
    : say`over the run's ${faults.length} faults`;
}

/** Null unless an objective that counts requests has too few of them. */
export function tooFewRequests(spec: ObjectiveSpec, evidence: Evidence): Shortfall | null {
  const { promise } = spec;
  const [window] = boundWindows(spec, evidence);
  return countsRequests(promise) && window !== undefined
    ? findShortfall({ spec, promise, window, evidence })
    : null;
}

/**
 * The fault an objective binds to: the named step's, else the first that took members down, else
 * the run's first.
 */
export function objectiveWindow(
  spec: ObjectiveSpec,
  windows: readonly FaultWindow[],
): FaultWindow | undefined {
  if (spec.step !== null)
    return windows.find(({ stepName, stepId }) => stepName === spec.step || stepId === spec.step);
  return (
    windows.find(({ isFault, victims }) => isFault && victims.length > 0) ??
    windows.find(({ isFault }) => isFault) ??
    windows[0]
  );
}

/** All faults that an objective judges. Requests are counted from its first fault on. */
export function boundWindows(spec: ObjectiveSpec, { windows }: Evidence): readonly FaultWindow[] {
  const first = objectiveWindow(spec, windows);
  if (first === undefined) return [];
  if (spec.step !== null || !first.isFault) return [first];
  return windows.filter(({ isFault }) => isFault);
}

function judgeThreshold(
  spec: ObjectiveSpec,
  evidence: Evidence,
  sentinel: SentinelEvidence,
  dataLedgers: DataLedgers,
): Judged {
  const [window] = boundWindows(spec, evidence);
  if (window === undefined) {
    return unmeasured(
      spec.step === null
        ? say`Nothing was broken, so nothing was measured.`
        : say`The step "${storedEnglish(spec.step)}" broke nothing, so nothing was measured.`,
    );
  }
  switch (spec.promise.kind) {
    case "rto": {
      const measurer =
        spec.promise.of === "serviceRestored" ? findMeasurer(window, spec.probes, evidence) : null;
      const judged = judgeRto(spec, spec.promise, window, evidence, measurer);
      const own = measurer === null ? judged : withRunnerLoss(judged, spec, window, evidence);
      return onlyIfProved(
        { ...own, ...(measurer?.subject && { subject: measurer.subject }) },
        window,
        "missed",
      );
    }
    case "rpo-writes":
    case "rpo-time":
      return onlyIfProved(judgeRpo(spec, spec.promise, sentinel, dataLedgers), window);
    case "availability":
    case "failed-requests":
    case "failed-share":
    case "latency":
      return onlyIfProved(
        withRunnerLoss(
          judgeRequests({ spec, promise: spec.promise, window, evidence }),
          spec,
          window,
          evidence,
        ),
        window,
      );
    case "detection": {
      const judged = judgeDetection(spec.promise, window, evidence);
      // An alert may have stayed silent only because the fault was too short.
      return window.endedEarly === true
        ? voidEndedEarly(judged)
        : onlyIfProved(judged, window, "missed");
    }
  }
}

function judgeRto(
  spec: ObjectiveSpec,
  threshold: Extract<ObjectiveSpec["promise"], { kind: "rto" }>,
  window: FaultWindow,
  evidence: Evidence,
  measurer: Measurer | null,
): Judged {
  const { limitMs, of } = threshold;
  const { recovery, bounds, longest, unseen, status, atLeastMs, lostMs } = findRecovery(
    of,
    window,
    spec.probes,
    evidence,
  );
  const { timelines } = pickTimelines(evidence, spec.probes);
  const subject = recoverySubject(
    of,
    timelines.map(({ series }) => series.type),
  );
  const words = wordsFor(subject, measurer);
  const fault = faultText(window);
  const limit = say`limit ${formatDuration(limitMs)}`;
  const lost = lostMs === 0 ? {} : { lostMs };
  if (status === "notMeasured")
    return { ...unmeasured(sentence(say`not measured: ${recovery.why}`)), ...lost };
  if (bounds === null) {
    if (atLeastMs > limitMs) {
      const fact = say`${words.notRecovered} ${formatDuration(atLeastMs)} after ${fault} (${limit})`;
      // For service, the probes' reason adds nothing to this sentence.
      const because = sentence(of === "serviceRestored" ? fact : say`${fact}: ${recovery.why}`);
      return {
        verdict: "missed",
        measured: say`more than ${formatDuration(atLeastMs)}`,
        measuredValue: null,
        because,
      };
    }
    return {
      ...lost,
      verdict: "inconclusive",
      measured: say`at least ${formatDuration(atLeastMs)}`,
      measuredValue: null,
      because: sentence(say`${recovery.why} (${limit})`),
    };
  }
  const verdict = judgeBounds(bounds, limitMs);
  const time = recoveryTimeText(bounds, verdict);
  const max = formatDuration(bounds.highMs);

  const calm =
    recovery.measured === null || couldHideOutage(window, bounds.highMs)
      ? say`no interruption was seen after ${fault}, but an outage of up to ${max} may have gone unseen (${limit})`
      : say`${words.kept} after ${fault}; a pause of up to ${max} may have gone unseen (${limit})`;
  const isLate = longest !== null && longest.afterFaultMs > 0;
  const back = isLate
    ? say`${words.down} for ${time} (${limit}), starting ${formatDuration(longest.afterFaultMs)} after ${fault}`
    : say`${words.recovered} ${time} after ${fault} (${limit})`;
  const repeated = isLate
    ? say`${back}, and more briefly at other times`
    : say`${back}; a shorter interruption followed`;
  const seen = longest?.isOnly === false ? repeated : back;
  const fact = unseen ? calm : seen;
  const judged = {
    ...(unseen
      ? { measured: say`no interruption seen (up to ${max})`, measuredValue: bounds.highMs, unseen }
      : { measured: time, measuredValue: bounds.valueMs }),
    // The step's own service time comes from the application probes, so it may differ from this
    // one.
    ...(measurer !== null &&
      applicationTimelines(evidence).length > 0 && {
        bounds: { low: bounds.lowMs, high: bounds.highMs },
      }),
  };
  if (verdict !== "inconclusive") return { ...judged, verdict, because: sentence(fact) };
  return {
    ...judged,
    ...lost,
    verdict,
    because: sentence(
      say`${fact}; the true value lies between ${formatDuration(bounds.lowMs)} and ${max}`,
    ),
  };
}

function judgeBounds({ lowMs, highMs }: Measured, limitMs: number): Verdict {
  if (highMs <= limitMs) return "met";
  return lowMs > limitMs ? "missed" : "inconclusive";
}

/** Shows the error bounds only where they matter for the verdict. */
function recoveryTimeText(bounds: Measured, verdict: Verdict): Text {
  const showsBounds =
    verdict === "inconclusive" ||
    (verdict === "met" && isWidened({ ...bounds, lowMs: bounds.valueMs }));
  return showsBounds ? measuredText(bounds) : formatDuration(bounds.valueMs);
}

/** A fault shorter than the longest unseen pause could have caused a full outage unnoticed. */
function couldHideOutage(window: FaultWindow, pauseMs: number): boolean {
  return window.isFault && heldTime(window) <= pauseMs;
}

/**
 * Keeps `lostMs` only if the runner lost it; samples missing from a pod or program don't indicate a
 * busy runner.
 */
function withRunnerLoss(
  judged: Judged,
  spec: ObjectiveSpec,
  window: FaultWindow,
  evidence: Evidence,
): Judged {
  const { timelines } = pickTimelines(evidence, spec.probes);
  const here = runnerTimelines(timelines);
  const { lostMs, ...rest } = judged;
  if (lostMs === undefined || here.length === timelines.length) return judged;
  const hereMs = Math.min(lostMs, lostTime(here, window.faultAtMs, evidence.endMs));
  // A short stall is not the cause of an inconclusive verdict if there is a longer gap elsewhere.
  return hereMs < lostMs ? rest : judged;
}

/** Without a confirmed effect, neither survival nor downtime can be attributed to the fault. */
function onlyIfProved(
  judged: Judged,
  window: FaultWindow,
  ...alsoVoid: readonly Verdict[]
): Judged {
  if (window.endedEarly === true && judged.verdict === "met") return voidEndedEarly(judged);
  if (window.effectProved || (judged.verdict !== "met" && !alsoVoid.includes(judged.verdict)))
    return judged;
  return {
    ...judged,
    verdict: "inconclusive",
    because:
      window.isIncomplete === true
        ? say`The step was not completed, so this objective was not judged.`
        : say`Firedrill could not confirm that the fault took effect, so this objective was not judged.`,
  };
}

function voidEndedEarly(judged: Judged): Judged {
  return {
    ...judged,
    verdict: "inconclusive",
    because: say`The fault ended early, so this objective was not judged.`,
  };
}
