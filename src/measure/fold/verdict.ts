// Words a run's headline: the sentence at the top of every report that says what happened to the
// service and its data.
import { countsRequests } from "../../core/objective.ts";
import type { Outcome, Verdict } from "../../core/outcome.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import { asClause, sentence } from "../../text/layout.ts";
import { distinctTexts } from "../../text/lists.ts";
import { counted, messageText, oneOrMany, say, type Text } from "../../text/say.ts";
import type { CustomerSummary } from "../customers.ts";
import { lossScope } from "../objectives.ts";
import type { FaultWindow } from "../recovery.ts";
import { limitUsage } from "./limit-usage.ts";
import type { Ending } from "./outcome.ts";
import { joinSentences } from "./words.ts";

const DECIDING_VERDICT: Partial<Record<Outcome, Verdict>> = { passed: "met", failed: "missed" };

type Worded = Readonly<Record<"verdict" | "headline", Text>>;

export const OUTCOME_WORD = {
  passed: say`Passed`,
  failed: say`Failed`,
  inconclusive: say`Inconclusive`,
  refused: say`Refused`,
  aborted: say`Aborted`,
  error: say`Error`,
};

/**
 * The headline: service impact, with the measurement closest to or furthest beyond its limit, and
 * any data loss, whatever the outcome. A cluster that is still broken comes first, then a damaged
 * journal, since everything else is read from it, and then the deepest cause that was seen.
 */
export function wordVerdict(
  ending: Ending,
  objectives: readonly ObjectiveResult<Text>[],
  lost: number,
  faults: readonly FaultWindow[],
  customers: CustomerSummary,
  cause?: Text,
): Worded {
  const { outcome, leftBroken, problem } = ending;
  const first = firstReason(ending);
  const damage = problem === null ? null : say`the journal is damaged or incomplete: ${problem}`;
  const journal = damage === null ? null : sentence(damage);
  if (leftBroken) {
    const broken = [...ending.repairs, ...(journal === null ? [] : [journal])];
    const body = broken.reduce(joinSentences, asClause(first));
    return { verdict: say`Still broken: ${body}`, headline: sentence(body) };
  }
  // A damaged journal is reason enough for an inconclusive run.
  if (journal !== null && outcome === "inconclusive")
    return withOutcome(outcome, asClause(journal));

  const { headline, more, worst } = pickHeadline(ending, objectives, lost, faults);
  const seen =
    outcome === "refused"
      ? []
      : customers.sentences.slice(0, 1).filter((each) => !isSame(each, headline));
  // The reason for an inconclusive run or an unrelated failure comes before customer impact.
  const isLead =
    outcome === "passed" || (customers.hasFailures && worst !== undefined && isService(worst));
  const isRepair = (text: Text): boolean => ending.repairs.some((each) => isSame(each, text));
  const impact = (isLead ? [...seen, headline, ...more] : [headline, ...more, ...seen]).filter(
    (text) => !isRepair(text),
  );
  // A runbook leads if it decided the outcome.
  const symptoms = withDownFirst(ending, [
    ...(isRepair(first) ? [...ending.repairs, ...impact] : [...impact, ...ending.repairs]),
    ...ending.caveats,
  ]);
  const [lead = headline, ...rest] = cause === undefined ? symptoms : [cause, ...symptoms];
  const leading = rest.reduce(joinSentences, asClause(lead));
  const body =
    damage === null ? leading : say`${damage}. The readable part of the journal says: ${leading}`;
  return withOutcome(outcome, body);
}

function withOutcome(outcome: Outcome, body: Text): Worded {
  return { verdict: say`${OUTCOME_WORD[outcome]}: ${body}`, headline: sentence(body) };
}

function isSame(one: Text, other: Text): boolean {
  return messageText(one) === messageText(other);
}

function withDownFirst({ down }: Ending, texts: readonly Text[]): readonly Text[] {
  return down[0] === undefined ? texts : distinctTexts([down[0], ...texts]);
}

/** The first reason other than damage to the journal. */
function firstReason({ reasons, problem }: Ending): Text {
  return reasons[problem === null ? 0 : 1] ?? say`no reason was recorded.`;
}

interface Headline {
  readonly headline: Text;
  /** Data loss, and a longer outage after another fault. */
  readonly more: readonly Text[];
  readonly worst: ObjectiveResult<Text> | undefined;
}

function pickHeadline(
  ending: Ending,
  objectives: readonly ObjectiveResult<Text>[],
  lost: number,
  faults: readonly FaultWindow[],
): Headline {
  const { outcome } = ending;
  const scope = lost === 0 ? null : lossScope(faults, lost);
  const lostTheWrites = (one: ObjectiveResult<Text> | undefined): boolean =>
    scope !== null && one?.fault !== undefined && !isLoss(one) && isSame(one.fault, scope);
  const { outages, ranked } = rankObjectives(objectives, outcome);
  const worst = outages.find(lostTheWrites) ?? ranked[0];
  // The drill's own result is more informative than an absence of outages.
  const calm = worst === undefined || !isOutage(worst);
  const headline = (calm ? ending.found : null) ?? worst?.because ?? firstReason(ending);
  const loss =
    outcome === "refused" ? null : describeFurtherLoss(headline, ending, objectives, lost);
  const more: Text[] = [];
  // A loss that follows another fault's sentence would read as that fault's.
  if (loss !== null)
    more.push(
      scope === null || (headline === worst?.because && lostTheWrites(worst))
        ? loss
        : sentence(say`${scope}, ${asClause(loss)}{@scope}`),
    );
  if (outages[0] !== undefined && outages[0] !== worst)
    more.push(say`In a separate fault, ${asClause(outages[0].because)}`);
  return { headline, more, worst };
}

/** The objectives that decided the outcome, the best one for a headline first. */
function rankObjectives(
  objectives: readonly ObjectiveResult<Text>[],
  outcome: Outcome,
): Readonly<Record<"outages" | "ranked", readonly ObjectiveResult<Text>[]>> {
  const deciding = objectives
    .filter(
      ({ verdict, accepted }) => verdict === DECIDING_VERDICT[outcome] && accepted === undefined,
    )
    .toSorted((a, b) => limitUsage(b) - limitUsage(a));
  // The application's recovery time takes precedence over that of replicas or the API.
  const outages =
    outcome === "passed"
      ? deciding
          .filter(isOutage)
          .toSorted((a, b) => Number("subject" in a) - Number("subject" in b))
      : [];
  const ranked = new Set([
    ...outages,
    ...deciding.filter(isService),
    ...deciding.filter((one) => !isLoss(one)),
    ...deciding,
  ]);
  return { outages, ranked: [...ranked] };
}

/**
 * Describes the data loss against its most strained limit. Null if nothing was lost, or if the
 * headline is about that loss already.
 */
function describeFurtherLoss(
  headline: Text,
  { checked }: Ending,
  objectives: readonly ObjectiveResult<Text>[],
  lost: number,
): Text | null {
  if (lost === 0) return null;
  const [judged] = objectives
    .filter((one) => isLoss(one) && (one.measuredValue ?? 0) > 0)
    .toSorted((a, b) => limitUsage(b) - limitUsage(a));
  if (judged !== undefined) return isSame(judged.because, headline) ? null : judged.because;
  if (checked.some(({ text, lostWrites }) => lostWrites === lost && isSame(text, headline)))
    return null;
  return sentence(
    say`${counted(lost, "acknowledged write")} ${oneOrMany(lost, "was", "were")} lost, and no objective sets a limit`,
  );
}

export function isService({ spec: { promise } }: ObjectiveResult<Text>): boolean {
  return countsRequests(promise) || (promise.kind === "rto" && promise.of === "serviceRestored");
}

/** Whether an outage was observed, which outranks one that may have gone unseen. */
export function isOutage(one: ObjectiveResult<Text>): boolean {
  return isService(one) && one.spec.promise.kind === "rto" && one.unseen !== true;
}

export function isLoss({ spec: { promise } }: ObjectiveResult<Text>): boolean {
  return promise.kind === "rpo-time" || promise.kind === "rpo-writes";
}
