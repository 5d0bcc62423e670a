// Reads a stretch of etcd's history with a short watch. One that stayed open would delay a member's
// graceful stop, and go silent on a frozen member.

import type { HistoryPage, KeyEvent } from "../../core/etcd/key-history.ts";
import { say } from "../../text/say.ts";
import { deadline } from "../../util/clock.ts";
import { unlessAborted } from "../../util/unless-aborted.ts";
import type { MemberClient } from "./client.ts";

/** A busy cluster's backlog comes in batches of 1000 revisions, with their values. */
const WATCH_MS = 10_000;

export async function readHistory(
  client: MemberClient,
  afterRevision: number,
  callMs: number,
  signal: AbortSignal,
): Promise<HistoryPage> {
  const { revision } = await client.count("/firedrill/canary/", callMs);
  const { clusterId } = await client.status(callMs);
  const events: KeyEvent[] = [];
  if (revision <= afterRevision) return { clusterId, revision, upTo: revision, events };
  using limit = deadline(say`watching from an old revision`, WATCH_MS, signal);
  let watch: Disposable | undefined;
  const caughtUp = new Promise<number>((resolve, reject) => {
    watch = client.watch("", {
      fromRevision: afterRevision + 1,
      onEvent: ({ type, key, modRevision, isNew }) => {
        const put = isNew ? "create" : "update";
        if (modRevision <= revision)
          events.push({ type: type === "put" ? put : type, key, revision: modRevision });
        // The other events of this revision are in the same reply.
        if (modRevision >= revision) resolve(revision);
      },
      onError: (error, compacted) => (compacted > 0 ? resolve(compacted) : reject(error)),
    });
  });
  try {
    return { clusterId, revision, upTo: await unlessAborted(caughtUp, limit.signal), events };
  } catch (error) {
    const last = events.at(-1);
    if (last === undefined) throw error;
    return { clusterId, revision, upTo: last.revision, events };
  } finally {
    watch?.[Symbol.dispose]();
  }
}
