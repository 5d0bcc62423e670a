// Nodes as places for pods: cordons, drains, labels and taints.
import { z } from "zod";
import { FOLLOW } from "../permission.ts";
import { node, operation, tag } from "./define.ts";

export const nodeOperations = [
  /** Taints a node as out of service, so that its pods and volumes can move to others. Refuses one whose machine is not proved to be off. */
  operation("node.fence", {
    role: "change",
    data: { node, tag },
    permissions: (op) => [{ verbs: ["get", "patch"], on: "nodes", name: op.node, purpose: "taint a node as out of service" }],
    part: "nodes",
  }),
  /** Takes that taint off once the node is ready, and after a while also where it is not; nothing where it is not ours. */
  operation("node.unfence", {
    role: "undo",
    data: { node, tag },
    permissions: (op) => [{ verbs: ["get", "patch"], on: "nodes", name: op.node, purpose: "take that taint off" }],
  }),
  /** Cordons or uncordons; `tag` is put on the node as a label while we hold it, and taken off again. */
  operation("kube.cordon", {
    role: "change",
    data: { node, unschedulable: z.boolean(), tag },
    permissions: (op) => [{ verbs: ["get", "patch"], on: "nodes", name: op.node, purpose: "cordon and uncordon a node" }],
    part: "nodes",
  }),
  /** Evicts what is on a node, as kubectl drain does. Ends at `timeoutMs` with what is left in its evidence; does not throw for a budget. */
  operation("kube.drain", {
    role: "fault",
    data: {
      node,
      ignoreDaemonSets: z.boolean(),
      deleteEmptyDirData: z.boolean(),
      /** Pods without a controller go, too. */
      force: z.boolean(),
      /** Plain deletes, which budgets do not see. */
      disableEviction: z.boolean(),
      /** Null: each pod's own. */
      gracePeriodSeconds: z.number().int().min(0).nullable(),
      timeoutMs: z.number().positive(),
    },
    permissions: ({ node: name, disableEviction }) => [
      { verbs: ["get"], on: "nodes", name, purpose: "drain a node" },
      { verbs: FOLLOW, on: "nodes", purpose: "notice that a node is deleted while it is drained" },
      { verbs: FOLLOW, on: "pods", purpose: "follow a node's pods until they are gone" },
      { verbs: ["get"], on: "daemonsets", purpose: "leave the pods of DaemonSets where they are" },
      { verbs: disableEviction === true ? ["list"] : FOLLOW, on: "poddisruptionbudgets", purpose: "see what budgets allow" },
      disableEviction === true
        ? { verbs: ["delete"], on: "pods", purpose: "delete a node's pods" }
        : { verbs: ["create"], on: "pods/eviction", purpose: "evict a node's pods" },
    ],
    part: "nodes",
  }),
  /**
   * Sets a label of a node, or removes it with null: what it was, and the step's tag, are noted on the node until somebody sets it again. Only with such a
   * note is anything set.
   */
  operation("kube.labelNode", {
    role: "fault",
    data: { node, key: z.string().min(1), value: z.string().nullable(), tag },
    permissions: (op) => [{ verbs: ["get", "patch"], on: "nodes", name: op.node, purpose: "remove a label from nodes, and put it back" }],
    part: null,
  }),
] as const;
