// Results of a rehearsal, the test restore of a backup. The `backup.rehearse` operation produces
// them, and reports read them.
import { z } from "zod";
import { messageShape } from "../../../core/backup/message-shape.ts";
import type { Comparison } from "../../../core/backup/restore-options.ts";
import type { Op } from "../../../core/operations/index.ts";
import { rehearsesSnapshot } from "../../../core/operations/results.ts";
import type { Act } from "../../../core/records/event.ts";
import type { Json } from "../../../util/json.ts";

const dated = z.object({ where: z.string(), notAfter: z.string() });

const contents = z.object({
  /** Version of the API server that read it. */
  apiServer: z.string(),
  /** Time from the first byte read until the API server was ready; null if it never was. */
  servedInMs: z.number().nullable(),
  /** UID of the kube-system namespace, which is stable for the life of a cluster. */
  cluster: z.string().nullable(),
  /** Counts by kind, in kubectl's notation: "deployments.apps". */
  objects: z.record(z.string(), z.number()),
  /** Kinds that are stored but unreadable. */
  unreadable: z.array(z.object({ what: z.string(), why: z.string() })),
  /** Encryption provider of the Secrets, such as "aescbc"; null if they are unencrypted. */
  encryptedWith: z.string().nullable(),
  /** Null: Secrets could not be read. */
  certificates: z.object({ checked: z.number(), expired: z.array(dated).readonly() }).nullable(),
  leases: z
    .object({ count: z.number(), outOfDate: z.number(), lastRenewed: z.string().nullable() })
    .nullable(),
  /** The reason that no API server could serve it; null if one did. */
  notServed: z.string().nullable(),
  notServedMessage: messageShape,
  /** The last error in the log of an API server that did not start. */
  logEnd: z.string().exactOptional(),
  /** The API server was still starting at the deadline, which says nothing about the backup. */
  startTimedOut: z.boolean().exactOptional(),
});
export type BackupContents = z.output<typeof contents>;

const schema = z.object({
  /** Full file path or object address of the backup. */
  source: z.string(),
  /** Newer files in the same location that were skipped. */
  skipped: z.array(z.string()).default([]),
  /** Modification time of the file, RFC 3339; null if it was not found. */
  takenAt: z.string().nullable(),
  /** Size of the unpacked snapshot. */
  sizeBytes: z.number(),
  /** Hash of the unpacked snapshot; null if the rehearsal did not get that far. */
  sha256: z.string().nullable(),
  revision: z.number().nullable(),
  keys: z.number().nullable(),
  /** The verification steps that ran. */
  steps: z.array(
    z.object({ name: z.string(), ok: z.boolean(), detail: z.string(), message: messageShape }),
  ),
  /** Time from the first byte read until etcd served it; null if it never did. */
  servedInMs: z.number().nullable(),
  /**
   * Contents as read by an API server; null if none was used or this is not a Kubernetes backup.
   */
  kubernetes: contents.nullable().default(null),
  /** Cause and fix of a failed restore; null on success. */
  problem: z
    .object({
      what: z.string(),
      message: messageShape,
      cure: z.string().nullable(),
      cureMessage: messageShape,
    })
    .nullable(),
});
export type BackupEvidence = z.output<typeof schema>;

export interface Difference {
  readonly kind: string;
  readonly backup: number;
  readonly other: number;
}

/** Kinds whose counts differ, largest difference first. */
export function differences(
  contents: BackupContents,
  { objects: others }: Comparison,
): readonly Difference[] {
  const unread = new Set(contents.unreadable.map(({ what }) => what));
  const kinds = [...new Set([...Object.keys(contents.objects), ...Object.keys(others)])].filter(
    (kind) => !unread.has(kind),
  );
  const apart = ({ backup, other }: Difference): number => Math.abs(backup - other);
  return kinds
    .map((kind) => ({ kind, backup: contents.objects[kind] ?? 0, other: others[kind] ?? 0 }))
    .filter(({ backup, other }) => backup !== other)
    .toSorted((one, two) => apart(two) - apart(one) || (one.kind < two.kind ? -1 : 1));
}

/** Parses the evidence of a rehearsal. Null for any other value. */
export function backupEvidence(value: Json | undefined): BackupEvidence | null {
  const parsed = schema.safeParse(value);
  return parsed.success ? parsed.data : null;
}

/** The results of a backup rehearsal; null for any other operation. */
export function rehearsalEvidence(op: Op, evidence: Act["evidence"]): BackupEvidence | null {
  return rehearsesSnapshot(op) ? backupEvidence(evidence) : null;
}
