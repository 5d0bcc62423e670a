// Plans one playbook against a live target without changing it.

import { requireBuiltIn } from "../../core/missing-feature.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Plan } from "../../core/plan.ts";
import type { Registry } from "../../core/playbook.ts";
import { relevantFacts } from "../../core/target/playbook-needs.ts";
import type { Target, TargetFacts } from "../../core/target/target.ts";
import type { TargetOverrides } from "../../core/target/target-type.ts";
import { featurePredictors } from "../../features/joined/predictors.ts";
import { needsApproval } from "../../runner/guards/approval-guards.ts";
import type { GuardFinding } from "../../runner/guards/finding.ts";
import { refuse } from "../../runner/guards/guards.ts";
import { planDigest } from "../../runner/plan/digest.ts";
import { previewRun } from "../../runner/plan/preview.ts";
import { withReleases } from "../../targets/with-releases.ts";
import type { Text } from "../../text/say.ts";
import { emit, type Io } from "../io.ts";
import { fitToTarget, type LoadedPlaybook } from "../playbooks/load-playbooks.ts";
import { specFor } from "../target/target-spec.ts";
import { type TargetRequest, useTarget } from "../target/use-target.ts";
import { findExperimental } from "./experimental.ts";
import { writePlanFile } from "./plan-file.ts";
import { describeRequest, type PlanRequest } from "./plan-request.ts";

export interface PlanOptions {
  readonly playbook: LoadedPlaybook;
  readonly registry: Registry;
  readonly target: TargetRequest;
  readonly overrides: TargetOverrides;
  readonly seed: number;
  /** The file that the plan is saved to. */
  readonly out?: string | undefined;
  /** The playbook and its parameters as the planner named them, for the saved plan. */
  readonly named?: Pick<PlanRequest, "playbooks" | "set">;
  /** Adds what its faults on nodes are expected to do. */
  readonly predict?: boolean | undefined;
}

export interface Planned {
  readonly plan: Plan;
  readonly digest: string;
  readonly findings: readonly GuardFinding[];
  readonly facts: TargetFacts;
  readonly target: Pick<Target, "type" | "name" | "environment">;
  readonly needsApproval: boolean;
  /** What the plan relies on that never ran on the real thing. */
  readonly experimental: readonly string[];
  readonly exitCode: number;
}

/**
 * Builds the plan, and runs its guards. Throws the guard's refusal if the target lacks something
 * that planning needs.
 */
export async function planPlaybook(io: Io, options: PlanOptions): Promise<Planned> {
  const { registry, seed, out, named } = options;
  const print = (text: Text): void => emit(io, { type: "progress", text });
  const spec = specFor(options.playbook, registry, options.overrides, options.target.type);
  const used = await useTarget(io, options.target, spec, print, io.interrupted);
  const target = withReleases(used.target, used.releases);
  try {
    const playbook = await fitToTarget(options.playbook, target, print, io.interrupted);
    const facts = relevantFacts(await target.facts(io.interrupted), playbook, registry);
    const { plan: previewed, findings } = await previewRun(
      { playbook, registry, target, seed, shell: io },
      facts,
      io.interrupted,
    );
    if (previewed === null) {
      refuse(findings);
      throw new Error("a preview without a plan names no refusal");
    }
    const [plan = previewed] =
      options.predict === true
        ? await requireBuiltIn(featurePredictors, "--predict").predict(io, target, registry, [
            previewed,
          ])
        : [];
    const digest = planDigest(plan);
    const request = named && describeRequest(named, options.target, options.overrides);
    if (out !== undefined) writePlanFile(io, out, plan, digest, target, request);
    const exitCode = findings.every(({ ok }) => ok) ? EXIT.passed : EXIT.refused;
    return {
      plan,
      digest,
      findings,
      facts,
      target,
      needsApproval: needsApproval(target),
      experimental: await findExperimental([playbook], target, io.interrupted),
      exitCode,
    };
  } finally {
    await used.release(false);
  }
}
