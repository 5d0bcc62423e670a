import { z } from "zod";
import { defineDrill, type ReadContext } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { duration } from "../../core/fields.ts";
import { type Node, objectName, type PodDisruptionBudget } from "../../core/kube/objects.ts";
import { WEBHOOK_CONFIGURATIONS } from "../../core/kube/webhooks.ts";
import { opPermissions } from "../../core/operations/index.ts";
import { BARRIER_TEXT } from "../../core/target/placement.ts";
import { abbreviateList } from "../../text/lists.ts";
import { messageText, say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { LIST_WITHIN_MS, listNodePods, requireKube } from "../shared/kube/kube.ts";
import { podLosses } from "../shared/kube/pod-losses.ts";
import { findUnguarded, forecast } from "./budgets.ts";
import { chooseNode, type Stranded } from "./choose.ts";
import { type DrainFingerprint, proveDrained } from "./prove.ts";

/** Empties a node for maintenance, as kubectl drain does. */
export const nodeDrain = defineDrill({
  id: "node-drain",
  scenario: "change",
  title: "Drain a node",
  summary:
    "Cordons a node, evicts its pods within their PodDisruptionBudgets, and keeps it drained for the hold. Shows whether a drain completes, how long it takes, and which budget blocks it.",
  needs: ["kube"],
  blastRadius: "minority",
  goal: "survive",
  nodeFault: "drain",
  watchers: ["workloads", "customers"],
  params: z.strictObject({
    node: z
      .string()
      .min(1)
      .default("one")
      .describe(
        "Which node: one (the ready, schedulable node with the most pods to evict, counting those outside the system namespaces first), or a name. A node that was already cordoned stays cordoned.",
      ),
    ignoreDaemonSets: z
      .boolean()
      .default(true)
      .describe(
        "Leave DaemonSet pods in place. With false, the drill refuses a node that has any.",
      ),
    deleteEmptyDirData: z
      .boolean()
      .default(false)
      .describe(
        "Evict pods with emptyDir volumes, and lose that data. With false, the drill refuses a node that has any.",
      ),
    force: z
      .boolean()
      .default(false)
      .describe(
        "Evict pods that no controller will recreate. With false, the drill refuses a node that has any.",
      ),
    disableEviction: z
      .boolean()
      .default(false)
      .describe("Delete the pods instead of evicting them, which bypasses all budgets."),
    gracePeriodSeconds: z
      .int()
      .min(0)
      .optional()
      .describe("Grace period in seconds. Overrides each pod's terminationGracePeriodSeconds."),
    timeout: duration()
      .prefault("5m")
      .describe(
        "Time limit for the drain. After that, the run fails and lists the remaining pods.",
      ),
  }),
  effect: "The node is unschedulable, and all pods selected for eviction are gone.",
  undoes:
    "Makes the node schedulable again, unless it was cordoned before. Pods that moved stay where they are.",
  permissions: ({ node: wanted, disableEviction }) => {
    const node = wanted === "one" ? undefined : wanted;
    return [
      { verbs: ["list"], on: "nodes", purpose: say`pick a node` },
      { verbs: ["list"], on: "pods", purpose: say`list the pods on a node` },
      {
        verbs: ["list"],
        on: "daemonsets",
        purpose: say`skip DaemonSet pods during a drain`,
      },
      {
        verbs: ["list"],
        on: "poddisruptionbudgets",
        purpose: say`predict which PodDisruptionBudget will block the drain`,
      },
      ...(["services", ...WEBHOOK_CONFIGURATIONS] as const).map((on) => ({
        verbs: ["list"] as const,
        on,
        purpose: say`notice a webhook that blocks its own pods`,
        optional: true as const,
      })),
      ...opPermissions({ op: "kube.cordon", node }),
      ...opPermissions({ op: "kube.drain", node, disableEviction }),
    ];
  },
  proveAfter: "break",
  proves: "state",
  prepare: async (context, params) => {
    const { node, load, stranded } = await chooseNode(context, params.node, params);
    const cordonedBefore = node.spec?.unschedulable === true;
    if (cordonedBefore && load.evict.length === 0) {
      throw createError(
        "NOTHING_PICKED",
        say`node "${node.metadata.name}" is cordoned and has no pod to evict`,
        say`uncordon the node, or choose another node`,
      );
    }
    const budgets = await requireKube(context).list<PodDisruptionBudget>(
      "poddisruptionbudgets",
      { deadlineMs: LIST_WITHIN_MS },
      context.signal,
    );
    return {
      node: node.metadata.name,
      cordonedBefore,
      pods: load.evict.map((pod) => ({ pod: objectName(pod), uid: pod.metadata.uid ?? "" })),
      skipped: load.skip,
      stranded,
      unguarded: findUnguarded(load.evict, params.disableEviction ? [] : budgets.items),
      losses: podLosses(load.evict),
      budgets: forecast(load.evict, budgets.items, !params.disableEviction),
      tag: context.tag,
    };
  },
  plan: (
    { node, cordonedBefore, pods, skipped, stranded, unguarded, losses, budgets, tag },
    params,
  ) => {
    const {
      ignoreDaemonSets,
      deleteEmptyDirData,
      force,
      disableEviction,
      gracePeriodSeconds = null,
      timeout: timeoutMs,
    } = params;
    const consent = { ignoreDaemonSets, deleteEmptyDirData, force, disableEviction };
    return {
      breaks: [
        ...(cordonedBefore ? [] : [{ op: "kube.cordon", node, unschedulable: true, tag } as const]),
        { op: "kube.drain", node, ...consent, gracePeriodSeconds, timeoutMs },
      ],
      recovers: [],
      undo: cordonedBefore ? [] : [{ op: "kube.cordon", node, unschedulable: false, tag }],
      cleanup: [],
      membersDown: [],
      nodesDown: [node],
      podsDown: { pods: unguarded },
      notes: [...budgets.map(({ says }) => says), ...losses, ...stranded.flatMap(describeStranded)],
      output: { node, pods: pods.map(({ pod }) => pod), skipped, budgets },
    };
  },
  fingerprint: async (context: ReadContext, { node, pods }): Promise<DrainFingerprint> => {
    const found = await requireKube(context).get<Node>("nodes", node, {}, context.signal);
    const there = new Set((await listNodePods(context, node)).map(({ metadata }) => metadata.uid));
    return {
      exists: found !== null,
      unschedulable: found?.spec?.unschedulable === true,
      left: pods.filter(({ uid }) => there.has(uid)).map(({ pod }) => pod),
    };
  },
  // Evicted pods stay away, and so does a node that an autoscaler removed.
  findRemains: (_before, now, { node, cordonedBefore }) =>
    asFingerprint<DrainFingerprint>(now).unschedulable && !cordonedBefore
      ? say`${node} is cordoned`
      : null,
  prove: (before, after, { node }, evidence, { timeout }) =>
    proveDrained(
      node,
      asFingerprint<DrainFingerprint>(before),
      asFingerprint<DrainFingerprint>(after),
      evidence.at(-1),
      timeout,
    ),
});

/** The cause has a line of its own, because a plan cuts long lines off. */
function describeStranded({ barrier, pods }: Stranded): readonly string[] {
  const cure = barrier === "nodes" ? "remove a taint" : "relax that rule";
  return [
    `replacements stay Pending: no other node can run ${messageText(abbreviateList(pods))}`,
    `${messageText(BARRIER_TEXT[barrier])}; add a node or ${cure} first`,
  ];
}
