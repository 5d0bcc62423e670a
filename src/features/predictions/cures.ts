// Finds cures: changes, such as more nodes or a looser spread rule, that would bring back a
// workload that a prediction leaves short of pods. Each is tried on "the copy", the prediction's
// temporary control plane, and is suggested only if it works there.

import { joinTexts } from "../../text/lists.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { type Answered, answerWorkload } from "./answer.ts";
import {
  hardSpreadRules,
  nodePool,
  nodeZone,
  type PodRules,
  requiredTerms,
  type SourceNode,
  type SpreadRule,
} from "./cluster.ts";
import { fenceDepartures } from "./departures.ts";
import { allocatable, sumRequests } from "./room.ts";
import {
  explainNoSupply,
  keepsZone,
  listSupplies,
  listSurvivingZones,
  mayGrowEmptyGroup,
  type Supply,
} from "./scaling.ts";
import { playScenario, type Setup, type Trial } from "./trial.ts";

interface SpareNode extends SourceNode {
  /** The node that it resembles. */
  readonly like: string;
}

interface NodeCure {
  readonly cure: Text;
  /** What the cluster's autoscalers change in the answer. */
  readonly change: Partial<Answered>;
}

interface Rewrite {
  readonly text: Text;
  /** Null if the rules have nothing of the kind. */
  readonly apply: (rules: PodRules) => PodRules | null;
}

/** A rewrite creates all of a workload's pods again, so it is tried in only a few scenarios of each kind. */
const MAX_REWRITTEN = 3;
const MAX_OTHER_POOLS = 4;

function changeSpread(rules: PodRules, change: SpreadRule): PodRules | null {
  const hard = hardSpreadRules(rules);
  const changed = rules.topologySpreadConstraints?.map((rule) => {
    if (!hard.includes(rule)) return rule;
    // Only a rule that must hold may have minDomains.
    const { minDomains: _minDomains, ...soft } = rule;
    return { ...("whenUnsatisfiable" in change ? soft : rule), ...change };
  });
  return changed === undefined || hard.length === 0
    ? null
    : { ...rules, topologySpreadConstraints: changed };
}

/** The mildest first. */
const REWRITES: readonly Rewrite[] = [
  {
    text: say`set "nodeTaintsPolicy: Honor" in its topologySpreadConstraints`,
    apply: (rules) => changeSpread(rules, { nodeTaintsPolicy: "Honor" }),
  },
  {
    text: say`set "whenUnsatisfiable: ScheduleAnyway" in its topologySpreadConstraints, without minDomains`,
    apply: (rules) => changeSpread(rules, { whenUnsatisfiable: "ScheduleAnyway" }),
  },
  {
    text: say`make its podAntiAffinity preferred instead of required`,
    apply: (rules) => {
      const terms = requiredTerms(rules.affinity?.podAntiAffinity);
      const preferred = terms.map((podAffinityTerm) => ({ weight: 100, podAffinityTerm }));
      const podAntiAffinity = { preferredDuringSchedulingIgnoredDuringExecution: preferred };
      return terms.length === 0
        ? null
        : { ...rules, affinity: { ...rules.affinity, podAntiAffinity } };
    },
  },
];

const FENCE = say`once the node is off, give it the taint node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`;

/**
 * Adds to each answer with missing pods the changes that brought them back. `rewritten` counts,
 * across scenarios, how often each workload's rules were changed.
 */
export async function addCures(
  setup: Setup,
  trials: readonly Trial[],
  answers: readonly Answered[],
  rewritten: Map<string, number>,
): Promise<readonly Answered[]> {
  const stuck = answers.filter(({ missing }) => missing.length > 0);
  if (stuck.length === 0 || setup.departures.controlPlane.length > 0) return answers;
  const refused = stuck.filter(({ isRefused }) => isRefused);
  const spare = await findNodeCures(setup, trials, refused);
  const fenced = await tryFence(setup, stuck);
  const cured: Answered[] = [];
  for (const answer of answers) {
    const { workload } = answer;
    const key = `${setup.scenario.how} ${setup.scenario.by} ${workload}`;
    const tries = rewritten.get(key) ?? 0;
    const mayRewrite = refused.includes(answer) && tries < MAX_REWRITTEN;
    if (mayRewrite) rewritten.set(key, tries + 1);
    const nodes = spare.get(workload);
    const fence = fenced.get(workload);
    const cures = [
      ...(mayRewrite ? await findRewrite(setup, workload) : []),
      ...(nodes === undefined ? [] : [nodes.cure]),
      ...(fence === null ? [FENCE] : []),
    ];
    cured.push({
      ...answer,
      cures,
      ...(fence?.isRefused === true &&
        !answer.isRefused && { because: say`${answer.because}; even then, ${fence.because}` }),
      ...nodes?.change,
    });
  }
  return cured;
}

/** What each workload still lacks with the change; null if every pod comes back in every order. */
async function tryChange(
  setup: Setup,
  workloads: readonly string[],
): Promise<ReadonlyMap<string, Answered | null>> {
  const findLack = (trials: readonly Trial[], workload: string): Answered | null => {
    const answer = answerWorkload(setup, trials, workload);
    return answer !== null && answer.ready.after < answer.ready.before ? answer : null;
  };
  const curesNone = (trial: Trial): boolean =>
    workloads.every((workload) => findLack([trial], workload) !== null);
  const { all } = await playScenario(setup, curesNone);
  return new Map(workloads.map((workload) => [workload, findLack(all, workload)]));
}

async function tryFence(
  setup: Setup,
  stuck: readonly Answered[],
): Promise<ReadonlyMap<string, Answered | null>> {
  const waiting = stuck.filter(({ missing, isRefused }) =>
    missing.some((pod) => {
      const departure = setup.departures.pods.get(pod);
      // An evicted pod on a silent node still repels and attracts other pods.
      const isHeld =
        departure?.stuck !== undefined || (isRefused && pod.rules.affinity !== undefined);
      return departure?.awaitsFence === true && (isHeld || pod.claims.length > 0);
    }),
  );
  if (waiting.length === 0) return new Map();
  const fenced = { ...setup, departures: fenceDepartures(setup.departures) };
  return tryChange(
    fenced,
    waiting.map(({ workload }) => workload),
  );
}

async function findRewrite(setup: Setup, workload: string): Promise<readonly Text[]> {
  const pods = setup.cluster.podsByWorkload.get(workload) ?? [];
  for (const { text, apply } of REWRITES) {
    const rules = new Map(
      pods.flatMap((pod) => {
        const changed = apply(pod.rules);
        return changed === null ? [] : [[pod, changed] as const];
      }),
    );
    if (rules.size > 0 && (await tryChange({ ...setup, rules }, [workload])).get(workload) === null)
      return [text];
  }
  return [];
}

/** Tries the nodes that an autoscaler would add, and for the other workloads, nodes like the lost ones. */
async function findNodeCures(
  setup: Setup,
  trials: readonly Trial[],
  refused: readonly Answered[],
): Promise<ReadonlyMap<string, NodeCure>> {
  const cures = new Map<string, NodeCure>();
  const attempt = async (
    models: readonly SourceNode[],
    note: Text | null,
    change: Partial<Answered>,
    supply?: Supply,
  ): Promise<void> => {
    const open = refused.filter(({ workload }) => !cures.has(workload));
    const found = await findSpareNodes(setup, open, models, supply);
    for (const { workload, because } of open) {
      const cure = found.get(workload);
      if (cure === undefined) continue;
      cures.set(workload, {
        cure,
        change: { ...change, because: note === null ? because : say`${because}; ${note}` },
      });
    }
  };
  for (const supply of listSupplies(setup, trials))
    for (const models of listModels(setup, supply))
      await attempt(
        models,
        supply.doubt,
        {
          answer: "needs-nodes",
          ...(supply.doubt !== null && { isCertain: false }),
        },
        supply,
      );
  await attempt(
    setup.scenario.nodes,
    explainNoSupply(setup, trials),
    mayGrowEmptyGroup(setup, trials) ? { isCertain: false } : {},
  );
  return cures;
}

/** The lost nodes that the autoscaler can replace, and then each of its pools in place of the others. */
function listModels({ scenario }: Setup, { nodes }: Supply): readonly (readonly SourceNode[])[] {
  const own = scenario.nodes.filter((node) => nodes.has(node));
  if (own.length === scenario.nodes.length) return [own];
  const bySize = [...nodes]
    .filter(({ isReady, isCordoned }) => isReady && !isCordoned)
    .toSorted(
      (a, b) => a.taints.length - b.taints.length || allocatable(b, "cpu") - allocatable(a, "cpu"),
    );
  const largest = [...Map.groupBy(bySize, nodePool).values()].flatMap((pool) => pool.slice(0, 1));
  return [
    own,
    ...largest
      .slice(0, MAX_OTHER_POOLS)
      .map((other) => scenario.nodes.map((node) => (nodes.has(node) ? node : other))),
  ];
}

/** The fewest nodes like `models` that bring back all the workloads that such nodes can. */
async function findSpareNodes(
  setup: Setup,
  refused: readonly Answered[],
  models: readonly SourceNode[],
  supply?: Supply,
): Promise<ReadonlyMap<string, Text>> {
  if (refused.length === 0) return new Map();
  const workloads = refused.map(({ workload }) => workload);
  const candidates = listSpareNodes(setup, refused, models, supply);
  const listCured = async (count: number): Promise<readonly string[]> => {
    const results = await tryChange(
      { ...setup, spareNodes: candidates.slice(0, count) },
      workloads,
    );
    return workloads.filter((workload) => results.get(workload) === null);
  };
  const cured = candidates.length === 0 ? [] : await listCured(candidates.length);
  if (cured.length === 0) return new Map();
  let [tooFew, enough] = [0, candidates.length];
  while (enough - tooFew > 1) {
    const count = Math.floor((tooFew + enough) / 2);
    const now = await listCured(count);
    if (cured.every((workload) => now.includes(workload))) enough = count;
    else tooFew = count;
  }
  const text = describeSpareNodes(candidates.slice(0, enough));
  return new Map(cured.map((workload) => [workload, text]));
}

/** A twin of each model, in a zone that survives. The homes of the refused pods come first. */
function listSpareNodes(
  setup: Setup,
  refused: readonly Answered[],
  models: readonly SourceNode[],
  supply?: Supply,
): readonly SpareNode[] {
  const surviving = listSurvivingZones(setup);
  const homes = new Set(refused.flatMap(({ missing }) => missing.map(({ node }) => node)));
  return models
    .toSorted((a, b) => Number(homes.has(b.name)) - Number(homes.has(a.name)))
    .map((node, index) => {
      const own = nodeZone(node);
      const zones = supply?.zonesByPool?.get(nodePool(node)) ?? surviving;
      const zone = keepsZone(setup, surviving, node) ? own : zones[index % zones.length];
      const name = `firedrill-spare-${index}`;
      const moved = Object.entries(node.labels).map(([key, value]) => {
        if (key === "kubernetes.io/hostname" || value === node.name) return [key, name];
        return [key, key.endsWith("zone") && value === own ? (zone ?? value) : value];
      });
      const daemons = (setup.cluster.podsByNode.get(node.name) ?? []).filter(
        ({ controller }) => controller === "node",
      );
      const free = (resource: "cpu" | "memory"): number =>
        Math.max(0, allocatable(node, resource) - sumRequests(daemons, resource));
      const room = {
        cpu: `${Math.floor(1000 * free("cpu"))}m`,
        memory: String(Math.floor(free("memory"))),
        pods: String(Math.max(0, allocatable(node, "pods") - daemons.length)),
      };
      return {
        ...node,
        name,
        like: node.name,
        labels: Object.fromEntries(moved),
        allocatable: { ...node.allocatable, ...room },
      };
    });
}

function describeSpareNodes(nodes: readonly SpareNode[]): Text {
  const groups = [
    ...Map.groupBy(nodes, (node) => `${nodePool(node) ?? node.like} ${nodeZone(node)}`).values(),
  ];
  const parts = groups.map((group) => {
    const [pool, zone] = [nodePool, nodeZone].map((read) => group.map(read)[0]);
    const count = say`${counted(group.length, "node")}`;
    const what =
      pool === undefined
        ? say`${count} like ${group[0]?.like ?? ""}`
        : say`${count} of pool "${pool}"`;
    return zone === undefined ? what : say`${what} in zone ${zone}`;
  });
  return say`add ${joinTexts(parts)}`;
}
