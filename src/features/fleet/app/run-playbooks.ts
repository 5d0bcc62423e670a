// Runs a fleet pod's playbooks. Production needs a plan signed by two people; elsewhere the pod
// makes its own.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { readPlanFile } from "../../../app/plan/plan-file.ts";
import {
  fitToTarget,
  type LoadedPlaybook,
  loadPlaybooks,
  readNamedPlaybooks,
} from "../../../app/playbooks/load-playbooks.ts";
import { refuseRepeatedChange } from "../../../app/playbooks/runs-once.ts";
import { loadRegistry } from "../../../app/registry.ts";
import { type ApprovalFiles, loadApproval } from "../../../app/run/approval.ts";
import { resolveReportsDir } from "../../../app/run/resolve-reports-dir.ts";
import { runInTurn } from "../../../app/run/run-in-turn.ts";
import { type RunDone, runMany } from "../../../app/run/run-many.ts";
import { loadSigner } from "../../../app/signing.ts";
import { openTarget } from "../../../app/target/open-target.ts";
import { createError, FiredrillError } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import { storedKey } from "../../../core/playbook-names.ts";
import type { Target } from "../../../core/target/target.ts";
import type { TargetName } from "../../../core/target/target-type.ts";
import { waitUntilHealthy } from "../../../runner/health.ts";
import { planDigest } from "../../../runner/plan/digest.ts";
import { previewRun } from "../../../runner/plan/preview.ts";
import { ENGLISH, say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { wallNow } from "../../../util/clock.ts";
import { freshSeed } from "../../../util/random.ts";
import { planExercise } from "../../exercises/app/plan.ts";
import { runExercise } from "../../exercises/app/run.ts";
import type { SavedExercise } from "../../exercises/app/saved-exercise.ts";
import type { Attempt } from "../../offsite/core/records/bucket-records.ts";
import { refusePeopleInFleet } from "../../runbooks/app/refuse-people-in-fleet.ts";
import type { FleetCluster } from "../clusters.ts";
import { OPERATOR_KEY, PLAN_FILE } from "../credentials.ts";
import { resolveSettings } from "../settings.ts";
import { type DrillPod, type FleetPod, loadClusterPlaybooks } from "./pod.ts";

const FIRST_CHECK_MS = 15_000;

/**
 * Digest of the exercise approved for this cluster. An unreadable plan is reported when it runs.
 */
export function approvedExercise({ io, credentials }: FleetPod): string | undefined {
  try {
    const saved = readPlanFile(io, join(credentials, PLAN_FILE));
    return "exercise" in saved ? saved.digest : undefined;
  } catch (error) {
    if (!(error instanceof FiredrillError)) throw error;
    return undefined;
  }
}

/** Throws GUARD_REFUSED if the cluster needs an opt-in that the chart's values don't give. */
export function requireOptIn(
  { fleet }: FleetPod,
  { name, environment, hostsRunner }: Pick<Target, "name" | "environment" | "hostsRunner">,
): void {
  if (hostsRunner === true && resolveSettings(fleet, name).ownCluster !== true)
    throw createError(
      "GUARD_REFUSED",
      say`Firedrill's own fleet pods run in this cluster`,
      say`to drill it anyway, set "clusters.settings.${name}.ownCluster"`,
    );
  if (environment === "production" && fleet.approvals.allowedSigners === undefined)
    throw createError(
      "GUARD_REFUSED",
      say`a production cluster needs a second person's approval`,
      say`set "approvals" in the chart's values. If this cluster is not production, set the firedrill.dev/environment label on its Secret`,
    );
}

/** The playbooks to run, each with its earlier tries in this round. */
type Todo = ReadonlyMap<string, readonly Attempt[]>;

export async function runPlaybooks(
  pod: DrillPod,
  cluster: FleetCluster,
  todo: Todo,
): Promise<void> {
  const { io, fleet, credentials, print } = pod;
  const { playbooks, exercise: suite } = await loadClusterPlaybooks(pod, cluster.name);
  const target = { type: "cluster", name: cluster.name };
  await using opened = await openTarget(io, target, io.interrupted);
  requireOptIn(pod, opened);
  refusePeopleInFleet(playbooks);
  refuseRepeatedChange(playbooks, await loadRegistry(), say`a fleet`);
  if (cluster.environment === "production") return await runApproved(pod, target, playbooks);
  const isUntried = [...todo.values()].flat().length === 0 && todo.size === playbooks.length;
  if (suite === undefined || !isUntried)
    return await runEach(
      pod,
      opened,
      playbooks.filter(({ name }) => todo.has(name)),
      todo,
    );
  const [planFile, named] = [
    join(credentials, PLAN_FILE),
    resolveSettings(fleet, cluster.name).playbooks,
  ];
  const planned = await planExercise(io, {
    playbooks,
    suite,
    named,
    target,
    registry: await loadRegistry(),
    seed: freshSeed(),
    out: planFile,
  });
  print.exercisePlan(io, planned, planFile);
  const saved = existsSync(planFile) ? readPlanFile(io, planFile) : null;
  if (saved !== null && "exercise" in saved) await runSavedExercise(pod, saved, { planFile });
}

async function runApproved(
  pod: DrillPod,
  target: TargetName,
  playbooks: readonly LoadedPlaybook[],
): Promise<void> {
  const { io, fleet, credentials, language, print } = pod;
  const files = {
    planFile: join(credentials, PLAN_FILE),
    operatorKey: join(credentials, OPERATOR_KEY),
  };
  if (!existsSync(files.planFile))
    throw createError(
      "GUARD_REFUSED",
      say`this production cluster has no approved plan (expected file: ${`${target.name}.json`})`,
    );
  const saved = readPlanFile(io, files.planFile);
  if ("exercise" in saved) return runSavedExercise(pod, saved, files);
  const single = playbooks.find(({ name }) => name === saved.plan.playbook.name);
  if (single === undefined)
    throw createError(
      "GUARD_REFUSED",
      say`the approved plan doesn't match any of this cluster's playbooks`,
    );
  // The plan was made for this playbook alone, so it is loaded again without its suite's values.
  const own = Object.entries(resolveSettings(fleet, target.name).set).filter(
    ([name]) => name in saved.plan.parameters || storedKey(name).startsWith(`${single.name}.`),
  );
  const registry = await loadRegistry();
  const read = await readNamedPlaybooks(io, [single.file], {}, saved.plan);
  const alone = await loadPlaybooks(io, read, registry, Object.fromEntries(own), false);
  if (alone === null) return;
  const done = await runMany(io, {
    playbooks: alone,
    registry,
    target,
    saved,
    reportsDir: resolveReportsDir(io, undefined),
    approval: await loadApproval(io, files),
    signer: loadSigner(io, undefined),
    language,
  });
  await print.runs(io, done, language);
}

async function runSavedExercise(
  { io, language, print }: DrillPod,
  saved: SavedExercise,
  files: ApprovalFiles,
): Promise<void> {
  print.exercise(
    io,
    await runExercise(io, saved, {
      ...files,
      reportsDir: resolveReportsDir(io, undefined),
      language,
      display: print.exerciseDisplay,
    }),
    files,
  );
}

async function runEach(
  pod: DrillPod,
  target: Target,
  playbooks: readonly LoadedPlaybook[],
  todo: Todo,
): Promise<void> {
  const signal = pod.io.interrupted;
  const sinceMs = wallNow().getTime();
  // Problems that predate the first drill are left to each playbook's steady-state check.
  const wasHealthy =
    playbooks.length > 1 &&
    (await waitUntilHealthy(target, sinceMs, signal, FIRST_CHECK_MS)).healthy;
  const isLeftBroken = ({ exitCode }: RunDone): boolean => exitCode === EXIT.leftBroken;
  const { done, unhealthy } = await runInTurn(playbooks, {
    run: (playbook) => runOne(pod, target, playbook, todo.get(playbook.name)?.at(-1)?.run),
    isLast: (run) => isLeftBroken(run) || signal.aborted,
    checkHealth: wasHealthy ? () => waitUntilHealthy(target, sinceMs, signal) : null,
  });
  if (unhealthy !== null)
    throw createError(
      "LEFT_BROKEN",
      say`the cluster is not healthy after the previous drill: ${unhealthy}`,
    );
  if (done.some(isLeftBroken))
    throw createError("LEFT_BROKEN", say`an earlier run could not be undone`);
}

async function runOne(
  { io, print }: DrillPod,
  target: Target,
  playbook: LoadedPlaybook,
  retryOf: string | undefined,
): Promise<readonly RunDone[]> {
  const [registry, seed] = [await loadRegistry(), freshSeed()];
  const makePlanDigest = async (): Promise<string | null> => {
    const fitted = await fitToTarget(playbook, target, () => undefined, io.interrupted);
    const preview = await previewRun(
      { playbook: fitted, registry, target, seed, shell: io },
      await target.facts(io.interrupted),
      io.interrupted,
    );
    return preview.plan && planDigest(preview.plan);
  };
  const done = await runMany(io, {
    playbooks: [playbook],
    registry,
    target: { type: target.type, name: target.name },
    seed,
    retryOf,
    reportsDir: resolveReportsDir(io, undefined),
    ownPlan:
      target.environment === "disposable"
        ? undefined
        : { digest: await orUnknown(makePlanDigest()) },
    signer: loadSigner(io, undefined),
    language: ENGLISH,
  });
  await print.runs(io, done, ENGLISH);
  return done;
}
