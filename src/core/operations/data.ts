// The data folders of etcd members. Every operation that an undo may hold is idempotent.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { member, operation, tag } from "./define.ts";

export const dataOperations = [
  operation("data.setAside", {
    role: "fault",
    data: { member, tag },
    permissions: null,
    part: "etcd-data",
    batch: () => "all",
    fault: (op) => ({ harm: "destroyed", names: [op.member], etcd: true }),
  }),
  operation("data.copyAside", {
    role: "change",
    data: { member, tag },
    permissions: null,
    part: null,
  }),
  operation("data.bringBack", {
    role: "undo",
    data: { member, tag },
    permissions: null,
    batch: () => "all",
    rewindsEtcd: true,
    needsRestart: true,
    undone: {
      place: "etcd",
      problems: (op, { residue }) =>
        residue.some(
          ({ kind, tag, member }) =>
            member === op.member &&
            (kind === "unreadable" || (kind === "data-aside" && tag === op.tag)),
        )
          ? [say`the original data of ${op.member} has not been restored`]
          : [],
    },
  }),
  operation("data.discardAside", {
    role: "change",
    data: { member, tag },
    permissions: null,
    part: null,
    batch: () => "all",
  }),
  /** Renames the data and keys that are aside, so that no undo finds them. The member may run. */
  operation("data.keep", {
    role: "change",
    data: { member, tag },
    permissions: null,
    part: null,
    batch: () => "all",
    keepsOldData: true,
  }),
  /**
   * Reverses `data.keep`. With `keepsRestored`, it first sets the data in use aside for good, which
   * `data.bringBack` would delete.
   */
  operation("data.release", {
    role: "change",
    data: { member, tag, keepsRestored: z.boolean() },
    permissions: null,
    part: null,
    batch: () => "all",
  }),
  operation("data.flip", {
    role: "fault",
    data: { member, marker: z.string().min(16) },
    permissions: null,
    part: "etcd-data",
    fault: null,
  }),
  operation("data.restore", {
    role: "change",
    data: {
      member,
      members: z.array(member),
      snapshot: z.string(),
      token: z.string(),
      /** Added to the revision so that watch caches notice; 0 restores without a bump. */
      bumpRevision: z.number().int().min(0),
      markCompacted: z.boolean(),
    },
    permissions: null,
    part: "backup",
    batch: () => "all",
    snapshot: "restored",
  }),
] as const;

/** A restore by the distribution's own procedure. */
export const resetOperations = [
  /** Restores on this member, which makes it a cluster of one. The member stays down. */
  operation("data.reset", {
    role: "change",
    data: { member, snapshot: z.string() },
    permissions: null,
    part: "backup",
    snapshot: "restored",
  }),
  /** Starts a member that is held down, and waits until it votes in the cluster of `first`. */
  operation("data.rejoin", {
    role: "change",
    data: { member, first: member },
    permissions: null,
    part: "etcd-membership",
    procedure: true,
  }),
] as const;
