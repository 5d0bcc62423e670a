// Facts that an operation gathers about any kind of backup. `verdict.ts` judges them.
import { z } from "zod";
import { isolationShape } from "../../../core/backup/isolation.ts";
import { messageShape } from "../../../core/backup/message-shape.ts";
import { NOT_CHECKED_KINDS } from "../../../core/records/not-checked.ts";
import { recordedText } from "../../../core/records/recorded.ts";
import { type Message, messageText, say, type Text } from "../../../text/say.ts";
import { isObject, type Json } from "../../../util/json.ts";

/**
 * Is it the right one? Is it recent? Is it complete? Does it hold enough data? Could you open it in
 * a real disaster?
 */
export const QUESTIONS = ["right", "recent", "whole", "enough", "opens"] as const;
export type Question = (typeof QUESTIONS)[number];

export const findingShape = z.object({
  question: z.enum(QUESTIONS),
  /**
   * A warning neither passes nor fails its question, and is repeated in the headline. "unknown" is
   * shown as "could not check".
   */
  answer: z.enum(["yes", "no", "unknown", "warning"]),
  note: z.string(),
  message: messageShape,
  cure: z.string().nullable(),
  cureMessage: messageShape,
  /** The restore ran out of time, which says nothing about damage. */
  isLate: z.literal(true).exactOptional(),
  /** The data is intact, but a restored copy would reject writes. */
  isReadOnly: z.literal(true).exactOptional(),
  /** What could not be read, by the name with which `ignore` makes this a warning. */
  part: z.string().exactOptional(),
});
export type BackupFinding = z.output<typeof findingShape>;

export const amountShape = z.object({
  /**
   * The part that must not be empty, in the form that `ignore` uses: "Database shop", "Volume
   * shop/data", "Namespace shop", "etcd".
   */
  part: z.string(),
  /** A table or object kind; empty for the part's total. */
  name: z.string(),
  unit: z.enum(["rows", "files", "bytes", "objects", "keys"]),
  count: z.number(),
  /**
   * The live original's count, possibly estimated. Null if it wasn't read or is newer than the
   * backup.
   */
  live: z.number().nullable(),
  /** The original is known to have had this table, or rows in it, before the backup. */
  lost: z.enum(["table", "rows"]).exactOptional(),
});
export type Amount = z.output<typeof amountShape>;

export const inspectionShape = z.object({
  kind: z.enum(["etcd", "k3s", "velero", "cnpg", "pgbackrest", "dump", "command"]),
  /** The exact source: a file, an object, or a label with its repository. */
  source: z.string(),
  /** named: the user specified this backup. newest: Firedrill or the user's program chose it. */
  picked: z.enum(["named", "newest"]),
  /**
   * Timestamp of the restored data, RFC 3339; for a WAL archive, the point that recovery reached.
   * Null if unknown.
   */
  dataAt: z.string().nullable(),
  /** The origin of `dataAt`. "name" and "file" are fallbacks for formats that hold no time. */
  datedBy: z.enum(["content", "recovery", "name", "file"]),
  /** RFC 3339. Age is measured up to this time, so a long restore doesn't add to it. */
  startedAt: z.string(),
  /** `intervalMs` is the longest gap between two scheduled runs; null if unknown. */
  schedule: z
    .object({ name: z.string(), intervalMs: z.number().nullable(), paused: z.boolean() })
    .nullable(),
  /**
   * Times of the newest backups of the same series, this one included, RFC 3339. Twenty are enough.
   */
  seriesAt: z.array(z.string()),
  /** Null when no program read the backup. */
  isolation: isolationShape.nullable(),
  findings: z.array(findingShape),
  /** The backup's files and keys that nothing read. Absent if there are none. */
  notChecked: z
    .array(z.object({ kind: z.enum(NOT_CHECKED_KINDS), names: z.array(z.string()) }))
    .exactOptional(),
  /**
   * Completed counts of user data only, excluding anything that PostgreSQL or Kubernetes creates
   * itself. Null if the rehearsal ended before counting.
   */
  amounts: z.array(amountShape).nullable(),
  /** The kinds that `amounts` lacks because they could not be read. Absent if there are none. */
  uncounted: z.array(z.string()).exactOptional(),
});
export type BackupInspection = z.output<typeof inspectionShape>;

/**
 * Builds a finding that answers one of the five questions. `note` is a lower-case clause without a
 * full stop; `advice` is in the imperative.
 */
export function finding(
  question: Question,
  answer: BackupFinding["answer"],
  note: Text,
  advice: Text | null = null,
): BackupFinding {
  return {
    question,
    answer,
    note: messageText(note),
    message: toMessage(note),
    cure: advice === null ? null : messageText(advice),
    cureMessage: toMessage(advice),
  };
}

export function readOnlyFinding(answer: "no" | "warning", note: Text, advice: Text): BackupFinding {
  return { ...finding("whole", answer, note, advice), isReadOnly: true };
}

/** A read that failed. The run can't pass unless `ignore` names `part`. */
export function unreadFinding(
  question: Question,
  part: string,
  note: Text,
  fix: Text,
): BackupFinding {
  const advice = say`${fix}, or pass without that check with --ignore "${part}"`;
  return { ...finding(question, "unknown", note, advice), part };
}

function toMessage(text: Text | null): Message | null {
  return typeof text === "string" ? null : text;
}

/**
 * The field `inspection` of an operation's evidence. Null for other operations.
 */
export function readInspection(evidence: Json | undefined): BackupInspection | null {
  return isObject(evidence)
    ? (inspectionShape.safeParse(evidence["inspection"]).data ?? null)
    : null;
}

/** The note, followed by its advice. */
export function findingText({
  note,
  message,
  cure: advice,
  cureMessage,
}: Omit<BackupFinding, "question">): Text {
  const what = recordedText(note, message);
  return advice === null ? what : say`${what}; ${recordedText(advice, cureMessage)}`;
}
