// Drafts of findings, the ranked results on a report's first screen. The files in this folder write
// drafts, and those about the same event are merged into one finding.
import type { Finding, Remedy } from "../../core/records/finding.ts";
import { messageText, type Text } from "../../text/say.ts";

/** A finding before it is merged with others, and before its next step is worked out. */
export interface Draft
  extends Pick<
    Finding<Text>,
    | "kind"
    | "subject"
    | "what"
    | "verdict"
    | "objective"
    | "isPartial"
    | "isAccepted"
    | "isAlwaysShown"
    | "isQuote"
    | "causedBy"
  > {
  readonly figure?: Text;
  readonly limit?: Text;
  readonly cause?: Text;
  readonly advice?: Text;
  readonly remedy?: Remedy;
  /** The probe that suffered most, or the leases that stood still. */
  readonly sufferer?: string;
  /** Ids of the steps whose faults it is about, if that is known. */
  readonly steps?: readonly string[];
  readonly weight?: number;
  /** Drafts that name the same event are merged. Without one, only equal sentences are. */
  readonly event?: string;
}

/** Decides which good news leads a pass. The used share of a limit is added to it. */
export const WEIGHT = { repair: 8, outage: 6, result: 4, service: 2, other: 0, loss: -2 };

/** One draft for each event. The first keeps its fields, and the others fill its gaps. */
export function mergeDrafts(ranked: readonly Draft[]): readonly Draft[] {
  const events = Map.groupBy(ranked, ({ event, what }) => event ?? messageText(what));
  return [...events.values()].map((same) => same.reduce(fillGaps));
}

function fillGaps(first: Draft, other: Draft): Draft {
  return { ...other, ...first };
}
