import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import { recordField } from "../../core/records/recorded.ts";
import { say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { pickRunning } from "../shared/pick.ts";
import { unproved } from "../shared/unproved.ts";

type Fingerprint = {
  readonly compactRevision: number;
  /** Whether the revision just before the one recorded in `prepare` is still readable. */
  readonly hasHistory: boolean;
};

/** Compacts etcd's history to the current revision under load. */
export const etcdCompact = defineDrill({
  id: "etcd-compact",
  scenario: "change",
  title: "Compact etcd's history under load",
  summary:
    "Compacts to the current revision. Watchers that are behind get an error and must list again; shows whether clients do, and what the compaction costs in latency.",
  needs: ["etcd"],
  blastRadius: "none",
  params: z.strictObject({
    physical: z
      .boolean()
      .default(true)
      .describe("Wait until the old revisions are physically removed from the database."),
  }),
  effect: "HashKV reports a higher compacted revision, or a previously readable revision is gone.",
  undoes: "Nothing. Compacted history can't be restored, and current values are unchanged.",
  proveAfter: "break",
  proves: "event",
  prepare: async (context) => {
    const view = await context.target.readState(context.signal);
    const [asked] = pickRunning(view, view.leader ?? "one", context.random);
    return {
      asked: asked?.name ?? "",
      revision: await context.target.etcd.revision(context.signal),
    };
  },
  plan: (_state, { physical }) => ({
    breaks: [{ op: "etcd.compact", physical }],
    recovers: [],
    undo: [],
    cleanup: [],
    membersDown: [],
  }),
  fingerprint: async (context, { asked, revision }): Promise<Fingerprint> => {
    const { hashKV } = context.target.etcd;
    const { compactRevision } = await hashKV(asked, 0, context.signal);
    // Without writes, HashKV at exactly the compacted revision keeps reporting the previous
    // compaction, so ask for an older one.
    const hasHistory = await hashKV(asked, Math.max(1, revision - 1), context.signal).then(
      () => true,
      () => false,
    );
    context.signal.throwIfAborted();
    return { compactRevision, hasHistory };
  },
  prove: (before, after, state) => {
    const was = asFingerprint<Fingerprint>(before);
    const is = asFingerprint<Fingerprint>(after);
    if (is.compactRevision > was.compactRevision) {
      return {
        proved: true,
        ...recordField(
          "because",
          say`compacted up to revision ${is.compactRevision} (previously ${Math.max(0, was.compactRevision)})`,
        ),
      };
    }
    if (was.hasHistory && !is.hasHistory) {
      return {
        proved: true,
        ...recordField(
          "because",
          say`the history before revision ${state.revision} has been compacted`,
        ),
      };
    }
    return unproved(say`the compacted revision is still ${Math.max(0, is.compactRevision)}`);
  },
});
