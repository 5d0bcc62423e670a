// Nodes as places for pods: cordons, drains, labels and taints.
import { z } from "zod";
import { say } from "../../text/say.ts";
import type { Node } from "../kube/objects.ts";
import { FOLLOW } from "../kube/permission.ts";
import { node, operation, tag } from "./define.ts";
import { writerOf } from "./lasting.ts";
import { isLeft } from "./undone.ts";

export const nodeOperations = [
  /** Taints a node as out of service, so that its pods and volumes can move to others. Refuses one whose machine is not proved to be off. */
  operation("node.fence", {
    role: "change",
    data: { node, tag },
    permissions: (op) => [{ verbs: ["get", "patch"], on: "nodes", name: op.node, purpose: say`taint a node as out of service` }],
    part: "nodes",
  }),
  /** Takes that taint off once the node is ready, and after a while also where it is not; nothing where it is not ours. */
  operation("node.unfence", {
    role: "undo",
    data: { node, tag },
    permissions: (op) => [{ verbs: ["get", "patch"], on: "nodes", name: op.node, purpose: say`take that taint off` }],
    undone: {
      place: "machine",
      problems: (op, observed) =>
        isLeft(observed, "node-fenced", { node: op.node, tag: op.tag }) ? [say`node ${op.node} is still tainted as out of service`] : [],
    },
  }),
  /** Cordons or uncordons; `tag` is put on the node as a label while we hold it, and taken off again. */
  operation("kube.cordon", {
    role: "change",
    anyTime: true,
    data: { node, unschedulable: z.boolean(), tag },
    permissions: (op) => [{ verbs: ["get", "patch"], on: "nodes", name: op.node, purpose: say`cordon and uncordon a node` }],
    part: "nodes",
    undone: {
      place: "api",
      problems: (op, observed) =>
        !op.unschedulable && isLeft(observed, "node-cordoned", { op: op.op, node: op.node })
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
      { verbs: ["get"], on: "nodes", name, purpose: say`drain a node` },
      { verbs: FOLLOW, on: "nodes", purpose: say`notice that a node is deleted while it is drained` },
      { verbs: FOLLOW, on: "pods", purpose: say`follow a node's pods until they are gone` },
      { verbs: ["get"], on: "daemonsets", purpose: say`leave the pods of DaemonSets where they are` },
      { verbs: disableEviction === true ? ["list"] : FOLLOW, on: "poddisruptionbudgets", purpose: say`see what budgets allow` },
      disableEviction === true
        ? { verbs: ["delete"], on: "pods", purpose: say`delete a node's pods` }
        : { verbs: ["create"], on: "pods/eviction", purpose: say`evict a node's pods` },
    ],
    part: "nodes",
    fault: (op) => ({ harm: "drained", names: [op.node] }),
  }),
  /**
   * Sets a label of a node, or removes it with null: what it was, and the step's tag, are noted on the node until somebody sets it again. Only with such a
   * note is anything set.
   */
  operation("kube.labelNode", {
    role: "fault",
    anyTime: true,
    data: { node, key: z.string().min(1), value: z.string().nullable(), tag },
    permissions: (op) => [
      { verbs: ["get", "patch"], on: "nodes", name: op.node, purpose: say`remove a label from nodes, and put it back` },
    ],
    part: null,
    fault: ({ key, value }) => (value === null ? say`the node label ${key} was removed` : null),
    undone: {
      place: "api",
      problems: (op, observed) =>
        op.value !== null && isLeft(observed, "node-label", { node: op.node, key: op.key, tag: op.tag })
          ? [say`node ${op.node} still lacks label ${op.key}`]
          : [],
    },
    ended: {
      inApi: async (op, kube, signal) => {
        const found = await kube.get<Node>("nodes", op.node, {}, signal);
        if (op.value !== null || found?.metadata.labels?.[op.key] === undefined) return null;
        return say`${writerOf(found, "metadata", "labels", op.key)} put label ${op.key} back on node ${op.node}`;
      },
    },
  }),
] as const;
