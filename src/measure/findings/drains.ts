// Notes on what a drain cost beyond its limits: data left behind, closed ports and failed requests.

import type { Outcome } from "../../core/outcome.ts";
import { describeLeftData, NODE_DATA_ADVICE } from "../../core/records/nodes/node-data.ts";
import { joinNames } from "../../text/lists.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { tallyRequests } from "../availability.ts";
import type { Collected } from "../fold/collect.ts";
import { joinSentences } from "../fold/words.ts";
import { findReach, isEviction } from "../reach.ts";
import type { Evidence, FaultWindow } from "../recovery.ts";
import type { Draft } from "./draft.ts";

export function drainDrafts(
  collected: Collected,
  { windows }: Evidence,
  outcome: Outcome,
): readonly Draft[] {
  return windows.flatMap((window) => [
    ...noteLeftData(window, collected),
    ...noteLocalServices(window, collected),
    // In any other run, a missed limit names its own cause.
    ...(outcome === "passed" ? noteFailedRequests(window, collected) : []),
  ]);
}

function toNote(what: Text, advice: Text): Draft {
  return { kind: "caveat", subject: say`Note`, what, verdict: null, isAlwaysShown: true, advice };
}

function noteLeftData(window: FaultWindow, collected: Collected): readonly Draft[] {
  const nodeData = findReach(collected, window)?.nodeData;
  const what = nodeData && describeLeftData(nodeData);
  return what == null ? [] : [toNote(what, NODE_DATA_ADVICE)];
}

/** The probing pod uses a Service's own address, which the policy doesn't affect. */
function noteLocalServices(window: FaultWindow, collected: Collected): readonly Draft[] {
  const services = findReach(collected, window)?.localServices;
  if (services === undefined) return [];
  return [
    toNote(
      say`Not measured: traffic from outside to ${joinNames(services)}. With externalTrafficPolicy Local, ${joinNames(window.victims)} stopped answering it when the pods left.`,
      say`Check that whatever sends that traffic drops a node without a pod, or set externalTrafficPolicy to Cluster.`,
    ),
  ];
}

/** Names the evicted workload whose Service failed most requests. */
function noteFailedRequests(window: FaultWindow, collected: Collected): readonly Draft[] {
  if (!isEviction(window, collected)) return [];
  const { hit = [], lost = [] } = findReach(collected, window) ?? {};
  const [worst] = collected.podFates
    .flatMap((fate) => (fate.kind === "replaced" && hit.includes(fate.workload) ? [fate] : []))
    .map((fate) => ({ ...fate, failed: countFailed(fate.workload, window, collected) }))
    .toSorted((a, b) => b.failed - a.failed);
  if (worst === undefined || worst.failed === 0) return [];
  const { workload, failed, hasReadinessProbe, hasPreStop } = worst;
  const taken = lost.find(({ name }) => name === workload);
  if (taken !== undefined)
    return [
      toNote(
        say`${counted(failed, "request")} to ${workload} failed, because the drain took all of its ready pods at once.`,
        taken.pods > 1
          ? say`A drain need not fail any request. Run the replicas of ${workload} on different nodes.`
          : say`A drain need not fail any request. Give ${workload} a second ready replica on another node, if it is stateless or replicates its data.`,
      ),
    ];
  const advice = hasPreStop
    ? say`A drain need not fail any request. Check that the preStop hook of ${workload} waits a few seconds, and that its pods finish open requests on SIGTERM.`
    : say`A drain need not fail any request. Give the pods of ${workload} a preStop sleep of a few seconds, and let them finish open requests on SIGTERM.`;
  return [
    toNote(
      say`${counted(failed, "request")} to ${workload} failed while its pods stopped and were replaced.`,
      hasReadinessProbe ? advice : joinSentences(advice, say`They also need a readiness probe.`),
    ),
  ];
}

function countFailed(workload: string, window: FaultWindow, { placed, series }: Collected): number {
  const asking = placed.filter(({ workloads }) => workloads?.includes(workload));
  const counts = series
    .filter(({ probe }) => asking.some((each) => each.probe === probe))
    .map((each) => tallyRequests(each, window.faultAtMs, window.untilMs).failed);
  return Math.max(0, ...counts);
}
