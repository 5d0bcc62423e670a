import { isNodeReady, type Lease, type Node } from "../../core/kube-objects.ts";
import { SHOT } from "../../core/probe.ts";
import { WORKLOAD_KINDS } from "../../core/workload-standing.ts";
import { openKube } from "../../targets/kube/client.ts";
import { monoMs } from "../../util/clock.ts";
import { follow } from "./follow.ts";
import { kubeOf, type OpenKube, shotWithin } from "./kube-shot.ts";
import { isLeaseHeld, type LeaseSeen, noteLease } from "./lease-clock.ts";
import type { Shooter, ShotContext } from "./shooter.ts";
import { followWorkloads } from "./workloads.ts";

/** The leases of those whose leader has a stand-in, in kube-system. */
const LEASES = ["kube-controller-manager", "kube-scheduler"] as const;
const HTTP_OK = 200;

/** What one look at the Kubernetes layer found. */
export interface RedundancySeen {
  /** Of each API server, whether it says that it is ready. */
  readonly serversReady: readonly boolean[];
  readonly leasesHeld: readonly boolean[];
  readonly nodesReady: number;
  /** Nodes there were at the first look. */
  readonly nodesExpected: number;
  /** Of each workload, whether it has the pods it should have. */
  readonly workloadsWhole: readonly boolean[];
}

/** Nodes that came later need not be ready, and may stand in for those that went. */
export function isRedundant(seen: RedundancySeen): boolean {
  return (
    seen.serversReady.every(Boolean) &&
    seen.leasesHeld.every(Boolean) &&
    seen.nodesReady >= seen.nodesExpected &&
    seen.workloadsWhole.every(Boolean)
  );
}

/** Asks every API server at each shot; leases, nodes and workloads are followed. */
export function kubeRedundancyShots(context: ShotContext, open: OpenKube = openKube): Shooter {
  const kube = open(kubeOf(context));
  const seenLeases = new Map<string, LeaseSeen>();
  const leases = follow<Lease, LeaseSeen>(kube, {
    resource: "leases",
    query: { namespace: "kube-system" },
    keep: (lease) => {
      const { name } = lease.metadata;
      if (!LEASES.some((each) => each === name)) return undefined;
      // Kept here as well: a lease that a new list holds unchanged has not been renewed.
      const before = seenLeases.get(name);
      const seen = noteLease(before, lease, monoMs());
      if (before !== undefined && before.holder !== seen.holder) context.onHandover?.();
      seenLeases.set(name, seen);
      return seen;
    },
    silentMs: null,
  });
  const nodes = follow<Node, boolean>(kube, { resource: "nodes", query: {}, keep: isNodeReady, silentMs: null });
  const workloads = followWorkloads(kube, {
    kinds: WORKLOAD_KINDS,
    silentMs: null,
  });
  const followed = [leases, nodes, workloads] as const;
  const first = Promise.all(followed.map((each) => each.first));
  const nodesAtStart = nodes.first.then(() => nodes.state().size);
  return {
    fire: async () =>
      await shotWithin("asking every API server", context, async ({ signal, leftMs }) => {
        const asked = kube.servers.map(async (server) => await kube.raw("/readyz", { server, deadlineMs: leftMs() }, signal));
        const [answers, nodesExpected] = await Promise.all([Promise.all(asked), nodesAtStart, first]);
        if (followed.some((each) => each.unknownMs() > context.deadlineMs)) return SHOT.deadline;
        const nowMs = monoMs();
        const redundant = isRedundant({
          serversReady: answers.map(({ status }) => status === HTTP_OK),
          leasesHeld: LEASES.map((name) => isLeaseHeld(leases.state().get(`kube-system/${name}`), nowMs)),
          nodesReady: [...nodes.state().values()].filter(Boolean).length,
          nodesExpected,
          workloadsWhole: workloads.whole().map(({ isWhole }) => isWhole),
        });
        return redundant ? SHOT.ok : SHOT.other;
      }),
    [Symbol.dispose]: () => {
      for (const each of followed) each[Symbol.dispose]();
      kube[Symbol.dispose]();
    },
  };
}
