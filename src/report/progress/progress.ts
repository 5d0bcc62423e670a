// Progress messages for a run, one sentence per event, shared by terminal and log output.

import { recordedLimits } from "../../core/limits.ts";
import { isLastingChange } from "../../core/operations/index.ts";
import type { AlarmSeen } from "../../core/records/alarm.ts";
import { declaredProbe } from "../../core/records/customers.ts";
import { describeAlreadyDown } from "../../core/records/down.ts";
import type { EventOf, EventType, RunEvent } from "../../core/records/event.ts";
import { recordedText } from "../../core/records/recorded.ts";
import { harmfulResidue } from "../../core/target/target.ts";
import { featureProgressLines } from "../../features/joined/progress-lines.ts";
import { REACHED_TEXT } from "../../measure/detection.ts";
import { dataLedgerFinding } from "../../measure/ledgers.ts";
import { storedEnglish } from "../../text/layout.ts";
import { joinTexts, listNames } from "../../text/lists.ts";
import { counted, type Language, messageText, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { shortCommand } from "../columns.ts";
import { guardName } from "../format.ts";
import { oneLine, plainText } from "../html/escape.ts";
import { actLine } from "./act-line.ts";
import type { ProgressLine } from "./line.ts";
import type { Describe, EventLines, ProgressSource, Shorten } from "./progress-source.ts";

const OBSERVED_TEXT = {
  dataVerified: (detail: Text) => say`data checked: ${detail}`,
  // A fault that takes no redundancy away gets this line too, right after it began.
  redundancyRestored: (detail: Text) => say`control plane is fully redundant: ${detail}`,
  normalRestored: (detail: Text) => say`steady state after: ${detail}`,
  redundancyLost: (detail: Text) => say`redundancy lost: ${detail}`,
};

const CHECK_TEXT = {
  before: (assertion: Text, seen: Text) => say`steady state: ${assertion}: ${seen}`,
  during: (assertion: Text, seen: Text) => say`check: ${assertion}: ${seen}`,
  after: (assertion: Text, seen: Text) => say`after: ${assertion}: ${seen}`,
};

/** A failure already has the line of its act. */
const ROLLBACK_LINES = {
  none: { kind: "bad", text: say`the change has no rollback` },
  begun: { kind: "warn", text: say`running your rollback` },
  done: { kind: "warn", text: say`the rollback exited with 0` },
  failed: null,
} as const;

/** Shows a run's events as they happen. */
export interface Progress {
  readonly event: (event: RunEvent) => void;
  /** Shows a line that belongs to no event, such as cluster startup or the report's location. */
  readonly line: (line: ProgressLine<Text>) => void;
  /** Finishes what is being drawn, so that the caller can print below it. */
  readonly pause?: () => Promise<void>;
  readonly end: () => Promise<void>;
}

const MIN_REPORTED_STALL_MS = 250;

/**
 * The progress line for one event; null for events that are not shown live. Commands are shortened
 * unless `verbose`.
 */
export function progressLine(
  event: RunEvent,
  language: Language,
  verbose = false,
): ProgressLine | null {
  const made = describeEvent(event, verbose ? (command) => command : shortCommand);
  return made === null ? null : { ...made, text: plainText(messageText(made.text, language)) };
}

function describeEvent<T extends EventType>(
  event: EventOf<T>,
  shorten: Shorten,
): ProgressLine<Text> | null {
  for (const table of TABLES) {
    const line = table[event.type]?.(event, shorten) ?? null;
    if (line !== null) return line;
  }
  return null;
}

type DescribedBy<Source> = Source extends { readonly lines: infer Lines } ? keyof Lines : never;

/** A feature's event belongs in its `adds/progress-lines.ts`, which takes it out of this type. */
type RemainingEvent = Exclude<EventType, DescribedBy<(typeof featureProgressLines)[number]>>;

/** Null for events that are never shown live. */
const EVENT_LINES: { readonly [T in RemainingEvent]: Describe<T> | null } = {
  "run.started": ({ data }) => ({
    kind: "phase",
    text: say`run ${data.run} (seed ${String(data.seed)})`,
  }),
  "guard.checked": ({ data }) => ({
    kind: data.ok ? "detail" : "bad",
    text: say`guard ${guardName(data.guard)}: ${recordedText(data.detail, data.message)}`,
  }),
  "assertion.checked": ({ data }) => ({
    kind: data.ok ? "good" : "bad",
    text: CHECK_TEXT[data.phase](data.assertion, recordedText(data.observed, data.message)),
  }),
  "probes.started": ({ data }) => {
    const probes = new Set(data.rows.map(({ probe }) => probe)).size;
    if (probes === 0 && data.sentinel === null) return null;
    return {
      kind: "detail",
      text:
        data.sentinel === null
          ? say`${counted(probes, "probe")} running`
          : say`${counted(probes, "probe")} running; writing test data to detect data loss`,
    };
  },
  "step.started": ({ data }) => {
    const name = storedEnglish(data.name);
    return {
      kind: "phase",
      text: data.drill === null ? name : say`${name} (${data.drill})`,
    };
  },
  "step.intent": ({ data }) => {
    const { breaks, undo, victims } = data;
    if (breaks.length === 0) return null;
    if (isLastingChange(breaks)) return { kind: "detail", text: say`a change that stays, no undo` };
    const operations = say`${counted(undo.length, "operation")}`;
    return {
      kind: "detail",
      text:
        victims.length === 0
          ? say`undo recorded: ${operations}`
          : say`undo recorded: ${operations}, on ${listNames(victims)}`,
    };
  },
  act: ({ data }, shorten) => actLine(data, shorten),
  "effect.checked": ({ data }) => {
    const { proved, failed } = data;
    const because = recordedText(data.because, data.message);
    if (proved) return { kind: "good", text: say`effect proved: ${because}` };
    return failed === true
      ? { kind: "bad", text: say`NOT accomplished: ${because}` }
      : { kind: "warn", text: say`effect NOT proved: ${because}` };
  },
  "step.held": ({ data }) => ({
    kind: data.proved ? "good" : "warn",
    text: recordedText(data.because, data.message),
  }),
  "fault.ended": ({ data }) => {
    const because = recordedText(data.because, data.message);
    return data.expected === true
      ? { kind: "good", text: say`the fault healed: ${because}` }
      : { kind: "warn", text: say`the fault ended early: ${because}` };
  },
  hold: ({ data }) => {
    const time = formatDuration(data.plannedMs);
    return {
      kind: "detail",
      text: data.step === "soak" ? say`soaking for ${time}` : say`holding for ${time}`,
    };
  },
  "step.undone": ({ data }) =>
    data.verified
      ? { kind: "good", text: say`undone and verified` }
      : {
          kind: "bad",
          text: say`UNDO NOT VERIFIED: ${recordedText(data.because, data.message)}`,
        },
  observed: ({ data }) => {
    // A finished data check may have found a loss, so it gets no tick.
    const okKind = data.what === "dataVerified" ? "detail" : "good";
    return {
      kind: data.ok ? okKind : "warn",
      text: OBSERVED_TEXT[data.what](recordedText(data.detail, data.message)),
    };
  },
  "alarm.seen": ({ data }) => alarmLine(data),
  "data.checked": ({ data }) => {
    const { acked, lost, complete, problem, message } = data;
    if (!complete)
      return {
        kind: "warn",
        text: say`the last data check failed: ${recordedText(problem ?? "", message)}`,
      };
    if (acked === 0) return null;
    return {
      kind: lost === 0 ? "detail" : "warn",
      text: say`data: ${lost} of ${counted(acked, "test write")} lost`,
    };
  },
  "ledger.checked": ({ data }) => ({
    kind: data.complete && data.lost === 0 ? "detail" : "warn",
    text: dataLedgerFinding(data),
  }),
  "change.rollback": ({ data }) => ROLLBACK_LINES[data.status],
  "down.checked": null,
  "pods.explained": null,
  "residue.scanned": ({ data }) => {
    const whats = joinTexts(
      data.found.map((left) => recordedText(left.what, left.message)),
      ";",
    );
    if (whats === "") return { kind: "good", text: say`nothing left behind` };
    return harmfulResidue(data.found).length === 0
      ? { kind: "warn", text: whats }
      : { kind: "bad", text: say`left behind: ${whats}` };
  },
  aborted: ({ data }) => ({
    kind: "bad",
    text: say`ended early (${data.by}): ${recordedText(data.reason, data.message)}`,
  }),
  stalled: ({ data }) => {
    // Short ones happen on any busy machine; the report counts them all.
    if (data.toMs - data.fromMs < MIN_REPORTED_STALL_MS || data.by === "relay") return null;
    return {
      kind: "warn",
      text: say`this machine stalled for ${formatDuration(data.toMs - data.fromMs)}, so that time was not sampled`,
    };
  },
  "relay.failed": ({ data }) => ({
    kind: "warn",
    text: say`the relay to the nodes failed (${recordedText(data.reason, data.message)}); nothing is sampled until it has restarted`,
  }),
  note: ({ data }) => ({
    kind: data.kind === "evidence" ? "detail" : "warn",
    text: recordedText(data.text, data.message),
  }),
  "recover.started": ({ data }) => ({
    kind: "phase",
    text: say`recovering: ${recordedText(data.reason, data.message)}`,
  }),
  "deadman.disarmed": ({ data }) =>
    data.hadFired ? { kind: "warn", text: say`the auto-undo timer had already fired` } : null,
  "target.facts": ({ data }) =>
    data.limits.length === 0 ? null : { kind: "warn", text: joinTexts(recordedLimits(data), ";") },
  "down.before": ({ data }) => ({
    kind: "warn",
    text: say`already down before the fault, and not held against the drill: ${describeAlreadyDown(data.found)}`,
  }),
  "probe.placed": ({ data }) => ({
    kind: "detail",
    text: say`${declaredProbe(data.probe)}: ${data.request} from a pod on ${data.node}`,
  }),
  "probe.skipped": ({ data }) => {
    if (data.lacksKubernetes === true) return null;
    return data.isUnneeded === true
      ? { kind: "detail", text: recordedText(data.why, data.message) }
      : {
          kind: "warn",
          text: say`no request is sent to your application: ${recordedText(data.why, data.message)}`,
        };
  },
  remark: ({ data }) => ({
    kind: "phase",
    text: oneLine(
      data.kind === "note" ? say`${data.by}: ${data.text}` : say`${data.by} decided: ${data.text}`,
    ),
  }),
  "plan.resolved": null,
  "approval.used": null,
  "cpu.pressure": null,
  "probe.clock": null,
  "probe.error": null,
  "probe.retired": null,
  samples: null,
  "leader.seen": null,
  "leases.checked": null,
  "paths.checked": null,
  "paths.skipped": null,
  sentinel: null,
  "probes.stopped": null,
  "journal.salvaged": null,
  "deadman.armed": null,
  "deadman.lapsed": null,
  "step.injected": null,
  "step.recovered": null,
  "step.settled": null,
  "step.reopened": null,
  "step.turned": null,
  "step.cleaned": null,
  "step.finished": null,
  "run.finished": null,
  "run.sealed": null,
};

const TABLES: readonly EventLines[] = [
  ...featureProgressLines.flatMap(({ overrides = {}, lines = {} }: ProgressSource) => [
    overrides,
    lines,
  ]),
  EVENT_LINES,
];

function alarmLine({ alert, stage, by, why, isLast }: AlarmSeen): ProgressLine<Text> | null {
  if (isLast === true) return null;
  const alarm = say`"${alert}"`;
  switch (stage) {
    case "quiet":
      return null;
    case "noRule":
      return {
        kind: "bad",
        text: say`no alarm was raised: Prometheus has no alerting rule ${alarm}`,
      };
    case "unread":
      return {
        kind: "warn",
        text: say`could not read alarm ${alarm} from Prometheus: ${why ?? say`no reason given`}`,
      };
    case "acknowledged":
      return {
        kind: "good",
        text:
          by === undefined
            ? REACHED_TEXT[stage](alarm)
            : say`alarm ${alarm} was acknowledged by ${by}`,
      };
    case "pending":
    case "firing":
    case "received":
      return { kind: "good", text: REACHED_TEXT[stage](alarm) };
  }
}
