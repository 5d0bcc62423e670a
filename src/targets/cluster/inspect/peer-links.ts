// Reads the links between etcd's members. Each member's machine dials the others' peer URLs, and
// each member's metrics say which peers it counts as active.

import type { Peer, ReadPeers } from "../../../core/etcd/links.ts";
import type { ReadMetrics } from "../../../core/target/metrics.ts";
import { type NodeMachine, nodePresence } from "../../../nodes/access/node-access.ts";
import { queryNode } from "../../../nodes/access/run-script.ts";
import { readScript } from "../../../system/read-script.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { parseMetrics } from "../../../util/metrics/text.ts";
import { urlHost, urlPort } from "../../../util/net/address.ts";
import type { LocatedMember } from "../context.ts";
import { REACH, REACH_MARGIN_MS } from "./machine-reader.ts";
import { readPeerCertificate } from "./peer-certificate.ts";

const DIAL_PEERS = `reach() (${REACH})${readScript(import.meta.url, "dial-peers.sh")}`;
const ACTIVE_PEERS = "etcd_network_active_peers";

/** By the other member's name. A member that is missing is unknown. */
type Answers = ReadonlyMap<string, boolean>;

export function peerReader(
  members: readonly Pick<LocatedMember, "name" | "machine">[],
  metrics: ReadMetrics,
): ReadPeers {
  return async (peers, dialMs, signal) => {
    const readings = peers.map(async (from) => {
      const member = members.find(({ name }) => name === from.name);
      const machine =
        member?.machine !== undefined && nodePresence(member.machine) === "inside"
          ? member.machine
          : null;
      const [dialled, certificate, active] = await Promise.all([
        machine && orUnknown(dialPeers(machine, peers, dialMs, signal)),
        readPeerCertificate(machine, from.peerUrl, signal),
        member === undefined ? null : orUnknown(readActive(metrics, from, peers, signal)),
      ]);
      signal.throwIfAborted();
      return peers
        .filter((to) => to !== from)
        .map(({ name: to }) => ({
          from: from.name,
          to,
          connects: dialled?.get(to) ?? null,
          isActive: active?.get(to) ?? null,
          ...(certificate !== undefined && { certificate }),
        }));
    });
    return (await Promise.all(readings)).flat();
  };
}

async function dialPeers(
  machine: NodeMachine,
  peers: readonly Peer[],
  dialMs: number,
  signal: AbortSignal,
): Promise<Answers> {
  const dialled = peers.filter(({ peerUrl }) => urlPort(peerUrl) !== undefined);
  const { stdout } = await queryNode(
    machine,
    DIAL_PEERS,
    [
      (dialMs / 1000).toFixed(1),
      ...dialled.flatMap(({ peerUrl }) => [urlHost(peerUrl), String(urlPort(peerUrl))]),
    ],
    { timeoutMs: dialMs + REACH_MARGIN_MS },
    signal,
  );
  const answers = new Map(
    [...stdout.matchAll(/^(\d+) ([01])$/gm)].map(([, position, status]) => [
      dialled[Number(position)]?.name ?? "",
      status === "0",
    ]),
  );
  // A machine that reaches no member, not even its own, isn't on etcd's network. That happens when
  // etcd runs in a container with a network of its own.
  return [...answers.values()].includes(true) ? answers : new Map();
}

async function readActive(
  metrics: ReadMetrics,
  own: Peer,
  peers: readonly Peer[],
  signal: AbortSignal,
): Promise<Answers> {
  const [page] = await metrics("etcd", own.name, signal);
  const { samples } = parseMetrics(page?.text ?? "", (name) => name === ACTIVE_PEERS);
  const series = samples.get(ACTIVE_PEERS) ?? [];
  if (series.length === 0) return new Map();
  // A peer that was never reached has no series.
  const active = new Set(
    series.filter(({ value }) => value > 0).map(({ labels }) => labels.get("Remote")),
  );
  return new Map(
    peers.flatMap(({ name, id }) =>
      id === null ? [] : [[name, active.has(id.replace(/^0+/, ""))] as const],
    ),
  );
}
