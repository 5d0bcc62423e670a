// Builds a disposable target's spec from the playbook, its drills' needs and the command-line
// overrides.

import { createError } from "../../core/errors.ts";
import type { Playbook, Registry, TargetSpec } from "../../core/playbook.ts";
import { describeSiteFlags, SITES_TYPE } from "../../core/sites/sites.ts";
import {
  onlyRestoresCopies,
  requiredCapabilities,
  runsTeamCommands,
} from "../../core/target/playbook-needs.ts";
import type { Capability } from "../../core/target/target.ts";
import type { TargetMaker, TargetOverrides } from "../../core/target/target-type.ts";
import { requireType, targetTypes } from "../../targets/index.ts";
import { say } from "../../text/say.ts";
import { SHIPPED_PREFIX } from "../../util/files/package-files.ts";

/**
 * Spec of the target to create when none is named; null if the type can't create one. `type` comes
 * from the command line, and is null if not given.
 */
export function specFor(
  playbook: Playbook,
  registry: Registry,
  overrides: TargetOverrides,
  type: string | null,
): TargetSpec | null {
  if (playbook.sites !== undefined && type !== SITES_TYPE)
    throw createError(
      "USAGE",
      describeSiteFlags(playbook.sites.map(({ name }) => name)),
      say`see docs/guides/second-site.md`,
    );
  const chosen = type ?? playbook.target?.type ?? chooseType(playbook, registry, overrides);
  const { maker } = requireType({ type: chosen, name: "" });
  checkOverrides(overrides, chosen, maker);
  return maker?.specFor(playbook.target, overrides, needsKubernetes(playbook, registry)) ?? null;
}

/**
 * The type for a playbook without a target. Throws USAGE if it has the team's own commands: they
 * could reach a real system, whose guards a disposable target would skip.
 */
function chooseType(playbook: Playbook, registry: Registry, overrides: TargetOverrides): string {
  const type = needsNoCluster(playbook, registry, overrides) ? "standalone" : targetTypes[0].type;
  if (!runsTeamCommands(playbook, registry)) return type;
  throw createError(
    "USAGE",
    say`"${playbook.file}" runs your own commands, so it needs a target`,
    say`name the system that the commands reach: --target cluster:NAME or --target standalone:NAME (see: firedrill target list); if they reach nothing that matters, use --target ${type}`,
  );
}

/**
 * Throws USAGE if a playbook may not run on the kind cluster that a CI job supplies by default. That
 * default neither names a target for the team's commands, nor replaces the one that they wrote.
 */
export function checkDefaultTarget(playbook: Playbook, registry: Registry): void {
  const { file, target } = playbook;
  const type = target?.type;
  if (type === "kind") return;
  const advice = say`name the job's target: set the Action's input "target", or add --target to the GitLab template's input "options"`;
  const hasCommands = runsTeamCommands(playbook, registry);
  if (type === undefined && hasCommands)
    throw createError("USAGE", say`"${file}" runs your own commands, so it needs a target`, advice);
  if (type !== undefined && (hasCommands || !file.startsWith(SHIPPED_PREFIX)))
    throw createError(
      "USAGE",
      say`"${file}" asks for a ${type} target, but this job uses kind by default`,
      advice,
    );
}

/** Throws USAGE for an override that applies only to another target type. */
function checkOverrides(
  overrides: TargetOverrides,
  chosen: string,
  maker: TargetMaker | null,
): void {
  const { members, withKubernetes, config, image, deploy } = overrides;
  const seal = deploy?.seal;
  const given = {
    members: members !== undefined,
    with: withKubernetes,
    config: config !== undefined,
    image: image !== undefined,
    deploy: deploy !== undefined && deploy.sources.length > 0,
    "allow-host": (seal?.allowedHosts.length ?? 0) > 0,
    unsealed: seal === null,
    sealed: seal !== undefined,
    "replace-image": deploy?.replaceImages !== undefined,
    "load-image": deploy !== undefined,
  };
  for (const [flag, isGiven] of Object.entries(given)) {
    if (!isGiven || maker?.flags.includes(flag) === true) continue;
    if (flag === "deploy" && deploy?.upgradeFrom !== undefined)
      throw createError(
        "USAGE",
        say`--${"upgrade-from"} only applies to a disposable kind cluster`,
        say`use --target kind`,
      );
    if (flag === "deploy" || flag === "load-image")
      throw createError(
        "USAGE",
        say`--${flag} only applies to a disposable kind cluster`,
        say`use --target kind, or leave out --${flag} to drill what already runs`,
      );
    const other =
      targetTypes.find((each) => each.type !== chosen && each.maker?.flags.includes(flag) === true)
        ?.type ?? "";
    throw createError(
      "USAGE",
      say`--${flag} only applies to a ${other} target`,
      maker?.instead ?? say`add --target ${other}`,
    );
  }
}

const WITHOUT_CLUSTER: ReadonlySet<Capability> = new Set(["backup", "command", "operator"]);

/**
 * Whether a playbook can run without a cluster. A playbook with only commands may need one, because
 * they may be aimed at it.
 */
export function needsNoCluster(
  playbook: Playbook,
  registry: Registry,
  { members, withKubernetes }: TargetOverrides,
): boolean {
  const parts = requiredCapabilities(playbook, registry);
  const { requires, probes, objectives } = playbook;
  if (
    members !== undefined ||
    withKubernetes ||
    Object.values(requires).some((rule) => rule !== null)
  )
    return false;
  if (parts.some(({ needs }) => needs.some((capability) => !WITHOUT_CLUSTER.has(capability))))
    return false;
  const watchesDatabase =
    probes.some(reachesDatabaseDirectly) && objectives.every((each) => each.probes.length > 0);
  return watchesDatabase || onlyRestoresCopies(playbook, registry);
}

function reachesDatabaseDirectly({ params }: Playbook["probes"][number]): boolean {
  return (
    params["database"] !== undefined &&
    ["service", "readService", "secret"].every((field) => params[field] === undefined)
  );
}

const KUBERNETES: ReadonlySet<Capability> = new Set(["kube", "kubeProcess", "kubelet"]);

function needsKubernetes(playbook: Playbook, registry: Registry): boolean {
  const { requires } = playbook;
  if (requires.apiServers !== null || requires.nodes !== null) return true;
  return requiredCapabilities(playbook, registry).some(({ needs }) =>
    needs.some((capability) => KUBERNETES.has(capability)),
  );
}
