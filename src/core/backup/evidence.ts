// What a rehearsal found out about a backup, as `backup.rehearse` gives it and reports read it.
import { z } from "zod";
import { isMessage, type Message } from "../../text/say.ts";
import { storedMessage } from "../../text/stored.ts";
import type { Json } from "../../util/json.ts";

/** What the sentence beside it was made from. Null in journals of version 0.1, where the words are somebody else's, and where a later version knows more. */
const message = z.preprocess(storedMessage, z.custom<Message>(isMessage)).nullable().catch(null);
const dated = z.object({ where: z.string(), notAfter: z.string() });

const contents = z.object({
  /** Version of the API server that read it. */
  apiServer: z.string(),
  /** From the first byte read until it was ready; null: it never was. */
  servedInMs: z.number().nullable(),
  /** Id of the namespace kube-system, which a cluster keeps all its life. */
  cluster: z.string().nullable(),
  /** By kind, as kubectl writes it: "deployments.apps". */
  objects: z.record(z.string(), z.number()),
  /** Kinds that are stored and cannot be read. */
  unreadable: z.array(z.object({ what: z.string(), why: z.string() })),
  /** The provider that encrypted Secrets, "aescbc"; null: they are plain. */
  encryptedWith: z.string().nullable(),
  /** Null: Secrets could not be read. */
  certificates: z.object({ checked: z.number(), expired: z.array(dated).readonly() }).nullable(),
  leases: z.object({ count: z.number(), outOfDate: z.number(), lastRenewed: z.string().nullable() }).nullable(),
  /** Why no API server serves it; null: one does. */
  notServed: z.string().nullable(),
  notServedMessage: message,
});
export type BackupContents = z.output<typeof contents>;

const schema = z.object({
  /** What was read: a file's whole path, or an object's address. */
  source: z.string(),
  /** Newer files at its place that were not taken. */
  skipped: z.array(z.string()).default([]),
  /** When the file was last written, RFC 3339; null when it was not found. */
  takenAt: z.string().nullable(),
  /** Of the snapshot, unpacked. */
  sizeBytes: z.number(),
  /** Of the snapshot, unpacked; null when it never got to that. */
  sha256: z.string().nullable(),
  revision: z.number().nullable(),
  keys: z.number().nullable(),
  /** The verify ladder, as far as it was climbed. */
  steps: z.array(z.object({ name: z.string(), ok: z.boolean(), detail: z.string(), message })),
  /** From the first byte read until etcd served it; null when it never did. */
  servedInMs: z.number().nullable(),
  /** What an API server read in it; null: none was asked, or it is no backup of Kubernetes. */
  kubernetes: contents.nullable().default(null),
  /** Why it does not restore, and what to do; null when it does. */
  problem: z.object({ what: z.string(), message, cure: z.string().nullable(), cureMessage: message }).nullable(),
});
export type BackupEvidence = z.output<typeof schema>;

/** What to compare a backup's objects with: a cluster that runs, or an earlier rehearsal. */
export const comparisonSchema: z.ZodObject<{
  what: z.ZodString;
  cluster: z.ZodNullable<z.ZodString>;
  objects: z.ZodRecord<z.ZodString, z.ZodNumber>;
  mustMatch: z.ZodBoolean;
}> = z.strictObject({
  what: z.string().min(1).describe("What it is, for the report."),
  cluster: z.string().nullable().describe("The uid of its namespace kube-system; null when it is not known."),
  objects: z.record(z.string(), z.number()).describe("How many there are, by kind."),
  mustMatch: z.boolean().describe("A backup of another cluster fails the run; otherwise it is not compared."),
});
export type Comparison = z.output<typeof comparisonSchema>;

export interface Difference {
  readonly kind: string;
  readonly backup: number;
  readonly other: number;
}

/** Kinds whose number differs, the largest difference first. */
export function differences(contents: BackupContents, { objects: others }: Comparison): readonly Difference[] {
  const unread = new Set(contents.unreadable.map(({ what }) => what));
  const kinds = [...new Set([...Object.keys(contents.objects), ...Object.keys(others)])].filter((kind) => !unread.has(kind));
  const apart = ({ backup, other }: Difference): number => Math.abs(backup - other);
  return kinds
    .map((kind) => ({ kind, backup: contents.objects[kind] ?? 0, other: others[kind] ?? 0 }))
    .filter(({ backup, other }) => backup !== other)
    .toSorted((one, two) => apart(two) - apart(one) || (one.kind < two.kind ? -1 : 1));
}

/** Null for anything else. */
export function backupEvidence(value: Json | undefined): BackupEvidence | null {
  const parsed = schema.safeParse(value);
  return parsed.success ? parsed.data : null;
}
