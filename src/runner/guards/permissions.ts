// Kubernetes API permissions that a run needs beyond opening and reading its target, checked in one
// pass before anything is touched.

import { listSourcePermissions } from "../../core/application/request-fields.ts";
import { listTeamSources } from "../../core/application/team-requests.ts";
import { DELIVER_CONFIGMAPS } from "../../core/kube/canary/permissions.ts";
import { confinePermissions } from "../../core/kube/confine.ts";
import {
  accessText,
  CANARY_NAMESPACE,
  mergeAccesses,
  type Permission,
  PROBES_NAMESPACE,
  type ReasonedAccess,
  SCRATCH_PREFIX,
} from "../../core/kube/permission.ts";
import { canaryCleanup } from "../../core/operations/builders.ts";
import { opPermissions } from "../../core/operations/index.ts";
import {
  type Expectation,
  offeredProbes,
  type Playbook,
  type Registry,
  stepExpectations,
} from "../../core/playbook.ts";
import { recordReason } from "../../core/records/recorded.ts";
import type { Target } from "../../core/target/target.ts";
import { joinTexts } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import type { GuardFinding } from "./finding.ts";

/** A permission and the part of a run that needs it, such as `drill "node-drain"`. */
export interface AskedPermission extends Permission {
  readonly by: string;
}

/** Value of `by` for permissions that are not tied to a part of the playbook. */
export const EVERY_RUN = "every run";

const CAUSES: Permission = {
  verbs: ["list"],
  on: "events",
  purpose: say`see why pods are not created`,
};

const SERVICES: Permission = {
  verbs: ["list"],
  on: "services",
  purpose: say`see whether Services keep their pods`,
};

/**
 * All permissions that a run of the playbook needs. `etcd` means that its members are reachable
 * too, so that their data can be compared with the API's.
 */
export function requiredPermissions(
  playbook: Playbook,
  registry: Registry,
  etcd: boolean,
): readonly AskedPermission[] {
  const { method, steadyState, after, canaries, offered } = playbook;
  const probes = [...playbook.probes, ...offeredProbes(offered, false)];
  const drills = drillPermissions(playbook, registry);
  const expected: readonly Expectation[] = [
    ...steadyState,
    ...(offered?.steadyState ?? []),
    ...method.flatMap(stepExpectations),
    ...after.expect,
    ...playbook.guards.stopWhenTrue,
  ];
  const assertions = expected.flatMap(({ assertion: id, params }) =>
    by(
      `assertion "${id}"`,
      registry.assertions.find((each) => each.id === id)?.permissions(params) ?? [],
    ),
  );
  const measured = probes.flatMap(({ type, params }) =>
    by(
      `probe "${type}"`,
      registry.probes.find(({ id }) => id === type)?.permissions?.(params) ?? [],
    ),
  );
  const redundancy =
    registry.probes.find(({ id }) => id === "kube-redundancy")?.permissions?.({}) ?? [];
  const all = [
    ...drills,
    ...assertions,
    ...measured,
    ...by("the suite's requests", listSourcePermissions(listTeamSources(playbook.workloads))),
    ...by(EVERY_RUN, [...redundancy, CAUSES, SERVICES, ...(etcd ? CACHES : [])]),
  ];
  const resolved = [...all, ...by(EVERY_RUN, cleanupPermissions(all, canaries.namespace))].map(
    (each) => resolveNamespace(each, canaries.namespace),
  );
  if (playbook.namespaces === undefined) return resolved;
  // Most permissions are optional for being too wide, which they aren't within these namespaces.
  return confinePermissions(resolved, playbook.namespaces).map(
    ({ optional: _optional, ...each }) => each,
  );
}

export function drillPermissions(
  { method }: Playbook,
  registry: Registry,
): readonly AskedPermission[] {
  return method.flatMap((step) => {
    const drill =
      step.kind === "drill" ? registry.drills.find(({ id }) => id === step.drill) : undefined;
    return drill === undefined || step.kind !== "drill"
      ? []
      : by(`drill "${drill.id}"`, drill.bind(step.with).permissions);
  });
}

export function by(who: string, asked: readonly Permission[]): readonly AskedPermission[] {
  return asked.map((each) => ({ ...each, by: who }));
}

/** Data counts as verified when API servers serve what etcd holds (`checkCaches` in watch.ts). */
const CACHES: readonly Permission[] = [
  ...(["pods", "nodes", "configmaps"] as const).map((on) => ({
    verbs: ["get", "list"] as const,
    on,
    purpose: say`compare watch caches with what etcd holds`,
  })),
  ...DELIVER_CONFIGMAPS,
];

/**
 * Permissions to check the canaries' namespace and, if the playbook names none, to create and
 * delete one.
 */
function cleanupPermissions(
  asked: readonly Permission[],
  namespace: string | null,
): readonly Permission[] {
  const getNamespace: Permission = {
    verbs: ["get"],
    on: "namespaces",
    name: namespace ?? undefined,
    purpose: say`check for leftover canary objects`,
  };
  const cleanup = opPermissions(canaryCleanup(namespace));
  // Permission to create a kind of canary includes deleting it, but cleanup lists all kinds.
  if (namespace !== null)
    return [getNamespace, ...cleanup.map((each): Permission => ({ ...each, verbs: ["list"] }))];
  if (!asked.some((each) => each.namespace === CANARY_NAMESPACE)) return [getNamespace];
  return [
    getNamespace,
    { verbs: ["create"], on: "namespaces", purpose: say`make the run's own namespace` },
    ...cleanup,
  ];
}

/**
 * Resolves a permission's namespace. A run's own namespace has a new name each time, so its
 * permissions must be cluster-wide.
 */
export function resolveNamespace(
  asked: AskedPermission,
  namespace: string | null,
): AskedPermission {
  // A scratch namespace lives only during the run, so no Role can be put into it.
  if (asked.namespace?.startsWith(SCRATCH_PREFIX) === true)
    return { ...asked, namespace: undefined };
  if (asked.namespace === PROBES_NAMESPACE)
    return { ...asked, namespace: namespace ?? PROBES_NAMESPACE };
  return asked.namespace === CANARY_NAMESPACE
    ? { ...asked, namespace: namespace ?? undefined }
    : asked;
}

/**
 * Checks that the API allows everything that the run, its effect check and its undo need, and lists
 * all that is missing. `watching` is what the run's own watchers need on this target.
 */
export async function checkPermissions(
  playbook: Playbook,
  registry: Registry,
  target: Pick<Target, "permissions" | "capabilities">,
  signal: AbortSignal,
  watching: readonly Permission[] = [],
): Promise<readonly GuardFinding[]> {
  if (target.permissions === undefined) return [];
  const etcd = target.capabilities.has("etcd");
  const asked = mergeAccesses([
    ...requiredPermissions(playbook, registry, etcd),
    ...watching,
    ...target.permissions.own,
  ]);
  const missingTexts = await describeRefused(asked, target, signal);
  const command = `firedrill rbac${etcd ? " --ssh" : ""} PLAYBOOK`;
  const detail =
    missingTexts.length === 0
      ? say`the kubeconfig's user has all ${asked.length} permissions that the run and its undo need`
      : {
          what: say`the kubeconfig's user may not ${joinTexts(missingTexts, ";")}`,
          advice: say`run \`${command}\` to print the roles that this playbook needs, and apply them again`,
        };
  return [
    { guard: "permissions", ok: missingTexts.length === 0, ...recordReason("detail", detail) },
  ];
}

async function describeRefused(
  asked: readonly ReasonedAccess<Permission>[],
  { permissions }: Pick<Target, "permissions">,
  signal: AbortSignal,
): Promise<readonly Message[]> {
  const accesses = asked.map(({ access }) => access);
  const missing = new Set(await permissions?.refused(accesses, signal));
  return asked
    .filter(({ access }) => missing.has(access))
    .map(
      ({ access, reasons }): Message =>
        say`${accessText(access)} (to ${reasons[0]?.purpose ?? ""})`,
    );
}
