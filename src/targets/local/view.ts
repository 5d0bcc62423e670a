// Current etcd state of a local target: processes and links from the supervisor, the rest from the members.

import type { EtcdClients } from "../../clients/etcd/client.ts";
import { askMember, askStrays, combine, type Said } from "../../clients/etcd/view.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { SupervisorStatus } from "./supervision/control-protocol.ts";
import { clientUrl, peerUrl, type TargetFile } from "./target-file.ts";

/** Reads the etcd part of a view, querying all members concurrently. A member that is down, paused or unresponsive is reported, never an error. */
export async function contextFor(target: TargetFile, processes: SupervisorStatus, clients: EtcdClients): Promise<ClusterView> {
  const answers = new Map<string, Said>();
  await Promise.all(
    processes.members.map(async (process) => {
      const said = process.running && !process.paused ? await askMember(clients, process.name) : undefined;
      if (said !== undefined) answers.set(process.name, said);
    }),
  );
  const members = target.members.map((member) => ({ name: member.name, clientUrl: clientUrl(member), peerUrl: peerUrl(member) }));
  const strayAnswers = await askStrays(clients, combine(members, processes.members, answers));
  return { ...combine(members, processes.members, answers, strayAnswers), links: processes.links, kube: null };
}
