// Scans a local target for anything that drills left behind. residue.ts interprets the results.
import { dirname } from "node:path";
import type { EtcdClients } from "../../../clients/etcd/client.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Residue } from "../../../core/target/target.ts";
import { findKeptNamespaces, unreadableResidue } from "../../../operations/etcd/kept-namespaces.ts";
import { findRunKeys } from "../../../operations/etcd/run-keys.ts";
import { findResidueViaReadyServer } from "../../../operations/kube/residue/server.ts";
import type { Supervision } from "../supervision/control-protocol.ts";
import type { TargetFile } from "../target-file.ts";
import { findAsides } from "./data-ops.ts";
import type { LocalPerformer } from "./perform.ts";
import { deriveResidue } from "./residue.ts";

/**
 * Finds everything that Firedrill left behind. Unreachable parts are skipped, since being down is
 * residue in itself.
 */
export async function findResidue(
  where: {
    readonly target: TargetFile;
    readonly control: Pick<Supervision, "status">;
    readonly performer: Pick<LocalPerformer, "readState" | "dataContext">;
    readonly clients: EtcdClients;
    readonly kube: KubeClient | null;
    readonly snapshotDir: string;
  },
  ignoreTags: readonly string[],
  signal: AbortSignal,
): Promise<readonly Residue[]> {
  const { target, control, performer, clients } = where;
  const members = target.members.map(({ name }) => name);
  const [processes, view, { asides, unreadable }, kept] = await Promise.all([
    control.status(signal),
    performer.readState(signal),
    scanMemberFolders(performer.dataContext, members),
    findKeptNamespaces(where.snapshotDir, ignoreTags),
  ]);
  const answering = view.members
    .filter(({ answers, believesLeader }) => answers && believesLeader !== null)
    .map(({ name }) => name)
    // A member that has just restarted keeps a read waiting until it has caught up.
    .toSorted((a, b) => Number(b === view.leader) - Number(a === view.leader));
  const [keys, kube] = await Promise.all([
    findRunKeys(clients, answering, signal),
    findResidueViaReadyServer(where.kube, view, ignoreTags, signal),
  ]);
  return [
    ...deriveResidue({ view, processes, asides, keys, kube, ignoreTags }),
    ...unreadable,
    ...kept,
  ];
}

/** Reports unreadable folders instead of throwing, so that a sweep still repairs the rest. */
async function scanMemberFolders(
  context: LocalPerformer["dataContext"],
  members: readonly string[],
) {
  const asides = [];
  const unreadable: Residue[] = [];
  for (const member of members) {
    try {
      asides.push(...(await findAsides(context, [member])));
    } catch (error) {
      unreadable.push({ ...unreadableResidue(dirname(context.dataDir(member)), error), member });
    }
  }
  return { asides, unreadable };
}
