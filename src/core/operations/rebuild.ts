// Operations that rebuild a cluster from its backup, on new and sealed nodes.
import { z } from "zod";
import { snapshotPermissions, snapshotSource } from "./backups.ts";
import { operation, tag } from "./define.ts";

const levels = {
  tag,
  /** Workloads, kinds and levels whose problems are accepted. */
  ignore: z.array(z.string()),
  timeoutMs: z.number().positive(),
};

export const rebuildOperations = [
  /**
   * Rehearses the backup. If it and its kit are good, seals three empty nodes and puts both on
   * them.
   */
  operation("rebuild.prepare", {
    role: "offline",
    data: {
      ...snapshotSource,
      kit: z.string().min(1),
      /**
       * A runbook may use any file of the kit. Otherwise the nodes get only those that the
       * cluster's flags name.
       */
      wholeKit: z.boolean(),
      nodeImage: z.string().min(1).optional(),
      /** The only address outside that the nodes may reach. */
      mirror: z.string().min(1).optional(),
      /** Image archives on the runner's machine. */
      images: z.array(z.string()),
      timeoutMs: z.number().positive(),
    },
    permissions: snapshotPermissions,
    part: "backup",
  }),
  /** Builds the cluster by Firedrill's own procedure, and checks each level. */
  operation("rebuild.build", { role: "offline", data: levels, permissions: null }),
  /** Checks each level of a cluster that a runbook has built. */
  operation("rebuild.check", { role: "offline", data: levels, permissions: null }),
  /**
   * Deletes the copy, keys first. Only the process that built it honours `keep`, so a dead runner's
   * copy is always deleted.
   */
  operation("rebuild.discard", {
    role: "offline",
    data: { tag, keep: z.boolean() },
    permissions: null,
    withRunner: true,
  }),
] as const;
