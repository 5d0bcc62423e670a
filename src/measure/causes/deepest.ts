// Puts the deepest cause that a run saw into its headline. It changes no verdict.

import { findLead, isUrgent } from "../../core/records/finding.ts";
import type { Text } from "../../text/say.ts";
import type { Draft } from "../findings/draft.ts";
import type { Collected } from "../fold/collect.ts";
import { joinSentences } from "../fold/words.ts";
import type { Evidence } from "../recovery.ts";
import { findBadBalancer } from "./balancer.ts";
import type { Cause, FindCauses } from "./cause.ts";
import { findLostDependencies } from "./dependency.ts";
import { findDnsFailures } from "./dns.ts";
import { findLostLeaders, findSilentKubelets } from "./heartbeats.ts";
import { findPodFates } from "./pod-fates.ts";
import { findLostQuorum } from "./quorum.ts";
import { findRejections } from "./rejections.ts";
import { findShortages } from "./shortage.ts";

/** The deepest first: each can bring about those that follow it. */
const CAUSES: readonly FindCauses[] = [
  findLostQuorum,
  findBadBalancer,
  findRejections,
  findLostLeaders,
  findSilentKubelets,
  findDnsFailures,
  findPodFates,
  findShortages,
  findLostDependencies,
];

export interface Explained {
  readonly drafts: readonly Draft[];
  /** The sentence that a cause has put before the leading finding's own. */
  readonly headline?: Text;
}

export function explainDrafts(
  ranked: readonly Draft[],
  collected: Collected,
  evidence: Evidence,
): Explained {
  const lead = findLead(ranked);
  if (lead === undefined) return { drafts: ranked };
  const seen = CAUSES.flatMap((find) => find(collected, evidence));
  const findSymptom = (cause: Cause): Draft | undefined =>
    ranked.find((each) => isProblem(each) && cause.isShownBy(each));
  const deepest = seen.find((cause) => {
    const symptom = findSymptom(cause);
    return symptom === lead || (symptom?.verdict === lead.verdict && cause.precedes(lead));
  });
  const first = deepest && findSymptom(deepest);
  const others = ranked
    .filter((each) => each !== first)
    .map((each) => noteCause(each, seen, deepest));
  if (deepest === undefined || first === undefined) return { drafts: others };
  return {
    drafts: [leadWith(deepest, first), ...others],
    ...(deepest.words && { headline: deepest.words.headline }),
  };
}

/** A cause that doesn't lead becomes a note. */
function noteCause(draft: Draft, seen: readonly Cause[], leading: Cause | undefined): Draft {
  if (!isProblem(draft) || isUrgent(draft)) return draft;
  const cause = seen.find((each) => each.isShownBy(draft));
  if (cause?.words === undefined) return draft;
  const { headline, advice } = cause.words;
  return {
    ...draft,
    causedBy: cause.kind,
    // Several probes can meet the same rejection.
    ...(headline !== leading?.words?.headline && { cause: headline }),
    ...(draft.verdict === "missed" && { advice }),
  };
}

function isProblem({ verdict }: Draft): boolean {
  return verdict === "missed" || verdict === "inconclusive";
}

function leadWith({ kind, words }: Cause, symptom: Draft): Draft {
  if (words === undefined) return { ...symptom, causedBy: kind };
  const { headline, why, advice } = words;
  const named = { ...symptom, causedBy: kind, what: joinSentences(headline, symptom.what) };
  if (why === undefined) return symptom.remedy === undefined ? { ...named, advice } : named;
  // A known weakness is fixed before the drill is changed.
  return { ...named, cause: why, advice, remedy: { change: "nothing" } };
}
