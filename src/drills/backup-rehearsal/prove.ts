// What a rehearsal shows: that the backup restores, that it does not, or that nobody can tell yet.

import { type BackupContents, type BackupEvidence, type Comparison, differences } from "../../core/backup-evidence.ts";
import type { Proof } from "../../core/drill.ts";
import { inOne, recorded } from "../../core/recorded.ts";
import { some } from "../../text/lists.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { unproved } from "../shared/unproved.ts";

export interface Wanted {
  /** Longest until it is served, ms. */
  readonly within?: number | undefined;
  readonly encryptionConfig?: string | undefined;
  readonly compareWith?: Comparison | undefined;
}

export function proveRestored(found: BackupEvidence, wanted: Wanted): Proof {
  const { problem, keys, revision, kubernetes } = found;
  if (problem !== null)
    return failed(say`the backup does not restore: ${problem.message ?? problem.what}`, problem.cureMessage ?? problem.cure);
  const inside = kubernetes === null ? null : proveContents(kubernetes, wanted);
  if (inside !== null) return inside;
  const servedInMs = kubernetes?.servedInMs ?? found.servedInMs ?? 0;
  const time = formatDuration(servedInMs);
  if (wanted.within !== undefined && servedInMs > wanted.within)
    return failed(say`the backup restores, but is served after ${time}, and the limit is ${formatDuration(wanted.within)}`, null);
  const server: Text = kubernetes === null ? "etcd" : say`an API server`;
  const restores: Message = say`the backup restores: ${keys ?? 0} keys at revision ${revision ?? 0}, served by ${server} after ${time}`;
  const skipped = say`skipped newer files that show no snapshot: ${some(found.skipped)}`;
  return { proved: true, ...recorded("because", found.skipped.length === 0 ? restores : inOne(restores, skipped)) };
}

/** A webhook that converts objects ran in the cluster, and does not in a rehearsal. */
const WEBHOOK = /conversion webhook/;

/** Null: nothing is wrong with them. */
function proveContents(contents: BackupContents, { encryptionConfig, compareWith }: Wanted): Proof | null {
  const { notServed, notServedMessage, unreadable, encryptedWith, cluster } = contents;
  const isLocked = encryptedWith !== null && encryptionConfig === undefined;
  if (notServed !== null) return failed(say`etcd serves the backup, but no API server does: ${notServedMessage ?? notServed}`, null);
  if (isLocked)
    return unproved(
      say`Secrets in the backup are encrypted (${encryptedWith}) and were not read; name their key with --encryption-config FILE`,
    );
  const damaged = unreadable.find(({ why }) => !WEBHOOK.test(why));
  if (damaged !== undefined) {
    const cure: Message | null =
      encryptedWith === null ? null : say`name the encryption configuration that the cluster had when the backup was taken`;
    return failed(say`${damaged.what} in the backup cannot be read: ${damaged.why}`, cure);
  }
  if (compareWith?.mustMatch !== true || compareWith.cluster === null || cluster === compareWith.cluster) return null;
  return failed(
    say`it is a backup of another cluster than ${compareWith.what}: ${differences(contents, compareWith).length} kinds of objects differ`,
    say`see which cluster the backup job reads`,
  );
}

function failed(what: Message, cure: Text | null): Proof {
  return { ...unproved(cure === null ? what : inOne(what, cure)), failed: true };
}
