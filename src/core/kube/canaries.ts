// What Firedrill itself creates in a cluster to see whether it works: where that lives and what it looks like. By default it complies with the
// Pod Security Standard "restricted" and has limits; a playbook adds what the cluster's policies ask for.
import { type KubeClient, RUN_LABEL, runLabel, runNamespace } from "./client.ts";
import type { KubeMeta, Toleration } from "./objects.ts";

type Texts = Readonly<Record<string, string>>;

export interface PodResources {
  readonly requests: Texts;
  readonly limits: Texts;
}

/** `spec.canaries` of a playbook. */
export interface CanarySpec {
  /** One that exists, and that Firedrill neither makes nor deletes; null: one for each run. */
  readonly namespace: string | null;
  /** Null: the pause image that the cluster's nodes have. */
  readonly image: string | null;
  readonly labels: Texts;
  readonly annotations: Texts;
  readonly resources: PodResources;
  readonly tolerations?: readonly Toleration[];
}

/** With the image that pods get. */
export type Canaries = CanarySpec & { readonly image: string };

/** Where no node can be asked for its own, as in the local target, whose nodes pull nothing. */
export const PAUSE_IMAGE = "registry.k8s.io/pause:3.10";
export const CANARY_RESOURCES: PodResources = { requests: { cpu: "1m", memory: "1Mi" }, limits: { cpu: "10m", memory: "16Mi" } };
export const PLAIN_CANARIES: CanarySpec = { namespace: null, image: null, labels: {}, annotations: {}, resources: CANARY_RESOURCES };

/** A client knows how a run's canaries look; without a run they are plain. */
export function canariesOf({ canaries }: Pick<KubeClient, "canaries">): Canaries {
  return canaries ?? { ...PLAIN_CANARIES, image: PAUSE_IMAGE };
}

/** Where a run's canaries live. */
export function canaryNamespace(kube: Pick<KubeClient, "canaries">, runId: string): string {
  return kube.canaries?.namespace ?? runNamespace(runId);
}

/** Labels and annotations of a canary; ours come last, as they are what it is found by. */
export function canaryMeta(kube: Pick<KubeClient, "canaries">, name: string, runId: string, labels: Texts = {}): KubeMeta {
  const { labels: wanted, annotations } = canariesOf(kube);
  const ours = { "app.kubernetes.io/managed-by": "firedrill", ...labels, [RUN_LABEL]: runLabel(runId) };
  return { name, labels: { ...wanted, ...ours }, ...(Object.keys(annotations).length === 0 ? {} : { annotations }) };
}

interface RestrictedPod {
  readonly [field: string]: unknown;
  readonly securityContext: object;
  readonly containers: readonly [object];
}

/** A pod that does nothing, as the standard "restricted" wants it. */
export function restrictedPod(name: string, image: string, resources?: Partial<PodResources>): RestrictedPod {
  return {
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    securityContext: { runAsNonRoot: true, runAsUser: 65_535, seccompProfile: { type: "RuntimeDefault" } },
    containers: [
      {
        name,
        image,
        ...(resources === undefined ? {} : { resources }),
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
      },
    ],
  };
}

/** The spec of a canary's pod. */
export function canaryPodSpec(kube: Pick<KubeClient, "canaries">): Readonly<Record<string, unknown>> {
  const { image, resources, tolerations } = canariesOf(kube);
  return {
    terminationGracePeriodSeconds: 0,
    ...restrictedPod("pause", image, resources),
    ...(tolerations === undefined ? {} : { tolerations }),
  };
}
