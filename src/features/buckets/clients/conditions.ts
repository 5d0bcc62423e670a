// Compare-and-swap writes, including on servers that format ETags differently or lack conditional
// writes.
import { createError } from "../../../core/errors.ts";
import { say } from "../../../text/say.ts";
import { sleep } from "../../../util/clock.ts";
import { bareEtag } from "./etag.ts";
import type { StoredObject, WriteCondition } from "./store.ts";

/** Error codes that a conditional write can return. */
export const CONDITION_CODES = [
  "PreconditionFailed",
  "ConditionalRequestConflict",
  "NoSuchKey",
  "NotImplemented",
] as const;

export interface PendingWrite {
  readonly address: string;
  readonly body: Buffer;
  readonly read: () => Promise<StoredObject | null>;
  /** Returns the new ETag, or one of CONDITION_CODES. */
  readonly send: (condition: WriteCondition) => Promise<{ readonly etag: string } | string>;
}

export interface Conditions {
  /**
   * Returns the new ETag, or null if another writer won. `replaces` is the ETag that was read, or
   * null if the object did not exist.
   */
  readonly write: (
    write: PendingWrite,
    replaces: string | null,
    signal: AbortSignal,
  ) => Promise<string | null>;
  /** From now on, each write is checked by reading before and after it. */
  readonly distrust: () => void;
  readonly areTrusted: () => boolean;
}

/** Time for a competing writer to finish, so that the read-back detects it. */
const SETTLE_MS = 250;

/** Adapts to one server's quirks based on its responses. */
export function learnConditions(): Conditions {
  let quote: '"' | "" | null = null;
  let isImplemented = true;
  let isTrusted = true;

  const sendIfMatch = async (
    pending: PendingWrite,
    etag: string,
  ): ReturnType<PendingWrite["send"]> => {
    if (quote !== null) return pending.send({ "if-match": quote + etag + quote });
    // Ceph compares the header with the ETag as it stores it, without quotes.
    for (const mark of ['"', ""] as const) {
      const answer = await pending.send({ "if-match": mark + etag + mark });
      if (typeof answer !== "string") quote = mark;
      if (answer !== "PreconditionFailed" || !isVersion(await pending.read(), etag)) return answer;
    }
    throw createError(
      "BUCKET_UNREACHABLE",
      say`the server rejected its own ETag when updating "${pending.address}"`,
      say`bypass any proxy or cache that changes ETags, or upgrade the storage server`,
    );
  };
  const write: Conditions["write"] = async (pending, replaces, signal) => {
    const [etag, isChecked, hasCondition] = [
      replaces === null ? null : bareEtag(replaces),
      !isTrusted,
      isImplemented,
    ];
    if (isChecked && !isVersion(await pending.read(), etag)) return null;
    const answer = await (hasCondition && etag !== null
      ? sendIfMatch(pending, etag)
      : pending.send(hasCondition ? { "if-none-match": "*" } : {}));
    if (answer === "NotImplemented" && hasCondition) {
      [isImplemented, isTrusted] = [false, false];
      return write(pending, replaces, signal);
    }
    if (typeof answer === "string") return null;
    if (!isChecked) return answer.etag;
    await sleep(SETTLE_MS, signal);
    const stored = await pending.read();
    return stored?.body.equals(pending.body) === true ? stored.etag : null;
  };
  return {
    write,
    distrust: () => {
      isTrusted = false;
    },
    areTrusted: () => isTrusted,
  };
}

function isVersion(stored: StoredObject | null, etag: string | null): boolean {
  return (stored === null ? null : bareEtag(stored.etag)) === etag;
}
