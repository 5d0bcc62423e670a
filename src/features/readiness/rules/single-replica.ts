// A rule of `firedrill check`, which reads a cluster and reports its weak spots.
import { objectName, type Service } from "../../../core/kube/objects.ts";
import { isExposed, isForMetrics } from "../../../core/kube/service-purpose.ts";
import { indexBarriers, isPinnedByName } from "../../../core/target/placement.ts";
import { joinWith } from "../../../text/layout.ts";
import { say, type Text } from "../../../text/say.ts";
import {
  adviseSecondReplica,
  describeReplacement,
  type LoneReplica,
  RELEASE_POD,
} from "../lone-replica.ts";
import { findReplicas, type Replicas } from "../replicas.ts";
import { defineRule, type RuleFinding } from "../rule.ts";
import type { Webhook } from "../seen.ts";
import { indexServices, workloadKey } from "../workloads.ts";

export const singleReplica = defineRule({
  id: "single-replica",
  title: say`Services have more than one replica`,
  why: say`If the only replica's node fails, a Deployment is down for about six minutes by default: 50 s to detect the failure (40 s before Kubernetes 1.32), 5 min until the pod is replaced, plus startup time. A StatefulSet's pod is not replaced until the node returns, is deleted or is marked out of service.`,
  fix: say`Run at least two replicas (minReplicas, if it is autoscaled) on different nodes, with a PodDisruptionBudget (maxUnavailable: 1).`,
  severity: "medium",
  needs: ["workloads", "pods", "services"],
  source: "https://kubernetes.io/docs/reference/node/node-status/",
  judge: ({ workloads, pods, services, nodes = [], webhooks = [] }) => {
    const sendingTo = indexServices(services);
    const findBarrier = indexBarriers(nodes, pods);
    const byKey = new Map(workloads.map((workload) => [workloadKey(workload), workload]));
    const replicas = findReplicas(workloads, pods);
    // Canary and blue-green deployments put several workloads behind one Service.
    const behind = Map.groupBy(
      replicas.flatMap((each) => frontingServices(each, sendingTo)),
      (service) => service,
    );
    return replicas.flatMap(({ key, wanted, pods: [pod] }) => {
      if (wanted !== 1 || pod === undefined) return [];
      const alone = sendingTo(pod).filter((service) => behind.get(service)?.length === 1);
      if (alone.length === 0) return [];
      const isPinned = isPinnedByName(pod);
      const lacksSpareNode = !isPinned && findBarrier(pod) === "selector";
      return toFinding(
        key,
        { pod, workload: byKey.get(key), services: alone, isPinned, lacksSpareNode },
        webhooks,
      );
    });
  },
});

function frontingServices(
  { pods: [pod], wanted }: Replicas,
  sendingTo: ReturnType<typeof indexServices>,
): readonly Service[] {
  return pod === undefined || wanted === 0 ? [] : sendingTo(pod);
}

/** A workload without customers stays a finding, though a low one, so that baselines still match. */
function toFinding(key: string, lone: LoneReplica, webhooks: readonly Webhook[]): RuleFinding {
  const forClients = lone.services.filter((service) => !isForMetrics(service, lone.pod));
  const names = (forClients.length > 0 ? forClients : lone.services)
    .map(({ metadata }) => `service ${metadata.name}`)
    .join(", ");
  const role = describeBackgroundRole({ ...lone, services: forClients }, webhooks);
  const fix =
    role === null
      ? adviseSecondReplica(lone)
      : say`Its background work stops while it is down. If that can't wait, check whether the application supports a standby replica.`;
  const canBeReleased = lone.workload?.kind === "StatefulSet" && !lone.isPinned;
  return {
    subject: key,
    what: joinSentences(
      say`${key} has only 1 replica behind ${names}.`,
      role,
      describeReplacement(lone),
      lone.lacksSpareNode ? say`No other matching node is available now.` : null,
    ),
    ...(role !== null && { severity: "low" }),
    ...(fix !== null && { fix: joinSentences(fix, canBeReleased ? RELEASE_POD : null) }),
  };
}

const LEADER_ELECTION = /^--?(enable-)?leader-elect(ion)?(=true)?$/;
const CONTROLLER = /manager|controller|operator/;
/** These elect a leader too, but every replica carries traffic. */
const PROXY = /ingress|gateway|proxy|router/;

/** Null if clients may depend on one of the Services. */
function describeBackgroundRole(
  { pod, services }: LoneReplica,
  webhooks: readonly Webhook[],
): Text | null {
  if (services.length === 0) return say`It serves only metrics.`;
  const calling = (own: Service): readonly Webhook[] =>
    webhooks.filter(
      ({ service }) => service !== null && objectName({ metadata: service }) === objectName(own),
    );
  if (services.some(isExposed) || services.flatMap(calling).some(({ failClosed }) => failClosed))
    return null;
  const isOnlyWebhook = (service: Service): boolean =>
    calling(service).length > 0 &&
    (service.spec?.ports?.length === 1 || /webhook|admission/.test(service.metadata.name));
  if (services.every(isOnlyWebhook))
    return say`The API server skips its webhooks while it is down.`;
  const isController =
    pod.args.some((arg) => LEADER_ELECTION.test(arg)) &&
    CONTROLLER.test(pod.name) &&
    !PROXY.test(pod.name);
  return isController ? say`It is a controller that elects a leader.` : null;
}

function joinSentences(...sentences: readonly (Text | null)[]): Text {
  return joinWith(
    sentences.filter((each) => each !== null),
    " ",
  );
}
