// Read-only preview of what a run would do and what the guards would find.

import type { Plan } from "../../core/plan.ts";
import { sitePlan } from "../../core/sites/sites.ts";
import type { TargetFacts } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { orUnknown } from "../../util/attempt.ts";
import { wallNow } from "../../util/clock.ts";
import { checkPrecautions } from "../claim.ts";
import { previewClientPaths } from "../client-paths/survey.ts";
import { askFeatures } from "../guards/ask-features.ts";
import { checkSetUp } from "../guards/clean-target.ts";
import { checkCredentials } from "../guards/credential-guards.ts";
import {
  checkSiteCapabilities,
  checkSitePermissions,
  guardEachCluster,
  guardEachSite,
} from "../guards/each-site.ts";
import { checkFailover } from "../guards/failover-guard.ts";
import type { GuardFinding } from "../guards/finding.ts";
import { checkFleetUndo } from "../guards/fleet-guard.ts";
import { checkFreeze } from "../guards/freeze-guards.ts";
import { checkBlastRadius, checkNeeds } from "../guards/guards.ts";
import { checkPlanLinks } from "../guards/link-guard.ts";
import { checkMeasurable } from "../guards/measurable.ts";
import { checkNamespaces } from "../guards/namespace-guards.ts";
import { checkSpared } from "../guards/spared-guard.ts";
import { previewSteadyState } from "../guards/steady-state.ts";
import { checkTarget } from "../guards/target-guards.ts";
import { requireTargetContext } from "../inherited-kubeconfig.ts";
import { planProgramPods } from "../measuring/program-pods.ts";
import { previewServiceProbes } from "../measuring/service-probes.ts";
import { withCanaries } from "../measuring/with-canaries.ts";
import { checkEachRequires } from "../prepare.ts";
import { readCluster } from "../recheck.ts";
import type { RunOptions } from "../run-options.ts";
import { resolveSurroundings, surroundCommands, withCommands } from "../surroundings.ts";
import { confineTarget } from "./confine-target.ts";
import { maskPlan } from "./mask-plan.ts";
import { gentlePace } from "./pace.ts";
import { makePlan } from "./plan.ts";
import { supplyDefaults } from "./supply.ts";

export type PreviewRequest = Pick<
  RunOptions,
  "playbook" | "registry" | "target" | "seed" | "shell"
>;

export interface Preview {
  /** Null where a capability or a permission is missing. */
  readonly plan: Plan | null;
  readonly findings: readonly GuardFinding[];
  readonly view: ClusterView;
}

/** Plans the run, and collects the guards' findings. Throws where a drill finds no victim. */
export async function previewRun(
  asked: PreviewRequest,
  facts: TargetFacts,
  signal: AbortSignal,
): Promise<Preview> {
  const request = { ...asked, target: confineTarget(asked.target, asked.playbook) };
  const { registry, target, seed } = request;
  const playbook = await supplyDefaults(request.playbook, registry, target, signal);
  const view = await readCluster(target, signal);
  const access = [
    ...(await checkSiteCapabilities(playbook, registry, target)),
    ...checkNamespaces(playbook, registry),
    ...(await checkSitePermissions(playbook, registry, target, signal)),
  ];
  const first = [...access, ...checkTarget(playbook, target)];
  if (access.some(({ ok }) => !ok)) return { plan: null, findings: first, view };
  await requireTargetContext(request);
  const surrounded = surroundCommands(request, resolveSurroundings(request, "plan"));
  const paced = gentlePace(playbook, registry, target).playbook;
  const plan = withCommands(
    await makePlan(paced, surrounded.registry, surrounded.target, seed, signal),
    request,
  );
  const probing = {
    playbook: paced,
    registry,
    target: withCanaries(target, playbook.canaries, facts),
    plan,
  };
  const findings = [
    ...first,
    // Leftovers may be gone when the plan is run, and the run refuses a target that it can't scan.
    ...checkSetUp((await orUnknown(target.residue([], signal))) ?? []),
    ...(await checkEachRequires(request, view, facts, signal)),
    ...(await guardEachCluster(
      request,
      view,
      async (part, seen) => [
        ...checkBlastRadius(playbook, registry, sitePlan(plan, part.site), seen),
        ...(await checkPlanLinks(part, registry, sitePlan(plan, part.site), seen, signal)),
      ],
      signal,
    )),
    ...(await askFeatures((each) => each.checkMethod?.(request, signal))),
    ...checkFailover(playbook, registry, target),
    ...(await checkSpared(playbook, target, signal)),
    ...checkFleetUndo(plan, registry, request.shell),
    checkNeeds(plan),
    ...checkFreeze(target, wallNow(), plan.longestMs ?? 0),
    ...(await checkCredentials(target, wallNow(), plan.longestMs ?? 0)),
    ...(await guardEachCluster(
      request,
      view,
      (part, seen) =>
        checkPrecautions(part.target, registry, sitePlan(plan, part.site), seen, signal),
      signal,
    )),
    ...(await guardEachSite(paced, withCanaries(target, playbook.canaries, facts), (part) =>
      checkMeasurable(part.playbook, registry, part.target, signal),
    )),
    ...(await previewServiceProbes(probing, signal)),
    ...(await previewClientPaths(probing, signal)),
    ...(await planProgramPods(probing, signal)).findings,
    ...(await askFeatures((each) => each.preview?.(playbook, signal))),
  ];
  // These checks may wait, and a refusal above often explains why they would fail.
  if (findings.every(({ ok }) => ok))
    findings.push(...(await previewSteadyState({ ...probing, runId: "plan" }, plan, signal)));
  return { plan: maskPlan(plan), findings, view };
}
