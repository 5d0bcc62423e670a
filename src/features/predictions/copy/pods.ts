// Creates and deletes pods in "the copy", a prediction's temporary control plane on this machine,
// and follows what its scheduler decides.
import { createError, errorText } from "../../../core/errors.ts";
import { getString } from "../../../core/kube/api-signs.ts";
import type { Pod } from "../../../core/kube/objects.ts";
import { kubeErrorStatus } from "../../../core/kube/status.ts";
import { say } from "../../../text/say.ts";
import { deadline, monoMs } from "../../../util/clock.ts";
import { formatDuration } from "../../../util/duration.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import type { ControlPlane } from "./control-plane.ts";
import type { Manifest } from "./objects.ts";

export interface CopiedPod {
  readonly name: string;
  readonly namespace: string;
  /** Empty until it is bound. */
  node: string;
  /** The scheduler's reason for not placing it. */
  refusal: string | null;
  /** The scheduler has preempted other pods for it. */
  isNominated: boolean;
  wasNominated: boolean;
  isSeen: boolean;
  /** Called when the scheduler deletes it to make room. */
  readonly onPreempted: () => void;
}

export interface CopiedPods extends Disposable {
  readonly create: (
    build: (name: string) => Manifest,
    onPreempted?: () => void,
  ) => Promise<CopiedPod>;
  readonly remove: (pod: CopiedPod) => Promise<void>;
  /** Leaves it in the state of an evicted pod whose node is silent. */
  readonly terminate: (pod: CopiedPod) => Promise<void>;
  /** Starts following the pods. Those that were created earlier cost no events. */
  readonly watch: () => void;
  /** Waits until every pod is placed or refused, or nominated and then forgotten by the scheduler. */
  readonly settle: () => Promise<void>;
}

/** The longest wait for a write, and for the scheduler's next decision, on a busy machine. */
export const SLOWEST_MS = 120_000;
const CALL = { deadlineMs: SLOWEST_MS };
/** From 1.33 the scheduler can miss that a victim has gone (kubernetes/kubernetes#141694). */
const FORGOTTEN_MS = 3000;
const FOREVER_S = 86_400;

export function openCopiedPods({ kube, signal }: ControlPlane): CopiedPods {
  const known = new Map<string, CopiedPod>();
  const undecided = new Set<CopiedPod>();
  let [serial, decidedAtMs] = [0, 0];
  let settled = Promise.withResolvers<void>();
  let watch: Disposable | undefined;

  const decide = (pod: CopiedPod): void => {
    if (undecided.delete(pod)) decidedAtMs = monoMs();
    if (undecided.size === 0) settled.resolve();
  };
  const update = ({ metadata, spec, status }: Pod): void => {
    const pod = known.get(metadata.name);
    if (pod === undefined) return;
    const scheduled = status?.conditions?.find(({ type }) => type === "PodScheduled");
    // A nominated pod is placed once its victims are gone.
    pod.isNominated = getString(status, "nominatedNodeName") !== "";
    pod.wasNominated ||= pod.isNominated;
    const isRefused = scheduled?.reason === "Unschedulable" && !pod.isNominated;
    pod.isSeen = true;
    pod.node = spec?.nodeName ?? "";
    pod.refusal = pod.node === "" && isRefused ? (scheduled.message ?? "") : null;
    if (pod.node !== "" || isRefused) decide(pod);
    else undecided.add(pod);
  };
  const notePreempted = (name: string): void => {
    const pod = known.get(name);
    if (pod === undefined) return;
    known.delete(name);
    pod.onPreempted();
    decide(pod);
  };

  return {
    create: async (build, onPreempted = () => undefined) => {
      const name = `p${serial++}`;
      const manifest = build(name);
      const [namespace, node] = [
        manifest.metadata.namespace ?? "",
        getString(manifest, "spec", "nodeName"),
      ];
      const pod: CopiedPod = {
        name,
        namespace,
        node,
        refusal: null,
        isNominated: false,
        wasNominated: false,
        isSeen: false,
        onPreempted,
      };
      known.set(name, pod);
      if (node === "") undecided.add(pod);
      await kube.create("pods", manifest, CALL, signal);
      return pod;
    },
    remove: async (pod) => {
      if (!known.delete(pod.name)) return;
      decide(pod);
      await kube.remove(
        "pods",
        pod.name,
        { ...CALL, namespace: pod.namespace, gracePeriodSeconds: 0 },
        signal,
      );
    },
    terminate: async ({ name, namespace }) => {
      await kube.remove(
        "pods",
        name,
        { ...CALL, namespace, gracePeriodSeconds: FOREVER_S },
        signal,
      );
    },
    watch: () => {
      watch = kube.watch<Pod>("pods", CALL, {
        onSync: ({ items }) => {
          const listed = new Set(items.map(({ metadata }) => metadata.name));
          for (const { name, isSeen } of known.values())
            if (isSeen && !listed.has(name)) notePreempted(name);
          for (const pod of items) update(pod);
        },
        onEvent: (type, pod) =>
          type === "DELETED" ? notePreempted(pod.metadata.name) : update(pod),
      });
    },
    settle: async () => {
      decidedAtMs = monoMs();
      while (undecided.size > 0) {
        const silentMs = monoMs() - decidedAtMs;
        if (silentMs >= FORGOTTEN_MS && [...undecided].every(({ isNominated }) => isNominated))
          return;
        if (silentMs >= SLOWEST_MS)
          throw createError(
            "TIMED_OUT",
            say`the copy's scheduler has decided nothing for ${formatDuration(SLOWEST_MS)}`,
            say`check that this machine has free memory and disk space, and try again`,
          );
        settled = Promise.withResolvers<void>();
        using limit = deadline(say`waiting for the scheduler`, FORGOTTEN_MS, signal);
        await unlessAborted(settled.promise, limit.signal).catch((error: unknown) => {
          if (!limit.expired()) throw error;
        });
      }
    },
    [Symbol.dispose]: () => watch?.[Symbol.dispose](),
  };
}

/** Names the source's object when the copy's API server finds it invalid. */
export function explainInvalid(what: string): (error: unknown) => never {
  return (error) => {
    const code = kubeErrorStatus(error)?.code;
    if (code !== 400 && code !== 422) throw error;
    throw createError(
      "KUBE_CALL_FAILED",
      say`could not copy ${what}: ${errorText(error)}`,
      say`install the cluster's own release of Kubernetes on this machine; if you used --from, save the file again without editing it`,
    );
  };
}
