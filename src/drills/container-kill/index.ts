// The drill `container-kill`, which kills a container's main process, as the OOM killer does.

import { z } from "zod";
import { spareFragileField } from "../../core/application/fragile.ts";
import { SELECTION_HELP, selectionField } from "../../core/application/selection.ts";
import { READ_APPLICATION } from "../../core/application/workloads.ts";
import { defineDrill, type Proof, type ReadContext } from "../../core/drill.ts";
import type { Pod } from "../../core/kube/objects.ts";
import { type Op, opPermissions } from "../../core/operations/index.ts";
import { recordField } from "../../core/records/recorded.ts";
import { membersOn } from "../../core/target/view.ts";
import { joinTexts } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { requireKube } from "../shared/kube/kube.ts";
import { unproved } from "../shared/unproved.ts";
import { listContainers, pickVictims, type Victim } from "./pick.ts";
import { pickStores, type ReplacedPod } from "./pick-stores.ts";

type State = {
  readonly victims: readonly Victim[];
  readonly members: readonly string[];
  readonly components: readonly string[];
  readonly replaced?: readonly ReplacedPod[];
};

/** One for each victim. */
type Fingerprint = readonly Seen[];

type Seen = {
  /**
   * IDs of the pod's containers with that name on its node: none, one, or a new one next to the
   * remains of the old.
   */
  readonly ids: readonly string[];
  /** Restart count from the API; null if it is unreachable or has no such pod. */
  readonly restarts: number | null;
};

/** The kubelet backs off 10 s before restarting a crash-looping container, then 20 s, and so on. */
const RESTARTED_WITHIN_MS = 120_000;

/** Static pod name prefixes and Firedrill's role for each. */
const STATIC: readonly { readonly prefix: string; readonly role: string | null }[] = [
  { prefix: "etcd-", role: null },
  { prefix: "kube-apiserver-", role: "apiserver" },
  { prefix: "kube-controller-manager-", role: "controller-manager" },
  { prefix: "kube-scheduler-", role: "scheduler" },
];

/** Kills the first process of a container on its node. */
export const containerKill = defineDrill({
  id: "container-kill",
  scenario: "component",
  title: "Kill a container",
  summary:
    "Sends SIGKILL to a container's main process, as the OOM killer does. The pod stays, and the kubelet restarts the container. This also works on static pods such as kube-apiserver-NODE. Shows how long the restart takes, and what clients notice.",
  needs: ["kube", "container"],
  blastRadius: "member",
  watchers: ["workloads", "customers"],
  params: z
    .strictObject({
      namespace: z.string().min(1).optional().describe("The pod's namespace."),
      pod: z
        .string()
        .min(1)
        .optional()
        .describe("The pod's name. A static pod's name ends with its node's name."),
      selector: z
        .string()
        .min(1)
        .optional()
        .describe("Instead of pod: a label selector. One running pod is picked."),
      workloads: selectionField()
        .optional()
        .describe(
          `Instead of namespace and pod: one pod of each of these workloads behind a Service. ${SELECTION_HELP}`,
        ),
      includeWorkers: z
        .boolean()
        .optional()
        .describe(
          "With workloads: also those without a Service, if the kubelet would restart their container promptly. Off by default.",
        ),
      spareFragile: spareFragileField,
      wholeStores: z
        .boolean()
        .optional()
        .describe(
          "With workloads: only the data stores among them, and all their containers at once. Then deletes their pods, so that an emptyDir is lost. Needs a disposable cluster. Off by default.",
        ),
      container: z
        .string()
        .min(1)
        .optional()
        .describe(
          "The container to kill. Defaults to the first running one in name order, or with workloads to the one that answers the Service.",
        ),
    })
    .refine(({ namespace, workloads }) => (namespace === undefined) !== (workloads === undefined), {
      path: ["namespace"],
      error: 'set either "namespace" or "workloads"',
    })
    .refine(
      ({ wholeStores, namespace, pod, selector, container }) =>
        wholeStores !== true || (namespace ?? pod ?? selector ?? container) === undefined,
      { path: ["wholeStores"], error: 'set only "workloads" with "wholeStores"' },
    ),
  effect:
    "A container with a new ID runs in the same pod, and the pod's restart count has increased.",
  undoes: "Nothing: the kubelet has started the container again.",
  permissions: ({ namespace, pod, workloads, wholeStores }) => [
    ...(wholeStores === true ? opPermissions({ op: "kube.deletePods" }) : []),
    ...(workloads === undefined ? [] : READ_APPLICATION),
    { verbs: ["list"], on: "pods", namespace, purpose: say`pick a pod` },
    {
      verbs: ["get"],
      on: "pods",
      namespace,
      name: pod,
      purpose: say`read a pod's restart count`,
    },
  ],
  staysInNamespaces: ({ workloads }) => workloads !== undefined,
  proveAfter: "break",
  proves: "event",
  effectWithinMs: RESTARTED_WITHIN_MS,
  prepare: async (context, params): Promise<State> => {
    if (params.wholeStores === true)
      return {
        ...(await pickStores(context, params.workloads ?? "")),
        members: [],
        components: [],
      };
    const victims = await pickVictims(context, params);
    const view = await context.target.readState(context.signal);
    const parts = victims.flatMap((victim) => findStaticPart(victim) ?? []);
    return {
      victims,
      members: parts.flatMap(({ node, role }) =>
        role === null ? membersOn(view, node).map(({ name }) => name) : [],
      ),
      components: parts.flatMap(({ node, role }) => (role === null ? [] : `${role}-${node}`)),
    };
  },
  plan: ({ victims, members, components, replaced = [] }, { namespace, wholeStores }) => ({
    breaks: [
      ...victims.map(
        (victim): Op => ({
          op: "container.kill",
          ...victim,
          ...(wholeStores === true && { isWholeStore: true }),
        }),
      ),
      ...planReplacement(replaced),
    ],
    recovers: [],
    undo: [],
    cleanup: [],
    membersDown: members,
    ...(components.length > 0 && { componentsDown: components }),
    podsDown: {
      pods: [...new Set(victims.map((victim) => `${victim.namespace}/${victim.pod}`))],
      ...(namespace !== undefined && { namespace }),
    },
    output: {
      node: [...new Set(victims.map(({ node }) => node))].join(", "),
      container: victims.map(containerName).join(", "),
    },
  }),
  fingerprint: async (context: ReadContext, { victims }): Promise<Fingerprint> => {
    const running = await listContainers(
      context,
      victims.map(({ node }) => node),
    );
    return await Promise.all(victims.map((victim) => readVictim(context, victim, running)));
  },
  prove: (before, after, { victims, replaced = [] }) => {
    const [was, is] = [asFingerprint<Fingerprint>(before), asFingerprint<Fingerprint>(after)];
    const unseen = { ids: [], restarts: null };
    const proofs = victims.map((victim, index) => {
      const isDeleted = replaced.some(
        ({ namespace, name }) => namespace === victim.namespace && name === victim.pod,
      );
      return (isDeleted ? proveEnded : proveReplaced)(
        victim,
        was[index] ?? unseen,
        is[index] ?? unseen,
      );
    });
    const reasons = proofs.map(({ message, because }) => message ?? because);
    return (
      proofs.find(({ proved }) => !proved) ?? {
        proved: true,
        ...recordField("because", joinTexts(reasons, ";")),
      }
    );
  },
});

/** With no grace period at all, a StatefulSet would start the new pod beside the old one. */
function planReplacement(pods: readonly ReplacedPod[]): readonly Op[] {
  return [...Map.groupBy(pods, ({ namespace }) => namespace)].map(([namespace, own]) => ({
    op: "kube.deletePods",
    namespace,
    pods: own.map(({ name, uid }) => ({ name, uid })),
    gracePeriodSeconds: 1,
  }));
}

async function readVictim(
  context: ReadContext,
  victim: Victim,
  running: readonly Victim[],
): Promise<Seen> {
  const { namespace, pod, container } = victim;
  const same = running.filter((each) => containerName(each) === containerName(victim));
  const found = await requireKube(context).get<Pod>("pods", pod, { namespace }, context.signal);
  const status = found?.status?.containerStatuses?.find(({ name }) => name === container);
  return {
    ids: same.map(({ id }) => id),
    restarts: found === null ? null : (status?.restartCount ?? 0),
  };
}

function proveEnded(victim: Victim, was: Seen, is: Seen): Proof {
  const what = containerName(victim);
  if (is.ids.includes(victim.id)) return unproved(say`${what} still runs (${shortId(victim.id)})`);
  if (!was.ids.includes(victim.id))
    return unproved(say`${what} was already replaced before the fault, so nothing changed`);
  return { proved: true, ...recordField("because", say`gone: ${what}`) };
}

function proveReplaced(victim: Victim, was: Seen, is: Seen): Proof {
  const what = containerName(victim);
  if (is.ids.includes(victim.id)) return unproved(say`${what} still runs (${shortId(victim.id)})`);
  const [newId] = is.ids;
  const hasRestarted = (is.restarts ?? 0) > (was.restarts ?? Infinity);
  if (newId === undefined && !hasRestarted)
    return unproved(say`${what} has exited and has not restarted`);
  if (!was.ids.includes(victim.id))
    return unproved(say`${what} was already replaced before the fault, so nothing changed`);
  if (is.restarts === null || was.restarts === null || is.restarts <= was.restarts)
    return unproved(
      say`${what} was replaced, but its pod still reports ${is.restarts === null ? say`no{@count}` : String(is.restarts)} restarts`,
    );
  // A container that crashes at its start may never be seen running.
  if (newId === undefined)
    return { proved: true, ...recordField("because", say`${what} restarted and exited again`) };
  return {
    proved: true,
    ...recordField(
      "because",
      say`${what}: container ${shortId(victim.id)} was replaced by ${shortId(newId)}, and the restart count rose from ${was.restarts} to ${is.restarts}`,
    ),
  };
}

function containerName({ namespace, pod, container }: Victim): string {
  return `${namespace}/${pod}/${container}`;
}

/** Killing a static pod's container takes down a member or a control plane component. */
function findStaticPart({ node, namespace, pod }: Victim) {
  const part = STATIC.find(({ prefix }) => namespace === "kube-system" && pod === prefix + node);
  return part && { node, role: part.role };
}

function shortId(id: string): string {
  return id.replace(/^.*:\/\//, "").slice(0, 12);
}
