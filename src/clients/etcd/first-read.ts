// The first look at a target that was just opened. The first calls load libraries, start shells and shake hands, which takes seconds on a busy machine
// and starts over with every call that is given up: not what a look should find to be somebody who does not answer.

import type { KubeClient } from "../../core/kube/client.ts";
import { silentIn } from "../../core/records/answers.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { EtcdClients } from "./client.ts";

/** Longest that a first call may take, ms. */
const FIRST_CALL_MS = 5000;

export interface FirstRead {
  readonly readState: (signal: AbortSignal) => Promise<ClusterView>;
  readonly clients: Pick<EtcdClients, "of">;
  readonly kube: Pick<KubeClient, "raw"> | null;
  /** Asks the machine of a node for anything; only where nodes have machines. */
  readonly askMachine?: (node: string, timeoutMs: number, signal: AbortSignal) => Promise<unknown>;
}

/** Looks, and gives whoever runs and was silent the time for one answer. After that the connections are made, or there is a reason for it. */
export async function firstRead({ readState: look, clients, kube, askMachine }: FirstRead, signal: AbortSignal): Promise<void> {
  let silent = silentIn(await look(signal));
  if (silent.machines.length > 0 && askMachine !== undefined) {
    await Promise.allSettled(silent.machines.map(async (node) => askMachine(node, FIRST_CALL_MS, signal)));
    // Who runs on them is known only now.
    silent = silentIn(await look(signal));
  }
  await Promise.allSettled([
    ...silent.members.map(async (name) => clients.of(name).status(FIRST_CALL_MS)),
    ...silent.servers.map(async (server) => kube?.raw("/readyz", { server, deadlineMs: FIRST_CALL_MS }, signal)),
  ]);
  signal.throwIfAborted();
}
