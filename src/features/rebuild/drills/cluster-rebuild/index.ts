import { z } from "zod";
import { defineDrill } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import { duration } from "../../../../core/fields.ts";
import { opPermissions } from "../../../../core/operations/index.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { say } from "../../../../text/say.ts";
import {
  findRebuildProblem,
  NEW_NODES,
  NODE_SNAPSHOT,
  readRebuild,
} from "../../../backups/core/rebuild.ts";
import {
  MAX_SNAPSHOT_BYTES,
  nameList,
  omitEmpty,
  proveBackup,
  snapshotFields,
  snapshotSubject,
  verdictFields,
} from "../../../backups/drills/shared/backup.ts";

/** Enough to pull a node image, and for a few thousand pods to be replaced. */
const PREPARE_MS = 900_000;
const BUILD_MS = 1_800_000;
const WHOLE_PATH = { error: "use an absolute path" };

export const clusterRebuild = defineDrill({
  id: "cluster-rebuild",
  scenario: "site",
  title: "Rebuild the cluster elsewhere",
  summary:
    "Builds a network-isolated copy of a kubeadm or k3s cluster on three new nodes, using only its snapshot and its recovery kit. Shows whether those files are enough, how long a rebuild takes, and which workloads don't come back.",
  needs: ["backup"],
  blastRadius: "none",
  restoresBackup: true,
  backupSubject: snapshotSubject,
  runsCommand: ({ fetch = "" }) => fetch !== "",
  params: z.strictObject({
    ...snapshotFields,
    kit: z
      .string()
      .regex(/^\//, WHOLE_PATH)
      .meta({ examples: ["/mnt/safe/kit.tar.gz"] })
      .describe(
        "The files that you keep beside the snapshot: a folder, or the archive that `firedrill kit` collects.",
      ),
    ...verdictFields,
    nodeImage: z
      .string()
      .regex(/^(\w[\w./:@-]*)?$/, {
        error: "write an image name without spaces, such as kindest/node:v1.34.0",
      })
      .optional()
      .describe(
        "Image of the new nodes. For kubeadm, the default is kindest/node of the snapshot's minor release.",
      ),
    mirror: z
      .string()
      .regex(/^(https?:\/\/[\w.-]+(:\d{1,5})?\/?)?$/, {
        error: "write a URL without credentials or a path, such as https://mirror.example.com",
      })
      .optional()
      .describe(
        "A registry mirror to pull images from. It is the only address outside that the nodes can reach.",
      ),
    images: nameList
      .refine((files) => files.every((file) => file.startsWith("/")), WHOLE_PATH)
      .describe("Image archives to load onto the nodes, as `docker save` writes them."),
    within: duration().optional().describe("A rebuild that takes longer fails the run."),
    keep: z
      .boolean()
      .default(false)
      .describe("Leave the sealed copy running. Without a named target, also pass --keep."),
  }),
  effect:
    "The copy's API serves the snapshot's objects with their data and has the original's flags, controllers work, a second control plane and a worker join, an existing token is accepted, DNS answers, and each workload has a ready pod on a new node.",
  undoes: "Deletes the keys on the new nodes, then the copy. The original is never contacted.",
  proveAfter: "break",
  proves: "event",
  effectWithinMs: 1_000,
  prepare: async ({ tag, target }) => {
    if (target.newMachines !== undefined) return { tag };
    throw createError(
      "GUARD_REFUSED",
      say`a rebuild creates its own nodes, so it can't target an existing cluster`,
      say`use --target standalone`,
    );
  },
  plan: (
    { tag },
    {
      from,
      volume,
      encryptionConfig = null,
      compareWith = null,
      fetch,
      kit,
      nodeImage,
      mirror,
      images,
      ignore,
      keep,
    },
  ) => {
    const source = {
      tag,
      from,
      ...(volume === undefined ? {} : { volume }),
      encryptionConfig,
      compareWith,
      kit,
    };
    const prepare = {
      op: "rebuild.prepare",
      ...source,
      ...omitEmpty({ fetch, nodeImage, mirror }),
      images,
      timeoutMs: PREPARE_MS,
    } as const;
    const levels = { tag, ignore, timeoutMs: BUILD_MS };
    return {
      breaks: [
        { ...prepare, wholeKit: false },
        { op: "rebuild.build", ...levels },
      ],
      byRunbook: {
        breaks: [{ ...prepare, wholeKit: true }],
        machines: NEW_NODES,
        checks: [{ op: "rebuild.check", ...levels }],
      },
      recovers: [],
      undo: [{ op: "rebuild.discard", tag, keep }],
      cleanup: [],
      dataBytes: MAX_SNAPSHOT_BYTES,
      membersDown: [],
      output: { snapshot: NODE_SNAPSHOT },
    };
  },
  permissions: ({ from }) => opPermissions({ op: "rebuild.prepare", from }),
  fingerprint: async () => null,
  prove: (_before, _after, _state, evidence, params, history) => {
    const proof = proveBackup(evidence, params, history);
    const found = evidence.map(readRebuild).findLast((each) => each !== null);
    if (found === undefined || proof.backup === undefined)
      return proof.proved ? unproved(say`the cluster was not rebuilt`) : proof;
    const rebuild = { ...found, limitMs: params.within ?? null };
    const backup = { ...proof.backup, rebuild };
    const problem = findRebuildProblem(rebuild);
    if (proof.failed === true || (!proof.proved && problem?.isFailure !== true))
      return { ...proof, backup };
    if (problem === null)
      return {
        proved: true,
        ...recordField("because", say`the rebuilt copy passed every level of checks`),
        backup,
      };
    return { ...unproved(problem.why), ...(problem.isFailure && { failed: true }), backup };
  },
});
