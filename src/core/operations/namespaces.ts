// Whole namespaces. They are saved and restored through etcd, so that each object keeps the uid that its dependents know it by.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { runLabel, runNamespace } from "../kube/client.ts";
import { operation } from "./define.ts";
import type { Op, PartialOp } from "./index.ts";
import { isLeft } from "./undone.ts";

const namespace = z.string().regex(/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/);

export const namespaceOperations = [
  /** Writes everything in a namespace to a file that nobody else may read. */
  operation("etcd.keepNamespace", { role: "change", data: { namespace, file: z.string() }, permissions: null, part: null }),
  /** Adds what is missing of what was kept, once a deletion has ended, and removes the file; nothing without one. */
  operation("etcd.bringNamespaceBack", {
    role: "undo",
    data: { namespace, file: z.string() },
    permissions: null,
    undone: {
      place: "etcd",
      problems: (op, observed) => (isLeft(observed, "namespace-deleted", op) ? [say`namespace ${op.namespace} is not fully restored`] : []),
    },
  }),
  /** The same from a snapshot, and tells what differs from what was kept. */
  operation("etcd.restoreNamespace", {
    role: "change",
    data: { namespace, snapshot: z.string(), kept: z.string() },
    permissions: null,
    part: "backup",
  }),
  /** Removes a namespace of ours and waits until it is gone; refuses one without our label. */
  operation("kube.deleteNamespace", {
    role: "change",
    data: { name: z.string().regex(/^firedrill-/) },
    permissions: ({ name }) => [
      { verbs: ["get", "delete"], on: "namespaces", name, purpose: say`remove the run's own namespace` },
      { verbs: ["patch"], on: "namespaces", name, purpose: say`note on a namespace why the cluster keeps it`, optional: true },
    ],
    part: null,
  }),
  /** Deletes somebody else's namespace with everything in it, when it is still that very one, and waits until it is gone. */
  operation("kube.wipeNamespace", {
    role: "fault",
    data: { name: namespace, uid: z.string().min(1) },
    permissions: ({ name }) => [
      { verbs: ["get", "delete"], on: "namespaces", name, purpose: say`delete a namespace with everything in it` },
    ],
    part: null,
    fault: ({ name }) => say`namespace ${name} was deleted`,
  }),
  /** Removes a run's canaries from a namespace that is not ours, by their label. */
  operation("kube.deleteCanaries", {
    role: "change",
    data: { namespace: z.string().min(1), run: z.string().min(1) },
    permissions: (op) =>
      (["deployments", "pods", "configmaps"] as const).map((on) => ({
        verbs: ["list", "delete"],
        on,
        namespace: op.namespace,
        purpose: say`remove the run's canaries`,
      })),
    part: null,
  }),
] as const;

/** Removes a run's canaries: from the namespace that its playbook names, or else with the run's own namespace. */
export function deleteRunCanaries(runId: string, named: string | null): Op {
  if (named === null) return { op: "kube.deleteNamespace", name: runNamespace(runId) };
  return { op: "kube.deleteCanaries", namespace: named, run: runLabel(runId) };
}

/** As much of `deleteRunCanaries` as is known before the run has an id. */
export function canaryCleanup(named: string | null): PartialOp {
  return named === null ? { op: "kube.deleteNamespace" } : { op: "kube.deleteCanaries", namespace: named };
}
