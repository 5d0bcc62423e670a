// Plays one scenario, a loss or drain of nodes, on "the copy": a prediction's temporary control
// plane. A trial places the replacement pods in one order. More trials follow if the order may
// change the result.
import { tolerates } from "../../core/target/obstacles.ts";
import { dependsOnPods, type PodRules, type SourceNode, type SourcePod } from "./cluster.ts";
import { isContested } from "./contest.ts";
import type { Copy, Placement } from "./copy/copy.ts";
import { FAULT_TAINTS } from "./copy/objects.ts";
import type { Departures } from "./departures.ts";
import type { Cluster } from "./index-cluster.ts";
import type { ServedWebhook } from "./index-webhooks.ts";
import type { Scenario } from "./scenarios.ts";

export interface Setup {
  readonly copy: Copy;
  readonly cluster: Cluster;
  readonly scenario: Scenario;
  readonly departures: Departures;
  readonly rules?: ReadonlyMap<SourcePod, PodRules>;
  readonly spareNodes?: readonly SourceNode[];
}

export interface Trial {
  readonly placements: ReadonlyMap<SourcePod, Placement>;
  readonly victims: ReadonlySet<SourcePod>;
  /** Pods that can't be created, because this webhook never comes back. */
  readonly unadmitted: ReadonlyMap<SourcePod, ServedWebhook>;
  /** Pods that were created only after a webhook was back. */
  readonly delayed: ReadonlySet<SourcePod>;
}

export interface Trials {
  readonly all: readonly Trial[];
  /** False if the order matters, and some workloads were never placed last. */
  readonly coversAll: boolean;
}

const MAX_ORDERS = 8;
/** Beyond this many placements, fewer orders are tried. */
const MAX_PLACEMENTS = 2000;

/**
 * Returns the scenario's trials. `isSettled` ends the play after a trial that no other order could
 * make up for.
 */
export async function playScenario(
  setup: Setup,
  isSettled: (trial: Trial) => boolean = () => false,
): Promise<Trials> {
  const groups = orderWorkloads(setup.departures);
  const first = await playOnce(setup, groups.flat(), false);
  if (first.victims.size > 0 && (await setup.copy.addAges())) return playScenario(setup, isSettled);
  if (groups.length < 2 || isSettled(first) || !isContested(setup.cluster, groups, first))
    return { all: [first], coversAll: true };
  const affordable = Math.max(2, Math.floor(MAX_PLACEMENTS / first.placements.size));
  const count = Math.min(groups.length, MAX_ORDERS, affordable);
  const all = [first];
  // Each rotation of the reversed order puts another workload first, and another last.
  const reversed = groups.toReversed();
  for (let turn = 0; turn < count; turn++) {
    const at = Math.floor((turn * groups.length) / count);
    all.push(await playOnce(setup, [...reversed.slice(at), ...reversed.slice(0, at)].flat(), true));
  }
  all.push(await playOnce(setup, groups.flat(), true));
  return { all, coversAll: count === groups.length };
}

/** The pods to replace, by workload. Those that are hardest to place come last, when least is left. */
function orderWorkloads({ pods }: Departures): readonly (readonly SourcePod[])[] {
  const isChoosy = ({ rules, claims }: SourcePod): number =>
    Number(
      claims.length > 0 ||
        dependsOnPods(rules) ||
        rules.nodeSelector !== undefined ||
        rules.affinity?.nodeAffinity !== undefined,
    );
  const replaced = [...pods]
    .flatMap(([pod, { isReplaced }]) => (isReplaced ? [pod] : []))
    .toSorted(
      (a, b) =>
        isChoosy(a) - isChoosy(b) ||
        a.requests.cpu - b.requests.cpu ||
        a.requests.memory - b.requests.memory,
    );
  return [...Map.groupBy(replaced, ({ workload }) => workload).values()];
}

async function playOnce(
  setup: Setup,
  order: readonly SourcePod[],
  isInOrder: boolean,
): Promise<Trial> {
  const { copy, cluster, scenario, departures, rules = new Map(), spareNodes = [] } = setup;
  const delayed = new Set<SourcePod>();
  if (order.length + cluster.hopeful.length === 0)
    return { placements: new Map(), victims: new Set(), unadmitted: new Map(), delayed };
  // An evicted pod that stays on its node differs from a running one only for spread rules.
  const states = [...departures.pods].flatMap(([pod, { state }]) =>
    state === "gone" || (state === "terminating" && cluster.isCounted(pod))
      ? [[pod, state] as const]
      : [],
  );
  await copy.arrange({ ...scenario, states: new Map(states), rules, spareNodes });
  await copy.place(cluster.hopeful, isInOrder);
  let down = listDownWebhooks(setup);
  const findBlocker = (pod: SourcePod): ServedWebhook | undefined =>
    down.find(({ mustAdmit }) => mustAdmit("create", pod));
  let waiting = order;
  for (;;) {
    const admitted = waiting.filter((pod) => findBlocker(pod) === undefined);
    if (admitted.length === 0) break;
    if (waiting !== order) for (const pod of admitted) delayed.add(pod);
    waiting = waiting.filter((pod) => findBlocker(pod) !== undefined);
    await copy.place(admitted, isInOrder);
    const placements = copy.placements();
    down = down.filter(
      ({ backends }) => !backends.some((pod) => comesBack(setup, placements, pod)),
    );
  }
  const victims = copy.victims();
  const unadmitted = [...waiting, ...victims].flatMap((pod) => {
    const webhook = findBlocker(pod);
    return webhook === undefined ? [] : [[pod, webhook] as const];
  });
  // The copy replaces every victim, also one that its controller could not.
  const placements = new Map(
    [...copy.placements()].filter(([{ node }, each]) => node !== "" || "node" in each),
  );
  for (const pod of victims)
    if (cluster.isPinned(pod) || findBlocker(pod) !== undefined) placements.delete(pod);
  return { placements, victims, unadmitted: new Map(unadmitted), delayed };
}

/** Webhooks that are without a ready pod at the worst moment. */
function listDownWebhooks(setup: Setup): readonly ServedWebhook[] {
  return setup.cluster.webhooks.filter(({ backends }) => countLowest(setup, backends) === 0);
}

/** How many of these ready pods still serve at the worst moment. */
export function countLowest(
  { cluster, scenario, departures }: Setup,
  ready: readonly SourcePod[],
): number {
  const leaving = ready.filter((pod) => {
    const departure = departures.pods.get(pod);
    return departure !== undefined && departure.blocked === undefined;
  });
  // An unready pod that may be evicted doesn't use up its budget.
  const first = leaving.find(({ isReady }) => isReady);
  const budget =
    scenario.how === "drain" && first !== undefined ? cluster.budgets(first)[0] : undefined;
  return ready.length - Math.min(leaving.length, budget?.allowed ?? leaving.length);
}

/** Whether a replacement for the pod runs in the end. */
export function comesBack(
  { scenario, departures }: Setup,
  placements: Trial["placements"],
  pod: SourcePod,
): boolean {
  const placement = placements.get(pod);
  if (placement === undefined || !("node" in placement)) return false;
  if (departures.pods.get(pod)?.stuck !== undefined) return false;
  return scenario.how === "drain" || !scenario.nodes.some(({ name }) => name === placement.node);
}

/**
 * Whether the scheduler may send the pod's replacement to a lost node, which looks empty enough.
 */
export function mayLandOnLostNode({ how }: Scenario, pod: SourcePod): boolean {
  return how === "lose" && toleratesFault(how, pod);
}

export function mayReturn({ how }: Scenario, pod: SourcePod): boolean {
  return how === "drain" && toleratesFault(how, pod);
}

function toleratesFault(how: Scenario["how"], { rules }: SourcePod): boolean {
  return FAULT_TAINTS[how].every((taint) =>
    rules.tolerations?.some((each) => tolerates(each, taint)),
  );
}
