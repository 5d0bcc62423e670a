// Builds the table that maps every operation to its handler on a cluster, from one group of
// handlers (a `Family`) per topic. The runner and the guardian, the process that undoes faults if
// the runner dies, both use this table, so they behave identically.

import type { Op } from "../../../core/operations/index.ts";
import type { Need } from "../../../core/target/need.ts";
import { checkOpNeeds } from "../../../operations/op-table.ts";
import type { ClusterContext } from "../context.ts";
import { certificateFamily } from "./certificates/index.ts";
import { dataFamily } from "./data/index.ts";
import { dependencyFamily } from "./dependencies/index.ts";
import { diskFamily } from "./disks/index.ts";
import type { ClusterEntry, Family, NodeWork, Perform } from "./family.ts";
import { handOverFamily } from "./hand-over/index.ts";
import { networkFamily } from "./network/index.ts";
import { siteFamily } from "./network/site-cut.ts";
import { nodeCommandFamily } from "./node-commands/index.ts";
import { nodeFamily } from "./nodes/index.ts";
import { powerFamily } from "./power/index.ts";
import { processFamily } from "./processes/index.ts";
import { routeFamily } from "./routes/index.ts";
import { sharedOperations } from "./shared.ts";
import { snapshotFamily } from "./snapshots/index.ts";
import { upgradeFamily } from "./upgrade/index.ts";

export interface ClusterOperations {
  readonly families: readonly Family[];
  readonly perform: Perform;
  readonly describe: (op: Op) => string;
  readonly needs: (ops: readonly Op[], signal: AbortSignal) => Promise<readonly Need[]>;
  readonly undoTimer: (op: Op) => NodeWork | null;
  /** Defines the shell functions of all families, for an undo timer's script. */
  readonly shell: string;
}

export function clusterOperations(context: ClusterContext): ClusterOperations {
  const perform: Perform = async (op, signal) => {
    signal.throwIfAborted();
    return findEntry(op).perform(op, signal);
  };
  const families: Family[] = [];
  const register = <F extends Family>(family: F): F["operations"] => {
    families.push(family);
    return family.operations;
  };
  // An operation that no family has is a type error here.
  const table: Family<Op["op"]>["operations"] = {
    ...register(processFamily(context)),
    ...register(networkFamily(context)),
    ...register(dependencyFamily(context)),
    ...register(diskFamily(context)),
    ...register(siteFamily(context)),
    ...register(routeFamily(context)),
    ...register(powerFamily(context)),
    ...register(nodeFamily(context)),
    ...register(nodeCommandFamily(context)),
    ...register(certificateFamily(context)),
    ...register(dataFamily(context)),
    ...register(handOverFamily(context, perform)),
    ...register(snapshotFamily(context)),
    ...register(upgradeFamily(context, perform)),
    ...sharedOperations(context, perform),
  };
  // The table's type guarantees that each entry accepts the operation it is keyed by.
  const findEntry = ({ op }: Op) => table[op] as ClusterEntry<Op>;
  return {
    families,
    perform,
    describe: (op) => findEntry(op).describe(op),
    needs: (ops, signal) => checkOpNeeds(table, ops, signal),
    undoTimer: (op) => findEntry(op).undoTimer(op),
    shell: families.flatMap(({ shell }) => shell ?? []).join("\n"),
  };
}
