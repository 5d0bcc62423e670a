// Operations: everything Firedrill does to a target, as data. Because an operation is data it can be planned, printed, journaled
// before it acts, handed to a dead-man timer, and carried out by another process after the runner died.
import { z } from "zod";
import type { Permission } from "../kube/permission.ts";
import { backupOperations } from "./backups.ts";
import { certificateOperations } from "./certificates.ts";
import { customOperations } from "./custom.ts";
import { dataOperations, resetOperations } from "./data.ts";
import type { ClusterPart, Facts, Known } from "./define.ts";
import { dependencyOperations } from "./dependencies.ts";
import { etcdOperations } from "./etcd.ts";
import { floodOperations } from "./flood.ts";
import { namespaceOperations } from "./namespaces.ts";
import { networkOperations } from "./network.ts";
import { nodeOperations } from "./nodes.ts";
import { powerOperations } from "./power.ts";
import { processOperations } from "./processes.ts";
import { schemaPosition } from "./released-order.ts";
import { restoreOperations } from "./restores.ts";
import { routeOperations } from "./routes.ts";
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
].toSorted((a, b) => schemaPosition(a.name) - schemaPosition(b.name));

type Schema = (typeof OPERATIONS)[number]["schema"];

export const opSchema = z.discriminatedUnion("op", OPERATIONS.map(({ schema }) => schema) as [Schema, ...Schema[]]);
export const opsSchema: z.ZodArray<typeof opSchema> = z.array(opSchema);

export type Op = z.output<Schema>;
export type OpOf<Name extends Op["op"]> = Extract<Op, { readonly op: Name }>;
/** An operation as far as a drill knows it before it has looked at the cluster. */
export type PartialOp = { [Name in Op["op"]]: { readonly op: Name } & Known<OpOf<Name>> }[Op["op"]];

const FACTS = new Map<string, unknown>(OPERATIONS.map(({ name, facts }) => [name, facts]));
/** A journal of a later version may hold operations that this one lacks, and must still render. */
const UNKNOWN: Facts<Op> = { role: "change", permissions: null };

/** What the definition of an operation says about it. */
export function factsOf({ op }: Pick<Op, "op">): Facts<Op> {
  return (FACTS.get(op) as Facts<Op> | undefined) ?? UNKNOWN;
}

/** What an operation asks of the Kubernetes API. A field that is left out may be anything. */
export function opPermissions(op: PartialOp): readonly Permission[] {
  return factsOf(op).permissions?.(op) ?? [];
}

export function partOf(op: Op): ClusterPart | null {
  const { part = null } = factsOf(op);
  return typeof part === "function" ? part(op) : part;
}

/** The member, component or node that an operation acts on; empty when it names none. */
export function subjectOf(op: Op): string {
  return "member" in op ? op.member : "component" in op ? op.component : "node" in op ? op.node : "";
}

/** Whether these operations take etcd back to older data. */
export function rewindsEtcd(ops: readonly Op[]): boolean {
  return ops.some((op) => factsOf(op).rewindsEtcd === true);
}
