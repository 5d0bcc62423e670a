// Opens an existing cluster as a target, from its profile or from what this home remembers.

import { mkdir } from "node:fs/promises";
import { errorAs, errorOf } from "../../core/errors.ts";
import type { Target } from "../../core/target/target.ts";
import type { OpenRequest, TargetHost } from "../../core/target/target-type.ts";
import { findOptions } from "../../system/assets/find-options.ts";
import { some } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { opened } from "../../util/opened.ts";
import { openCluster } from "../cluster/open.ts";
import { guardianLaunch } from "../cluster/undo-timers/guardian-launch.ts";
import { workersOf } from "./by-pod.ts";
import { type Chosen, chooseProfile } from "./choose.ts";
import { freezeWindows } from "./freeze.ts";
import { compareIdentity } from "./identity.ts";
import { layoutOfCluster } from "./layout.ts";
import { type FirstRead, lookAtProfile } from "./look.ts";
import type { Proved } from "./machines.ts";
import { allMemories, clusterDir, type KnownNode, remember } from "./memory.ts";
import { hostsRunner } from "./own-cluster.ts";
import { targetPermissions } from "./permissions.ts";
import { rulesOf } from "./rules.ts";

/**
 * Throws TARGET_UNKNOWN for an unknown name. Throws TARGET_UNREACHABLE if a host is the wrong machine or, except during recovery, if half of the
 * machines are unreachable.
 */
export async function openProfile(host: TargetHost, request: OpenRequest, signal: AbortSignal): Promise<Target> {
  const chosen = chooseProfile(host, request);
  const look = await lookAtProfile(chosen, signal);
  return openLooked(host, { chosen, readState: look, request }, signal);
}

/** Opens a cluster from its first read. The target takes ownership of that read's connections. */
export async function openLooked(
  host: TargetHost,
  {
    chosen,
    readState: look,
    request,
  }: { readonly chosen: Chosen; readonly readState: FirstRead; readonly request: Omit<OpenRequest, "name"> },
  signal: AbortSignal,
): Promise<Target> {
  const { name, key, profile } = chosen;
  await using opening = opened();
  for (const { machine } of look.machines) opening.use(machine.access);
  if (request.inAnyState !== true) refuseTrouble(chosen, look);
  if (request.needsMachines === true) await requireMachines(name, look.machines, signal);
  if (profile.kube !== null && look.front === null) throw look.apiProblem ?? errorOf("KUBE_UNREACHABLE", say`cluster:${name} has no API`);
  // Even an undo must not touch the wrong machine.
  const wrong = look.machines.filter(isOther);
  const machines = look.machines.filter((each) => !isOther(each));
  for (const { machine } of wrong) await machine.access[Symbol.asyncDispose]();
  const ids = machines.flatMap(({ machine, machineId, problem }) =>
    machineId === null || problem !== null ? [] : [[machine.name, machineId] as const],
  );
  const identity = compareIdentity(name, profile, { uid: look.api?.uid ?? null, machines: new Map(ids) });
  const { onPrompt } = request;
  const dir = clusterDir(host.home, key);
  await mkdir(dir, { recursive: true, mode: 0o700 });
  const workers = await workersOf(profile, look, signal);
  const rules = rulesOf(chosen, look.api?.uid ?? null, allMemories(host.home), host.env);
  opening.keep();
  const cluster = await openCluster(
    {
      type: "cluster",
      name,
      layout: layoutOfCluster(look.api, dir),
      machines: workers?.machines ?? machines.map(({ machine }) => machine),
      workers,
      kube: profile.kube === null ? null : { ...profile.kube, ...(isUsable(look) ? {} : OWN_KUBECONFIG), front: look.front ?? "" },
      ...(profile.etcd === null ? {} : { etcd: profile.etcd }),
      environment: rules.environment,
      ...(identity === null ? {} : { identity }),
      throwAway: false,
      dir,
      guardian: guardianLaunch(host.home, { type: "cluster", name: key }),
      undoPods: profile.autoUndo,
      tools: async (within) => {
        const { findEtcd } = await import("../../system/assets/etcd.ts");
        return findEtcd(
          findOptions(host, () => undefined),
          within,
        );
      },
      facts: {},
      ...(onPrompt === undefined ? {} : { onPrompt }),
    },
    signal,
  );
  const { approvers, freezes, webhooks, inherited } = rules;
  const target: Target = {
    ...cluster,
    ...(request.inAnyState !== true && (await hostsRunner(cluster.kube, profile, host.env, signal)) && { hostsRunner: true }),
    ...(approvers === undefined ? {} : { approvers }),
    ...(webhooks === undefined ? {} : { webhooks }),
    ...(freezes.length === 0 ? {} : { freeze: (from, until) => freezes.flatMap((each) => freezeWindows(each)(from, until)) }),
    ...(inherited === undefined ? {} : { inheritedRules: inherited }),
  };
  // Save only a successful read, since anything that is down must be found from earlier data.
  if (identity?.ok !== false && look.apiProblem === null && wrong.length === 0) {
    const { file } = chosen;
    const seen = { name, seenAt: wallNow().toISOString(), fingerprint: target.fingerprint, profile, file };
    remember(host.home, key, { ...seen, front: look.front, uid: look.api?.uid ?? null, nodes: [...nodesOf(look)] });
  }
  return target.kube === null
    ? target
    : {
        ...target,
        permissions: targetPermissions(
          target.kube,
          workers?.refusal === null ? profile.nodes?.namespace : undefined,
          profile.autoUndo?.namespace,
        ),
      };
}

/** Throws if a drill must not start. No side effects. */
export function refuseTrouble(
  { name, file }: Pick<Chosen, "name" | "file">,
  { apiProblem, machines }: Pick<FirstRead, "apiProblem" | "machines">,
): void {
  if (apiProblem?.code === "KUBE_FORBIDDEN") {
    // Nothing else can be checked without the node list, so the roles must be granted first.
    throw errorAs(
      "GUARD_REFUSED",
      apiProblem,
      say`an administrator can allow it: \`firedrill rbac --ssh PLAYBOOK\` prints the roles that a playbook needs`,
    );
  }
  if (apiProblem !== null) throw apiProblem;
  for (const { problem, machine } of machines) {
    if (problem?.reached !== true) continue;
    const cure: Message = say`say in ssh.hosts of ${file ?? say`its profile`} what ssh is to be given for ${machine.name}`;
    throw errorOf("TARGET_UNREACHABLE", problem.why, cure);
  }
  const silent = machines.flatMap(({ machine, problem }) => (problem === null ? [] : [{ machine, why: problem.why }]));
  const [first] = silent;
  if (first === undefined || silent.length * 2 < machines.length) return;
  const names = some(silent.map(({ machine }) => machine.name));
  throw errorOf(
    "TARGET_UNREACHABLE",
    say`${silent.length} of the ${machines.length} machines of cluster:${name} cannot be reached by SSH (${names}): ${first.why}`,
    say`try it by hand: ${`echo id -u | ${first.machine.access.via} /bin/sh`}`,
  );
}

/** Without access, every operation would wait out its deadline and then blame the cluster. */
async function requireMachines(name: string, machines: readonly Proved[], signal: AbortSignal): Promise<void> {
  const problem = machines[0]?.problem;
  if (problem == null || machines.some((each) => each.problem?.reached !== false)) return;
  const switchable = machines.map(({ machine }) => machine.access).filter(({ setPower }) => setPower !== null);
  const power = await Promise.all(switchable.map((access) => access.power(signal).catch(() => null)));
  if (power.includes("stopped")) return;
  throw errorOf(
    "MACHINES_UNREACHABLE",
    say`could not look at ${`cluster:${name}`}: ${say`SSH reaches none of its machines: ${problem.why}`}`,
    say`check the jump host, VPN or network in front of them, then run this command again`,
  );
}

/** Falls back to a control plane node's kubeconfig, which is always valid for this cluster. */
const OWN_KUBECONFIG = { kubeconfig: null, context: null };

/** Whether the user's kubeconfig points to this cluster, even if its API is down. */
function isUsable({ apiProblem, machines }: FirstRead): boolean {
  return apiProblem === null || apiProblem.code === "KUBE_UNREACHABLE" || machines.length === 0;
}

function isOther({ problem }: Proved): boolean {
  return problem?.reached === true;
}

function nodesOf({ api, machines }: FirstRead): readonly KnownNode[] {
  const reached = machines.map(({ machine, host, machineId }): KnownNode => {
    const { name, isNode, controlPlane, address } = machine;
    return { name, isNode, controlPlane, address, host, machineId };
  });
  const others = (api?.nodes ?? []).filter(({ name }) => !reached.some((each) => each.name === name));
  return [...reached, ...others.map(({ bootId: _boot, object: _object, ...node }): KnownNode => ({ ...node, isNode: true, host: null }))];
}
