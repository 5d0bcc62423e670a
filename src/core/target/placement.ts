// Finds pods whose own rules allow no other node. Free CPU and memory, volumes and pod affinity are
// not considered, so a pod that passes may still stay Pending.
import { z } from "zod";
import { type Message, say } from "../../text/say.ts";
import { memoize } from "../../util/memoize.ts";
import { getObjects, getPath } from "../kube/api-signs.ts";
import { isBeingDeleted } from "../kube/deletion.ts";
import { selectorMatches } from "../kube/label-selector.ts";
import { isNodeReady } from "../kube/node-status.ts";
import type { Node, Pod } from "../kube/objects.ts";
import { isFinishedPhase } from "../kube/pod-status.ts";
import { indexByLabels } from "./label-index.ts";
import { repellingTaints } from "./obstacles.ts";

const text = z.string().exactOptional();
const texts = z.array(z.string()).exactOptional();
const labelMap = z.record(z.string(), z.string());
const expressions = z.array(
  z.object({
    key: z.string(),
    operator: z.enum(["In", "NotIn", "Exists", "DoesNotExist"]),
    values: texts,
  }),
);
const selector = z
  .object({ matchLabels: labelMap.exactOptional(), matchExpressions: expressions.exactOptional() })
  .optional();
const term = z.object({
  topologyKey: z.string(),
  labelSelector: selector,
  matchLabelKeys: texts,
  namespaces: texts,
  namespaceSelector: selector,
});
const spread = term.extend({
  maxSkew: z.number(),
  minDomains: z.number().default(1),
  nodeAffinityPolicy: text,
  nodeTaintsPolicy: text,
});
const toleration = z.object({
  key: text,
  operator: z.enum(["Exists", "Equal"]).exactOptional(),
  value: text,
  effect: text,
  tolerationSeconds: z.number().exactOptional(),
});
const rulesShape = z.object({
  nodeSelector: labelMap.default({}),
  nodeTerms: z.array(
    z.object({ matchExpressions: expressions.default([]), matchFields: expressions.default([]) }),
  ),
  antiAffinity: z.array(term),
  spread: z.array(spread),
  tolerations: z.array(toleration),
  hostPorts: z.array(z.string()),
});

type Rules = z.infer<typeof rulesShape>;
type Term = z.infer<typeof term>;
type Spread = z.infer<typeof spread>;

export interface PlacedPod {
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly node: string | null;
  readonly phase: string;
  readonly leaving: boolean;
  /** Null if the pod has a rule that Firedrill can't evaluate. */
  readonly rules: Rules | null;
}

/** What rules out the last of the other nodes. "nodes": they are down, cordoned or tainted. */
export type Barrier = "nodes" | "selector" | "antiAffinity" | "hostPort" | "spread";

export const BARRIER_TEXT: Readonly<Record<Barrier, Message>> = {
  nodes: say`no other node is ready, schedulable and untainted`,
  selector: say`its nodeSelector or node affinity matches no other available node`,
  antiAffinity: say`a required podAntiAffinity rules out every other node`,
  hostPort: say`its hostPort is taken on every other node`,
  spread: say`its topologySpreadConstraints rule out every other node`,
};

const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

export function toPlacedPod({ metadata, spec, status }: Pod): PlacedPod {
  const parsed = rulesShape.safeParse({
    nodeSelector: getPath(spec, "nodeSelector"),
    nodeTerms: getObjects(spec, "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms"),
    antiAffinity: getObjects(spec, "affinity", "podAntiAffinity", REQUIRED),
    spread: getObjects(spec, "topologySpreadConstraints").filter(
      ({ whenUnsatisfiable }) => whenUnsatisfiable === "DoNotSchedule",
    ),
    tolerations: getObjects(spec, "tolerations"),
    hostPorts: getObjects(spec, "containers")
      .flatMap((container) => getObjects(container, "ports"))
      .filter(({ hostPort }) => hostPort !== undefined)
      .map(({ hostIP, hostPort, protocol }) => JSON.stringify([hostIP, hostPort, protocol])),
  });
  return {
    namespace: metadata.namespace ?? "",
    labels: metadata.labels ?? {},
    node: spec?.nodeName ?? null,
    phase: status?.phase ?? "",
    leaving: isBeingDeleted({ metadata }),
    rules: parsed.data ?? null,
  };
}

/** Whether the pod's rules name a single node. A pool of one can grow, so it doesn't count. */
export function isPinnedByName({ rules }: PlacedPod): boolean {
  const hostname = "kubernetes.io/hostname";
  if (rules === null) return false;
  if (hostname in rules.nodeSelector) return true;
  // Terms are alternatives, so each must name the same node.
  const names = rules.nodeTerms.flatMap(
    ({ matchExpressions, matchFields }): readonly (string | null)[] =>
      [...matchExpressions, ...matchFields].find(
        ({ key, operator }) => operator === "In" && [hostname, "metadata.name"].includes(key),
      )?.values ?? [null],
  );
  return new Set(names).size === 1 && !names.includes(null);
}

export function takesPods(node: Node): boolean {
  return isNodeReady(node) && node.spec?.unschedulable !== true;
}

/** Returns a lookup of what keeps a pod Pending once its node is drained; null if nothing does. */
export function indexBarriers(
  nodes: readonly Node[],
  pods: readonly PlacedPod[],
): (pod: PlacedPod) => Barrier | null {
  const live = pods.filter((pod) => !pod.leaving && !isFinishedPhase(pod.phase));
  const byNode = Map.groupBy(live, ({ node }) => node);
  const byNamespace = Map.groupBy(live, ({ namespace }) => namespace);
  const byName = new Map(nodes.map((node) => [node.metadata.name, node]));
  const open = nodes.filter(takesPods);
  const podsOn = (node: Node): readonly PlacedPod[] => byNode.get(node.metadata.name) ?? [];
  const inCluster = indexByLabels(live);
  const inNamespace = memoize((name: string) => indexByLabels(byNamespace.get(name) ?? []));
  const findDomains = memoize((scope: SpreadScope) => countDomains(scope, nodes), JSON.stringify);
  // One entry for each selected pod that stays.
  const peerNodes = (pod: PlacedPod, rule: Term): readonly Node[] =>
    (isLocal(rule) ? inNamespace(pod.namespace) : inCluster)(rule.labelSelector)
      .filter((other) => other.node !== pod.node && selects(rule, pod, other))
      .flatMap(({ node }) => byName.get(node ?? "") ?? []);

  return (pod) => {
    const { rules } = pod;
    if (rules === null || pod.node === null) return null;
    const apart = rules.antiAffinity.map((rule) => avoidDomains(rule, peerNodes(pod, rule)));
    const even = rules.spread.map((rule) =>
      limitSkew(rule, pod, findDomains(spreadScope(rule, rules)), peerNodes(pod, rule)),
    );
    const repels = (node: Node): boolean =>
      podsOn(node).some((other) =>
        (other.rules?.antiAffinity ?? []).some(
          (rule) => domainName(rule, node) !== undefined && selects(rule, other, pod),
        ),
      );
    const sharesPort = (other: PlacedPod): boolean =>
      rules.hostPorts.some((port) => other.rules?.hostPorts.includes(port) === true);
    const filters: readonly (readonly [Barrier, NodeFilter])[] = [
      ["nodes", (node) => node.metadata.name !== pod.node && isTolerated(rules, node)],
      ["selector", (node) => isSelected(rules, node)],
      ["antiAffinity", (node) => apart.every((fits) => fits(node)) && !repels(node)],
      ["hostPort", (node) => !podsOn(node).some(sharesPort)],
      ["spread", (node) => even.every((fits) => fits(node))],
    ];
    let furthest = 0;
    for (const node of open) {
      // Such a node can't get further than an earlier one did, so its pods needn't be read.
      if (filters[furthest]?.[1](node) === false) continue;
      const failed = filters.findIndex(([, fits]) => !fits(node));
      if (failed === -1) return null;
      furthest = Math.max(furthest, failed);
    }
    return filters[furthest]?.[0] ?? null;
  };
}

type NodeFilter = (node: Node) => boolean;
type NodeAffinity = Pick<Rules, "nodeSelector" | "nodeTerms">;

function isTolerated({ tolerations }: Pick<Rules, "tolerations">, node: Node): boolean {
  return repellingTaints(node, tolerations).length === 0;
}

function isSelected({ nodeSelector, nodeTerms }: NodeAffinity, { metadata }: Node): boolean {
  return (
    selectorMatches({ matchLabels: nodeSelector }, metadata.labels) &&
    (nodeTerms.length === 0 ||
      nodeTerms.some(
        ({ matchExpressions, matchFields }) =>
          selectorMatches({ matchExpressions }, metadata.labels) &&
          selectorMatches({ matchExpressions: matchFields }, { "metadata.name": metadata.name }),
      ))
  );
}

function isLocal({ namespaces = [], namespaceSelector }: Term): boolean {
  return namespaces.length === 0 && namespaceSelector === undefined;
}

function selects(rule: Term, owner: PlacedPod, other: PlacedPod): boolean {
  const { namespaces = [], namespaceSelector, labelSelector, matchLabelKeys = [] } = rule;
  // Namespaces' labels aren't read, so only the selector for all of them counts.
  const isGlobal = namespaceSelector !== undefined && Object.keys(namespaceSelector).length === 0;
  return (
    selectorMatches(labelSelector, other.labels) &&
    (isGlobal || (isLocal(rule) ? [owner.namespace] : namespaces).includes(other.namespace)) &&
    matchLabelKeys.every((key) => !(key in owner.labels) || owner.labels[key] === other.labels[key])
  );
}

function domainName(
  { topologyKey }: Pick<Term, "topologyKey">,
  { metadata }: Node,
): string | undefined {
  return metadata.labels?.[topologyKey];
}

function avoidDomains(rule: Term, peers: readonly Node[]): NodeFilter {
  const taken = new Set(peers.map((node) => domainName(rule, node)));
  taken.delete(undefined);
  return (node) => !taken.has(domainName(rule, node));
}

/** The rules that decide which nodes a spread rule counts. Most workloads share them. */
interface SpreadScope {
  readonly topologyKey: string;
  readonly requiredLabels: readonly string[];
  /** Null if the rule ignores it. */
  readonly affinity: NodeAffinity | null;
  /** Null if the rule ignores taints. */
  readonly tolerations: Rules["tolerations"] | null;
}

interface Domains {
  readonly count: number;
  /** The domain of each node that counts. */
  readonly byNode: ReadonlyMap<Node, string | undefined>;
  /** Names of the nodes that are alone in their domain. */
  readonly loneNodes: ReadonlySet<string | null>;
}

function spreadScope(rule: Spread, rules: Rules): SpreadScope {
  const { nodeSelector, nodeTerms, tolerations } = rules;
  return {
    topologyKey: rule.topologyKey,
    requiredLabels: rules.spread.map(({ topologyKey }) => topologyKey),
    affinity: rule.nodeAffinityPolicy === "Ignore" ? null : { nodeSelector, nodeTerms },
    tolerations: rule.nodeTaintsPolicy === "Honor" ? tolerations : null,
  };
}

function countDomains(scope: SpreadScope, nodes: readonly Node[]): Domains {
  const { requiredLabels, affinity, tolerations } = scope;
  const counted = nodes.filter(
    (node) =>
      requiredLabels.every((key) => node.metadata.labels?.[key] !== undefined) &&
      (affinity === null || isSelected(affinity, node)) &&
      (tolerations === null || (takesPods(node) && isTolerated({ tolerations }, node))),
  );
  const domains = [...Map.groupBy(counted, (node) => domainName(scope, node)).values()];
  const lone = domains.filter(({ length }) => length === 1).flat();
  return {
    count: domains.length,
    byNode: new Map(counted.map((node) => [node, domainName(scope, node)])),
    loneNodes: new Set(lone.map(({ metadata }) => metadata.name)),
  };
}

function limitSkew(
  rule: Spread,
  pod: PlacedPod,
  { count, byNode, loneNodes }: Domains,
  peers: readonly Node[],
): NodeFilter {
  const occupied = Map.groupBy(
    peers.filter((node) => byNode.has(node)),
    (node) => byNode.get(node),
  );
  // By default the drained node still counts, as a domain without pods.
  const losesDomain = rule.nodeTaintsPolicy === "Honor" && loneNodes.has(pod.node);
  const domainsLeft = losesDomain ? count - 1 : count;
  const hasEmptyDomain = occupied.size < Math.max(domainsLeft, rule.minDomains);
  const min = hasEmptyDomain ? 0 : Math.min(...[...occupied.values()].map(({ length }) => length));
  const added = selects(rule, pod, pod) ? 1 : 0;
  const countPeers = (node: Node): number => occupied.get(byNode.get(node))?.length ?? 0;
  return (node) => byNode.has(node) && countPeers(node) + added - min <= rule.maxSkew;
}
