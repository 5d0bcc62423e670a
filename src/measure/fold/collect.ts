// Groups a journal's events by subject in one pass, without judging them.

import type { DataLedgerCheck } from "../../core/data/data-ledger.ts";
import { createError } from "../../core/errors.ts";
import type { ObjectiveSpec } from "../../core/objective.ts";
import type { AlarmSeen } from "../../core/records/alarm.ts";
import type { PathsChecked } from "../../core/records/client-paths.ts";
import type { ProbeClock, ProbePlaced, ProbeSkipped } from "../../core/records/customers.ts";
import {
  type Act,
  type EventBody,
  type EventData,
  type EventOf,
  type EventType,
  isRawMeasurement,
  type ProbeRow,
  type RunEvent,
  type SentinelCheck,
  type StepIntent,
} from "../../core/records/event.ts";
import type { LeasesChecked } from "../../core/records/nodes/node-leases.ts";
import { recordedText } from "../../core/records/recorded.ts";
import type { RunStarted } from "../../core/records/run-started.ts";
import type { Residue, TargetFacts } from "../../core/target/target.ts";
import { featureEventReaders } from "../../features/joined/event-readers.ts";
import type { Text } from "../../text/say.ts";
import { say } from "../../text/say.ts";
import type { TeamRepair } from "../credit/team-repair.ts";
import { mergeFields } from "../judges/merge-fields.ts";
import type { Sighting } from "../leaders.ts";
import type { Observed } from "../recovery.ts";
import { collectSeries, type Series, type SeriesCollector } from "../series.ts";
import { withoutSkipped } from "./without-skipped.ts";

/** Everything the journal records about one step. */
export interface StepFacts {
  readonly id: string;
  readonly started: (EventData<"step.started"> & { readonly atMs: number }) | null;
  readonly intent: StepIntent | null;
  readonly injectedAtMs: number | null;
  readonly effect: (Omit<EventData<"effect.checked">, "step"> & { readonly atMs: number }) | null;
  readonly holds: readonly EventData<"step.held">[];
  readonly recoverStartedAtMs: number | null;
  readonly undone: (EventData<"step.undone"> & { readonly atMs: number }) | null;
  readonly settledAtMs: number | null;
  /** Time at which the playbook began to undo a settled step. */
  readonly reopenedAtMs: number | null;
  readonly endedEarly?: EventData<"fault.ended">;
  readonly timerLapsed?: true;
  readonly finished: (EventData<"step.finished"> & { readonly atMs: number }) | null;
  readonly acts: readonly Act[];
}

export interface Collected {
  readonly run: RunStarted;
  readonly startedAt: string;
  /** Of the first line. */
  readonly salt?: string | undefined;
  /** Time of the last event that is not the seal, ms since the run's start. */
  readonly endMs: number;
  readonly events: number;
  readonly finished:
    | (EventData<"run.finished"> & { readonly ts: string; readonly atMs: number })
    | null;
  readonly sealed: boolean;
  readonly plan: EventData<"plan.resolved">["plan"] | null;
  readonly planDigest: string | null;
  readonly facts: TargetFacts | null;
  readonly guards: readonly EventData<"guard.checked">[];
  readonly approval: EventData<"approval.used"> | null;
  readonly assertions: readonly EventData<"assertion.checked">[];
  /** Excludes optional objectives whose probes were all skipped. */
  readonly objectives: readonly ObjectiveSpec[];
  readonly placed: readonly ProbePlaced[];
  readonly clocks: readonly ProbeClock[];
  readonly skipped: readonly ProbeSkipped[];
  readonly rows: readonly ProbeRow[];
  readonly series: readonly Series[];
  /**
   * The series with the samples that `recover` collected. No verdict reads them, because nothing
   * watched the fault any longer, or ended it as planned.
   */
  readonly seriesWithLate?: readonly Series[];
  readonly sightings: readonly Sighting[];
  readonly leases: readonly LeasesChecked[];
  readonly paths: readonly PathsChecked[];
  /** The clients' paths that could not be checked, with the reason. */
  readonly skippedPaths: readonly Text[];
  readonly alarms: readonly AlarmSeen[];
  /** The writer whose writes are verified afterwards, or null. */
  readonly sentinel: { readonly prefix: string; readonly everyMs: number } | null;
  readonly stalls: readonly EventData<"stalled">[];
  readonly relayFailures: readonly EventData<"relay.failed">[];
  readonly pressure: readonly EventData<"cpu.pressure">[];
  readonly steps: readonly StepFacts[];
  readonly observed: readonly Observed[];
  readonly data: SentinelCheck | null;
  /** Time of the data check, ms since the run's start. */
  readonly dataAtMs: number;
  readonly ledgers: readonly DataLedgerCheck[];
  /** Result of the last scan; null if there was none. */
  readonly residue: readonly Residue[] | null;
  /** Result of the last check; absent without Kubernetes. */
  readonly down?: EventData<"down.checked">;
  readonly podFates: EventData<"pods.explained">["found"];
  readonly aborted: EventData<"aborted"> | null;
  readonly recoverStarted: EventData<"recover.started"> | null;
  /** Another process had to end the run. */
  readonly diedBeforeFinish: boolean;
  /** Another process ran an undo. */
  readonly undoneLater: boolean;
  /** `recover` finished a step that was past its point of no return. */
  readonly finishedLater: boolean;
  readonly notes: readonly EventData<"note">[];
  /** The events after the first, without raw measurements. Features find their own here. */
  readonly entries: readonly RunEvent[];
  readonly repairs: readonly TeamRepair[];
  readonly remarks: readonly (EventData<"remark"> & { readonly atMs: number })[];
}

type Draft<T> = { -readonly [K in keyof T]: T[K] extends readonly (infer Item)[] ? Item[] : T[K] };
type DraftStep = Draft<StepFacts>;
type DraftRun = Draft<
  Omit<Collected, "objectives" | "series" | "seriesWithLate" | "steps" | "repairs">
>;

/**
 * Groups a journal's events. Tolerates any missing event except the first; throws JOURNAL_DAMAGED
 * without it.
 */
export function collect(events: Iterable<RunEvent>): Collected {
  const iterator = events[Symbol.iterator]();
  const first = iterator.next();
  if (first.done === true || first.value.type !== "run.started") {
    throw createError(
      "JOURNAL_DAMAGED",
      say`the journal does not begin with "run.started"`,
      say`this run can't be judged; restore its journal from a copy, or run the drill again`,
    );
  }
  const draft = startDraft(first.value);
  const steps = new Map<string, DraftStep>();
  let samples: SeriesCollector | null = null;
  const late: EventData<"samples">[] = [];
  for (const event of { [Symbol.iterator]: () => iterator }) {
    countEvent(draft, event);
    if (event.type === "probes.started") samples = collectSeries(event.data.rows);
    if (event.type === "samples" && draft.recoverStarted !== null) late.push(event.data);
    else if (event.type === "samples") samples?.add(event.data.row, event.data.shots);
    if (isStepEvent(event)) noteStep(ensureStep(steps, event.data.step), event);
    if (!isRawMeasurement(event)) draft.entries.push(event);
    noteRun(draft, event);
  }
  return {
    ...draft,
    objectives: withoutSkipped(draft.run, draft.skipped, draft.rows),
    ...buildSeries(samples, late),
    // Run-wide work (deleting the sentinel's keys) is journaled under a step that never started.
    steps: [...steps.values()].filter(({ started, intent }) => started !== null || intent !== null),
    repairs: featureEventReaders.flatMap((reader) => reader.listRepairs?.(draft.entries) ?? []),
  };
}

function buildSeries(
  samples: SeriesCollector | null,
  late: readonly EventData<"samples">[],
): Pick<Collected, "series" | "seriesWithLate"> {
  if (samples === null || late.length === 0) return { series: samples?.build() ?? [] };
  // A series shares its arrays with the collector.
  const series = structuredClone(samples.build());
  for (const { row, shots } of late) samples.add(row, shots);
  return { series, seriesWithLate: samples.build() };
}

function startDraft({
  data,
  ts,
  atMs,
  salt,
}: Extract<RunEvent, { type: "run.started" }>): DraftRun {
  return {
    run: data,
    startedAt: ts,
    salt,
    endMs: atMs,
    events: 1,
    finished: null,
    sealed: false,
    plan: null,
    planDigest: null,
    approval: null,
    facts: null,
    rows: [],
    sentinel: null,
    data: null,
    dataAtMs: 0,
    residue: null,
    aborted: null,
    recoverStarted: null,
    diedBeforeFinish: false,
    undoneLater: false,
    finishedLater: false,
    guards: [],
    assertions: [],
    placed: [],
    clocks: [],
    skipped: [],
    sightings: [],
    leases: [],
    paths: [],
    skippedPaths: [],
    podFates: [],
    alarms: [],
    ledgers: [],
    stalls: [],
    relayFailures: [],
    pressure: [],
    observed: [],
    notes: [],
    entries: [],
    remarks: [],
  };
}

/** A seal counts only if it is the last event and covers all before it. */
function countEvent(draft: DraftRun, { type, data, atMs }: RunEvent): void {
  draft.sealed = type === "run.sealed" && data.events === draft.events;
  draft.events += 1;
  if (type !== "run.sealed") draft.endMs = Math.max(draft.endMs, atMs);
}

/** What each event adds to the facts of the whole run. */
const COLLECTORS: { readonly [T in EventType]?: (draft: DraftRun, event: EventOf<T>) => void } = {
  "plan.resolved": (draft, { data }) => {
    draft.plan = data.plan;
    draft.planDigest = data.digest;
  },
  "target.facts": (draft, { data }) => {
    draft.facts = data;
  },
  "guard.checked": (draft, { data }) => draft.guards.push(data),
  "approval.used": (draft, { data }) => {
    draft.approval = data;
  },
  "assertion.checked": (draft, { data }) => draft.assertions.push(data),
  "probes.started": (draft, { data }) => {
    draft.rows = [...data.rows];
    draft.sentinel = data.sentinel;
  },
  stalled: (draft, { data }) => draft.stalls.push(data),
  "relay.failed": (draft, { data }) => draft.relayFailures.push(data),
  "cpu.pressure": (draft, { data }) => draft.pressure.push(data),
  observed: (draft, { data }) => draft.observed.push(data),
  "leader.seen": (draft, { data }) => draft.sightings.push(data),
  "leases.checked": (draft, { data }) => draft.leases.push(data),
  "paths.checked": (draft, { data }) => draft.paths.push(data),
  "paths.skipped": (draft, { data }) =>
    draft.skippedPaths.push(recordedText(data.what, data.message)),
  "alarm.seen": (draft, { data }) => draft.alarms.push(data),
  "data.checked": (draft, { data, atMs }) => {
    draft.data = data;
    draft.dataAtMs = atMs;
  },
  "ledger.checked": (draft, { data }) => draft.ledgers.push(data),
  "down.checked": (draft, { data }) => {
    draft.down = data;
  },
  "pods.explained": (draft, { data }) => draft.podFates.push(...data.found),
  "residue.scanned": (draft, { data }) => {
    draft.residue = data.found;
  },
  aborted: (draft, { data }) => {
    // The first reason is the cause; later ones are its consequences.
    draft.aborted ??= data;
  },
  remark: (draft, { data, atMs }) => draft.remarks.push({ ...data, atMs }),
  note: (draft, { data }) => draft.notes.push(data),
  "recover.started": (draft, { data }) => {
    draft.recoverStarted = data;
    if (draft.finished === null) draft.diedBeforeFinish = true;
  },
  "run.finished": (draft, { data, ts, atMs }) => {
    draft.finished = { ...data, ts, atMs };
  },
  "probe.placed": (draft, { data }) => draft.placed.push(data),
  "probe.clock": (draft, { data }) => draft.clocks.push(data),
  "probe.skipped": (draft, { data }) => draft.skipped.push(data),
  "step.undone": (draft) => {
    if (draft.recoverStarted !== null) draft.undoneLater = true;
  },
  "step.settled": (draft) => {
    if (draft.recoverStarted !== null) draft.finishedLater = true;
  },
  act: (draft, { data }) => {
    // A clean data check from before a fault proves nothing about the data after it.
    if (data.phase === "break" && draft.data?.lost === 0) draft.data = null;
  },
};

function noteRun<T extends EventType>(draft: DraftRun, event: EventOf<T>): void {
  if (Object.hasOwn(COLLECTORS, event.type)) COLLECTORS[event.type]?.(draft, event);
}

type StepEvent = RunEvent &
  Extract<
    EventBody,
    { type: `step.${string}` | `deadman.${string}` | "effect.checked" | "fault.ended" | "act" }
  >;

function isStepEvent(event: RunEvent): event is StepEvent {
  return (
    event.type.startsWith("step.") ||
    event.type.startsWith("deadman.") ||
    ["effect.checked", "fault.ended", "act"].includes(event.type)
  );
}

function ensureStep(steps: Map<string, DraftStep>, id: string): DraftStep {
  const known = steps.get(id);
  if (known !== undefined) return known;
  const step: DraftStep = {
    id,
    started: null,
    intent: null,
    injectedAtMs: null,
    effect: null,
    holds: [],
    recoverStartedAtMs: null,
    undone: null,
    settledAtMs: null,
    reopenedAtMs: null,
    finished: null,
    acts: [],
  };
  steps.set(id, step);
  return step;
}

function noteStep(step: DraftStep, event: StepEvent): void {
  switch (event.type) {
    case "step.started":
      step.started = { ...event.data, atMs: event.atMs };
      break;
    case "step.intent":
      step.intent = event.data;
      break;
    case "step.held":
      noteHold(step, event.data);
      break;
    case "step.injected":
      step.injectedAtMs = event.data.faultAtMs;
      break;
    case "effect.checked":
      step.effect = readEffect(event);
      break;
    case "step.recovered":
      step.recoverStartedAtMs = event.data.startedAtMs;
      break;
    case "step.undone":
      step.undone = { ...event.data, atMs: event.atMs };
      break;
    case "step.settled":
      step.settledAtMs = event.atMs;
      step.reopenedAtMs = null;
      break;
    case "fault.ended":
      step.endedEarly = event.data;
      break;
    case "deadman.lapsed":
      step.timerLapsed = true;
      break;
    case "step.reopened":
      step.reopenedAtMs = event.atMs;
      break;
    case "step.turned":
      break;
    case "step.finished":
      step.finished = { ...event.data, atMs: event.atMs };
      break;
    case "act":
      step.acts.push(event.data);
      break;
    case "step.cleaned":
    case "deadman.armed":
    case "deadman.disarmed":
      break;
  }
}

function noteHold(step: DraftStep, hold: EventData<"step.held">): void {
  const { asked, proved, because, message } = hold;
  step.holds.push(hold);
  // A dose that missed its mark spoils only itself.
  if (!proved && asked === undefined && step.effect !== null)
    step.effect = { ...step.effect, proved, because, ...(message && { message }) };
}

function readEffect({ data, atMs }: EventOf<"effect.checked">): StepFacts["effect"] {
  const added = featureEventReaders.map((reader) => reader.readEffect?.(data));
  return {
    proved: data.proved,
    because: data.because,
    ...(data.failed === true ? { failed: true } : {}),
    ...(data.code && { code: data.code }),
    ...(data.parts && { parts: data.parts }),
    ...mergeFields(added),
    before: data.before,
    after: data.after,
    atMs,
    ...(data.message === undefined ? {} : { message: data.message }),
  };
}
