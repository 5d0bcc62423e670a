// Samples whether all API servers, leases, nodes and workloads are back.
import { openKube } from "../../clients/kube/client.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import {
  findLeaderLeases,
  type LeaseLocation,
} from "../../core/kube/control-plane/leader-leases.ts";
import { isNodeReady } from "../../core/kube/node-status.ts";
import type { Lease, Node } from "../../core/kube/objects.ts";
import { WORKLOAD_KINDS } from "../../core/kube/workload-status.ts";
import { SAMPLE } from "../../core/probe.ts";
import { monoMs } from "../../util/clock.ts";
import { readApiStatus } from "../errors/read.ts";
import { type Following, follow } from "./follow.ts";
import { requireKubeConnection, sampleWithin } from "./kube-sample.ts";
import { isLeaseHeld, noteLease, type ObservedLease } from "./lease-clock.ts";
import type { OpenKube, Prober, SampleContext } from "./prober.ts";
import { followWorkloads } from "./workloads.ts";

const HTTP_OK = 200;

/** The result of one check of the Kubernetes layer. */
export interface RedundancyState {
  /** Readiness of each API server. */
  readonly serversReady: readonly boolean[];
  readonly leasesHeld: readonly boolean[];
  readonly nodesReady: number;
  /** The node count at the first check, without those that were already down. */
  readonly nodesExpected: number;
  /** Whether each workload has its desired pods. */
  readonly workloadsHealthy: readonly boolean[];
}

/**
 * Whether all are back. Only the number of ready nodes matters. New nodes need not be ready, and
 * may replace lost ones.
 */
export function isRedundant(seen: RedundancyState): boolean {
  return (
    seen.serversReady.every(Boolean) &&
    seen.leasesHeld.every(Boolean) &&
    seen.nodesReady >= seen.nodesExpected &&
    seen.workloadsHealthy.every(Boolean)
  );
}

/** Queries every API server on each sample. Leases, nodes and workloads come from watches. */
export function kubeRedundancyProber(context: SampleContext, open: OpenKube = openKube): Prober {
  const kube = open(requireKubeConnection(context));
  let leases: readonly FollowedLeases[] | undefined;
  const nodes = follow<Node, boolean>(kube, {
    resource: "nodes",
    query: {},
    keep: isNodeReady,
    silentMs: null,
  });
  const workloads = followWorkloads(kube, {
    kinds: WORKLOAD_KINDS,
    silentMs: null,
    alreadyDown: context.alreadyDown,
  });
  const unreadyNodes = (context.alreadyDown ?? []).filter(
    ({ kind, had }) => kind === "nodes" && had === 0,
  );
  const nodesAtStart = nodes.first.then(() => nodes.state().size - unreadyNodes.length);
  return {
    sample: async () =>
      await sampleWithin("asking every API server", context, async ({ signal, leftMs }) => {
        if (leases === undefined) {
          const places = await findLeaderLeases(kube, { deadlineMs: leftMs() }, signal);
          // Another sample may have set this meanwhile, or the probe may have ended.
          leases ??= [...Map.groupBy(places, ({ namespace }) => namespace)].map(
            ([namespace, own]) => followLeases(kube, namespace, own, context),
          );
        }
        const followed = [...leases, nodes, workloads];
        const first = Promise.all(followed.map((each) => each.first));
        const asked = kube.servers.map(
          async (server) => await kube.raw("/readyz", { server, deadlineMs: leftMs() }, signal),
        );
        const [answers, nodesExpected] = await Promise.all([
          Promise.all(asked),
          nodesAtStart,
          first,
        ]);
        if (followed.some((each) => each.unknownMs() > context.deadlineMs)) return SAMPLE.deadline;
        const unready = answers.find(({ status }) => status !== HTTP_OK);
        if (unready !== undefined) context.onServerError?.(readApiStatus(unready.status));
        const nowMs = monoMs();
        const redundant = isRedundant({
          serversReady: answers.map(({ status }) => status === HTTP_OK),
          leasesHeld: leases.flatMap(({ held }) => held(nowMs)),
          nodesReady: [...nodes.state().values()].filter(Boolean).length,
          nodesExpected,
          workloadsHealthy: workloads.health().map(({ isHealthy }) => isHealthy),
        });
        return redundant ? SAMPLE.ok : SAMPLE.other;
      }),
    [Symbol.dispose]: () => {
      leases ??= [];
      for (const each of [...leases, nodes, workloads]) each[Symbol.dispose]();
      kube[Symbol.dispose]();
    },
  };
}

interface FollowedLeases extends Following<ObservedLease> {
  readonly held: (nowMs: number) => readonly boolean[];
}

function followLeases(
  kube: KubeClient,
  namespace: string,
  places: readonly LeaseLocation[],
  context: SampleContext,
): FollowedLeases {
  const seenLeases = new Map<string, ObservedLease>();
  const leases = follow<Lease, ObservedLease>(kube, {
    resource: "leases",
    query: { namespace },
    keep: (lease) => {
      const { name } = lease.metadata;
      if (!places.some((each) => each.name === name)) return undefined;
      // Also kept here, so that a relist with an unchanged lease does not count as a renewal.
      const before = seenLeases.get(name);
      const seen = noteLease(before, lease, monoMs());
      if (before !== undefined && before.holder !== seen.holder) context.onHandover?.();
      seenLeases.set(name, seen);
      return seen;
    },
    silentMs: null,
  });
  return {
    ...leases,
    held: (nowMs) =>
      places
        .filter(({ name, isOptional }) => !isOptional || seenLeases.has(name))
        .map(({ name }) => isLeaseHeld(leases.state().get(`${namespace}/${name}`), nowMs)),
  };
}
