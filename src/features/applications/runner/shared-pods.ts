// Lets the runs of one command share the pod that sends their test requests, because starting one
// takes seconds.

import { type KubeClient, runNamespace } from "../../../core/kube/client.ts";
import { isBeingDeleted } from "../../../core/kube/deletion.ts";
import type { Pod } from "../../../core/kube/objects.ts";
import { PROBES_NAMESPACE } from "../../../core/kube/permission.ts";
import { deleteRunCanaries } from "../../../core/operations/builders.ts";
import { retryRead } from "../../../core/patient-read.ts";
import type { Target } from "../../../core/target/target.ts";
import { probeImage, type ServiceParams } from "../../../probes/kinds/service.ts";
import type { AgentLink } from "../../../probes/service/link.ts";
import type { PodProvider } from "../../../probes/service/place.ts";
import { awaitPod, createPod, findPlaces, type PodRequest } from "../../../probes/service/pod.ts";
import type { AgentPod } from "../../../probes/service/protocol.ts";
import { say } from "../../../text/say.ts";
import { bestEffort, orUnknown } from "../../../util/attempt.ts";
import { deadline } from "../../../util/clock.ts";
import { stableStringify } from "../../../util/json.ts";
import { randomHex } from "../../../util/random.ts";

/** A command that was told to stop must end within seconds. */
const REMOVE_WITHIN_MS = 3000;
/** Outlasts the first run's guards. That run then sets its own time. */
const EARLY_SILENCE_MS = 300_000;
/** That pod is almost running when the run asks for it, and its cluster is disposable. */
const EARLY_POLL_MS = 100;

interface SharedPods extends AsyncDisposable {
  /** Takes the place of a run's id in their labels, so that no run's clean-up removes them. */
  readonly owner: string;
  /** The target, changed so that its scans for leftovers overlook these pods. */
  readonly target: Target;
  readonly provide: PodProvider;
  /** Starts the pod that the first run will ask for, while that run is still checking its guards. */
  readonly startEarly: (kube: KubeClient, params: ServiceParams, signal: AbortSignal) => void;
}

/** Returns a provider that reuses a pod with the same settings, and removes its pods at the end. */
export function openSharedPods(target: Target, create = createPod): SharedPods {
  const id = randomHex(3);
  const owner = `suite-${id}`;
  const pods = new Map<string, AgentPod>();
  let isUsed = false;
  let early: Promise<unknown> = Promise.resolve();
  /** Its program may not answer yet. */
  let starting: AgentPod | undefined;
  const createEarly: (...args: Parameters<SharedPods["startEarly"]>) => Promise<void> = async (
    kube,
    params,
    signal,
  ) => {
    const [place] = await findPlaces(kube, params, new Set(), signal);
    if (place === undefined) return;
    const request = { runId: owner, params, place, silenceMs: EARLY_SILENCE_MS };
    starting = await create(kube, request, signal);
    pods.set(describeSettings(kube, request), starting);
  };
  return {
    owner,
    startEarly: (...args) => {
      isUsed = true;
      // The run meets the same error again, and reports it.
      early = bestEffort(createEarly(...args));
    },
    target: { ...target, residue: (tags, signal) => target.residue([...tags, `fd-${id}`], signal) },
    provide: async (kube, request, signal, linkTo) => {
      await early;
      const settings = describeSettings(kube, request);
      const earlier = pods.get(settings);
      if (earlier !== undefined) {
        using link = linkTo(earlier);
        if (earlier === starting) {
          starting = undefined;
          const answers = (within: AbortSignal) => link.ask({ op: "clock" }, within);
          const image = probeImage(request.params);
          await awaitPod(kube, earlier, image, answers, signal, { everyMs: EARLY_POLL_MS });
        }
        if ((await orUnknown(takeOver(kube, earlier, link, request, signal))) === true)
          return earlier;
        // It would hold its share of a small node's CPU.
        await bestEffort(
          kube.remove(
            "pods",
            earlier.name,
            { namespace: earlier.namespace, gracePeriodSeconds: 0 },
            signal,
          ),
        );
      }
      isUsed = true;
      const pod = await create(kube, { ...request, runId: owner }, signal);
      pods.set(settings, pod);
      return pod;
    },
    [Symbol.asyncDispose]: async () => {
      await early;
      if (isUsed) await removeSharedPods(target, owner);
    },
  };
}

/** All that shapes a pod, apart from its node. */
function describeSettings({ canaries }: KubeClient, { params, place }: PodRequest): string {
  return stableStringify([
    probeImage(params),
    params.labels ?? {},
    params.pullSecret ?? "",
    place.zone,
    // That image is for other canaries, and is known only once the cluster's facts are read.
    canaries ? { ...canaries, image: null } : null,
  ]);
}

/** Resets a pod for this run. False if the fault may hit it, or it has stopped sending for good. */
async function takeOver(
  kube: KubeClient,
  { namespace, name }: AgentPod,
  link: AgentLink,
  { place, silenceMs }: PodRequest,
  signal: AbortSignal,
): Promise<boolean> {
  const pod = await retryRead(() => kube.get<Pod>("pods", name, { namespace }, signal), signal);
  if (pod === null || isBeingDeleted(pod)) return false;
  if (!place.nodes.includes(pod.spec?.nodeName ?? "")) return false;
  return (await link.ask({ op: "reset", silenceMs }, signal)).isExpired === false;
}

/**
 * Deletes the shared pods by label, which also finds a pod whose creation was interrupted. `status`
 * shows what stays.
 */
export async function removeSharedPods({ kube, perform }: Target, owner: string): Promise<void> {
  using limit = deadline(say`cleaning up`, REMOVE_WITHIN_MS);
  await Promise.allSettled([
    perform(deleteRunCanaries(owner, PROBES_NAMESPACE), limit.signal),
    kube?.remove("namespaces", runNamespace(owner), {}, limit.signal),
  ]);
}
