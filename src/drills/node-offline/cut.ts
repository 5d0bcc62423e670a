// Loses workers through a network cut. They keep running and reach each other, but no other node or
// API server, and load balancers drop them.

import type { ReadContext, StepPlan } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { HIDDEN_CONTROL_PLANE } from "../../core/kube/node-pods.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { type Entrances, readEntrances, warnOfBalancers } from "../shared/kube/balancers.ts";
import { isWorker, listWorkers } from "../shared/node-loss.ts";

type Cut = {
  readonly tag: string;
  readonly peers: readonly string[];
  readonly entrances: Entrances;
};

export async function prepareCut(
  context: ReadContext,
  view: ClusterView,
  nodes: readonly string[],
): Promise<Cut> {
  const unfit = nodes.filter((node) => !isWorker(view, node));
  if (unfit.length > 0) {
    throw createError(
      "TARGET_LACKS_CAPABILITY",
      say`"how: cut" works only on workers that have their own machine, not on ${abbreviateList(unfit, 5)}`,
      adviseWithoutCut(view),
    );
  }
  const others = (view.machines ?? [])
    .map(({ name }) => name)
    .filter((name) => !nodes.includes(name));
  return {
    tag: context.tag,
    entrances: await readEntrances(context, true),
    peers: view.hiddenApi === undefined ? others : [HIDDEN_CONTROL_PLANE, ...others],
  };
}

function adviseWithoutCut(view: ClusterView): Message {
  if (listWorkers(view).length > 0)
    return say`choose a worker, or exclude control plane nodes by adding "!node-role.kubernetes.io/control-plane" to the selector`;
  return (view.machines ?? []).length > 1
    ? say`use the "network-partition" drill, because this cluster has no such worker`
    : say`add a worker to the cluster`;
}

export function planCut(
  nodes: readonly string[],
  { tag, peers, entrances }: Cut,
): Pick<StepPlan, "breaks" | "undo" | "membersDown" | "warnings"> {
  return {
    breaks: [
      {
        op: "network.cut",
        tag,
        ...(entrances.closes && { closesEntrances: true }),
        cuts: nodes.map((node) => ({ node, peers: [...peers], ports: [] })),
      },
    ],
    undo: [
      { op: "network.heal", tag, nodes: [...nodes] },
      { op: "wait.nodesReady", nodes: [...nodes] },
    ],
    membersDown: [],
    warnings: warnOfBalancers(entrances),
  };
}
