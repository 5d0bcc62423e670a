import { z } from "zod";
import { COPY_MODES } from "../../../../core/backup/restore-options.ts";
import { backupSubject } from "../../../../core/backup/subject.ts";
import { defineDrill } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import { NODE_POD_DEFAULTS } from "../../../../core/kube/node-pods.ts";
import { opPermissions } from "../../../../core/operations/index.ts";
import { requireKube } from "../../../../drills/shared/kube/kube.ts";
import { say } from "../../../../text/say.ts";
import { findVeleroBackup, VELERO_ADDRESS } from "../../core/velero.ts";
import { omitEmpty, proveBackup, verdictFields } from "../shared/backup.ts";
import { splitNameList, withinField } from "../shared/restored.ts";

/**
 * Extra time for verifying the isolation, fetching Velero's lists and cancelling an overdue
 * restore.
 */
const OVERHEAD_MS = 420_000;

export const veleroRestore = defineDrill({
  id: "velero-restore",
  scenario: "backup",
  title: "Restore a Velero backup beside the original",
  summary:
    "Restores a backup into scratch namespaces, firedrill-copy-NAME, and compares them with what the backup lists, object by object and volume by volume. The copy stays for the checks that follow.",
  needs: ["kube"],
  blastRadius: "none",
  restoresBackup: true,
  backupOf: "objects",
  backupSubject: ({ from, namespaces }) =>
    [backupSubject(from), ...splitNameList(namespaces).toSorted()].join(" "),
  addsObjects: true,
  params: z.strictObject({
    from: z
      .string()
      .regex(VELERO_ADDRESS, {
        error: "write velero://BACKUP, or velero://schedule/NAME for its newest",
      })
      .meta({ examples: ["velero://schedule/nightly"] })
      .describe(
        "velero://BACKUP, or velero://schedule/NAME for a schedule's latest finished backup.",
      ),
    namespaces: z
      .string()
      .default("")
      .describe(
        "The namespaces to restore, separated by commas. Defaults to all except the system namespaces.",
      ),
    workloads: z
      .enum(COPY_MODES)
      .default("idle")
      .describe(
        "idle: pods only sleep, with their volumes under /restores. isolated: pods start once a network policy is confirmed to isolate them. open: pods start and can reach live systems; refused on production.",
      ),
    image: z
      .string()
      .min(1)
      .default(NODE_POD_DEFAULTS.image)
      .describe("An image with busybox, used for idle pods and for the isolation check."),
    storageClass: z
      .string()
      .optional()
      .describe(
        "Storage class for the copy's claims. Needed if Firedrill can't confirm that their own class, or the default one, provisions a new empty volume for each.",
      ),
    velero: z.string().min(1).default("velero").describe("Velero's namespace."),
    ...verdictFields,
    within: withinField,
  }),
  effect:
    "The backup is the expected one, and is recent, intact and complete. Velero created every object, each volume was fully restored, and every pod is ready.",
  undoes:
    "Ends the restore, and deletes the scratch namespaces with their volumes. The backup is only read.",
  proveAfter: "break",
  proves: "event",
  effectWithinMs: 1_000,
  permissions: ({ velero, workloads }) => [
    ...opPermissions({ op: "kube.restoreVelero", velero, workloads }),
    ...opPermissions({ op: "kube.discardVeleroCopy", velero }),
  ],
  prepare: async (context, { from, velero, workloads }) => {
    if (workloads === "open" && context.target.environment === "production")
      throw createError(
        "GUARD_REFUSED",
        say`"workloads: open" would let the restored copy reach production systems`,
        say`set "workloads" to "idle" or "isolated"`,
      );
    return {
      tag: context.tag,
      backup: (await findVeleroBackup(requireKube(context), velero, from, context.signal)).metadata
        .name,
    };
  },
  // The operation selects the backup again, so that an approved plan still applies to the next
  // night's backup.
  plan: ({ tag, backup }, { namespaces, within, maxAge: _maxAge, storageClass, ...rest }) => ({
    breaks: [
      {
        op: "kube.restoreVelero",
        tag,
        ...rest,
        ...omitEmpty({ storageClass }),
        namespaces: [...splitNameList(namespaces)],
        timeoutMs: within,
      },
    ],
    recovers: [],
    undo: [{ op: "kube.discardVeleroCopy", tag, velero: rest.velero }],
    recoverWithinMs: within + OVERHEAD_MS,
    undoWithinMs: 300_000,
    cleanup: [],
    membersDown: [],
    notes: [
      `the selected backup is ${backup}; its copy needs as much storage as the original`,
      "an admission policy fences the copy until it is deleted",
    ],
  }),
  fingerprint: async () => null,
  prove: (_before, _after, _state, evidence, params, history) =>
    proveBackup(evidence, params, history),
});
