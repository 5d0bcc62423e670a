// The drill `pod-kill`, which deletes the pods that match a label selector.
import { z } from "zod";
import { defineDrill, type ReadContext } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { isMirrorPod } from "../../core/kube/node-bound-pods.ts";
import { objectName, type Pod } from "../../core/kube/objects.ts";
import { findController } from "../../core/kube/pod-owner.ts";
import { isLive } from "../../core/kube/pod-status.ts";
import { opPermissions } from "../../core/operations/index.ts";
import { isProbingPod } from "../../core/records/customers.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { Capability } from "../../core/target/target.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { LIST_WITHIN_MS, requireKube } from "../shared/kube/kube.ts";
import { podLosses } from "../shared/kube/pod-losses.ts";
import { sample } from "../shared/sample.ts";
import { unproved } from "../shared/unproved.ts";

type Fingerprint = { readonly there: readonly string[] };

/** Deletes pods directly, bypassing their controllers. */
export const podKill = defineDrill({
  id: "pod-kill",
  scenario: "component",
  title: "Kill pods",
  summary:
    "Deletes pods that match a label selector, bypassing PodDisruptionBudgets. Shows how long their controllers take to replace them, and what clients notice.",
  needs: ["kube"],
  blastRadius: "none",
  watchers: ["workloads", "customers"],
  params: z.strictObject({
    namespace: z
      .string()
      .min(1)
      .meta({ examples: ["shop"] })
      .describe("The pods' namespace."),
    selector: z
      .string()
      .min(1)
      .meta({ examples: ["app=web"] })
      .describe("Label selector that picks the pods, for example app=web."),
    pods: z
      .union([z.enum(["one", "all"]), z.int().min(1)])
      .default("one")
      .describe("How many of them: one, all, or a number."),
    gracePeriod: z
      .int()
      .min(0)
      .default(0)
      .describe(
        "Grace period in seconds. 0 removes the pod from the API immediately, as if its machine had died.",
      ),
    force: z
      .boolean()
      .default(false)
      .describe(
        "Also delete pods that no controller will recreate. By default, the drill refuses them.",
      ),
  }),
  effect: "No pod with a selected UID exists any more.",
  undoes: "Nothing: controllers replace the deleted pods.",
  permissions: ({ namespace }) => [
    {
      verbs: ["list"],
      on: "pods",
      namespace,
      purpose: say`pick pods and check that they are gone`,
    },
    ...opPermissions({ op: "kube.deletePods", namespace }),
  ],
  proveAfter: "break",
  proves: "event",
  prepare: async (context, { namespace, selector, pods, force }) => {
    const query = { namespace, labelSelector: selector, deadlineMs: LIST_WITHIN_MS };
    const items = (
      await requireKube(context).list<Pod>("pods", query, context.signal)
    ).items.filter((pod) => !isProbingPod(pod));
    refuseMirrors(items, context);
    const live = items.filter(isLive);
    const count = typeof pods === "number" ? pods : { one: 1, all: live.length }[pods];
    if (live.length === 0 || live.length < count) {
      const command = `kubectl get pods -n ${namespace} --show-labels`;
      throw createError(
        "NOTHING_PICKED",
        live.length === 0
          ? say`"${selector}" matches ${live.length} live pods in namespace "${namespace}"`
          : say`"${selector}" matches ${live.length} live pods in namespace "${namespace}", but the step needs ${count}`,
        say`select your own pods (in a shipped playbook: --set namespace=… --set selector=…); to list them, run: ${command}`,
      );
    }
    if (!force) refuseUnmanaged(live);
    const picked = sample(live, count, context.random);
    return {
      pods: picked.map((pod) => ({
        pod: objectName(pod),
        name: pod.metadata.name,
        uid: pod.metadata.uid ?? "",
      })),
      notes: podLosses(picked),
    };
  },
  plan: ({ pods, notes }, { namespace, gracePeriod }) => ({
    breaks: [
      {
        op: "kube.deletePods",
        namespace,
        pods: pods.map(({ name, uid }) => ({ name, uid })),
        gracePeriodSeconds: gracePeriod,
      },
    ],
    recovers: [],
    undo: [],
    cleanup: [],
    membersDown: [],
    podsDown: { pods: pods.map(({ pod }) => pod), namespace },
    notes,
    output: { pods: pods.map(({ pod }) => pod) },
  }),
  fingerprint: async (
    context: ReadContext,
    { pods },
    { namespace, selector },
  ): Promise<Fingerprint> => {
    const query = { namespace, labelSelector: selector, deadlineMs: LIST_WITHIN_MS };
    const { items } = await requireKube(context).list<Pod>("pods", query, context.signal);
    const uids = new Set(items.map(({ metadata }) => metadata.uid));
    return { there: pods.filter(({ uid }) => uids.has(uid)).map(({ pod }) => pod) };
  },
  prove: (before, after, { pods }) => {
    const was = asFingerprint<Fingerprint>(before).there;
    const is = asFingerprint<Fingerprint>(after).there;
    if (is.length > 0) return unproved(say`still there: ${abbreviateList(is, 5)}`);
    if (was.length < pods.length)
      return unproved(
        say`${pods.length - was.length} of ${pods.length} pods were already gone before the fault`,
      );
    return { proved: true, ...recordField("because", say`gone: ${abbreviateList(was, 5)}`) };
  },
});

/** Deleting a static pod's mirror stops no process, and the kubelet just recreates it. */
function refuseMirrors(pods: readonly Pod[], { target }: ReadContext): void {
  const mirrors = pods.filter(isMirrorPod).map(objectName);
  if (mirrors.length === 0) return;
  throw createError(
    "GUARD_REFUSED",
    say`the selector matches static pods, which keep running when deleted through the API: ${abbreviateList(mirrors, 5)}`,
    adviseOnStaticPods(target.capabilities),
  );
}

function adviseOnStaticPods(capabilities: ReadonlySet<Capability>): Message {
  if (!capabilities.has("container")) return say`narrow the selector, so that it leaves them out`;
  return capabilities.has("kubeProcess") && capabilities.has("etcdProcess")
    ? say`to stop a static pod, use the "apiserver-kill" or "etcd-member-stop" drill, which removes the pod's manifest, or the "container-kill" drill, which kills the pod's process`
    : say`use the "container-kill" drill, which kills the pod's process`;
}

function refuseUnmanaged(pods: readonly Pod[]): void {
  const unmanaged = pods.filter((pod) => findController(pod.metadata) === null).map(objectName);
  if (unmanaged.length === 0) return;
  throw createError(
    "GUARD_REFUSED",
    say`no controller would recreate ${abbreviateList(unmanaged, 5)}`,
    say`narrow the selector, or set "force" to true in the step to delete pods even if nothing will recreate them`,
  );
}
