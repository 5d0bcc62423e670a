// Read-only checks that a playbook's objectives can be measured on this target.

import { FiredrillError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { countsRequests, isServiceRto } from "../../core/objective.ts";
import type { Expectation, Playbook, Registry } from "../../core/playbook.ts";
import type { ProbeSpec } from "../../core/probe.ts";
import { recordReason } from "../../core/records/recorded.ts";
import { STEP_KINDS } from "../../core/step-kinds.ts";
import type { Target } from "../../core/target/target.ts";
import { isClientProbe } from "../../measure/recovery.ts";
import { type Reason, wrapReason } from "../../text/advised.ts";
import { messageText, say } from "../../text/say.ts";
import { formatDuration, parseDuration } from "../../util/duration.ts";
import { stableStringify } from "../../util/json.ts";
import { requireDrill } from "../plan/bind-step.ts";
import type { GuardFinding } from "./finding.ts";

/** Returns only problems. The playbook must already have its final probe intervals. */
export async function checkMeasurable(
  playbook: Playbook,
  registry: Registry,
  target: Pick<Target, "kube" | "environment">,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  const obstacles =
    target.kube === null ? [] : await findObstacles(playbook, registry, target.kube, signal);
  return [
    ...[...obstacles, ...findUnprobed(playbook)].map((why) => ({
      guard: "measurable",
      ok: false,
      ...recordReason("detail", why),
    })),
    ...checkResolution(playbook, target),
  ];
}

/** Only the target shows whether any supplied probe is left. */
function findUnprobed({ sites, objectives, probes }: Playbook): readonly Reason[] {
  if (sites !== undefined || probes.some(({ type }) => isClientProbe(type))) return [];
  return objectives
    .filter(
      (spec) => spec.probes.length === 0 && (isServiceRto(spec) || countsRequests(spec.promise)),
    )
    .map(({ id }) => ({
      what: say`no probe measures objective "${id}" on this target`,
      advice: say`add one under spec.probes`,
    }));
}

async function findObstacles(
  playbook: Playbook,
  registry: Registry,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<readonly Reason[]> {
  const subjects = [
    ...playbook.probes.map(({ id, type, params }) => ({
      name: say`probe "${id}"`,
      params,
      kind: registry.probes.find((each) => each.id === type),
    })),
    ...foreseeableChecks(playbook, registry).map(({ assertion, params }) => ({
      name: say`check "${assertion}"`,
      params,
      kind: registry.assertions.find(({ id }) => id === assertion),
    })),
  ];
  const distinct = new Map(
    subjects.map((subject) => [
      stableStringify([messageText(subject.name), subject.params]),
      subject,
    ]),
  );
  const found = await Promise.all(
    [...distinct.values()].map(async ({ name, params, kind }) => {
      const why = await kind?.obstacle?.(kube, params, signal).catch((error: unknown) => {
        signal.throwIfAborted();
        // A failed read proves nothing; the baseline and the steady state will catch real problems.
        if (error instanceof FiredrillError) return null;
        throw error;
      });
      return why == null ? [] : [wrapReason(why, (what) => say`${name} can't work: ${what}`)];
    }),
  );
  return found.flat();
}

/** Checks up to the first step that may create what they look for. */
function foreseeableChecks(
  { steadyState, method, after }: Playbook,
  registry: Registry,
): readonly Expectation[] {
  const checks = [...steadyState];
  for (const step of method) {
    if (
      STEP_KINDS[step.kind].isOpaque ||
      (step.kind === "drill" && requireDrill(registry, step.drill).addsObjects)
    )
      return checks;
    if (step.kind === "check") checks.push(...step.expect);
  }
  return [...checks, ...after.expect];
}

/**
 * Even an undisturbed probe bounds an interruption only to two intervals. On a disposable cluster a
 * wasted fault costs nothing, so that is a warning.
 */
function checkResolution(
  playbook: Playbook,
  { environment }: Pick<Target, "environment">,
): readonly GuardFinding[] {
  const { parameters, gentle } = playbook;
  return sampledLimits(playbook).flatMap(({ id, limitMs, slowest }) => {
    if (limitMs > 2 * slowest.everyMs) return [];
    const isDisposable = environment === "disposable";
    const enough = `${Math.ceil((3 * slowest.everyMs) / 1000)}s`;
    const raised = Object.hasOwn(parameters, "rto") ? `--set rto=${enough}` : `rto: ${enough}`;
    const finer = gentle && !isDisposable ? "gentle: false" : `every: ${Math.ceil(limitMs / 4)}ms`;
    const limit = formatDuration(limitMs);
    const interval = formatDuration(slowest.everyMs);
    const why = {
      what: say`objective "${id}" can't be measured here: its limit is ${limit}, but probe "${slowest.id}" only samples every ${interval}`,
      advice: say`raise the limit (${raised}) or sample more often (${finer})`,
    };
    return [{ guard: "measurable", ok: isDisposable, ...recordReason("detail", why) }];
  });
}

/**
 * New values for parameters with `find: rto.measurable`: the limit plus two intervals of
 * uncertainty from the gentle pace.
 */
export function measurableLimits(
  written: Playbook,
  paced: Playbook,
): Readonly<Record<string, string>> {
  const slowed = sampledLimits(paced).filter(({ slowest }) =>
    written.probes.some(({ id, everyMs }) => id === slowest.id && everyMs < slowest.everyMs),
  );
  return Object.fromEntries(
    (written.lookups ?? []).flatMap(({ parameter, find, value, isSet }) => {
      if (isSet || find !== "rto.measurable") return [];
      const raisedMs = slowed
        .filter(({ limitMs }) => limitMs === parseDuration(value))
        .map(({ limitMs, slowest }) => limitMs + 2 * slowest.everyMs);
      return raisedMs.length === 0
        ? []
        : [[parameter, `${Math.ceil(Math.max(...raisedMs) / 1000)}s`]];
    }),
  );
}

/** The RTO limits that probes measure, each with its slowest probe. */
function sampledLimits({ objectives, probes }: Playbook): readonly {
  readonly id: string;
  readonly limitMs: number;
  readonly slowest: ProbeSpec;
}[] {
  return objectives.flatMap(({ id, promise, probes: named }) => {
    if (promise.kind !== "rto" || promise.of !== "serviceRestored") return [];
    const bound = probes.filter((probe) =>
      named.length === 0 ? isClientProbe(probe.type) : named.includes(probe.id),
    );
    const [slowest] = bound.toSorted((a, b) => b.everyMs - a.everyMs);
    return slowest === undefined ? [] : [{ id, limitMs: promise.limitMs, slowest }];
  });
}
