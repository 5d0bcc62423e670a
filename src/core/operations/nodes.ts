// Node scheduling operations: cordons, drains, labels and taints.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { ownField } from "../../util/json.ts";
import type { Node } from "../kube/objects.ts";
import { FOLLOW } from "../kube/permission.ts";
import { node, operation, tag } from "./define.ts";
import { fieldManager } from "./end-checks.ts";
import { hasResidue } from "./undone.ts";

export const nodeOperations = [
  /**
   * Taints a node as out of service so that its pods and volumes can move. Refuses unless its
   * machine is proven to be off.
   */
  operation("node.fence", {
    role: "change",
    data: { node, tag },
    permissions: (op) => [
      {
        verbs: ["get", "patch"],
        on: "nodes",
        name: op.node,
        purpose: say`taint a node as out of service`,
      },
    ],
    part: "nodes",
  }),
  /**
   * Removes that taint once the node is ready, or after a timeout. Leaves the taint alone if
   * Firedrill didn't set it.
   */
  operation("node.unfence", {
    role: "undo",
    afterRepair: "harmless",
    data: { node, tag },
    permissions: (op) => [
      {
        verbs: ["get", "patch"],
        on: "nodes",
        name: op.node,
        purpose: say`remove the out-of-service taint`,
      },
    ],
    undone: {
      place: "machine",
      problems: (op, observed) =>
        hasResidue(observed, "node-fenced", { node: op.node, tag: op.tag })
          ? [say`node ${op.node} is still tainted as out of service`]
          : [],
    },
  }),
  /** Cordons or uncordons a node, which carries `tag` as a label while it is cordoned. */
  operation("kube.cordon", {
    role: "change",
    anyTime: true,
    anyOrder: true,
    data: { node, unschedulable: z.boolean(), tag },
    permissions: (op) => [
      {
        verbs: ["get", "patch"],
        on: "nodes",
        name: op.node,
        purpose: say`cordon and uncordon a node`,
      },
    ],
    part: "nodes",
    undone: {
      place: "api",
      problems: (op, observed) =>
        !op.unschedulable && hasResidue(observed, "node-cordoned", { op: op.op, node: op.node })
          ? [say`node ${op.node} is still cordoned`]
          : [],
    },
    ended: {
      inApi: async (op, kube, signal) => {
        const found = await kube.get<Node>("nodes", op.node, {}, signal);
        return op.unschedulable && found !== null && found.spec?.unschedulable !== true
          ? say`something else uncordoned node ${op.node}`
          : null;
      },
    },
  }),
  /**
   * Evicts a node's pods like kubectl drain. At `timeoutMs` it stops and lists the remaining pods
   * in its evidence; a blocking budget is not an error.
   */
  operation("kube.drain", {
    role: "fault",
    data: {
      node,
      ignoreDaemonSets: z.boolean(),
      deleteEmptyDirData: z.boolean(),
      /** Also evict pods without a controller. */
      force: z.boolean(),
      /** Use plain deletes, which bypass budgets. */
      disableEviction: z.boolean(),
      /** Null uses each pod's own grace period. */
      gracePeriodSeconds: z.number().int().min(0).nullable(),
      timeoutMs: z.number().positive(),
      endsAtCrashLoop: z.literal(true).exactOptional(),
      /** Absent if empty, so that other drains keep their digest. */
      staying: z
        .array(z.object({ pod: z.string(), why: z.enum(["spared", "waiting"]) }))
        .readonly()
        .exactOptional(),
    },
    permissions: ({ node: name, disableEviction }) => [
      { verbs: ["get"], on: "nodes", name, purpose: say`drain a node` },
      {
        verbs: FOLLOW,
        on: "nodes",
        purpose: say`detect a node that is deleted during a drain`,
      },
      { verbs: FOLLOW, on: "pods", purpose: say`watch a node's pods until they are gone` },
      {
        verbs: ["get"],
        on: "daemonsets",
        purpose: say`skip DaemonSet pods during a drain`,
      },
      {
        verbs: disableEviction === true ? ["list"] : FOLLOW,
        on: "poddisruptionbudgets",
        purpose: say`check PodDisruptionBudgets`,
      },
      disableEviction === true
        ? { verbs: ["delete"], on: "pods", purpose: say`delete a node's pods` }
        : { verbs: ["create"], on: "pods/eviction", purpose: say`evict a node's pods` },
    ],
    part: "nodes",
    fault: (op) => ({ harm: "drained", names: [op.node] }),
    disrupts: (op, evidence) => {
      const blocked = [ownField(evidence, "blocked") ?? []].flat();
      const stuck = blocked.map((each) => String(ownField(each, "pod")));
      return { type: "eviction", nodes: [op.node], stuck };
    },
  }),
  /**
   * Removes a node label (value null), noting its old value and the step's tag on the node. Setting
   * a value clears that note, and does nothing without one.
   */
  operation("kube.labelNode", {
    role: "fault",
    anyTime: true,
    data: { node, key: z.string().min(1), value: z.string().nullable(), tag },
    permissions: (op) => [
      {
        verbs: ["get", "patch"],
        on: "nodes",
        name: op.node,
        purpose: say`remove a label from nodes, and put it back`,
      },
    ],
    part: null,
    fault: ({ key, value }) => (value === null ? say`the node label ${key} was removed` : null),
    undone: {
      place: "api",
      problems: (op, observed) =>
        op.value !== null &&
        hasResidue(observed, "node-label", { node: op.node, key: op.key, tag: op.tag })
          ? [say`node ${op.node} still lacks label ${op.key}`]
          : [],
    },
    ended: {
      inApi: async (op, kube, signal) => {
        const found = await kube.get<Node>("nodes", op.node, {}, signal);
        if (op.value !== null || found?.metadata.labels?.[op.key] === undefined) return null;
        return say`${fieldManager(found, "metadata", "labels", op.key)} put label ${op.key} back on node ${op.node}`;
      },
    },
  }),
] as const;

export function fencesNode({ op }: { readonly op: string }): boolean {
  return op === "node.fence";
}
