// All that happens before a run touches the cluster: its plan, guards and approval.

import { snapshotSources } from "../core/fields.ts";
import { withoutRestoreAdvice } from "../core/limits.ts";
import { patientKube } from "../core/patient-kube.ts";
import { retryRead } from "../core/patient-read.ts";
import type { Plan } from "../core/plan.ts";
import type { Playbook, Registry } from "../core/playbook.ts";
import { recordField } from "../core/records/recorded.ts";
import { sitePlan } from "../core/sites/sites.ts";
import { STEP_KINDS } from "../core/step-kinds.ts";
import { relevantFacts, requiredCapabilities } from "../core/target/playbook-needs.ts";
import type { Residue, Target, TargetFacts } from "../core/target/target.ts";
import type { ClusterView } from "../core/target/view.ts";
import type { Journal } from "../journal/journal.ts";
import { say, type Text } from "../text/say.ts";
import { wallNow } from "../util/clock.ts";
import type { ResourceStack } from "../util/resource-stack.ts";
import { RunAborted } from "./abort.ts";
import { checkPrecautions, claimCluster } from "./claim.ts";
import type { Before } from "./down/before.ts";
import { checkApproval, usedApproval } from "./guards/approval-guards.ts";
import { askFeatures } from "./guards/ask-features.ts";
import { checkCleanTarget } from "./guards/clean-target.ts";
import { checkCredentials } from "./guards/credential-guards.ts";
import {
  checkSiteCapabilities,
  checkSitePermissions,
  guardEachCluster,
  guardEachSite,
} from "./guards/each-site.ts";
import { checkFailover } from "./guards/failover-guard.ts";
import type { GuardFinding } from "./guards/finding.ts";
import { checkFleetUndo } from "./guards/fleet-guard.ts";
import { checkFreeze } from "./guards/freeze-guards.ts";
import {
  checkAttended,
  checkBlastRadius,
  checkNeeds,
  checkRequires,
  refuse,
} from "./guards/guards.ts";
import { checkPlanLinks } from "./guards/link-guard.ts";
import { checkMeasurable } from "./guards/measurable.ts";
import { checkNamespaces } from "./guards/namespace-guards.ts";
import { checkSpared } from "./guards/spared-guard.ts";
import { checkReliedOn, requireSteadyState } from "./guards/steady-state.ts";
import { checkApproved, checkConsent, checkTarget } from "./guards/target-guards.ts";
import { approvalUsedBy, useApproval } from "./guards/used-approvals.ts";
import { requireTargetContext } from "./inherited-kubeconfig.ts";
import { withCanaries } from "./measuring/with-canaries.ts";
import { requireDrill } from "./plan/bind-step.ts";
import { planDigest } from "./plan/digest.ts";
import { maskPlan } from "./plan/mask-plan.ts";
import { makePlan } from "./plan/plan.ts";
import { checkRule, exerciseDigest } from "./plan/rule.ts";
import { findResidue, readCluster } from "./recheck.ts";
import type { RunOptions } from "./run-options.ts";
import { withCommands } from "./surroundings.ts";
import { removeLateKeys } from "./undo/late-keys.ts";
import type { StopConditions } from "./watch/stop-conditions.ts";
import { checkStops } from "./watch/stop-when-true.ts";

/** Counts nodes, but only if the playbook has a requirement on them. */
async function countNodes(
  playbook: Playbook,
  target: Target,
  signal: AbortSignal,
): Promise<number> {
  if (playbook.requires.nodes === null || target.kube === null) return 0;
  return (await patientKube(target.kube).list("nodes", { cached: true }, signal)).items.length;
}

/** Checks the playbook's `requires` against the cluster, or against each of two sites. */
export function checkEachRequires(
  run: Pick<RunOptions, "playbook" | "target">,
  view: ClusterView,
  facts: TargetFacts,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  return guardEachCluster(
    run,
    view,
    async ({ site, playbook, target }, seen) =>
      checkRequires(
        playbook,
        seen,
        facts.versions[site === undefined ? "etcd" : `etcd (${site})`],
        await countNodes(playbook, target, signal),
      ),
    signal,
  );
}

export interface Prepared {
  readonly plan: Plan;
  /** With the playbook's canaries. */
  readonly target: Target;
  readonly residue: readonly Residue[];
  /** Undefined if the run compares no nodes and workloads. */
  readonly before: Before | undefined;
}

/**
 * Runs all checks that can refuse the run, before anything is touched: capabilities, plan, guards,
 * approval, residue, steady state. Claims the cluster until `held` is disposed.
 */
export async function prepareRun(
  options: RunOptions,
  runId: string,
  journal: Journal,
  held: ResourceStack,
  { signal, end }: Pick<StopConditions, "signal" | "end">,
): Promise<Prepared> {
  const { playbook, registry, exercise } = options;
  const guard = (findings: readonly GuardFinding[]): void => {
    for (const finding of findings) journal.append({ type: "guard.checked", data: finding });
    refuse(findings);
  };
  const facts = await retryRead(() => options.target.facts(signal), signal);
  const target = withCanaries(options.target, playbook.canaries, facts);
  const mayRestore = requiredCapabilities(playbook, registry).some(({ needs }) =>
    (["etcdData", "etcdRestore", "backup"] as const).some((each) => needs.includes(each)),
  );
  const reportedFacts = mayRestore ? facts : { ...facts, ...withoutRestoreAdvice(facts) };
  journal.append({ type: "target.facts", data: relevantFacts(reportedFacts, playbook, registry) });
  guard([
    ...(await checkSiteCapabilities(playbook, registry, target)),
    ...checkNamespaces(playbook, registry),
    ...checkAttended(playbook, registry, options.shell?.isUnattended),
  ]);
  guard(await checkSitePermissions(playbook, registry, target, signal));
  guard([
    ...checkTarget(playbook, target),
    checkConsent(target, options.approvedPlan, options.isRehearsalCommand),
  ]);
  const onStop = (why: Text): void => (exercise?.onStop ?? end)(new RunAborted("stop", why));
  const mayLoseLease = mayRestoreOlderData(playbook, registry);
  guard(
    await claimCluster(
      target,
      { run: runId, operator: options.operator, drill: playbook.title, onStop, mayLoseLease },
      held,
      signal,
    ),
  );
  const view = await readCluster(target, signal);
  const residue = await scanResidue(target, journal, signal);
  guard([checkCleanTarget(target, residue)]);
  // After the residue scan, which reports an API server that an earlier drill left down and that
  // couldn't list nodes.
  guard(await checkEachRequires(options, view, facts, signal));
  await requireTargetContext(options);
  const plan = withCommands(
    maskPlan(await makePlan(options.playbook, options.registry, target, options.seed, signal)),
    options,
  );
  const digest = planDigest(plan);
  const { longestMs = playbook.guards.maxDurationMs } = plan;
  const { approval = null } = options;
  journal.append({ type: "plan.resolved", data: { plan, digest } });
  guard([
    ...(exercise === undefined
      ? checkApproved(options.approvedPlan, digest, { saved: options.savedPlan, now: plan })
      : [checkRule(exercise.planned, plan)]),
    ...checkApproval(target, {
      approval,
      digest: exercise === undefined ? digest : exerciseDigest(exercise.part),
      longestMs,
      now: wallNow(),
      usedBy: approval && approvalUsedBy(options.home, approval.approved.nonce, exercise?.part.id),
    }),
    ...checkFreeze(target, wallNow(), longestMs),
    ...(await checkCredentials(target, wallNow(), longestMs)),
    ...(await guardEachCluster(
      options,
      view,
      async (part, seen) => [
        ...checkBlastRadius(playbook, registry, sitePlan(plan, part.site), seen),
        ...(await checkPlanLinks(part, registry, sitePlan(plan, part.site), seen, signal)),
      ],
      signal,
    )),
    ...(await askFeatures((each) => each.checkMethod?.(options, signal))),
    ...checkFailover(playbook, registry, target),
    ...(await checkSpared(playbook, target, signal)),
    ...checkFleetUndo(plan, registry, options.shell),
    checkNeeds(plan),
    ...(await guardEachCluster(
      options,
      view,
      (part, seen) =>
        checkPrecautions(part.target, registry, sitePlan(plan, part.site), seen, signal),
      signal,
    )),
  ]);
  guard(await checkStops({ playbook, registry, target, runId }, signal));
  const before = await requireSteadyState({ playbook, registry, target, runId }, journal, signal);
  if (before !== undefined) guard(checkReliedOn(playbook, plan, before));
  // After the steady state, which may wait for workloads to appear.
  guard(
    await guardEachSite(playbook, target, (part) =>
      checkMeasurable(part.playbook, registry, part.target, signal),
    ),
  );
  return { plan, target, residue, before };
}

async function scanResidue(
  target: Target,
  journal: Journal,
  signal: AbortSignal,
): Promise<readonly Residue[]> {
  return await removeLateKeys(
    target,
    await findResidue(target, signal),
    (what) =>
      journal.append({
        type: "note",
        data: {
          kind: "warning",
          ...recordField(
            "text",
            say`removed test writes that arrived after an earlier run had ended: ${what}`,
          ),
        },
      }),
    signal,
  );
}

/**
 * Whether a step restores a file from before the run, or hands over to a command or a person who
 * might.
 */
function mayRestoreOlderData({ method }: Playbook, registry: Registry): boolean {
  return method.some((step) => {
    if (step.kind !== "drill") return STEP_KINDS[step.kind].isOpaque;
    const { addsObjects, params } = requireDrill(registry, step.drill);
    const sources = Object.entries(params.shape).flatMap(([name, schema]) =>
      snapshotSources.has(schema) ? [step.with[name]] : [],
    );
    return addsObjects && !sources.some((source) => method.some(({ name }) => name === source));
  });
}

/**
 * Marks the approval as used. That happens right before the first fault, so that a refused run
 * leaves it valid.
 */
export function spendApproval(
  { home, exercise, approval = null }: RunOptions,
  runId: string,
  journal: Journal,
): void {
  const used = usedApproval(approval);
  if (used !== null) {
    // Record it in the home folder first, so that it counts as used even if the runner dies before
    // journaling it.
    useApproval(home, used.approved.nonce, exercise?.part.id ?? runId);
    journal.append({ type: "approval.used", data: used });
  }
}
