// `firedrill target inspect` reports everything known about a cluster before it is drilled.
// Read-only.

import { readDistribution } from "../../clients/kube/distribution.ts";
import { errorLine, FiredrillError } from "../../core/errors.ts";
import {
  CAPABILITIES,
  type Capability,
  type Target,
  type TargetFacts,
} from "../../core/target/target.ts";
import type { OpenRequest, TargetHost } from "../../core/target/target-type.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { NodeMachine } from "../../nodes/access/node-access.ts";
import { unsupportedReason } from "../../nodes/access/pod/refusals.ts";
import type { Layout } from "../../nodes/layouts/layout.ts";
import { messageText } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { pollAtLeastOnce } from "../../util/poll.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { chooseProfile } from "./choose.ts";
import { detectLayout } from "./layout.ts";
import { allMemories, clusterDir } from "./memory.ts";
import { openFromRead } from "./open.ts";
import type { Profile } from "./profile.ts";
import { type FirstRead, readProfileState } from "./read-state.ts";
import { effectiveRules } from "./rules.ts";

const WORKERS_ONLY = "pods reach workers only; etcd and the control plane need SSH";
const ON_WORKERS: ReadonlySet<Capability> = new Set([
  "kubelet",
  "container",
  "nodeCommand",
  "nodeNetwork",
  "nodeReboot",
]);
const MAX_READS = 5;
const RETRY_MS = 1000;

export interface InspectedCapability {
  readonly capability: Capability;
  readonly can: string;
  readonly has: boolean;
  /** The reason that it is available or not. */
  readonly why: string;
  /** The action that enables it; null if it is available or nothing would help. */
  readonly todo: string | null;
}

export interface Inspection {
  readonly target: string;
  readonly environment: string;
  /** Explains which alias of this cluster makes its rules stricter, if any. */
  readonly inheritedRules?: string;
  readonly file: string | null;
  /** Whether it is the cluster that was added; null if no identity was recorded. */
  readonly identity: Target["identity"];
  readonly layout: string;
  /** The client-facing URL and a description of it. */
  readonly front: { readonly url: string; readonly what: string } | null;
  readonly machines: readonly {
    readonly name: string;
    readonly role: "control plane" | "worker" | "etcd";
    readonly address: string;
    readonly host: string;
    readonly problem: string | null;
  }[];
  /** If nodes are reached by pod, the ones that can't be, grouped by reason. */
  readonly withoutPod?: readonly { readonly nodes: readonly string[]; readonly why: string }[];
  readonly view: ClusterView | null;
  readonly facts: TargetFacts | null;
  readonly capabilities: readonly InspectedCapability[];
  /** The reason that the cluster can't be opened; null if it was. */
  readonly problem: string | null;
}

/** Inspects the cluster. It throws only for a wrong name or an invalid file. */
export async function inspectProfile(
  host: TargetHost,
  request: OpenRequest,
  signal: AbortSignal,
): Promise<Inspection> {
  const chosen = chooseProfile(host, request);
  const { name, profile, file } = chosen;
  const firstRead = await readProfileState(chosen, signal);
  const machines = firstRead.machines.map(({ machine, host: given, problem }) => ({
    name: machine.name,
    role: machineRole(machine),
    address: machine.address,
    host: given,
    problem: problem === null ? null : messageText(problem.why),
  }));
  const { environment, inherited } = effectiveRules(
    chosen,
    firstRead.api?.uid ?? null,
    allMemories(host.home),
    host.env,
  );
  const common = {
    target: `cluster:${name}`,
    environment,
    ...(inherited !== undefined && { inheritedRules: messageText(inherited) }),
    file,
    machines,
    ...(profile.nodes !== undefined && { withoutPod: withoutPod(firstRead) }),
  };
  await using opening = resourceStack();
  try {
    const asked = { ...request, inAnyState: true, onPrompt: async () => "" };
    const target = opening.use(
      await openFromRead(host, { chosen, firstRead, request: asked }, signal),
    );
    const [view, facts] = [await settledView(target, signal), await target.facts(signal)];
    const distribution =
      target.kube === null ? null : await orUnknown(readDistribution(target.kube, signal));
    return {
      ...common,
      identity:
        target.identity === null
          ? null
          : { ok: target.identity.ok, detail: target.identity.detail },
      layout: describeLayout(distribution?.name ?? null, view),
      front:
        firstRead.front === null
          ? null
          : { url: firstRead.front, what: describeFront(firstRead.front, view) },
      view,
      facts,
      capabilities: inspectCapabilities(target, {
        profile,
        limit:
          distribution === null || distribution.limit === null
            ? null
            : messageText(distribution.limit),
        ruledOut: detectLayout(firstRead.api, clusterDir(host.home, chosen.key)).lacks,
        reached: machines.filter(({ problem }) => problem === null).length,
      }),
      problem: firstRead.apiProblem === null ? null : describeError(firstRead.apiProblem),
    };
  } catch (error) {
    signal.throwIfAborted();
    const front = firstRead.front === null ? null : { url: firstRead.front, what: "not checked" };
    return {
      ...common,
      identity: null,
      layout: "unknown",
      front,
      view: null,
      facts: null,
      capabilities: [],
      problem: describeError(error),
    };
  }
}

function withoutPod({ api }: FirstRead): NonNullable<Inspection["withoutPod"]> {
  const reasons = Map.groupBy(api?.nodes ?? [], ({ controlPlane, object }) =>
    controlPlane ? WORKERS_ONLY : messageText((object && unsupportedReason(object)) ?? ""),
  );
  return [...reasons].flatMap(([why, nodes]) =>
    why === "" ? [] : [{ why, nodes: nodes.map(({ name }) => name) }],
  );
}

/** Retries, because a process that doesn't respond at first may only be slow. */
async function settledView(
  target: Pick<Target, "readState">,
  signal: AbortSignal,
): Promise<ClusterView> {
  let reads = 0;
  return pollAtLeastOnce(
    async () => {
      reads += 1;
      const view = await target.readState(signal);
      const isHealthy =
        view.members.every(({ answers }) => answers) &&
        (view.kube?.components ?? []).every(({ ready }) => ready !== false);
      return isHealthy || reads === MAX_READS ? view : undefined;
    },
    { everyMs: RETRY_MS, signal },
  );
}

function describeError(error: unknown): string {
  const advice =
    error instanceof FiredrillError && error.hint !== undefined ? `; ${error.hint}` : "";
  return `${errorLine(error)}${advice}`;
}

function machineRole({ controlPlane, isNode }: NodeMachine): "control plane" | "worker" | "etcd" {
  if (controlPlane) return "control plane";
  return isNode ? "worker" : "etcd";
}

function describeLayout(distribution: string | null, { members, kube }: ClusterView): string {
  const servers = (kube?.components ?? [])
    .filter(({ role }) => role === "apiserver")
    .map(({ name }) => name.replace(/^apiserver-/, ""));
  const on = new Set(servers);
  const stacked = members.filter(({ name }) => on.has(name)).length;
  const place =
    stacked === members.length ? "etcd on the control plane nodes" : "etcd on machines of its own";
  const etcd = members.length === 0 ? "etcd out of reach" : place;
  return distribution === null ? etcd : `${distribution}, ${etcd}`;
}

/** Describes whether clients use an address that survives the loss of an API server. */
export function describeFront(front: string, { kube }: Pick<ClusterView, "kube">): string {
  const host = new URL(front).hostname;
  const server = (kube?.components ?? []).find(
    ({ url }) => url !== null && new URL(url).hostname === host,
  );
  return server === undefined
    ? "a load balancer, or another address in front of the API servers"
    : `no load balancer: it is ${server.name} itself, so clients lose the API if that server fails`;
}

interface AccessContext {
  readonly profile: Profile;
  /** The reason that nodes of this kind of cluster can't be drilled. */
  readonly limit: string | null;
  /** Capabilities that the distribution never offers. */
  readonly ruledOut?: Layout["lacks"];
  /** Number of machines that responded. */
  readonly reached: number;
}

/** Lists every capability with its reason. No side effects. */
export function inspectCapabilities(
  { capabilities, lacks }: Pick<Target, "capabilities" | "lacks">,
  way: AccessContext,
): readonly InspectedCapability[] {
  return (Object.keys(CAPABILITIES) as readonly Capability[]).map((capability) => {
    const has = capabilities.has(capability);
    const reason = has
      ? { why: explainAvailable(capability, way), todo: null }
      : explainMissing(capability, lacks, way);
    return { capability, can: messageText(CAPABILITIES[capability]), has, ...reason };
  });
}

const HERE: ReadonlySet<Capability> = new Set(["backup", "command", "operator"]);

function explainAvailable(capability: Capability, { reached, profile }: AccessContext): string {
  if (HERE.has(capability)) return "it runs on this machine";
  if (capability === "kube") return "the API answers";
  if (capability === "etcd") return "its members and a client certificate were found";
  if (profile.nodes !== undefined)
    return `by a privileged pod in namespace ${profile.nodes.namespace}, which passed a dry run`;
  return `root by SSH on ${reached} ${reached === 1 ? "machine" : "machines"}`;
}

type Explanation = Pick<InspectedCapability, "why" | "todo">;

function explainMissing(
  capability: Capability,
  lacks: Target["lacks"],
  access: AccessContext,
): Explanation {
  if (capability === "backup")
    return {
      why: "restoring a copy in a sandbox requires Linux",
      todo: "run firedrill rehearse-backup FILE on a Linux machine",
    };
  return (
    explainByProfile(capability, lacks, access.profile) ??
    explainByMachines(capability, lacks, access) ??
    explainByAccess(capability, access)
  );
}

/** What access by pod, or a missing power command, rules out. */
function explainByProfile(
  capability: Capability,
  lacks: Target["lacks"],
  profile: Profile,
): Explanation | null {
  if (profile.nodes !== undefined) {
    if (capability === "nodePower" && profile.power?.isOff === undefined)
      return {
        why: "a pod cannot switch its machine on again",
        todo: "add power.off, power.on and power.isOff to the profile",
      };
    if (ON_WORKERS.has(capability))
      return { why: messageText(lacks?.get(capability) ?? ""), todo: null };
    if (!capability.startsWith("node")) return { why: WORKERS_ONLY, todo: null };
  }
  if ((capability === "nodePower" || capability === "nodeReboot") && profile.power === null)
    return {
      why: "the profile has no power commands",
      todo: "add power.off and power.on to the profile",
    };
  if (capability === "nodeFence" && profile.power?.isOff === undefined)
    return {
      why: "the profile has no command to confirm that a machine is off",
      todo: "add power.isOff to the profile",
    };
  return null;
}

/** What was found missing when the target was opened. */
function explainByMachines(
  capability: Capability,
  lacks: Target["lacks"],
  { ruledOut }: AccessContext,
): Explanation | null {
  const lack = lacks?.get(capability);
  if (lack === undefined) return null;
  if (capability === "nodeFreeze" || ruledOut?.[capability] !== undefined)
    return { why: messageText(lack), todo: null };
  // Installing something won't help if etcd itself is out of reach.
  if (lack === lacks?.get("etcdProcess"))
    return {
      why: messageText(lack),
      todo: "see where etcd may run in docs/guides/real-clusters.md",
    };

  return {
    why: messageText(lack),
    todo: "install what is missing there, or choose other drills",
  };
}

function explainByAccess(
  capability: Capability,
  { profile, limit, reached }: AccessContext,
): Explanation {
  if (capability === "kube")
    return {
      why: "the profile has no kubeconfig",
      todo: "set kubeconfig or context in the profile",
    };
  if (limit !== null) return { why: limit, todo: null };
  if (profile.ssh === null && Object.keys(profile.etcdHosts).length === 0)
    return {
      why: "the profile does not say how nodes are reached",
      todo: "add ssh to the profile: firedrill target add --replace NAME --ssh-config FILE",
    };
  if (reached === 0) return { why: "no machine answers by SSH", todo: "see the machines above" };
  if (capability.startsWith("etcd") || capability.startsWith("peer"))
    return {
      why: "no etcd member was found on any reachable machine",
      todo: "list etcd's machines under etcd.hosts in the profile",
    };
  return { why: "not offered on this layout", todo: null };
}
