import { z } from "zod";
import { CNPG_ADDRESS, cnpgPlace, databaseCheck } from "../../../../core/backup/restore-options.ts";
import { defineDrill } from "../../../../core/drill.ts";
import { opPermissions } from "../../../../core/operations/index.ts";
import { requireKube } from "../../../../drills/shared/kube/kube.ts";
import { refuseWideServices } from "../../core/cnpg-copy.ts";
import { findCnpgBackup } from "../../core/data/cloudnative-pg.ts";
import { proveBackup, verdictFields } from "../shared/backup.ts";
import { withinField } from "../shared/restored.ts";

export const cnpgRestore = defineDrill({
  id: "cnpg-restore",
  scenario: "backup",
  title: "Restore a CloudNativePG backup beside the original",
  summary:
    "Uses the CloudNativePG operator to recover one instance from a Cluster's latest backup and WAL archive, then queries it.",
  needs: ["kube"],
  blastRadius: "none",
  restoresBackup: true,
  backupOf: "database",
  backupSubject: ({ from }) => from,
  addsObjects: true,
  params: z.strictObject({
    from: z
      .string()
      .regex(CNPG_ADDRESS, { error: "write cnpg://NAMESPACE/CLUSTER" })
      .meta({ examples: ["cnpg://shop/db"] })
      .describe("cnpg://NAMESPACE/CLUSTER."),
    ...databaseCheck,
    ...verdictFields,
    within: withinField,
  }),
  effect:
    "The backup is the expected one, and is recent, intact and complete. The new Cluster is ready, every table can be read in full, and the query returns the expected result.",
  undoes: "Deletes the new Cluster with its volumes. The backup is only read.",
  proveAfter: "break",
  proves: "event",
  effectWithinMs: 1_000,
  permissions: ({ from }) => [
    ...opPermissions({ op: "kube.restoreCnpg", from }),
    ...opPermissions({ op: "kube.discardCnpgCopy", namespace: cnpgPlace(from).namespace }),
  ],
  prepare: async (context, { from }) => {
    const { cluster, backup } = await findCnpgBackup(requireKube(context), from, context.signal);
    await refuseWideServices(requireKube(context), cluster, context.signal);
    return { tag: context.tag, backup: backup.metadata.name };
  },
  plan: ({ tag, backup }, { within, maxAge: _maxAge, ignore: _ignore, ...rest }) => ({
    breaks: [{ op: "kube.restoreCnpg", tag, ...rest, timeoutMs: within }],
    recovers: [],
    undo: [{ op: "kube.discardCnpgCopy", tag, namespace: cnpgPlace(rest.from).namespace }],
    undoWithinMs: 300_000,
    cleanup: [],
    membersDown: [],
    notes: [`the selected backup is ${backup}; its copy needs as much storage as one instance`],
  }),
  fingerprint: async () => null,
  prove: (_before, _after, _state, evidence, params, history) =>
    proveBackup(evidence, params, history),
});
