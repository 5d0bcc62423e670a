// Turns a playbook into a plan, by asking each drill for its operations on the live target.

import { planVictims, type StepPlan } from "../../core/drill.ts";
import { findEndingStep } from "../../core/ending-step.ts";
import { votingMembers } from "../../core/etcd/voters.ts";
import { type Op, opFacts } from "../../core/operations/index.ts";
import { DIGEST_VERSION, type Plan, type PlannedStep } from "../../core/plan.ts";
import { describeImpact, type Impact } from "../../core/planning/impact.ts";
import { planOperations } from "../../core/planning/operations.ts";
import { findServed, listFaultsAt } from "../../core/planning/outages.ts";
import type { MethodStep, Playbook, Registry } from "../../core/playbook.ts";
import type { ProbeSpec } from "../../core/probe.ts";
import { watchingProbes } from "../../core/records/reach.ts";
import type { SiteContext } from "../../core/sites/context.ts";
import { siteTarget, splitBySite } from "../../core/sites/sites.ts";
import type { Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { messageText } from "../../text/say.ts";
import { sha256 } from "../../util/digest.ts";
import type { Json } from "../../util/json.ts";
import { stableStringify } from "../../util/json.ts";
import { readCluster, retryUntilPicked } from "../recheck.ts";
import { requireRunbookRunner } from "../steps/require-runbook-runner.ts";
import { siteContext } from "../steps/site-context.ts";
import { mayUndoEarly, type StepOps } from "../undo/early-undo.ts";
import { undoBudgetMs } from "../undo/timer.ts";
import { requireHealable } from "../watch/faults.ts";
import { adaptPlan, bindStep, requireDrill } from "./bind-step.ts";
import { requireTimeForChange } from "./change-time.ts";
import { planHold, resolveGoal } from "./goal.ts";
import { listPromises } from "./list-promises.ts";
import { listSupplied } from "./list-supplied.ts";
import { measureImpact } from "./measure-impact.ts";
import { describeReach, readReach } from "./reach.ts";
import { PLANNING, readContext } from "./read-context.ts";
import { timeDose } from "./rise.ts";
import { planSilence } from "./silent-nodes.ts";
import { slowChecksMs, warnOfSlowChecks } from "./slow-checks.ts";
import { stepDeadline } from "./step-deadline.ts";
import { stepIds } from "./step-ids.ts";
import { withoutDrains } from "./without-drains.ts";

/**
 * Resolves a playbook against the live target: victims, exact operations, their inverse, and what
 * they take down. Touches nothing.
 */
export async function makePlan(
  playbook: Playbook,
  registry: Registry,
  target: Target,
  seed: number,
  signal: AbortSignal,
): Promise<Plan> {
  const watched = watchingProbes(playbook.probes);
  const view = await readCluster(target, signal);
  const outputs = new Map<string, Json>();
  const steps: PlannedStep[] = [];
  const ops: { readonly op: Op; readonly site: string | undefined }[] = [];
  const undos: StepOps[] = [];
  const drills: (StepPlan & { readonly name: string; readonly endsAt: number })[] = [];
  const components = view.kube?.components.map(({ name }) => name) ?? [];
  let undoMs = 0;
  for (const [index, step] of playbook.method.entries()) {
    const site = "site" in step ? step.site : undefined;
    const here = siteTarget(target, site);
    const seen = here === target ? view : await readCluster(here, signal);
    const planned = await planStep(
      playbook,
      registry,
      here,
      seen,
      step,
      index,
      { seed, outputs, watched, site: siteContext(playbook, target, site) },
      signal,
    );
    if (planned.stepOps !== undefined) {
      requireTimeForChange(playbook, step, planned.stepOps, drills);
      drills.push({
        ...planned.stepOps,
        name: step.name,
        endsAt: findEndingStep(playbook.method, index),
      });
    }
    const handed = drills.filter(({ endsAt }) => endsAt === index);
    const sites = target.sites && {
      contexts: target.sites.contexts,
      lost: listCutSites(playbook, registry, handed),
    };
    const strictest = { ...here, environment: target.environment };
    const runbook =
      step.kind === "runbook" &&
      (await requireRunbookRunner().plan(step, handed, strictest, seen, signal, sites));
    const open = drills.filter(
      ({ endsAt, recovers }) => recovers.length === 0 && (endsAt < 0 || endsAt > index),
    );
    const hold =
      step.kind === "drill" &&
      planHold(
        playbook,
        step,
        resolveGoal(step, bindStep(registry, step).goal, open.flatMap(planVictims), {
          members: view.members,
          components,
        }),
      );
    steps.push({ ...planned.step, ...runbook, ...hold, ...(site !== undefined && { site }) });
    countOpenFaults(steps, registry, seen);
    ops.push(...planned.ops.map((op) => ({ op, site })));
    undos.push(planned.stepOps ?? { breaks: [], recovers: [], undo: [] });
    undoMs += planned.undoMs;
  }
  await markEarlyUndos(playbook, target, steps, undos, signal);
  const needs = splitBySite(playbook, target).map((part) =>
    part.target.needs(
      ops.flatMap(({ op, site }) => (site === part.site ? op : [])),
      signal,
    ),
  );
  return {
    digestVersion: DIGEST_VERSION,
    playbook: { name: playbook.name, sha256: playbook.sha256 },
    parameters: Object.fromEntries(
      Object.entries(playbook.parameters).map(([name, { value }]) => [name, value]),
    ),
    target: {
      type: target.type,
      fingerprint: target.throwAway ? "throw-away" : target.fingerprint,
      throwAway: target.throwAway,
      members: view.members.map(({ name, id }) => ({ name, id: target.throwAway ? null : id })),
      ...(view.kube === null ? {} : { components }),
    },
    ...locateMembers(view),
    seed,
    ...listSupplied(playbook),
    ...listPromises(playbook, registry, target),
    ...listAllowances(playbook),
    steps,
    longestMs: Math.min(playbook.guards.maxDurationMs, maxMethodMs(playbook, steps)) + undoMs,
    needs: (await Promise.all(needs)).flat(),
  };
}

function listAllowances({ accept, workloads }: Playbook): Pick<Plan, "accept" | "workloadsDigest"> {
  return {
    ...(accept && { accept }),
    ...(workloads && { workloadsDigest: sha256(stableStringify(workloads)) }),
  };
}

/** Rewords the last step's blast radius, to count the other faults as the quorum guard does. */
function countOpenFaults(steps: PlannedStep[], registry: Registry, view: ClusterView): void {
  const step = steps.at(-1);
  if (step?.impact === undefined) return;
  const { all, up } = votingMembers(view);
  const down = all.filter((name) => !up.includes(name));
  const faults = listFaultsAt(withoutDrains(registry, { steps }), step);
  const blastRadius = describeImpact(step.impact, findServed(faults, all, down).length);
  steps[steps.length - 1] = { ...step, blastRadius };
}

function listCutSites(
  { method }: Playbook,
  registry: Registry,
  drills: readonly { readonly name: string }[],
): readonly string[] {
  return method
    .filter((step) => drills.some(({ name }) => name === step.name))
    .flatMap((step) =>
      step.kind === "drill" && step.site !== undefined && bindStep(registry, step).siteEffect?.cuts
        ? step.site
        : [],
    );
}

/** Marks the steps whose timer fires as soon as the runner is gone. */
async function markEarlyUndos(
  playbook: Playbook,
  target: Target,
  steps: PlannedStep[],
  undos: readonly StepOps[],
  signal: AbortSignal,
): Promise<void> {
  for (const [index, step] of steps.entries()) {
    if (step.autoUndo === undefined || !mayUndoEarly(playbook.method, undos, index)) continue;
    if ((await siteTarget(target, step.site).runnerWatch?.covers(step.autoUndo, signal)) === true)
      steps[index] = { ...step, undoesEarly: true };
  }
}

/**
 * Maximum duration of the method: the baseline plus each step's deadline, which includes time for
 * the steps after it.
 */
function maxMethodMs({ baselineMs }: Playbook, steps: readonly PlannedStep[]): number {
  return steps.reduce(
    (sum, { deadlineMs, holdMs }) => sum + deadlineMs + (deadlineMs === 0 ? holdMs : 0),
    baselineMs,
  );
}

async function planStep(
  playbook: Playbook,
  registry: Registry,
  target: Target,
  view: ClusterView,
  step: MethodStep,
  index: number,
  {
    seed,
    outputs,
    watched,
    site,
  }: {
    readonly site: SiteContext | undefined;
    readonly seed: number;
    readonly outputs: Map<string, Json>;
    readonly watched: readonly ProbeSpec[];
  },
  signal: AbortSignal,
): Promise<{
  readonly step: PlannedStep;
  readonly ops: readonly Op[];
  readonly undoMs: number;
  readonly stepOps?: StepPlan;
}> {
  const base = emptyStep(step, index);
  if (step.kind === "undo") return { step: { ...base, undoes: step.of }, ops: [], undoMs: 0 };
  if (step.kind === "runbook")
    return { step: { ...base, blastRadius: "unknown" }, ops: [], undoMs: 0 };
  if (step.kind === "hold") return { step: { ...base, holdMs: step.holdMs }, ops: [], undoMs: 0 };
  if (step.kind === "check")
    return {
      step: { ...base, with: step.expect.map((expectation) => expectation.assertion) },
      ops: [],
      undoMs: 0,
    };
  const bound = bindStep(registry, step);
  const prepare = (patient: Target): Promise<Json> =>
    bound.prepare({
      ...readContext(patient, PLANNING, index, seed, outputs, signal),
      watched,
      settable: Object.keys(playbook.parameters),
      site,
    });
  const state = await retryUntilPicked(target, prepare, signal);
  const planned = adaptPlan(bound.plan(state), playbook, index, target);
  if (step.heals === true) requireHealable(step, planned);
  outputs.set(step.name, planned.output ?? null);
  const reach = await readReach(target, playbook.probes, planned, signal);
  const hit = [...new Set([...(reach?.hit ?? []), ...(reach?.lost ?? []).map(({ name }) => name)])];
  const notes = [
    ...describeReach(reach),
    ...(planned.warnings ?? []).map((warning) => messageText(warning)),
    ...(planned.notes ?? []),
  ];
  const deadlineMs =
    stepDeadline(playbook, index, requireDrill(registry, step.drill), planned) +
    slowChecksMs(playbook, registry, index);
  if (planned.undo.length > 0 && planned.recovers.length === 0)
    notes.push(...warnOfSlowChecks(playbook, registry, index, deadlineMs));
  const impact: Impact =
    bound.siteEffect === undefined
      ? measureImpact(view, planned)
      : { kind: "site", site: step.site ?? "" };
  const resolved: PlannedStep = {
    ...base,
    drill: step.drill,
    with: step.with as Json,
    victims: planVictims(planned),
    holdMs: step.holdMs,
    ...(step.heals === true && { heals: true }),
    ...(step.rise && { rise: step.rise, holdMs: timeDose(playbook, step).holdMs }),
    deadlineMs,
    operations: planOperations(planned),
    breaks: planned.breaks.map(target.describe),
    recovers: planned.recovers.map(target.describe),
    undo: planned.undo.map(target.describe),
    ...(await resolveAutoUndo(planned.undo, target, signal)),
    impact,
    blastRadius: describeImpact(impact),
    ...advisoryFields(planned, notes),
    ...(hit.length > 0 && { workloadsHit: hit }),
    ...planSilence(requireDrill(registry, step.drill), planned),
  };
  return {
    step: resolved,
    ops: [...planned.breaks, ...planned.recovers, ...planned.undo, ...planned.cleanup],
    undoMs: undoBudgetMs(planned),
    stepOps: planned,
  };
}

function emptyStep(step: MethodStep, index: number): PlannedStep {
  return {
    id: stepIds(PLANNING, index).id,
    name: step.name,
    kind: step.kind,
    drill: null,
    with: null,
    victims: [],
    holdMs: 0,
    deadlineMs: 0,
    breaks: [],
    recovers: [],
    undo: [],
    undoes: null,
    blastRadius: "none",
  };
}

/** The lists that inform guards and readers but stay out of the digest. Empty ones are omitted. */
function advisoryFields(
  { nodesDown = [], membersApart = [], membersInTurn, stands = [] }: StepPlan,
  notes: NonNullable<PlannedStep["notes"]>,
): Pick<PlannedStep, "nodesDown" | "membersApart" | "membersInTurn" | "notes" | "stands"> {
  return {
    ...(nodesDown.length > 0 && { nodesDown }),
    ...(membersApart.length > 0 && { membersApart }),
    ...(membersInTurn && { membersInTurn }),
    ...(notes.length > 0 && { notes }),
    ...(stands.length > 0 && { stands }),
  };
}

async function resolveAutoUndo(
  undo: readonly Op[],
  target: Target,
  signal: AbortSignal,
): Promise<Pick<PlannedStep, "autoUndo">> {
  if (undo.length === 0) return {};
  if (undo.some((op) => opFacts(op).role === "prompt")) return { autoUndo: "person" };
  return { autoUndo: (await target.autoUndo?.(undo, signal)) ?? "supervisor" };
}

function locateMembers({ members }: ClusterView): Pick<Plan, "memberMachines"> {
  const apart = members.flatMap(({ name, machine }) =>
    machine == null || machine === name ? [] : [[name, machine] as const],
  );
  return apart.length === 0 ? {} : { memberMachines: Object.fromEntries(apart) };
}
