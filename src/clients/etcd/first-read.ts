// Warms up a newly opened target. First calls load libraries, start shells and do handshakes, which
// takes seconds on a busy machine and restarts whenever a call is abandoned. A state read must not
// mistake that for an outage.

import type { KubeClient } from "../../core/kube/client.ts";
import { findUnresponsive } from "../../core/records/unresponsive.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { EtcdClients } from "./client.ts";

/** Timeout of a first call, ms. */
const FIRST_CALL_MS = 5000;

export interface FirstRead {
  readonly readState: (signal: AbortSignal) => Promise<ClusterView>;
  readonly clients: Pick<EtcdClients, "of">;
  readonly kube: Pick<KubeClient, "raw"> | null;
  /** Sends any request to a node's machine. Absent if nodes have no machines. */
  readonly askMachine?: (node: string, timeoutMs: number, signal: AbortSignal) => Promise<unknown>;
}

/**
 * Reads the state, then gives each running but unresponsive process time to answer once. A
 * connection that fails after this has a real problem.
 */
export async function firstRead(
  { readState, clients, kube, askMachine }: FirstRead,
  signal: AbortSignal,
): Promise<void> {
  let silent = findUnresponsive(await readState(signal));
  if (silent.machines.length > 0 && askMachine !== undefined) {
    await Promise.allSettled(
      silent.machines.map(async (node) => askMachine(node, FIRST_CALL_MS, signal)),
    );
    // Only now do we know which processes run on them.
    silent = findUnresponsive(await readState(signal));
  }
  await Promise.allSettled([
    ...silent.members.map(async (name) => clients.of(name).status(FIRST_CALL_MS)),
    ...silent.servers.map(async (server) =>
      kube?.raw("/readyz", { server, deadlineMs: FIRST_CALL_MS }, signal),
    ),
  ]);
  signal.throwIfAborted();
}
