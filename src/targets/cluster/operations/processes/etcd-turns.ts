// Starts etcd members one at a time. Since 1.24 kubeadm has each compare its data with its peers'
// before serving (--experimental-initial-corrupt-check, or the InitialCorruptCheck feature gate
// from 1.34). A peer doing the same listens but doesn't reply, costing one request timeout each:
// three at once took 14 s, in turn 4 s.

import type { EtcdClients } from "../../../../clients/etcd/client.ts";
import { readPage } from "../../../../clients/etcd/metrics.ts";
import type { ExpectedMember } from "../../../../clients/etcd/view.ts";
import { monoMs } from "../../../../util/clock.ts";
import { relayedUrl } from "../../../../util/net/relayed.ts";
import { waitWhile } from "../../../../util/poll.ts";
import { serialQueue } from "../../../../util/serial.ts";

/**
 * A process serves its peers about half a second after it starts. One with corrupt data never does,
 * hence the limit.
 */
const SERVES_WITHIN_MS = 5_000;
const ASK_MS = 500;
const ASK_EVERY_MS = 100;

type Member = Pick<ExpectedMember, "name" | "peerUrl">;

/** Runs member starts in sequence, each once the previous member serves its peers. */
export type EtcdTurns = <T>(
  member: Member,
  start: () => Promise<T>,
  signal: AbortSignal,
) => Promise<T>;

export function etcdTurns(serves: (member: Member) => Promise<boolean>): EtcdTurns {
  const inTurn = serialQueue();
  let before: { readonly member: Member; readonly untilMs: number } | null = null;
  return (member, start, signal) =>
    inTurn(async () => {
      const previous = before;
      if (previous !== null && previous.member.name !== member.name)
        await waitWhile(
          async () => monoMs() < previous.untilMs && !(await serves(previous.member)),
          {
            everyMs: ASK_EVERY_MS,
            signal,
          },
        );
      try {
        return await start();
      } finally {
        before = { member, untilMs: monoMs() + SERVES_WITHIN_MS };
      }
    });
}

/** Whether a member answers its peers, which it does before it answers clients. */
export async function servesPeers(
  member: Member,
  { connection }: Pick<EtcdClients, "connection">,
): Promise<boolean> {
  const http = { url: relayedUrl(member.peerUrl, connection.relayed), tls: connection.tls };
  return readPage(member.name, "/version", http, ASK_MS).then(
    () => true,
    () => false,
  );
}
