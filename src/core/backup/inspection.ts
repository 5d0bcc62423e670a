// The facts that an operation gathers about a backup of any kind. `backup-verdict.ts` judges them.
import { z } from "zod";
import { isMessage, type Message, messageText, type Text } from "../../text/say.ts";
import { storedMessage } from "../../text/stored.ts";
import { isObject, type Json } from "../../util/json.ts";

/** Is it the right one? Is it recent? Is it whole? Is it enough? Could you open it on the day? */
export const QUESTIONS = ["right", "recent", "whole", "enough", "opens"] as const;
export type Question = (typeof QUESTIONS)[number];

const message = z.preprocess(storedMessage, z.custom<Message>(isMessage)).nullable().catch(null);

export const findingShape = z.object({
  question: z.enum(QUESTIONS),
  /** A warning neither passes nor fails its question, and is repeated in the headline. "unknown" reads "could not check". */
  answer: z.enum(["yes", "no", "unknown", "warning"]),
  note: z.string(),
  message,
  cure: z.string().nullable(),
  cureMessage: message,
});
export type BackupFinding = z.output<typeof findingShape>;

export const amountShape = z.object({
  /** The unit that must not come back empty, named as `ignore` names it: "Database shop", "Volume shop/data", "Namespace shop", "etcd". */
  part: z.string(),
  /** A table or a kind of object; empty for the part as a whole. */
  name: z.string(),
  unit: z.enum(["rows", "files", "bytes", "objects", "keys"]),
  count: z.number(),
  /** The live original's count, or an estimate of it. Null where it wasn't read, or is younger than the backup. */
  live: z.number().nullable(),
  /** The original is known to have had this table, or rows in it, before the backup. */
  lost: z.enum(["table", "rows"]).exactOptional(),
});
export type Amount = z.output<typeof amountShape>;

export const isolationShape = z.object({
  /** sandbox: the kernel confined it. user: it ran as a user who owns nothing else. inspected: no path outside was reachable. cluster: a fenced copy. */
  by: z.enum(["sandbox", "user", "inspected", "cluster"]),
  note: z.string(),
  message,
});
export type Isolation = z.output<typeof isolationShape>;

export const inspectionShape = z.object({
  kind: z.enum(["etcd", "k3s", "velero", "cnpg", "pgbackrest", "dump", "command"]),
  /** Exactly what was read: a file, an object, or a label with its repository. */
  source: z.string(),
  /** named: the user named this very backup. newest: Firedrill or the user's program chose it. */
  picked: z.enum(["named", "newest"]),
  /** The moment that the restored data is from, RFC 3339: for a WAL archive, the point that recovery reached. Null when unknown. */
  dataAt: z.string().nullable(),
  /** The origin of `dataAt`. "name" and "file" are fallbacks for formats that hold no time. */
  datedBy: z.enum(["content", "recovery", "name", "file"]),
  /** RFC 3339. The age is counted up to here, so a long restore doesn't age a backup. */
  startedAt: z.string(),
  /** `intervalMs` is the longest time between two of its runs; null when that can't be worked out. */
  schedule: z.object({ name: z.string(), intervalMs: z.number().nullable(), paused: z.boolean() }).nullable(),
  /** Times of the newest backups of the same series, this one included, RFC 3339. Twenty are enough. */
  seriesAt: z.array(z.string()),
  /** Null when no program read the backup. */
  isolation: isolationShape.nullable(),
  findings: z.array(findingShape),
  /** Only what was counted to its end, and only the user's own data: nothing that PostgreSQL or Kubernetes makes by itself. Null when counting wasn't reached. */
  amounts: z.array(amountShape).nullable(),
});
export type BackupInspection = z.output<typeof inspectionShape>;

/** `note` is a clause in lower case without a full stop; `cure` is in the imperative. */
export function finding(question: Question, answer: BackupFinding["answer"], note: Text, cure: Text | null = null): BackupFinding {
  return {
    question,
    answer,
    note: messageText(note),
    message: messageIn(note),
    cure: cure === null ? null : messageText(cure),
    cureMessage: messageIn(cure),
  };
}

export function isolation(by: Isolation["by"], note: Text): Isolation {
  return { by, note: messageText(note), message: messageIn(note) };
}

function messageIn(text: Text | null): Message | null {
  return typeof text === "string" ? null : text;
}

/** The field `inspection` of an operation's evidence. Null for other operations, and in journals up to 0.3.0. */
export function readInspection(evidence: Json | undefined): BackupInspection | null {
  return isObject(evidence) ? (inspectionShape.safeParse(evidence["inspection"]).data ?? null) : null;
}
