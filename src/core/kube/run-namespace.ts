// The namespace that a run's canaries live in. The runner removes it at the end of the run, unless the playbook names one of its own.

import { type Message, say } from "../../text/say.ts";
import { poll } from "../../util/poll.ts";
import { errorOf, FiredrillError } from "../errors.ts";
import { inOne } from "../records/recorded.ts";
import { canaryMeta, canaryNamespace } from "./canaries.ts";
import { type KubeClient, RUN_LABEL } from "./client.ts";
import type { KubeObject } from "./objects.ts";
import { kubeStatusOf } from "./status.ts";

const ACCOUNT_EVERY_MS = 100;

/** Whether Firedrill put an object there, which makes it no workload of the cluster's. */
export function isOurs({ metadata }: KubeObject): boolean {
  return metadata.namespace?.startsWith("firedrill-") === true || metadata.labels?.[RUN_LABEL] !== undefined;
}

/** Makes sure that the namespace of a run's canaries exists, and gives its name. One that the playbook names has to be there. */
export async function ensureNamespace(kube: KubeClient, runId: string, signal: AbortSignal): Promise<string> {
  const name = canaryNamespace(kube, runId);
  if ((await kube.get("namespaces", name, {}, signal)) !== null) return name;
  if (kube.canaries?.namespace === name) {
    throw errorOf(
      "CANARY_REFUSED",
      say`there is no namespace "${name}", which spec.canaries names`,
      say`create it (kubectl create namespace ${name}), or leave spec.canaries.namespace out`,
    );
  }
  try {
    await kube.create("namespaces", { metadata: canaryMeta(kube, name, runId) }, {}, signal);
  } catch (error) {
    // Somebody of this run was quicker.
    if (kubeStatusOf(error)?.reason !== "AlreadyExists") throw refusedByRules("namespace", error) ?? error;
  }
  return name;
}

/**
 * The error for a canary that the cluster's own rules keep out (Pod Security, a quota, a LimitRange, a policy, a webhook), with the cure: that says
 * nothing of its health. Null for any other failure.
 */
export function refusedByRules(what: string, error: unknown): FiredrillError | null {
  const status = kubeStatusOf(error);
  if (status === undefined || !(error instanceof FiredrillError) || error.code === "KUBE_FORBIDDEN") return null;
  // A webhook chooses its own status, and a policy answers 422.
  if (![400, 403, 422].includes(status.code) && !/denied (the )?request/.test(status.message)) return null;
  const refused: Message = say`the cluster's rules refuse Firedrill's ${what}: ${status.message}`;
  return errorOf(
    "CANARY_REFUSED",
    inOne(refused, say`set the labels, annotations, resources, image or namespace that it asks for in spec.canaries`),
    undefined,
    error,
  );
}

/** A namespace of this run that can take pods: admission refuses them until the default ServiceAccount is there. Bounded by the signal. */
export async function namespaceForPods(kube: KubeClient, runId: string, signal: AbortSignal): Promise<string> {
  const namespace = await ensureNamespace(kube, runId, signal);
  await poll(async () => (await kube.get("serviceaccounts", "default", { namespace }, signal)) ?? undefined, {
    everyMs: ACCOUNT_EVERY_MS,
    signal,
  });
  return namespace;
}
