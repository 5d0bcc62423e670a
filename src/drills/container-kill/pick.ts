// Picks the containers to kill: one by its pod, or one of each workload of an application.
import { spareFragile } from "../../core/application/fragile.ts";
import {
  type AppWorkload,
  findServingContainer,
  readApplication,
} from "../../core/application/workloads.ts";
import type { ReadContext } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { countRestarts } from "../../core/kube/containers/crash-loop.ts";
import type { Pod } from "../../core/kube/objects.ts";
import type { NodeContainer } from "../../core/target/target.ts";
import { abbreviateList } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { compareText } from "../../util/compare.ts";
import { requireKube } from "../shared/kube/kube.ts";
import { pickPod } from "../shared/kube/pick-pod.ts";
import { requireMachines } from "../shared/nodes.ts";
import { sample } from "../shared/sample.ts";

export interface Wanted {
  readonly namespace?: string | undefined;
  readonly pod?: string | undefined;
  readonly selector?: string | undefined;
  readonly workloads?: string | undefined;
  readonly spareFragile?: boolean | undefined;
  readonly includeWorkers?: boolean | undefined;
  readonly container?: string | undefined;
}

export type Victim = { readonly node: string } & {
  [Key in keyof NodeContainer]: NodeContainer[Key];
};

interface Place {
  readonly node: string;
  readonly namespace: string;
  readonly pod: string;
  readonly container: string | undefined;
  /** A worker's container that doesn't run is skipped. */
  readonly isWorker?: boolean;
}

/** After more restarts, the kubelet's back-off may outlast the wait for the next one. */
const MAX_WORKER_RESTARTS = 3;

export async function pickVictims(
  context: ReadContext,
  wanted: Wanted,
): Promise<readonly Victim[]> {
  const places = await pickPlaces(context, wanted);
  const running = await listContainers(
    context,
    places.map(({ node }) => node),
  );
  const victims = places.flatMap((place) => findContainer(place, running) ?? []);
  if (victims.length > 0) return victims;
  throw createError(
    "NOTHING_PICKED",
    say`none of these workloads has a container that the kubelet would restart promptly`,
    say`choose other workloads`,
  );
}

/** Lists the containers of these nodes, and asks each node once. */
export async function listContainers(
  context: ReadContext,
  nodes: readonly string[],
): Promise<readonly Victim[]> {
  const lists = await Promise.all(
    [...new Set(nodes)].map(async (node) => {
      const containers = await requireMachines(context).containers(node, context.signal);
      return containers.map((container) => ({ node, ...container }));
    }),
  );
  return lists.flat();
}

async function pickPlaces(context: ReadContext, wanted: Wanted): Promise<readonly Place[]> {
  const { namespace = "", pod, selector, workloads, container } = wanted;
  if ([pod, selector, workloads].filter((each) => each !== undefined).length !== 1)
    throw createError(
      "PLAYBOOK_INVALID",
      say`container-kill takes one of "pod", "selector" and "workloads"`,
      say`set exactly one of these parameters`,
    );
  if (workloads === undefined) {
    const { node, name } = await pickPod(context, namespace, pod, selector);
    return [{ node, namespace, pod: name, container }];
  }
  const found = await readApplication(requireKube(context), workloads, context.signal, wanted);
  const spares = wanted.spareFragile ?? context.target.environment !== "disposable";
  const picked = spares ? spareFragile(found, workloads).sturdy : found;
  return picked.flatMap((workload) =>
    pickRestedPod(workload, context).map(({ metadata, spec }) => ({
      node: spec?.nodeName ?? "",
      namespace: metadata.namespace ?? "",
      pod: metadata.name,
      container: container ?? findServingContainer(workload).container.name,
      isWorker: workload.services.length === 0,
    })),
  );
}

/** The kubelet delays the restart of a container that has died before. */
function pickRestedPod(workload: AppWorkload, { random }: ReadContext): readonly Pod[] {
  const pods = workload.pods.filter((pod) => workload.services.length > 0 || restartsPromptly(pod));
  const fewest = Math.min(...pods.map(countRestarts));
  return sample(
    pods.filter((pod) => countRestarts(pod) === fewest),
    1,
    random,
  );
}

function restartsPromptly(pod: Pod): boolean {
  return (
    (pod.spec?.restartPolicy ?? "Always") === "Always" && countRestarts(pod) <= MAX_WORKER_RESTARTS
  );
}

function findContainer(place: Place, running: readonly Victim[]): Victim | undefined {
  const { node, namespace, container } = place;
  const mine = running.filter((each) => each.namespace === namespace && each.pod === place.pod);
  const [victim] = mine
    .filter((each) => container === undefined || each.container === container)
    .toSorted((a, b) => compareText(a.container, b.container));
  if (victim !== undefined || place.isWorker === true) return victim;
  const pod = `${namespace}/${place.pod}`;
  const names = mine.map((each) => each.container);
  throw createError(
    "NOTHING_PICKED",
    container === undefined
      ? say`no container of ${pod} runs on ${node}`
      : say`no container "${container}" of ${pod} runs on ${node}`,
    say`running containers: ${abbreviateList(names, 5) || say`none`}`,
  );
}
