// Damaged members. The product's own `salvage` decides; this stands in for its shell functions.
import type { OpOf } from "../../../src/core/operations/index.ts";
import { salvage } from "../../../src/targets/cluster/operations/hand-over/salvage.ts";
import type { Json } from "../../../src/util/json.ts";
import { holdsWithin } from "../../../src/util/poll.ts";
import { cloneData, member } from "../../support/fake-cluster.ts";
import { processesOn } from "../../support/fake-machines.ts";
import type { Cluster } from "./cluster.ts";
import { viewEtcd } from "./etcd.ts";
import type { Performing } from "./operations.ts";

const ELECTIONS_MS = 20_000;

function printMembers({ etcd }: Cluster, name: string): string {
  return JSON.stringify([...(member(etcd, name).data?.list ?? [])]);
}

export function markData(op: OpOf<"data.mark">, { cluster }: Performing): Json {
  const memberId = member(cluster.etcd, op.member).data?.memberId ?? "";
  cluster.state.marks.set(op.member, {
    memberId,
    members: printMembers(cluster, op.member),
    copy: null,
  });
  if (op.snapshot !== undefined)
    cluster.state.placedSnapshot = cluster.etcd.files.get(op.snapshot) ?? null;
  return {};
}

export function damageData(op: OpOf<"data.damage">, { cluster }: Performing): Json {
  const victim = member(cluster.etcd, op.member);
  const mark = cluster.state.marks.get(op.member);
  if (mark === undefined || victim.running)
    throw new Error(`${op.member} is unmarked, or still runs`);
  [mark.copy, victim.data] = [victim.data, null];
  return {};
}

export function salvageData(op: OpOf<"data.salvage">, performing: Performing): Promise<Json> {
  const { cluster, signal, perform } = performing;
  return salvage(op, {
    perform,
    call: (name, shellFunction) => callOnMember(performing, name, shellFunction),
    readUntil: async (isWanted) => {
      await holdsWithin(ELECTIONS_MS, () => isWanted(viewEtcd(cluster)), signal);
      return viewEtcd(cluster);
    },
  });
}

function inspectData({ etcd, state }: Cluster, name: string): string[] {
  const [mark, { data }] = [state.marks.get(name), member(etcd, name)];
  if (mark === undefined) return ["unmarked"];
  const flags = [
    ...(mark.copy === null ? [] : ["copied"]),
    ...(state.forced.has(name) ? ["edited", "forced"] : []),
  ];
  if (data === null) return ["damaged", ...flags];
  return [data.memberId === mark.memberId ? "original" : "new", ...flags];
}

async function callOnMember(
  { cluster, perform }: Performing,
  name: string,
  shellFunction: string,
): Promise<string> {
  const { etcd, state } = cluster;
  const mark = state.marks.get(name);
  switch (shellFunction) {
    case "inspect_data":
      return inspectData(cluster, name).join("\n");
    case "compare_members":
      return printMembers(cluster, name) === mark?.members ? "same" : "";
    case "put_copy_back":
      if (mark?.copy != null) member(etcd, name).data = cloneData(mark.copy);
      return "";
    case "return_missing_manifests":
      for (const [process, { running }] of processesOn({ ...cluster, cluster: etcd }, name))
        if (!running)
          await perform(
            process === name
              ? { op: "member.start", member: name }
              : { op: "component.start", component: process },
          );
      return "";
    case "discard_copy":
    case "retire_copy":
      state.marks.delete(name);
      return "";
    case "hold_missing_etcd":
    case "clear_damage":
      return "";
    default:
      throw new Error(`the model has no shell function ${shellFunction}`);
  }
}
