import { z } from "zod";
import { defineDrill, type ReadContext, type StepPlan } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import { type Node, OUT_OF_SERVICE, objectName, type Pod } from "../../../../core/kube/objects.ts";
import { type Op, opPermissions } from "../../../../core/operations/index.ts";
import { joinClauses, recordField } from "../../../../core/records/recorded.ts";
import { asFingerprint } from "../../../../drills/shared/as-fingerprint.ts";
import {
  LIST_WITHIN_MS,
  listNodePods,
  PODS_ON_NODE,
  requireKube,
} from "../../../../drills/shared/kube/kube.ts";
import { dataLedgerNode, READ_DATA_LEDGER_NODE } from "../../../../drills/shared/ledger-node.ts";
import {
  NOTICED_WITHIN_MS,
  type NodeReadiness,
  proveNodeNotReady,
  READ_NODE,
  readNodeReadiness,
} from "../../../../drills/shared/node-readiness.ts";
import {
  findNodeMachine,
  NODE_CHOICES,
  nodeInventory,
  PICK_NODE,
  pickNode,
  readyNodes,
  refuseSecondOff,
  waitForRecovery,
} from "../../../../drills/shared/nodes.ts";
import { powerLoss, provePower, switchOff } from "../../../../drills/shared/power.ts";
import { sample } from "../../../../drills/shared/sample.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";

type Fingerprint = NodeReadiness & { readonly power: string | null; readonly fenced: boolean };

/**
 * A server takes minutes to boot, and the undo waits for its node both before and after removing
 * the taint.
 */
const UNDO_MS = 600_000;

/** Powers off a node whose pods use volumes, and optionally fences it to release them. */
export const nodeLostWithVolumes = defineDrill({
  id: "node-lost-with-volumes",
  scenario: "machine",
  title: "Lose a node with its volumes",
  summary:
    "Powers off a node whose pods use volumes. Kubernetes can't tell this from a partition, so it neither replaces StatefulSet pods nor detaches their volumes until the node is marked out of service. With `fence: taint`, Firedrill marks it. Shows how long your data is unavailable in either case.",
  needs: ["kube", "kubelet", "nodePower"],
  blastRadius: "minority",
  goal: "survive",
  params: z.strictObject({
    node: z
      .string()
      .min(1)
      .default("ledger")
      .describe(
        `Which node, among those that are ready: ledger (where the probe volume-ledger writes; without it, a worker whose pods use volumes), ${NODE_CHOICES}.`,
      ),
    how: powerLoss,
    fence: z
      .enum(["none", "taint"])
      .default("taint")
      .describe(
        "taint: once the machine is confirmed off, add the taint node.kubernetes.io/out-of-service, so that its pods and volumes move. none: don't add the taint.",
      ),
  }),
  effect:
    "The machine is off, and the node is tainted and no longer ready. With `fence: taint`, it also has the out-of-service taint.",
  undoes:
    "Powers the machine on, removes the taint once the node is ready, and waits for its components. A taint that existed before the drill is kept.",
  alsoNeeds: ({ fence }) => (fence === "taint" ? ["nodeFence"] : []),
  permissions: () => [
    PICK_NODE,
    READ_NODE,
    PODS_ON_NODE,
    READ_DATA_LEDGER_NODE,
    ...opPermissions({ op: "node.fence" }),
    ...opPermissions({ op: "wait.nodesReady" }),
  ],
  proveAfter: "break",
  proves: "state",
  effectWithinMs: NOTICED_WITHIN_MS,
  prepare: async (context, params) => {
    const { target, ahead } = context;
    if (params.fence === "taint" && !target.capabilities.has("nodeFence"))
      throw createError(
        "TARGET_LACKS_CAPABILITY",
        say`Firedrill can't verify that the machine is off, and tainting a running node could let two machines write to one volume`,
        say`set "power.isOff" in the profile to a command that checks the power state, or set "fence" to "none" to leave the node untainted`,
      );
    const wanted =
      params.node === "ledger"
        ? ((await dataLedgerNode(context)) ?? (await nodeWithVolumes(context)) ?? "one")
        : params.node;
    const { node, view } = await pickNode(context, wanted);
    refuseSecondOff(view, node);
    const standing = nodeInventory(view, node);
    if (standing.lastApi)
      throw createError(
        "GUARD_REFUSED",
        say`${node} runs the only ready API server, so Kubernetes couldn't replace the node's pods if the node went down`,
        say`name a worker`,
      );
    if ((await readFenceTaint(context, node)) !== null)
      throw createError(
        "NOTHING_PICKED",
        say`${node} is already tainted as out of service`,
        say`find out who added the taint; if it is no longer needed, run: kubectl taint node ${node} ${OUT_OF_SERVICE}-`,
      );
    const pods = (await listNodePods(context, node)).filter(usesVolume).map(objectName).toSorted();
    // The data ledger pod doesn't exist yet during planning.
    if (pods.length === 0 && !ahead)
      throw createError(
        "NOTHING_PICKED",
        say`no pod on ${node} uses a volume claim`,
        say`add a probe of type "volume-ledger", or name a node whose pods use volumes`,
      );
    return { tag: context.tag, standing, pods };
  },
  plan: ({ tag, standing }, { fence, how }): StepPlan => {
    const { node, members, components } = standing;
    const fenced = fence === "taint";
    const taint = (op: "node.fence" | "node.unfence"): readonly Op[] =>
      fenced ? [{ op, node, tag }] : [];
    return {
      breaks: [switchOff(node, how), ...taint("node.fence")],
      recovers: [],
      undo: [
        { op: "node.power", node, how: "start" },
        ...taint("node.unfence"),
        ...waitForRecovery(standing),
      ],
      undoWithinMs: UNDO_MS,
      cleanup: [],
      membersDown: members,
      componentsDown: components,
      nodesDown: [node],
      nodesState: "down",
    };
  },
  fingerprint: async (context, { standing: { node } }): Promise<Fingerprint> => {
    const view = await context.target.readState(context.signal);
    const reported = await readNodeReadiness(context, node);
    return {
      ...reported,
      power: findNodeMachine(view, node)?.power ?? null,
      fenced: (await readFenceTaint(context, node)) !== null,
    };
  },
  prove: (before, after, { standing: { node }, pods }, _evidence, { fence }) => {
    const [was, is] = [asFingerprint<Fingerprint>(before), asFingerprint<Fingerprint>(after)];
    const off = provePower(was, is, node, "stopped");
    if (!off.proved) return off;
    const unheard = proveNodeNotReady(was, is, node);
    if (!unheard.proved) return unheard;
    if (fence === "taint" && !is.fenced)
      return unproved(say`${node} is not tainted as out of service`);
    const volumes =
      fence === "taint"
        ? say`the node is tainted as out of service, so that volumes can move; pods with volumes: ${abbreviateList(pods, 5)}`
        : say`the node is not marked as out of service; pods with volumes: ${abbreviateList(pods, 5)}`;
    return {
      proved: true,
      ...recordField(
        "because",
        joinClauses(
          say`the machine of ${node} is stopped`,
          unheard.message ?? unheard.because,
          volumes,
        ),
      ),
    };
  },
});

/** A worker whose pods use volumes; null without one. */
async function nodeWithVolumes(context: ReadContext): Promise<string | null> {
  const [ready, view, { items }] = await Promise.all([
    readyNodes(context),
    context.target.readState(context.signal),
    requireKube(context).list<Pod>("pods", { deadlineMs: LIST_WITHIN_MS }, context.signal),
  ]);
  const on = new Set(items.filter(usesVolume).flatMap(({ spec }) => spec?.nodeName ?? []));
  const workers = [...on]
    .filter((node) => ready.has(node) && findNodeMachine(view, node)?.controlPlane === false)
    .toSorted();
  return sample(workers, 1, context.random)[0] ?? null;
}

/** The value of the node's out-of-service taint; null if it has none. */
async function readFenceTaint(context: ReadContext, node: string): Promise<string | null> {
  const found = await requireKube(context).get<Node>("nodes", node, {}, context.signal);
  const taint = found?.spec?.taints?.find(({ key }) => key === OUT_OF_SERVICE);
  return taint === undefined ? null : (taint.value ?? "");
}

function usesVolume({ spec }: Pod): boolean {
  return (spec?.volumes ?? []).some(
    ({ persistentVolumeClaim }) => persistentVolumeClaim !== undefined,
  );
}
