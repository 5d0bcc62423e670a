// Formats values for every report, so a number reads the same in the terminal, HTML, Markdown and
// JUnit.

import type { ObjectiveSpec } from "../core/objective.ts";
import type { Outcome, Verdict } from "../core/outcome.ts";
import type { ProbeSummary, Recovery, RunRecord, StepResult } from "../core/records/record.ts";
import { measuredText, shareText } from "../measure/fold/words.ts";
import { lookUpWord, reword, storedEnglish } from "../text/layout.ts";
import { joinNames } from "../text/lists.ts";
import { type Language, messageText, say, type Text } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import type { Json } from "../util/json.ts";
import { ENVIRONMENT_TEXT } from "./terms.ts";

const CADENCE_TEXT = {
  daily: say`daily`,
  weekly: say`weekly`,
  fortnightly: say`fortnightly`,
  monthly: say`monthly`,
  quarterly: say`quarterly`,
  "half-yearly": say`half-yearly`,
  "semi-annually": say`semi-annually`,
  yearly: say`yearly`,
  annually: say`annually`,
  annual: say`annual`,
};

export const NO_VALUE = "–";

/** Each outcome has a word and an icon, so it never relies on colour alone. */
export const OUTCOME_SIGN: Readonly<Record<Outcome, string>> = {
  passed: "✓",
  failed: "✗",
  inconclusive: "?",
  refused: "⊘",
  aborted: "■",
  error: "!",
};

export const VERDICT_SIGN: Readonly<Record<Verdict, string>> = {
  met: "✓",
  missed: "✗",
  inconclusive: "?",
};

/**
 * A recovery in one cell: the time, "no interruption" or "not measured". The recovery's `why` has
 * the reason.
 */
export function formatRecovery(recovery: Recovery): Text {
  if (recovery.measured === null) return say`not measured`;
  return recovery.neverLost
    ? say`no interruption (≤ ${formatDuration(recovery.measured.highMs)})`
    : measuredText(recovery.measured);
}

/** A moment of the run: "+12.40 s" below two minutes, "+3:07.5" above. */
export function formatMoment(ms: number | null): string {
  if (ms === null || !Number.isFinite(ms)) return NO_VALUE;
  const sign = ms < 0 ? "−" : "+";
  const abs = Math.abs(ms);
  if (abs < 119_995) return `${sign}${(abs / 1000).toFixed(2)} s`;
  const tenths = Math.round(abs / 100);
  const hours = Math.floor(tenths / 36_000);
  const minutes = Math.floor(tenths / 600) % 60;
  const seconds = ((tenths % 600) / 10).toFixed(1).padStart(4, "0");
  return hours === 0
    ? `${sign}${minutes}:${seconds}`
    : `${sign}${hours}:${String(minutes).padStart(2, "0")}:${seconds}`;
}

/** Formats a share without rounding it up to 100 %. */
export function formatShare(share: number | null): string {
  return share === null ? NO_VALUE : shareText(share);
}

/** Formats an ISO time as "2026-11-21 09:00:00 UTC". Any other text is returned unchanged. */
export function formatInstant(iso: string | null): string {
  if (iso === null) return NO_VALUE;
  const match = /^(\d{4}-\d{2}-\d{2})T(\d{2}:\d{2}:\d{2})(?:\.\d+)?Z$/.exec(iso);
  return match === null ? iso : `${match[1] ?? ""} ${match[2] ?? ""} UTC`;
}

/** A playbook's cadence. Known words are translated; anything else ("90d") is shown as written. */
export function cadenceText(cadence: string): Text {
  const word = cadence.trim().toLowerCase();
  return Object.hasOwn(CADENCE_TEXT, word) ? lookUpWord(CADENCE_TEXT, word) : cadence;
}

/** Any JSON value on one line; strings without quotes. */
export function formatJson(value: Json): string {
  return typeof value === "string" ? value : JSON.stringify(value);
}

/** The environment label in a report's header. */
export function environmentWord(target: RunRecord["run"]["target"]): Text {
  // The label would otherwise call the user's own database disposable.
  if (target.type === "standalone" && target.throwAway) return say`no cluster`;
  if (target.disposable) return say`disposable`;
  return target.environment === undefined || target.environment === "disposable"
    ? say`not disposable`
    : ENVIRONMENT_TEXT[target.environment];
}

/** Explains the environment label. */
export function environmentMeaning(target: RunRecord["run"]["target"]): Text {
  if (target.type === "standalone" && target.throwAway)
    return say`this machine (no plan or approval was required, because no target was named)`;
  if (target.throwAway) return say`created for this run and deleted afterwards`;
  if (target.disposable) return say`disposable: no approval needed`;
  return target.environment === undefined
    ? say`not marked as disposable`
    : say`drills on this target require a saved plan`;
}

/** Names a probe's row, as in "etcd-write" or "etcd-write on m1". */
export function probeLabel({ probe, endpoint }: Pick<ProbeSummary, "probe" | "endpoint">): Text {
  if (endpoint === "-") return probe;
  return endpoint === "any" ? say`${probe}, any endpoint` : say`${probe} on ${endpoint}{@endpoint}`;
}

/** A fault and what it took down: "Kill the leader (m2)". */
export function stepLabel({ name, victims }: Pick<StepResult, "name" | "victims">): Text {
  return victims.length === 0 ? name : say`${name} (${joinNames(victims)})`;
}

/** Limit of an objective in the unit of `ObjectiveResult.measuredValue`. */
export function thresholdValue(threshold: ObjectiveSpec["promise"]): number {
  switch (threshold.kind) {
    case "rto":
    case "rpo-time":
    case "detection":
    case "latency":
      return threshold.limitMs;
    case "rpo-writes":
    case "failed-requests":
      return threshold.limit;
    case "failed-share":
      return threshold.atMost;
    case "availability":
      return threshold.atLeast;
  }
}

/** Reasons that the verdict doesn't already give. */
export function furtherReasons(
  record: Pick<RunRecord, "verdict" | "headline" | "reasons">,
  language: Language,
): readonly string[] {
  // Every report already flags an incomplete record.
  const shown = [
    record.verdict,
    record.headline,
    messageText(say`The run did not finish: its journal ends abruptly.`, language),
  ].map(normalize);
  return record.reasons.filter((reason) => !shown.some((each) => each.includes(normalize(reason))));
}

function normalize(words: string): string {
  return words
    .trim()
    .replace(/[.。]$/, "")
    .toLowerCase();
}

/**
 * Joins a number to its unit and sign with non-breaking spaces. "1.24 s" and "± 20 ms" can still
 * wrap between them.
 */
export function nonBreaking(value: Text): Text {
  return reword(value, (words) => words.replace(/(?<=\d) (?=\p{L}|%)|(?<=[±≤≥]) /gu, "\u00a0"));
}

/**
 * Result of a step's effect check. A step that breaks nothing, such as a snapshot, has a result
 * instead of a fault.
 */
export function effectWord({ effect, faultAtMs, stays }: StepResult): Text {
  if (effect?.failed === true) return say`Not accomplished`;
  if (faultAtMs === null || stays === true)
    return effect?.proved === true ? say`Result confirmed` : say`Result not confirmed`;
  return effect?.proved === true ? say`Fault confirmed` : say`Fault not confirmed`;
}

/** Journals keep the name that this guard was released with. */
export function guardName(guard: string): Text {
  return guard === "approved plan" ? say`saved plan` : storedEnglish(guard);
}
