import { z } from "zod";
import { defineDrill } from "../../../../core/drill.ts";
import { duration } from "../../../../core/fields.ts";
import { opPermissions } from "../../../../core/operations/index.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { say } from "../../../../text/say.ts";
import { formatDuration } from "../../../../util/duration.ts";
import { backupEvidence } from "../../core/evidence.ts";
import {
  MAX_SNAPSHOT_BYTES,
  omitEmpty,
  proveBackup,
  snapshotFields,
  snapshotSubject,
  verdictFields,
} from "../shared/backup.ts";

/** Restores a user's backup in isolation from any cluster and inspects its contents. */
export const backupRehearsal = defineDrill({
  id: "backup-rehearsal",
  scenario: "backup",
  title: "Rehearse a backup",
  summary:
    "Restores your etcd snapshot on the runner's machine, isolated from the original cluster. It verifies the checksum, boots etcd and starts an API server on it. Shows whether last night's backup restores, how long that takes, and what it contains.",
  needs: ["backup"],
  blastRadius: "none",
  restoresBackup: true,
  backupSubject: snapshotSubject,
  runsCommand: ({ fetch = "" }) => fetch !== "",
  params: z.strictObject({
    ...snapshotFields,
    apiServer: z
      .boolean()
      .default(true)
      .describe(
        "Start an API server on a Kubernetes backup and inspect its objects. With false, stop once etcd serves the backup.",
      ),
    kit: z
      .string()
      .regex(/^(\/|$)/, { error: "use an absolute path" })
      .optional()
      .meta({ examples: ["/mnt/safe/pki"] })
      .describe(
        "Absolute path to your recovery keys: a folder with kubeadm's eight key files, the k3s token, or an archive from `firedrill kit`. They must match this snapshot.",
      ),
    ...verdictFields,
    within: duration()
      .optional()
      .describe(
        "Time limit until the restored backup serves requests. A slower restore fails the run.",
      ),
  }),
  effect:
    "The backup is the expected one, and is recent, intact and complete. A member started from it has the recorded key count and revision, and an API server can read every kind of object.",
  undoes: "Deletes the restored copy. The backup itself is only read.",
  proveAfter: "break",
  proves: "event",
  // Checking again would not change the result.
  effectWithinMs: 1_000,
  prepare: async ({ tag }) => ({ tag }),
  plan: (
    { tag },
    { from, volume, apiServer, encryptionConfig = null, compareWith = null, fetch, kit },
  ) => ({
    breaks: [
      {
        op: "backup.rehearse",
        tag,
        from,
        ...(volume === undefined ? {} : { volume }),
        apiServer,
        encryptionConfig,
        compareWith,
        ...omitEmpty({ fetch, kit }),
      },
    ],
    recovers: [],
    undo: [{ op: "backup.discard", tag }],
    cleanup: [],
    dataBytes: MAX_SNAPSHOT_BYTES,
    membersDown: [],
  }),
  permissions: ({ from }) => opPermissions({ op: "backup.rehearse", from }),
  fingerprint: async () => null,
  prove: (_before, _after, _state, evidence, params, history) => {
    const proof = proveBackup(evidence, params, history);
    const found = backupEvidence(evidence[0]);
    const servedInMs = found?.kubernetes?.servedInMs ?? found?.servedInMs ?? 0;
    if (!proof.proved || params.within === undefined || servedInMs <= params.within) return proof;
    const took = formatDuration(servedInMs);
    const limit = formatDuration(params.within);
    const late = say`the backup was restored, but the copy took ${took} to start serving (limit ${limit})`;
    return { ...proof, ...unproved(late), failed: true };
  },
});
