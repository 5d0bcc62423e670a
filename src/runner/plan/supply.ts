// Fits a playbook's defaults to its target: the supplied probes and checks, and on a real
// cluster a guard for long faults. A probe or check is left out only if it has nothing to watch
// there. The guards refuse one that can't work.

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
import type { FindObstacle } from "../../core/target/obstacles.ts";
import type { Capability, Target } from "../../core/target/target.ts";
import { isClientProbe } from "../../measure/recovery.ts";
import { reasonParts } from "../../text/advised.ts";
import { type Message, say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";

/** How long clients may get no answer at all while a fault is stretched on a real cluster. */
const GUARD_DOWN_MS = 120_000;
/** Their one obstacle is a cluster without workloads. */
const WATCH_WORKLOADS = new Set([REPLICAS_PROBE, "workloads-available"]);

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
  const fits = async (
    watcher: Watcher,
    kind:
      | {
          readonly id: string;
          readonly needs: readonly Capability[];
          readonly obstacle?: FindObstacle | undefined;
        }
      | undefined,
    params: ProbeSpec["params"],
  ): Promise<boolean> => {
    if (kind?.needs.every((need) => target.capabilities.has(need)) === false) return false;
    if (target.kube === null || !WATCH_WORKLOADS.has(kind?.id ?? "")) return true;
    // The watcher stays if the read fails. The guards journal an API that is down.
    const obstacle = await orUnknown(
      kind?.obstacle?.(target.kube, params, signal) ?? Promise.resolve(null),
    );
    if (obstacle === null) return true;
    const name = watcher.type === "probe" ? say`probe "${watcher.id}"` : say`check "${watcher.id}"`;
    unwatched.push({ watcher, withReason: say`${name} (${reasonParts(obstacle).what}){@lack}` });
    return false;
  };
  const probes: ProbeSpec[] = [];
  for (const probe of offeredProbes(offered, target.environment === "disposable")) {
    const kind = registry.probes.find(({ id }) => id === probe.type);
    if (await fits({ type: "probe", id: probe.id }, kind, probe.params)) probes.push(probe);
  }
  const checks = new Set<Expectation>();
  for (const check of new Set([...offered.steadyState, ...offered.expect])) {
    const kind = registry.assertions.find(({ id }) => id === check.assertion);
    if (await fits({ type: "check", id: check.assertion }, kind, check.params)) checks.add(check);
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
    supplied: { ...playbook.supplied, parts: [...playbook.supplied.parts, ...parts], unwatched },
  };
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
