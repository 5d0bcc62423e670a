// Everything that Firedrill does to a target, as data. This lets an operation be planned, printed,
// journaled before it runs, handed to an undo timer, and run by another process after the runner
// dies.

import { z } from "zod";
import type { Permission } from "../kube/permission.ts";
import { backupOperations } from "./backups.ts";
import { certificateOperations } from "./certificates.ts";
import { customOperations } from "./custom.ts";
import { dataOperations, resetOperations } from "./data.ts";
import type { ClusterPart, Facts, Known } from "./define.ts";
import { dependencyOperations } from "./dependencies.ts";
import { diskOperations } from "./disks.ts";
import { etcdOperations } from "./etcd.ts";
import { floodOperations } from "./flood.ts";
import { handOverOperations } from "./hand-over.ts";
import { namespaceOperations } from "./namespaces.ts";
import { networkOperations } from "./network.ts";
import { nodeCommandOperations } from "./node-commands.ts";
import { nodeOperations } from "./nodes.ts";
import { powerOperations } from "./power.ts";
import { processOperations } from "./processes.ts";
import { rebuildOperations } from "./rebuild.ts";
import { restoreOperations } from "./restores.ts";
import { routeOperations } from "./routes.ts";
import { siteOperations } from "./sites.ts";
import { snapshotOperations } from "./snapshots.ts";
import { upgradeOperations } from "./upgrade.ts";
import { webhookOperations } from "./webhooks.ts";
import { workloadOperations } from "./workloads.ts";

export const OPERATIONS = [
  ...processOperations,
  ...networkOperations,
  ...dependencyOperations,
  ...routeOperations,
  ...powerOperations,
  ...dataOperations,
  ...resetOperations,
  ...etcdOperations,
  ...snapshotOperations,
  ...backupOperations,
  ...certificateOperations,
  ...upgradeOperations,
  ...nodeOperations,
  ...workloadOperations,
  ...namespaceOperations,
  ...restoreOperations,
  ...webhookOperations,
  ...floodOperations,
  ...customOperations,
  ...nodeCommandOperations,
  ...handOverOperations,
  ...rebuildOperations,
  ...siteOperations,
  ...diskOperations,
];

type Schema = (typeof OPERATIONS)[number]["schema"];

export const opSchema = z.discriminatedUnion(
  "op",
  OPERATIONS.map(({ schema }) => schema) as [Schema, ...Schema[]],
);
export const opsSchema: z.ZodArray<typeof opSchema> = z.array(opSchema);

export type Op = z.output<Schema>;
export type OpOf<Name extends Op["op"]> = Extract<Op, { readonly op: Name }>;
export type ReleaseOp = OpOf<"release.change">;
/** The part of an operation that a drill knows before inspecting the cluster. */
export type PartialOp = { [Name in Op["op"]]: { readonly op: Name } & Known<OpOf<Name>> }[Op["op"]];

const FACTS = new Map<string, unknown>(OPERATIONS.map(({ name, facts }) => [name, facts]));
/** Fallback for operations in a later version's journal, which must still render. */
const UNKNOWN: Facts<Op> = { role: "change", permissions: null };

export function opFacts({ op }: Pick<Op, "op">): Facts<Op> {
  return (FACTS.get(op) as Facts<Op> | undefined) ?? UNKNOWN;
}

/** Kubernetes API permissions that an operation needs. An omitted field may have any value. */
export function opPermissions(op: PartialOp): readonly Permission[] {
  return opFacts(op).permissions?.(op) ?? [];
}

export function drilledPart(op: Op): ClusterPart | null {
  const { part = null } = opFacts(op);
  return typeof part === "function" ? part(op) : part;
}

/** The member, component, container or node that an operation acts on; empty if it names none. */
export function opSubject(op: Op): string {
  if ("member" in op) return op.member;
  if ("component" in op) return op.component;
  if ("container" in op && "id" in op) return op.id;
  return "node" in op ? op.node : "";
}

/** Whether these operations rewind etcd to older data. */
export function rewindsEtcd(ops: readonly Op[]): boolean {
  return ops.some((op) => opFacts(op).rewindsEtcd === true);
}

/** Whether these operations, planned or journaled, make a change that stays. */
export function isLastingChange(ops: readonly { readonly op: string }[] = []): boolean {
  return ops.some((op) => opFacts(op as Pick<Op, "op">).stays === true);
}
