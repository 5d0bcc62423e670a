// Opens an existing cluster as a target, from its profile or from what this home remembers.

import { mkdir } from "node:fs/promises";
import { readKubeconfig } from "../../clients/kube/config.ts";
import { createError, isTransient, recodeError } from "../../core/errors.ts";
import type { Target } from "../../core/target/target.ts";
import type { OpenRequest, TargetHost } from "../../core/target/target-type.ts";
import { findOptions } from "../../system/assets/find-options.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { wallNow } from "../../util/clock.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { type OpenClusterOptions, openCluster } from "../cluster/open.ts";
import { guardianLaunch } from "../cluster/undo-timers/guardian-launch.ts";
import { withStatedRepair } from "./auto-repair.ts";
import { clusterBackups } from "./backups.ts";
import { type ChosenProfile, chooseProfile } from "./choose.ts";
import { freezeWindows } from "./freeze.ts";
import { compareIdentity } from "./identity.ts";
import { detectLayout } from "./layout.ts";
import type { CheckedMachine } from "./machines.ts";
import { allMemories, clusterDir, type KnownNode, writeMemory } from "./memory.ts";
import { hostsRunner } from "./own-cluster.ts";
import { targetPermissions } from "./permissions.ts";
import type { Profile } from "./profile.ts";
import { openProfileWorkers } from "./profile-workers.ts";
import { type FirstRead, readProfileState, readStateHurriedly } from "./read-state.ts";
import { effectiveRules } from "./rules.ts";

/**
 * Opens the cluster of this name. Throws TARGET_UNKNOWN for an unknown name. Throws
 * TARGET_UNREACHABLE if a host is the wrong machine or, except during recovery, if half of the
 * machines are unreachable.
 */
export async function openProfile(
  host: TargetHost,
  request: OpenRequest,
  signal: AbortSignal,
): Promise<Target> {
  const chosen = chooseProfile(host, request);
  const firstRead = await (request.isHurried === true ? readStateHurriedly : readProfileState)(
    chosen,
    signal,
  );
  return openFromRead(host, { chosen, firstRead, request }, signal);
}

/** Opens a cluster from its first read. The target takes ownership of that read's connections. */
export async function openFromRead(
  host: TargetHost,
  {
    chosen,
    firstRead,
    request,
  }: {
    readonly chosen: ChosenProfile;
    readonly firstRead: FirstRead;
    readonly request: Omit<OpenRequest, "name">;
  },
  signal: AbortSignal,
): Promise<Target> {
  const { name, key, profile } = chosen;
  await using opening = resourceStack();
  for (const { machine } of firstRead.machines) opening.use(machine.access);
  await requireAccess(chosen, firstRead, request, signal);
  // Even an undo must not touch the wrong machine.
  const wrong = firstRead.machines.filter(isWrongMachine);
  const machines = firstRead.machines.filter((each) => !isWrongMachine(each));
  for (const { machine } of wrong) await machine.access[Symbol.asyncDispose]();
  const ids = machines.flatMap(({ machine, machineId, problem }) =>
    machineId === null || problem !== null ? [] : [[machine.name, machineId] as const],
  );
  const uid = firstRead.api?.uid ?? null;
  const identity = compareIdentity(name, profile, { uid, machines: new Map(ids) });
  const { onPrompt } = request;
  const dir = clusterDir(host.home, key);
  await mkdir(dir, { recursive: true, mode: 0o700 });
  const workers = await openProfileWorkers(profile, firstRead, signal);
  const rules = effectiveRules(chosen, uid, allMemories(host.home), host.env);
  opening.keep();
  const cluster = await openCluster(
    {
      type: "cluster",
      name,
      layout: detectLayout(firstRead.api, dir),
      machines: workers?.machines ?? machines.map(({ machine }) => machine),
      workers,
      kube: await kubeAccess(profile, firstRead),
      ...(profile.etcd === null ? {} : { etcd: profile.etcd }),
      apiPorts: request.apiPorts,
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
      ...(process.platform === "linux" && {
        backups: (kube) => clusterBackups(host, { name, dir, kube }),
      }),
      facts: {},
      ...(onPrompt === undefined ? {} : { onPrompt }),
    },
    signal,
  );

  const target: Target = {
    ...cluster,
    ...(request.inAnyState !== true &&
      (await hostsRunner(cluster.kube, profile, host.env, signal)) && { hostsRunner: true }),
    ...ruleFields(rules),
    ...(cluster.precautions && {
      precautions: withStatedRepair(cluster.precautions, profile.autoRepairAfter),
    }),
  };
  // Save only a successful read, since anything that is down must be found from earlier data.
  if (identity?.ok !== false && firstRead.apiProblem === null && wrong.length === 0) {
    const { file } = chosen;
    const seen = {
      name,
      seenAt: wallNow().toISOString(),
      fingerprint: target.fingerprint,
      profile,
      file,
    };
    writeMemory(host.home, key, {
      ...seen,
      front: firstRead.front,
      uid,
      nodes: [...knownNodes(firstRead)],
    });
  }
  return withPermissions(target, profile, workers?.refusal === null);
}

/** Throws unless the cluster is reachable enough for this request. */
async function requireAccess(
  chosen: ChosenProfile,
  firstRead: FirstRead,
  request: Omit<OpenRequest, "name">,
  signal: AbortSignal,
): Promise<void> {
  const { name, profile } = chosen;
  if (request.inAnyState !== true) requireDrillable(chosen, firstRead);
  if (request.needsMachines === true) await requireMachines(name, firstRead.machines, signal);
  if (profile.kube !== null && firstRead.front === null)
    throw firstRead.apiProblem ?? createError("KUBE_UNREACHABLE", say`cluster:${name} has no API`);
}

/** Falls back to a control plane node's kubeconfig, which is always valid for this cluster. */
export async function kubeAccess(
  { kube }: Pick<Profile, "kube">,
  firstRead: FirstRead,
): Promise<OpenClusterOptions["kube"]> {
  if (kube === null) return null;
  const front = firstRead.front ?? "";
  if (isUsable(firstRead)) return { ...kube, front };
  // A load balancer's address is often in no certificate, and only the user's file says so.
  const theirs = await orUnknown(readKubeconfig(kube));
  const serverName = theirs?.server === front ? theirs.tlsServerName : null;
  return { kubeconfig: null, context: null, front, serverName };
}

function ruleFields(
  rules: ReturnType<typeof effectiveRules>,
): Pick<Target, "approvers" | "webhooks" | "freeze" | "inheritedRules"> {
  const { approvers, freezes, webhooks, inherited } = rules;
  return {
    ...(approvers === undefined ? {} : { approvers }),
    ...(webhooks === undefined ? {} : { webhooks }),
    ...(freezes.length === 0
      ? {}
      : { freeze: (from, until) => freezes.flatMap((each) => freezeWindows(each)(from, until)) }),
    ...(inherited === undefined ? {} : { inheritedRules: inherited }),
  };
}

function withPermissions(target: Target, { nodes, autoUndo }: Profile, usesPods: boolean): Target {
  if (target.kube === null) return target;
  const podNamespace = usesPods ? nodes?.namespace : undefined;
  return {
    ...target,
    permissions: targetPermissions(target.kube, podNamespace, autoUndo?.namespace),
  };
}

/** Throws if a drill must not start. No side effects. */
export function requireDrillable(
  { name, file }: Pick<ChosenProfile, "name" | "file">,
  { apiProblem, machines }: Pick<FirstRead, "apiProblem" | "machines">,
): void {
  if (apiProblem?.code === "KUBE_FORBIDDEN") {
    // Nothing else can be checked without the node list, so the roles must be granted first.
    throw recodeError(
      "GUARD_REFUSED",
      apiProblem,
      say`ask an administrator to apply the roles printed by \`firedrill rbac --ssh PLAYBOOK\``,
    );
  }
  if (apiProblem !== null) throw apiProblem;
  for (const { problem, machine } of machines) {
    if (problem?.reached !== true) continue;
    const advice: Message = say`add the SSH address of ${machine.name} to ssh.hosts in ${file ?? say`its profile`}`;
    throw createError("TARGET_UNREACHABLE", problem.why, advice);
  }
  const silent = machines.flatMap(({ machine, problem }) =>
    problem === null ? [] : [{ machine, why: problem.why }],
  );
  const [first] = silent;
  if (first === undefined || silent.length * 2 < machines.length) return;
  const names = abbreviateList(silent.map(({ machine }) => machine.name));
  throw createError(
    "TARGET_UNREACHABLE",
    say`${silent.length} of the ${machines.length} machines of cluster:${name} cannot be reached by SSH (${names}): ${first.why}`,
    say`try it by hand: ${`echo id -u | ${first.machine.access.via} /bin/sh`}`,
  );
}

/** Without access, every operation would wait out its deadline and then blame the cluster. */
async function requireMachines(
  name: string,
  machines: readonly CheckedMachine[],
  signal: AbortSignal,
): Promise<void> {
  const problem = machines[0]?.problem;
  if (problem == null || machines.some((each) => each.problem?.reached !== false)) return;
  const switchable = machines
    .map(({ machine }) => machine.access)
    .filter(({ setPower }) => setPower !== null);
  const power = await Promise.all(switchable.map((access) => orUnknown(access.power(signal))));
  if (power.includes("stopped")) return;
  throw createError(
    "MACHINES_UNREACHABLE",
    say`could not check ${`cluster:${name}`}: ${say`none of the cluster's machines is reachable by SSH: ${problem.why}`}`,
    say`check the jump host, VPN or network path to the machines, then run this command again`,
  );
}

/**
 * Whether the user's kubeconfig points to this cluster, even if its API is down. k3s answers with
 * 503 while it resets etcd, and an API server without etcd answers with 500.
 */
function isUsable({ apiProblem, machines }: FirstRead): boolean {
  return (
    apiProblem === null ||
    apiProblem.code === "KUBE_UNREACHABLE" ||
    isTransient(apiProblem) ||
    machines.length === 0
  );
}

function isWrongMachine({ problem }: CheckedMachine): boolean {
  return problem?.reached === true;
}

function knownNodes({ api, machines }: FirstRead): readonly KnownNode[] {
  const reached = machines.map(({ machine, host, machineId }): KnownNode => {
    const { name, isNode, controlPlane, address } = machine;
    return { name, isNode, controlPlane, address, host, machineId };
  });
  const others = (api?.nodes ?? []).filter(
    ({ name }) => !reached.some((each) => each.name === name),
  );
  return [
    ...reached,
    ...others.map(
      ({ bootId: _boot, object: _object, ...node }): KnownNode => ({
        ...node,
        isNode: true,
        host: null,
      }),
    ),
  ];
}
