// Finds what a repair has left working, but set to break at the next restart, upgrade or join.

import {
  type Durability,
  durabilityFromSettings,
  TEMPORARY_FOLDER,
} from "../../../core/etcd/durability.ts";
import { describeSplit } from "../../../core/etcd/voters.ts";
import { recordField } from "../../../core/records/recorded.ts";
import type { WeakSpot } from "../../../core/records/weak-spot.ts";
import { findMember, type MemberView } from "../../../core/target/view.ts";
import type { FoundEtcd } from "../../../nodes/layouts/layout.ts";
import { type Message, say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { isLocalHost, urlHost } from "../../../util/net/address.ts";
import type { ClusterContext, ClusterMember } from "../context.ts";
import { refreshMember } from "../repaired-members.ts";

type Context = Pick<ClusterContext, "layout" | "members" | "kube" | "readState">;

export async function findWeakSpots(
  context: Context,
  signal: AbortSignal,
): Promise<readonly WeakSpot[]> {
  const view = await context.readState(signal);
  // What doesn't work is broken rather than fragile.
  if (describeSplit(view) !== null) return [];
  const serving = context.members.filter(
    ({ name }) => findMember(view, name)?.believesLeader != null,
  );
  const own = await Promise.all(
    serving.map(async (member) => [
      ...checkSettings(member, await refreshMember(member, context, signal)),
      ...checkPeerUrl(member, findMember(view, member.name)),
    ]),
  );
  return [...own.flat(), ...(await checkKubeadm(serving, context, signal))];
}

export async function readDurability(
  context: Context,
  name: string,
  signal: AbortSignal,
): Promise<Durability | null> {
  const member = findMember(context, name);
  const found = member === undefined ? null : await refreshMember(member, context, signal);
  // A config file that can't be parsed yields no settings at all.
  if (found === null || found.settings.size === 0) return null;
  return durabilityFromSettings(found.settings, found.isEphemeral);
}

export function describeEphemeral({ name, dataDir }: ClusterMember): Message {
  return say`etcd member ${name} keeps its data in ${dataDir}, outside any hostPath volume, so it can't see data restored on the machine, and loses everything when its pod restarts. Take a snapshot, then mount the folder in etcd.yaml`;
}

function spot(kind: WeakSpot["kind"], severity: WeakSpot["severity"], what: Message): WeakSpot {
  return { kind, severity, ...recordField("what", what) };
}

function* checkSettings(member: ClusterMember, found: FoundEtcd | null): Iterable<WeakSpot> {
  const { name, dataDir, machine } = member;
  if (found === null) {
    yield spot("unchecked", "low", say`could not check etcd's settings on ${machine.name}`);
    return;
  }
  if (found.isEphemeral) yield spot("data-ephemeral", "high", describeEphemeral(member));
  else if (TEMPORARY_FOLDER.test(dataDir))
    yield spot(
      "data-temporary",
      "high",
      say`etcd member ${name} keeps its data in ${dataDir}, which a reboot or a clean-up may empty. Move the data to a permanent folder`,
    );
  if (/^(true|1)$/i.test(found.settings.get("force-new-cluster") ?? ""))
    yield spot(
      "forced",
      "high",
      say`etcd member ${name} still has --force-new-cluster, so every restart removes all other members. Remove the flag`,
    );
  for (const file of found.otherManifests ?? [])
    yield spot(
      "second-manifest",
      "high",
      say`${file} on ${machine.name} also defines the etcd pod, so the kubelet may start it in place of etcd.yaml. Move the extra file out of that folder`,
    );
}

function* checkPeerUrl(
  { name, peerUrl }: ClusterMember,
  seen: MemberView | undefined,
): Iterable<WeakSpot> {
  if (seen?.id == null) return;
  const listed = seen.listedPeerUrl ?? seen.peerUrl;
  if (listed === peerUrl) return;
  const advice = `etcdctl member update ${seen.id} --peer-urls=${peerUrl}`;
  yield isLocalHost(urlHost(listed))
    ? spot(
        "peer-url",
        "medium",
        say`etcd member ${name} has the peer URL ${listed}, so no second member can join. Run "${advice}", and give restores the machine's address in --initial-advertise-peer-urls`,
      )
    : spot(
        "peer-url",
        "low",
        say`etcd lists member ${name} under ${listed}, but its settings say ${peerUrl}, so tools that look for it by peer URL won't find it. Change the settings, or run "${advice}"`,
      );
}

/** kubeadm writes etcd's manifest from its ConfigMap at an upgrade. */
async function checkKubeadm(
  members: readonly ClusterMember[],
  context: Context,
  signal: AbortSignal,
): Promise<readonly WeakSpot[]> {
  const { kube, layout } = context;
  const pods = members.filter(
    ({ service, isEphemeral }) => layout.etcd.isStacked(service) && !isEphemeral,
  );
  const { readConfiguredFolder } = layout.etcd;
  if (readConfiguredFolder === undefined || kube === null || pods.length === 0) return [];
  const configured = await orUnknown(readConfiguredFolder(kube, signal));
  if (configured === undefined) return [];
  const moved = pods.filter(({ dataDir }) => dataDir !== (configured ?? layout.etcd.usual.dataDir));
  return [...Map.groupBy(moved, ({ dataDir }) => dataDir)].map(([folder, same]) => {
    const names = same.map(({ machine }) => machine.name).join(", ");
    return configured === null
      ? spot(
          "unchecked",
          "low",
          say`could not check whether kubeadm's next upgrade keeps etcd's data folder ${folder}. Compare it with etcd.local.dataDir in the ConfigMap kubeadm-config`,
        )
      : spot(
          "upgrade-reverts",
          "high",
          say`etcd's data is in ${folder} on ${names}, but kubeadm's next upgrade would start etcd from ${configured}. Move the data there, or set etcd.local.dataDir in the ConfigMap kubeadm-config`,
        );
  });
}
