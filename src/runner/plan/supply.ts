// Fits a playbook's defaults to its target: the supplied probes and checks, and on a real
// cluster a guard for long faults. A probe or check that would need more permissions is left out,
// and named.

import { FiredrillError } from "../../core/errors.ts";
import type { ObjectiveSpec } from "../../core/objective.ts";
import type { SuppliedPart, Watcher } from "../../core/planning/supplied-part.ts";
import {
  type Expectation,
  type MethodStep,
  offeredProbes,
  type Playbook,
  type Registry,
} from "../../core/playbook.ts";
import { type ProbeSpec, suppliedProbe } from "../../core/probe.ts";
import { REPLICAS_PROBE } from "../../core/records/customers.ts";
import { isOptionalProbe } from "../../core/target/playbook-needs.ts";
import type { Capability, Target } from "../../core/target/target.ts";
import { isClientProbe } from "../../measure/recovery.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { stableStringify } from "../../util/json.ts";
import { checkMeasurable } from "../guards/measurable.ts";
import { missingPermissions } from "../guards/permissions.ts";

/** How long clients may get no answer at all while a fault is stretched on a real cluster. */
const GUARD_DOWN_MS = 120_000;

export async function supplyDefaults(
  written: Playbook,
  registry: Registry,
  target: Target,
  signal: AbortSignal,
): Promise<Playbook> {
  const watched = await addWatchers(written, registry, target, signal);
  return target.environment === "disposable" ? watched : guardHolds(watched);
}

async function addWatchers(
  { offered, ...playbook }: Playbook,
  registry: Registry,
  target: Target,
  signal: AbortSignal,
): Promise<Playbook> {
  if (offered === undefined) return playbook;
  const unwatched: { watcher: Watcher; withReason: Message }[] = [];
  const asked = withKnownRefusals(target);
  const fits = async (
    watcher: Watcher,
    parts: Partial<Playbook>,
    needs: readonly Capability[] = [],
  ): Promise<boolean> => {
    if (!needs.every((need) => target.capabilities.has(need))) return false;
    const why = await findObstacle(
      { ...playbook, ...NOTHING, after: { ...playbook.after, expect: [] }, ...parts },
      registry,
      asked,
      signal,
    );
    const name = watcher.type === "probe" ? say`probe "${watcher.id}"` : say`check "${watcher.id}"`;
    if (why !== null) unwatched.push({ watcher, withReason: say`${name} (${why}){@lack}` });
    return why === null;
  };
  const probes: ProbeSpec[] = [];
  for (const probe of offeredProbes(offered, target.environment === "disposable")) {
    const { needs } = registry.probes.find(({ id }) => id === probe.type) ?? {};
    // An optional probe reports its own obstacles.
    if (
      await fits(
        { type: "probe", id: probe.id },
        { probes: isOptionalProbe(probe, registry) ? [] : [probe] },
        needs,
      )
    )
      probes.push(probe);
  }
  const checks = new Set<Expectation>();
  for (const check of new Set([...offered.steadyState, ...offered.expect])) {
    const { needs } = registry.assertions.find(({ id }) => id === check.assertion) ?? {};
    if (await fits({ type: "check", id: check.assertion }, { steadyState: [check] }, needs))
      checks.add(check);
  }
  const steadyState = offered.steadyState.filter((check) => checks.has(check));
  const expect = offered.expect.filter((check) => checks.has(check));
  const absent = offered.probes.filter((probe) => !probes.includes(probe)).map(({ id }) => id);
  const objectives = playbook.objectives.flatMap((objective) => withoutProbes(objective, absent));
  const parts = [
    ...probes.map(suppliedProbe),
    ...suppliedChecks("steady-state", steadyState),
    ...suppliedChecks("final-checks", expect),
  ];
  return {
    ...playbook,
    probes: [...playbook.probes, ...probes],
    // A run whose every objective lost its probes has to end inconclusive.
    objectives: objectives.length > 0 ? objectives : playbook.objectives,
    steadyState: [...playbook.steadyState, ...steadyState],
    after: { ...playbook.after, expect: [...expect, ...playbook.after.expect] },
    supplied: { parts: [...playbook.supplied.parts, ...parts], unwatched },
  };
}

/** Watchers share most of their permissions, so the API is asked about each only once. */
function withKnownRefusals(target: Target): Target {
  const { permissions } = target;
  if (permissions === undefined) return target;
  const isRefused = new Map<string, boolean>();
  const refused: typeof permissions.refused = async (accesses, signal) => {
    const unknown = accesses.filter((access) => !isRefused.has(stableStringify(access)));
    const found = unknown.length === 0 ? [] : await permissions.refused(unknown, signal);
    for (const access of unknown) isRefused.set(stableStringify(access), found.includes(access));
    return accesses.filter((access) => isRefused.get(stableStringify(access)) === true);
  };
  return { ...target, permissions: { ...permissions, refused } };
}

const NOTHING = { method: [], objectives: [], probes: [], steadyState: [] };

/** Why the one watcher of this playbook can't work; null if it can. */
async function findObstacle(
  alone: Playbook,
  registry: Registry,
  target: Target,
  signal: AbortSignal,
): Promise<Text | null> {
  try {
    const [right] = await missingPermissions(alone, registry, target, signal);
    if (right !== undefined) return say`the kubeconfig's user may not ${right}`;
    const [obstacle] = await checkMeasurable(alone, registry, target, signal);
    return obstacle === undefined ? null : (obstacle.message ?? obstacle.detail);
  } catch (error) {
    // The watcher stays. The guards ask again, and journal an API that is down or a run that was
    // stopped.
    if (error instanceof FiredrillError || signal.aborted) return null;
    throw error;
  }
}

function withoutProbes(
  objective: ObjectiveSpec,
  absent: readonly string[],
): readonly ObjectiveSpec[] {
  const probes = objective.probes.filter((id) => !absent.includes(id));
  return objective.probes.length > 0 && probes.length === 0 ? [] : [{ ...objective, probes }];
}

function suppliedChecks(
  kind: "steady-state" | "final-checks",
  checks: readonly Expectation[],
): readonly SuppliedPart[] {
  return checks.length === 0
    ? []
    : [{ kind, assertions: checks.map(({ assertion }) => assertion) }];
}

/**
 * On a real cluster, a longer hold is a longer outage. The team has to ask for it, and a guard
 * watches its clients.
 */
function guardHolds(playbook: Playbook): Playbook {
  const { guards, probes } = playbook;
  const method = playbook.method.map(
    (step): MethodStep =>
      step.kind === "drill" && step.holdUntil === "auto"
        ? { ...step, holdUntil: "confirmed" }
        : step,
  );
  if (!method.some((step) => step.kind === "drill" && step.holdUntil === "until-recovered"))
    return { ...playbook, method };
  const unguarded = probes
    .filter(
      ({ id, type }) =>
        isClientProbe(type) &&
        type !== REPLICAS_PROBE &&
        !guards.stopWhen.some(({ probe }) => probe === id),
    )
    .map(({ id }) => ({ probe: id, downForMs: GUARD_DOWN_MS }));
  return {
    ...playbook,
    method,
    guards: { ...guards, stopWhen: [...guards.stopWhen, ...unguarded] },
  };
}
