// Chooses the node to drain and the pods to evict.

import type { ReadContext } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { RUN_LABEL } from "../../core/kube/client.ts";
import {
  type DrainConsent,
  type DrainFilterOptions,
  type DrainVerdict,
  drainFilter,
} from "../../core/kube/eviction/drain-filter.ts";
import { type Node, objectName, type Pod } from "../../core/kube/objects.ts";
import { isTeamPod } from "../../core/records/reach.ts";
import {
  type Barrier,
  indexBarriers,
  takesPods,
  toPlacedPod,
} from "../../core/target/placement.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, messageText, say } from "../../text/say.ts";
import {
  LIST_WITHIN_MS,
  listNodePods,
  loadDaemonSetLookup,
  requireKube,
} from "../shared/kube/kube.ts";
import { findWatchedNodes } from "../shared/kube/watched.ts";
import { sample } from "../shared/sample.ts";

export interface Load {
  readonly evict: readonly Pod[];
  readonly skip: readonly string[];
  readonly refuse: readonly {
    readonly pod: string;
    readonly why: Message;
    readonly consent: keyof DrainConsent;
  }[];
}

export type Stranded = { readonly barrier: Barrier; readonly pods: readonly string[] };

type Judge = (pod: Pod) => DrainVerdict;

/**
 * Returns the node and its pods, grouped by drain action. `stranded` pods fit on no other node.
 * Throws DRAIN_REFUSED if some may not be evicted.
 */
export async function chooseNode(
  context: ReadContext,
  wanted: string,
  options: DrainFilterOptions,
): Promise<{ readonly node: Node; readonly load: Load; readonly stranded: readonly Stranded[] }> {
  const { items: nodes } = await requireKube(context).list<Node>(
    "nodes",
    { deadlineMs: LIST_WITHIN_MS },
    context.signal,
  );
  const { items: pods } = await requireKube(context).list<Pod>(
    "pods",
    { cached: true, deadlineMs: LIST_WITHIN_MS },
    context.signal,
  );
  const daemonSetExists = await loadDaemonSetLookup(context);
  const judge: Judge = (pod) => drainFilter(pod, { ...options, daemonSetExists });
  const node =
    wanted === "one"
      ? await findBusiestNode(context, nodes, pods, judge)
      : nodes.find(({ metadata }) => metadata.name === wanted);
  if (node === undefined) {
    const names = abbreviateList(nodes.map(objectName), 5) || say`none`;
    throw createError(
      "NOTHING_PICKED",
      say`no node currently matches "${wanted}"`,
      say`"node: one" needs a node that is ready and schedulable; the cluster's nodes are ${names}`,
    );
  }
  const load = classifyPods(await listNodePods(context, node.metadata.name), judge);
  if (load.refuse.length > 0) refuse(node.metadata.name, load.refuse, context.settable);
  const findBarrier = indexBarriers(nodes, pods.map(toPlacedPod));
  const stranded = [...Map.groupBy(load.evict, (pod) => findBarrier(toPlacedPod(pod)))].flatMap(
    ([barrier, alike]) => (barrier === null ? [] : [{ barrier, pods: alike.map(objectName) }]),
  );
  return { node, load, stranded };
}

/**
 * The ready, schedulable node with the most pods to evict, preferably watched ones and the team's.
 * Nodes whose drain would be refused are a last resort.
 */
async function findBusiestNode(
  context: ReadContext,
  nodes: readonly Node[],
  pods: readonly Pod[],
  judge: Judge,
): Promise<Node | undefined> {
  const able = nodes.filter(takesPods);
  // Ignore canaries: they start after planning, and the run must pick the same node as the plan.
  const userPods = pods.filter(({ metadata }) => metadata.labels?.[RUN_LABEL] === undefined);
  const byNode = Map.groupBy(userPods, (pod) => pod.spec?.nodeName ?? "");
  const loads = able.map((node) => ({
    node,
    load: classifyPods(byNode.get(node.metadata.name) ?? [], judge),
  }));
  const free = loads.filter(({ load }) => load.refuse.length === 0);
  const allowed = free.length > 0 ? free : loads;
  const watched = await findWatchedNodes(context);
  const holding = allowed.filter(({ node }) => watched.has(node.metadata.name));
  const among = holding.length > 0 ? holding : allowed;
  const forTeam = keepHighest(among, ({ load }) => load.evict.filter(isTeamPod).length);
  const equals = keepHighest(forTeam, ({ load }) => load.evict.length);
  return sample(equals, 1, context.random)[0]?.node;
}

function keepHighest<T>(items: readonly T[], score: (item: T) => number): readonly T[] {
  const max = Math.max(...items.map(score));
  return items.filter((item) => score(item) === max);
}

function classifyPods(pods: readonly Pod[], judge: Judge): Load {
  const verdicts = pods.map((pod) => ({ pod, verdict: judge(pod) }));
  return {
    evict: verdicts.filter(({ verdict }) => verdict.action === "evict").map(({ pod }) => pod),
    skip: verdicts.flatMap(({ pod, verdict }) =>
      verdict.action === "skip" ? [`${objectName(pod)} ${messageText(verdict.why)}`] : [],
    ),
    refuse: verdicts.flatMap(({ pod, verdict }) =>
      verdict.action === "refuse"
        ? [{ pod: objectName(pod), why: verdict.why, consent: verdict.consent }]
        : [],
    ),
  };
}

function refuse(node: string, refused: Load["refuse"], settable: readonly string[] = []): never {
  const needed = [...new Set(refused.map(({ consent }) => consent))];
  const parameters = needed.map((name) => `${name}: true`).join(", ");
  const flags = needed.map((name) => `--set ${name}=true`).join(" ");
  const pods = abbreviateList(
    refused.map(({ pod, why }) => say`${pod} ${why}`),
    5,
  );
  throw createError(
    "DRAIN_REFUSED",
    say`node "${node}" has pods that are not evicted by default: ${pods}`,
    needed.every((name) => settable.includes(name))
      ? say`to drain the node anyway, add ${flags}`
      : say`to drain the node anyway, set ${parameters} under the step's "with"`,
  );
}
