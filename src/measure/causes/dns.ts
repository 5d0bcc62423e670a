// Requests that failed because a name did not resolve.

import { formatCount } from "../../text/count.ts";
import { sentence } from "../../text/layout.ts";
import { say } from "../../text/say.ts";
import { countFailures } from "../failure-reasons.ts";
import { faultText } from "../fold/fault-text.ts";
import { describeDnsLoss } from "../reach.ts";
import { type Evidence, type FaultWindow, pickTimelines } from "../recovery.ts";
import { type Cause, type FindCauses, followsStep, isAboutService, isGuardStop } from "./cause.ts";

/** A single failed lookup explains no outage. */
const MIN_ERRORS = 2;

interface Lookups {
  readonly probe: string;
  readonly failed: number;
  readonly dns: number;
}

/** The probes whose failures after a fault were mostly DNS errors. */
export function listDnsSufferers(window: FaultWindow, evidence: Evidence): readonly Lookups[] {
  return pickTimelines(evidence, []).timelines.flatMap(({ series }) => {
    const failures = countFailures(series, window.faultAtMs, window.untilMs);
    const failed = Object.values(failures).reduce((sum, count) => sum + count, 0);
    const { dns = 0 } = failures;
    return dns >= MIN_ERRORS && dns > failed / 2 ? [{ probe: series.probe, failed, dns }] : [];
  });
}

export const findDnsFailures: FindCauses = (collected, evidence) =>
  evidence.windows.flatMap((window): readonly Cause[] => {
    const sufferers = window.isFault ? listDnsSufferers(window, evidence) : [];
    if (sufferers.length === 0) return [];
    const total = (key: "dns" | "failed"): number =>
      sufferers.reduce((sum, each) => sum + each[key], 0);
    const [dns, failed] = [formatCount(total("dns")), formatCount(total("failed"))];
    const share =
      total("dns") === total("failed")
        ? say`all ${failed} failed requests were DNS errors`
        : say`${dns} of ${failed} failed requests were DNS errors`;
    const [why] = describeDnsLoss(collected, window);
    const { stepId } = window;
    return [
      {
        kind: "dns",
        isShownBy: (draft) =>
          isGuardStop(draft, stepId, collected, evidence) ||
          (followsStep(draft, stepId) && sufferers.some(({ probe }) => probe === draft.sufferer)),
        precedes: (draft) => isAboutService(draft) && followsStep(draft, stepId),
        words: {
          headline: sentence(say`after ${faultText(window)}, DNS failed: ${share}`),
          ...(why !== undefined && { why }),
          advice:
            why === undefined
              ? say`Check that the DNS pods were ready and reachable. A cache on each node helps clients through a DNS outage.`
              : say`Run at least two DNS replicas, spread over nodes and zones.`,
        },
      },
    ];
  });
