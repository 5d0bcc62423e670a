// Words that stand alone, the same in every report: outcomes, verdicts, recoveries, phases, probes, and what the data check found.
import { formatCount, plural } from "../../text/count.ts";

export const terms = {
  outcome: {
    passed: "passed",
    failed: "failed",
    inconclusive: "inconclusive",
    refused: "refused",
    aborted: "aborted",
    error: "error",
  },
  /** What a verdict begins with. */
  outcomeStart: (outcome: string): string => `${outcome}: `,
  /** What an outcome means for whoever reads only one line. */
  outcomeMeaning: {
    passed: "Every objective was met.",
    failed: "At least one objective was missed.",
    inconclusive: "This run has no result and does not count as a pass.",
    refused: "Nothing was touched.",
    aborted: "This run does not count as a pass.",
    error: "This run does not count as a pass.",
  },
  /** Words that a playbook's cadence is set with. */
  cadence: {
    daily: "daily",
    weekly: "weekly",
    fortnightly: "fortnightly",
    monthly: "monthly",
    quarterly: "quarterly",
    "half-yearly": "half-yearly",
    "semi-annually": "semi-annually",
    yearly: "yearly",
    annually: "annually",
    annual: "annual",
  },
  verdict: { met: "met", missed: "missed", inconclusive: "inconclusive" },
  recovery: {
    serviceRestored: "Service restored",
    dataVerified: "Data verified",
    redundancyRestored: "Redundancy restored",
    normalRestored: "Back to normal",
  },
  recoveryMeaning: {
    serviceRestored: "clients get answers again",
    dataVerified: "acknowledged writes are present and members agree",
    redundancyRestored: "every member votes and has caught up",
    normalRestored: "all checks pass again after the settling time",
  },
  noRecovery: "not measured",
  neverLost: (time: string): string => `no interruption (≤ ${time})`,
  /** The tag of the environment, and what it means. */
  disposable: "disposable",
  notDisposable: "not disposable",
  environment: { staging: "staging", production: "production" },
  disposableMeaning: "disposable: no approval needed",
  notDisposableMeaning: "not marked as disposable",
  needsPlanMeaning: "only an approved plan may run here",
  throwAwayMeaning: "created for this run and deleted after it",
  when: { before: "before", during: "during", after: "after" },
  whenAt: (when: string, step: string): string => `${when} (${step})`,
  act: { break: "break", recover: "recover", undo: "undo", cleanup: "clean up", "dead-man": "auto-undo timer" },
  carriedOut: "run",
  step: { drill: "drill", undo: "undo", hold: "hold", check: "check" },
  probeAny: (probe: string): string => `${probe}, any endpoint`,
  probeOn: (probe: string, endpoint: string): string => `${probe} on ${endpoint}`,
  stepOn: (step: string, victims: string): string => `${step} (${victims})`,
  noSeal: "the runner died, or is still running",
  data: {
    unfinished: (why: string): string => `The data check stopped early: ${why}.`,
    noReason: "no reason was recorded",
    gone: (lost: number, acked: number, time: string): string =>
      `${formatCount(lost)} of ${plural(acked, "acknowledged write")} ${lost === 1 ? "was" : "were"} lost, over ${time}.`,
    mismatched: (count: number): string =>
      `No acknowledged write is missing, but ${plural(count, "write")} came back with another value or an older revision.`,
    allThere: (acked: number): string => `All ${plural(acked, "acknowledged write")} are present and unchanged.`,
  },
};
