// Predicts which nodes the cluster's autoscalers could still add after a loss or drain of nodes.
import { joinTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import type { Autoscaler } from "./autoscalers.ts";
import { nodePool, nodeZone, type SourceNode } from "./cluster.ts";
import { listSurvivors } from "./departures.ts";
import { comesBack, countLowest, mayLandOnLostNode, type Setup, type Trial } from "./trial.ts";

export interface Supply {
  /** An autoscaler can add nodes like these. */
  readonly nodes: ReadonlySet<SourceNode>;
  /** The surviving zones in which each pool can grow. Without it, all of them. */
  readonly zonesByPool?: ReadonlyMap<string | undefined, readonly string[]>;
  /** Why it may not. */
  readonly doubt: Text | null;
}

/** The certain ones first. */
export function listSupplies(setup: Setup, trials: readonly Trial[]): readonly Supply[] {
  const survivors = setup.cluster.autoscalers.filter((each) => maySurvive(setup, trials, each));
  return survivors
    .flatMap((each): readonly Supply[] => [
      ...listKnownSupplies(setup, trials, each),
      {
        nodes: each.possibleNodes,
        doubt: say`Firedrill can't see whether ${each.name} scales that pool`,
      },
    ])
    .filter(({ nodes }) => nodes.size > 0)
    .toSorted((a, b) => Number(a.doubt !== null) - Number(b.doubt !== null));
}

/** Each supply assumes more than the one before it. */
function listKnownSupplies(
  setup: Setup,
  trials: readonly Trial[],
  autoscaler: Autoscaler,
): readonly Supply[] {
  const { name, nodes, listHalted } = autoscaler;
  const doubt = findDoubt(setup, trials, autoscaler);
  if (doubt !== null) return [{ nodes, doubt }];
  const lost = new Set(setup.scenario.how === "lose" ? setup.scenario.nodes : []);
  const halted = new Set(listHalted?.((node) => !node.isReady || lost.has(node)));
  const active = [...nodes].filter((node) => !halted.has(node));
  const zones = listSurvivingZones(setup);
  const zonesByPool = new Map(
    [...Map.groupBy(active, nodePool)].map(
      ([pool, members]) =>
        [pool, zones.filter((zone) => members.some((node) => nodeZone(node) === zone))] as const,
    ),
  );
  const countZones = (node: SourceNode): number => zonesByPool.get(nodePool(node))?.length ?? 0;
  const sure = active.filter((node) => keepsZone(setup, zones, node) || countZones(node) > 0);
  const mayReachMore = active.some(
    (node) => !keepsZone(setup, zones, node) && countZones(node) < zones.length,
  );
  const supplies: Supply[] = [{ nodes: new Set(sure), zonesByPool, doubt: null }];
  if (mayReachMore || sure.length < active.length)
    supplies.push({
      nodes: new Set(active),
      doubt: say`Firedrill can't see whether ${name} can grow that pool in another zone`,
    });
  if (active.length < nodes.size)
    supplies.push({
      nodes,
      doubt: say`by default, Cluster Autoscaler stops when this many nodes are down`,
    });
  return supplies;
}

export function listSurvivingZones({ cluster, scenario }: Setup): readonly string[] {
  const survivors = listSurvivors(cluster, scenario);
  return [...new Set(survivors.flatMap((node) => nodeZone(node) ?? []))].toSorted();
}

/**
 * Whether a new node could join this node's zone. A zone of one node can get another; a zone that
 * is lost as a whole can't.
 */
export function keepsZone(
  { scenario }: Setup,
  surviving: readonly string[],
  node: SourceNode,
): boolean {
  const zone = nodeZone(node);
  return zone === undefined || scenario.by === "node" || surviving.includes(zone);
}

export function mayGrowEmptyGroup(setup: Setup, trials: readonly Trial[]): boolean {
  return setup.cluster.autoscalers.some(
    (each) => each.hasEmptyGroup === true && maySurvive(setup, trials, each),
  );
}

/** Why the nodes that would help don't come by themselves. Null without an autoscaler. */
export function explainNoSupply(setup: Setup, trials: readonly Trial[]): Text | null {
  if (mayGrowEmptyGroup(setup, trials))
    return say`Firedrill can't see whether a node group that is scaled to zero suits it`;
  const reasons = setup.cluster.autoscalers.map((each) =>
    maySurvive(setup, trials, each)
      ? say`${each.name} shows no pool that suits it and can grow`
      : say`${each.name} has no pod left to add nodes`,
  );
  return reasons.length === 0 ? null : joinTexts(reasons);
}

function maySurvive(setup: Setup, trials: readonly Trial[], { pods }: Autoscaler): boolean {
  return pods.length === 0 || trials.some((trial) => keepsPod(setup, trial, pods));
}

function keepsPod(setup: Setup, { victims, placements }: Trial, pods: Autoscaler["pods"]): boolean {
  const ready = pods.filter(({ isReady }) => isReady);
  const spared = ready.filter((pod) => !victims.has(pod));
  return countLowest(setup, spared) > 0 || ready.some((pod) => comesBack(setup, placements, pod));
}

function findDoubt(
  setup: Setup,
  trials: readonly Trial[],
  { name, pods }: Autoscaler,
): Text | null {
  const { scenario, departures } = setup;
  const reliable = pods.filter(
    (pod) => !departures.pods.has(pod) || (pod.doubt === null && !mayLandOnLostNode(scenario, pod)),
  );
  if (pods.length > 0 && !trials.every((trial) => keepsPod(setup, trial, reliable)))
    return say`${name} may have no pod left to add nodes`;
  return null;
}
