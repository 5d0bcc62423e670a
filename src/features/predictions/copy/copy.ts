// Loads "the copy": a cluster's nodes and pods in a temporary control plane on this machine. A
// prediction fails or drains nodes there, and the real scheduler places the replacement pods.

import { kubeErrorStatus } from "../../../core/kube/status.ts";
import type { NodeFault } from "../../../core/planning/node-fault.ts";
import { say } from "../../../text/say.ts";
import { deadline } from "../../../util/clock.ts";
import { mapAtOnce } from "../../../util/map-at-once.ts";
import type { Objects, PodRules, SourceNode, SourcePod } from "../cluster.ts";
import { dependsOnPods } from "../cluster.ts";
import { resize } from "../sizes.ts";
import type { ControlPlane } from "./control-plane.ts";
import {
  barrierManifest,
  listSurroundings,
  nodeManifest,
  nodeSpec,
  podManifest,
  turnPatch,
} from "./objects.ts";
import { type CopiedPod, explainInvalid, openCopiedPods, SLOWEST_MS } from "./pods.ts";

type PodState = "running" | "terminating" | "gone";

/** How the copy differs from the cluster. */
export interface Stage {
  readonly how: NodeFault;
  readonly nodes: readonly SourceNode[];
  readonly states: ReadonlyMap<SourcePod, PodState>;
  /** Changed rules, for running pods and their replacements. */
  readonly rules: ReadonlyMap<SourcePod, PodRules>;
  readonly spareNodes: readonly SourceNode[];
}

/** The node of a replacement, or the scheduler's reason for finding none. */
export type Placement =
  { readonly node: string; readonly hasPreempted: boolean } | { readonly refusal: string };

export interface Copy extends Disposable {
  /** Removes all replacements, and returns once the scheduler has seen the new stage. */
  readonly arrange: (stage: Stage) => Promise<void>;
  /** Creates a replacement for each pod and for each that they preempt, and waits for the result. */
  readonly place: (pods: readonly SourcePod[], isInOrder: boolean) => Promise<void>;
  /** Copies the pods' start times, which only preemption reads. False if that was done before. */
  readonly addAges: () => Promise<boolean>;
  /** By the pod that was replaced, since the last `arrange`. */
  readonly placements: () => ReadonlyMap<SourcePod, Placement>;
  /** Running pods that were preempted since the last `arrange`. */
  readonly victims: () => ReadonlySet<SourcePod>;
}

interface Resident {
  readonly copied: CopiedPod;
  readonly state: PodState;
  readonly rules: PodRules;
}

const LANES = 16;
const CALL = { deadlineMs: SLOWEST_MS };

export async function loadCopy(plane: ControlPlane, objects: Objects): Promise<Copy> {
  const pods = openCopiedPods(plane);
  const residents = new Map<SourcePod, Resident>();
  const replacements = new Map<SourcePod, CopiedPod>();
  const victims = new Set<SourcePod>();
  /** Pods that were preempted, and have no replacement yet. */
  const homeless = new Set<SourcePod>();
  let stage: Stage | null = null;
  let barrier: CopiedPod | null = null;
  let turn = 0;
  let hasAges = false;

  const isOnFaultyNode = ({ node }: SourcePod): boolean =>
    stage?.nodes.some(({ name }) => name === node) === true;
  const create = (pod: SourcePod, rules: PodRules, node: string, onPreempted: () => void) =>
    pods
      .create((name) => podManifest(pod, name, rules, node), onPreempted)
      .catch(explainInvalid(`pod ${pod.namespace}/${pod.name}`));
  const writeAge = async (
    { startedAt }: SourcePod,
    { name, namespace }: CopiedPod,
  ): Promise<void> => {
    if (!hasAges || startedAt === "") return;
    const call = { ...CALL, namespace, subresource: "status" };
    await plane.kube.patch("pods", name, { status: { startTime: startedAt } }, call, plane.signal);
  };
  const setResident = async (pod: SourcePod, state: PodState, rules: PodRules): Promise<void> => {
    const was = residents.get(pod);
    if (was?.state === state && was.rules === rules) return;
    const isKept = was?.state === "running" && state === "terminating" && was.rules === rules;
    if (was !== undefined && !isKept) await pods.remove(was.copied);
    residents.delete(pod);
    if (state === "gone") return;
    const onPreempted = (): void => {
      residents.delete(pod);
      victims.add(pod);
      if (pod.controller !== "none" && !isOnFaultyNode(pod)) homeless.add(pod);
    };
    const copied = isKept ? was.copied : await create(pod, rules, pod.node, onPreempted);
    if (!isKept) await writeAge(pod, copied);
    if (state === "terminating") await pods.terminate(copied);
    residents.set(pod, { copied, state, rules });
  };
  const replace = async (pod: SourcePod): Promise<void> => {
    const earlier = replacements.get(pod);
    if (earlier !== undefined) await pods.remove(earlier);
    const [own, { template }] = [stage?.rules.get(pod) ?? pod.rules, pod];
    const rules = template === undefined ? own : resize(own, template.sizes, template.isExact);
    replacements.set(pod, await create(pod, rules, "", () => homeless.add(pod)));
  };
  const awaitScheduler = async (node: string): Promise<void> => {
    await plane.kube.patch("nodes", node, turnPatch(++turn), CALL, plane.signal);
    using limit = deadline(say`waiting for the scheduler`, SLOWEST_MS, plane.signal);
    // A new pod is tried at once, and a refused one only after a second.
    do {
      limit.signal.throwIfAborted();
      if (barrier !== null) await pods.remove(barrier);
      barrier = await pods.create((name) => barrierManifest(name, turn));
      await pods.settle();
    } while (barrier.node === "");
  };

  await loadSurroundings(plane, objects);
  await mapAtOnce(objects.pods, LANES, (pod) => setResident(pod, "running", pod.rules));
  plane.startScheduler();
  pods.watch();

  return {
    arrange: async (next) => {
      await mapAtOnce([...replacements.values()], LANES, pods.remove);
      const touched = [stage, next].flatMap((each) =>
        each === null ? [] : [...each.states.keys(), ...each.rules.keys()],
      );
      const changed = [...new Set([...touched, ...victims])];
      for (const each of [replacements, victims, homeless]) each.clear();
      await mapAtOnce(changed, LANES, (pod) =>
        setResident(pod, next.states.get(pod) ?? "running", next.rules.get(pod) ?? pod.rules),
      );
      await changeNodes(plane, stage, next);
      stage = next;
      await awaitScheduler(next.nodes[0]?.name ?? "");
    },
    place: async (wanted, isInOrder) => {
      for (let round = wanted; round.length > 0;) {
        await mapAtOnce(round, isInOrder ? 1 : LANES, replace);
        await pods.settle();
        const hasMoved = round.some((pod) => replacements.get(pod)?.node !== "");
        // A pod that was refused may fit now that others have been placed or preempted.
        const mayFitNow = (pod: SourcePod): boolean =>
          replacements.get(pod)?.isNominated === true ||
          (hasMoved && (victims.size > 0 || dependsOnPods(pod.rules)));
        const refused = [...replacements].flatMap(([pod, { node }]) => (node === "" ? [pod] : []));
        round = [...new Set([...homeless, ...refused.filter(mayFitNow)])];
        homeless.clear();
      }
    },
    addAges: async () => {
      if (hasAges) return false;
      hasAges = true;
      await mapAtOnce([...residents], LANES, ([pod, { copied }]) =>
        writeAge(pod, copied).catch(ifGone),
      );
      return true;
    },
    placements: () =>
      new Map(
        [...replacements].map(([pod, { node, refusal, wasNominated }]) => [
          pod,
          node === "" ? { refusal: refusal ?? "" } : { node, hasPreempted: wasNominated },
        ]),
      ),
    victims: () => new Set([...victims].filter((pod) => !isOnFaultyNode(pod))),
    [Symbol.dispose]: () => pods[Symbol.dispose](),
  };
}

/** A preemption that was already under way may delete a pod at any time. */
function ifGone(error: unknown): void {
  if (kubeErrorStatus(error)?.code !== 404) throw error;
}

async function loadSurroundings({ kube, signal }: ControlPlane, objects: Objects): Promise<void> {
  await mapAtOnce(listSurroundings(objects), LANES, async ([resource, manifest]) => {
    const { name, labels } = manifest.metadata;
    await kube.create(resource, manifest, CALL, signal).catch((error: unknown) =>
      // The API server makes a few namespaces itself.
      kubeErrorStatus(error)?.code === 409 && resource === "namespaces"
        ? kube.patch(resource, name, { metadata: { labels } }, CALL, signal)
        : explainInvalid(`${resource}/${name}`)(error),
    );
  });
  // Preemption spares pods whose budget allows no disruption.
  await mapAtOnce(objects.poddisruptionbudgets, LANES, ({ metadata, allowed }) =>
    kube.patch(
      "poddisruptionbudgets",
      metadata.name,
      { status: { disruptionsAllowed: allowed } },
      { ...CALL, namespace: metadata.namespace ?? "", subresource: "status" },
      signal,
    ),
  );
}

async function changeNodes(
  { kube, signal }: ControlPlane,
  was: Stage | null,
  next: Stage,
): Promise<void> {
  if (was?.nodes !== next.nodes || was.how !== next.how) {
    const faulty = new Set(next.nodes);
    await mapAtOnce([...new Set([...(was?.nodes ?? []), ...faulty])], LANES, (node) => {
      const spec = nodeSpec(node, faulty.has(node) ? next.how : null);
      return kube.patch("nodes", node.name, { spec }, CALL, signal);
    });
  }
  await mapAtOnce(was?.spareNodes ?? [], LANES, ({ name }) =>
    kube.remove("nodes", name, CALL, signal),
  );
  await mapAtOnce(next.spareNodes, LANES, (node) =>
    kube.create("nodes", nodeManifest(node), CALL, signal),
  );
}
