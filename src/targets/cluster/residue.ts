// Finds what drills left on a cluster by inspecting every node, without a journal.

import { basename, dirname } from "node:path";
import { FiredrillError, isTransient } from "../../core/errors.ts";
import { staysForPeople } from "../../core/etcd/kept-data.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { Residue, UndoTimerState } from "../../core/target/target.ts";
import { type ClusterView, membersOn } from "../../core/target/view.ts";
import { enteredMachines } from "../../nodes/access/node-access.ts";
import { CONTROL_PLANE_ROLES } from "../../nodes/layouts/processes.ts";
import { findKeptNamespaces } from "../../operations/etcd/kept-namespaces.ts";
import { memberResidue } from "../../operations/etcd/member-residue.ts";
import { ignoreFilter, keysResidue, undoTimersResidue } from "../../operations/etcd/residue.ts";
import { findRunKeys, type RunKeys } from "../../operations/etcd/run-keys.ts";
import { findResidueViaReadyServer } from "../../operations/kube/residue/server.ts";
import { readScript } from "../../system/read-script.ts";
import type { ClusterContext } from "./context.ts";
import {
  type Family,
  type Leftovers,
  type NodeLeftovers,
  REPAIR_ORDER,
} from "./operations/family.ts";
import { claimResidue } from "./precautions/claim.ts";
import type { UndoTimers } from "./undo-timers/undo-timers.ts";

/**
 * Finds all of Firedrill's leftovers. An unreachable machine isn't searched, and counts as residue
 * itself.
 */
export async function findClusterResidue(
  context: ClusterContext,
  families: readonly Family[],
  undoTimers: Pick<UndoTimers, "list">,
  ignoreTags: readonly string[],
  signal: AbortSignal,
): Promise<readonly Residue[]> {
  const reading = context.readState(signal);
  const [view, nodes, armed] = await Promise.all([
    reading,
    findLeftovers(context, families, reading, signal),
    undoTimers.list(signal),
  ]);
  const answering = view.members
    .filter(({ answers, believesLeader }) => answers && believesLeader !== null)
    .map(({ name }) => name);
  const kept = await findKeptNamespaces(context.snapshotDir, ignoreTags);
  const [keys, kube, claims] = await Promise.all([
    findRunKeys(context.clients, answering, signal),
    findResidueViaReadyServer(context.kube, view, ignoreTags, signal),
    context.type === "cluster" ? claimResidue(context, signal) : [],
  ]);
  return [
    ...claims,
    ...collectResidue({
      families,
      view,
      nodes,
      undoTimers: armed,
      keys,
      kube,
      ignoreTags,
      isTeamsCluster: context.type === "cluster",
    }),
    ...kept,
  ];
}

/** Lists the leftovers with their repair operations, in repair order. */
export function collectResidue(seen: {
  readonly families: readonly Family[];
  readonly view: ClusterView;
  readonly nodes: readonly NodeLeftovers[];
  readonly undoTimers: readonly UndoTimerState[];
  readonly keys: readonly RunKeys[] | null;
  readonly kube: readonly Residue[];
  readonly ignoreTags: readonly string[];
  readonly isTeamsCluster?: boolean;
}): readonly Residue[] {
  const { families, view, nodes, undoTimers, keys, kube, ignoreTags } = seen;
  const ignored = ignoreFilter(ignoreTags);
  const found: Leftovers = {
    view,
    nodes,
    isTeamsCluster: seen.isTeamsCluster === true,
    undoTimers,
    ignoreTags,
    ignored,
    memberOn: (node) => membersOn(view, node)[0]?.name ?? node,
    tagsIn: ({ kept }, folder) =>
      kept
        .flatMap((path) => (dirname(path) === folder ? basename(path) : []))
        .filter((tag) => !ignored(tag)),
  };
  const [disks = [], ...later] = REPAIR_ORDER.map((stage) =>
    families.flatMap(({ residue }) => residue?.[stage]?.(found) ?? []),
  );
  const traces = {
    replacedMembers: nodes
      .filter(({ scan }) => !scan.dataAsides.every(staysForPeople))
      .map(({ node }) => found.memberOn(node)),
    hasFiller: keys?.some((run) => run.hasFiller) === true,
  };
  return [
    ...disks,
    ...undoTimersResidue(undoTimers, ignoreTags),
    ...later.flat(),
    ...memberResidue(view, seen.isTeamsCluster ? traces : undefined),
    ...keysResidue(keys, ignoreTags),
    ...kube,
  ];
}

/** The arguments are folders. */
const LIST_KEPT = readScript(import.meta.url, "list-kept.sh");

/** Searches every reachable node. */
export async function findLeftovers(
  context: Pick<ClusterContext, "layout" | "machines" | "scan">,
  families: readonly Family[],
  view: Promise<Pick<ClusterView, "machines">>,
  signal: AbortSignal,
): Promise<readonly NodeLeftovers[]> {
  const script = `${context.layout.shell.edited}${LIST_KEPT}`;
  const folders = families.flatMap((family) => family.folders ?? []);
  const found = await Promise.all(
    enteredMachines(context.machines).map(async (machine): Promise<NodeLeftovers | null> => {
      const search = () =>
        Promise.all([
          context.scan(machine, signal),
          machine.access.script(script, folders, {}, signal),
        ]);
      try {
        const [scan, { stdout }] = await search().catch(async (error: unknown) => {
          // Only a machine that is down counts as residue, so skipping one that is up would hide its faults.
          const isUp = (await view).machines?.some(
            ({ name, power }) => name === machine.name && power === "running",
          );
          if (isUp !== true || !isTransient(error)) throw error;
          return await retryRead(search, signal);
        });
        const of = (kind: string): readonly string[] =>
          stdout
            .split("\n")
            .flatMap((line) => (line.startsWith(`${kind} `) ? [line.slice(2)] : []));
        const edited = CONTROL_PLANE_ROLES.filter((role) => of("o").includes(role));
        return { node: machine.name, via: machine.access.via, scan, edited, kept: of("k") };
      } catch (error) {
        signal.throwIfAborted();
        if (
          error instanceof FiredrillError &&
          (error.code === "TARGET_UNREACHABLE" || error.code === "NODE_REPLACED")
        )
          return null;
        throw error;
      }
    }),
  );
  return found.filter((each) => each !== null);
}
