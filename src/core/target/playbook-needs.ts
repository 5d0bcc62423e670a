// Works out what a playbook needs from its target.
import { withoutLimit } from "../limits.ts";
import type { Playbook, Registry } from "../playbook.ts";
import { stepExpectations } from "../playbook.ts";
import type { ProbeSpec, ProgramPod } from "../probe.ts";
import { STEP_KINDS } from "../step-kinds.ts";
import type { Capability, TargetFacts } from "./target.ts";

export interface PartNeeds {
  readonly part: "drill" | "assertion" | "probe";
  readonly id: string;
  readonly needs: readonly Capability[];
}

/**
 * The target capabilities that each part of a playbook needs: drills, then assertions, then probes.
 */
export function requiredCapabilities(playbook: Playbook, registry: Registry): readonly PartNeeds[] {
  const { method, steadyState, after, probes } = playbook;
  const expectations = [...steadyState, ...after.expect, ...method.flatMap(stepExpectations)];
  const named = (
    part: PartNeeds["part"],
    ids: readonly string[],
    known: readonly { readonly id: string; readonly needs: readonly Capability[] }[],
  ): readonly PartNeeds[] =>
    ids.map((id) => ({ part, id, needs: known.find((each) => each.id === id)?.needs ?? [] }));
  return [
    ...named(
      "drill",
      method.flatMap((step) => (step.kind === "drill" ? [step.drill] : [])),
      registry.drills,
    ),
    ...named(
      "assertion",
      expectations.map(({ assertion }) => assertion),
      registry.assertions,
    ),
    ...probes
      .filter((probe) => !isOptionalProbe(probe, registry))
      .flatMap((probe): readonly PartNeeds[] =>
        programPod(probe, registry) === undefined
          ? named("probe", [probe.type], registry.probes)
          : [{ part: "probe", id: probe.type, needs: ["kube"] }],
      ),
  ];
}

export const OWN_ACTIONS: ReadonlySet<Capability> = new Set(["command", "nodeCommand", "operator"]);

/**
 * Whether the team's own commands are part of it, run by Firedrill or by a person. Those can reach
 * any system, not only the target.
 */
export function runsTeamCommands(playbook: Playbook, registry: Registry): boolean {
  const { method, probes, lifelines, steadyState, guards } = playbook;
  const withWatchers = {
    ...playbook,
    probes: [...probes, ...lifelines],
    steadyState: [...steadyState, ...guards.stopWhenTrue],
  };
  return (
    requiredCapabilities(withWatchers, registry).some(({ needs }) =>
      needs.some((need) => OWN_ACTIONS.has(need)),
    ) ||
    method.some((step) =>
      step.kind === "drill"
        ? registry.drills.find(({ id }) => id === step.drill)?.bind(step.with).runsCommand
        : STEP_KINDS[step.kind].isOpaque,
    )
  );
}

export function programPod(
  { type, params }: ProbeSpec,
  registry: Registry,
): ProgramPod | undefined {
  return registry.probes.find(({ id }) => id === type)?.pod?.(params);
}

/** The namespaces that probes name for their pods, each with its probe's site. */
export function programNamespaces(
  { probes }: Playbook,
  registry: Registry,
): readonly { readonly namespace: string; readonly site?: string }[] {
  return probes.flatMap((probe) => {
    const namespace = programPod(probe, registry)?.namespace;
    return namespace === undefined
      ? []
      : { namespace, ...(probe.site !== undefined && { site: probe.site }) };
  });
}

export function isOptionalProbe({ type, params }: ProbeSpec, registry: Registry): boolean {
  return registry.probes.find(({ id }) => id === type)?.isOptional?.(params) === true;
}

/**
 * Whether it only restores copies of backups. Such a run injects no fault, so nothing about a
 * cluster's recovery is measured or reported.
 */
export function onlyRestoresCopies(
  { method, probes, objectives }: Playbook,
  registry: Registry,
): boolean {
  const drills = method.flatMap((step) =>
    step.kind === "drill" ? [registry.drills.find(({ id }) => id === step.drill)] : [],
  );
  return (
    drills.length > 0 &&
    drills.every((drill) => drill?.rehearsesBackup === true) &&
    probes.length + objectives.length === 0
  );
}

export function needsOldRelease({ method }: Playbook, { drills }: Registry): boolean {
  return method.some(
    (step) =>
      step.kind === "drill" &&
      drills.some((drill) => drill.id === step.drill && drill.needsOldRelease),
  );
}

/**
 * Drops limits that are irrelevant to a playbook. A copy uses neither etcd nor nodes, but local
 * programs may restore it.
 */
export function relevantFacts(
  facts: TargetFacts,
  playbook: Playbook,
  registry: Registry,
): TargetFacts {
  const needs = requiredCapabilities(playbook, registry).flatMap((part) => part.needs);
  if (onlyRestoresCopies(playbook, registry) && !needs.includes("backup"))
    return { ...facts, limits: [], limitTexts: [] };
  return needs.some((need) => /^(etcd|peer)/.test(need))
    ? facts
    : { ...facts, ...withoutLimit(facts, "No etcd drills") };
}
