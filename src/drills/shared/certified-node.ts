// A control plane node whose certificates are changed, and what has to be restarted for it there.

import { z } from "zod";
import type { ReadContext } from "../../core/drill.ts";
import { errorOf } from "../../core/errors.ts";
import type { MachineReader } from "../../core/target/target.ts";
import { type ClusterView, leadsOn, membersOn } from "../../core/target/view.ts";
import { some } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { componentsOf, runs, serversWithout, stoppedWithMembers } from "./component-view.ts";
import { isUp } from "./pick.ts";
import { namesOf } from "./processes.ts";
import { sample } from "./sample.ts";

const DAY_MS = 86_400_000;

export type RenewalState = {
  readonly node: string;
  readonly tag: string;
  /** Its etcd member, when that is up. */
  readonly etcd: string | null;
  readonly hadLeader: boolean;
  /** Its API server, when that is up; the list makes "none" easy. */
  readonly servers: readonly string[];
  /** Which of these were ready: only for these can be waited. */
  readonly ready: readonly string[];
  /** Its controller manager and scheduler, when they are up. */
  readonly controllers: readonly string[];
  /** What restarts with its etcd member. Absent: nothing. */
  readonly along?: readonly string[];
  /** API servers that are without etcd while this member restarts. */
  readonly withoutEtcd: readonly string[];
  /** What its servers presented before. */
  readonly served: readonly { readonly name: string; readonly serial: string }[];
  readonly certificates: readonly {
    readonly name: string;
    readonly notAfter: string;
    readonly daysLeft: number;
    readonly authority: boolean;
  }[];
  /** Whether the kubelet sees to its own certificates. */
  readonly rotation: string;
};

/** The machines of a target. Throws where Firedrill does not get to them. */
export function machinesOf({ target }: ReadContext): MachineReader {
  if (target.machines !== null) return target.machines;
  throw errorOf(
    "TARGET_LACKS_CAPABILITY",
    say`the target "${target.name}" has no machines that Firedrill can reach`,
    say`use a kind target: --target kind`,
  );
}

/** The parameter that `chooseControlPlane` takes. */
export function controlPlaneNode(): z.ZodDefault<z.ZodString> {
  return z
    .string()
    .min(1)
    .default("one")
    .describe("Which control plane node: one (any, but the one where etcd's leader is only when there is no other), or a name.");
}

/** Looks at one control plane node and its certificates. */
export async function chooseControlPlane(context: ReadContext, wanted: string): Promise<RenewalState> {
  const { target, signal, tag } = context;
  const machines = machinesOf(context);
  const view = await target.readState(signal);
  const node = pick(view, wanted, context.random);
  const found = await machines.certificates(node, signal);
  const { constants } = await target.facts(signal);
  // An etcd that was set up beside kubeadm has certificates of its own, which are not renewed.
  const etcd = found.some(({ name }) => name === "etcd-server") ? (membersOn(view, node).find(isUp)?.name ?? null) : null;
  const servers = componentsOf(view, "apiserver").filter((server) => server.name === `apiserver-${node}` && runs(server));
  const controllers = [...componentsOf(view, "controller-manager"), ...componentsOf(view, "scheduler")].filter(
    (component) => component.name === `${component.role}-${node}` && runs(component),
  );
  if (etcd === null && servers.length === 0) {
    throw errorOf(
      "NOTHING_PICKED",
      say`neither etcd nor an API server runs on "${node}": nothing would present what is renewed`,
      say`name a node whose control plane is up`,
    );
  }
  const restarted = new Set([...(etcd === null ? [] : ["etcd-server", "etcd-peer"]), ...(servers.length === 0 ? [] : ["apiserver"])]);
  const now = wallNow().getTime();
  const along = stoppedWithMembers(view, etcd === null ? [] : [etcd]);
  return {
    ...(along.length > 0 && { along }),
    node,
    tag,
    etcd,
    hadLeader: view.leader !== null,
    servers: namesOf(servers),
    ready: namesOf(servers.filter((server) => server.ready === true)),
    controllers: namesOf(controllers),
    withoutEtcd: etcd === null ? [] : serversWithout(view, [etcd]),
    served: found.flatMap(({ name, servedSerial }) =>
      restarted.has(name) && servedSerial !== null ? [{ name, serial: servedSerial }] : [],
    ),
    certificates: found.map(({ name, notAfter, authority }) => ({
      name,
      notAfter,
      daysLeft: Math.floor((Date.parse(notAfter) - now) / DAY_MS),
      authority,
    })),
    rotation: constants["kubelet client certificate rotation"] ?? "unknown",
  };
}

function pick(view: ClusterView, wanted: string, random: () => number): string {
  const all = (view.machines ?? []).filter(({ controlPlane }) => controlPlane);
  const up = all.filter(({ power }) => power === "running").map(({ name }) => name);
  const followers = up.filter((name) => !leadsOn(view, name));
  const [node] = wanted === "one" ? sample(followers.length > 0 ? followers : up, 1, random) : up.filter((name) => name === wanted);
  if (node !== undefined) return node;
  const names = some(up, 5) || say`none runs`;
  throw errorOf("NOTHING_PICKED", say`"${wanted}" fits no control plane node that runs`, say`use one, or a name: ${names}`);
}
