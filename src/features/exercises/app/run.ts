// Starts an exercise, or continues it where it stopped.

import { hostname } from "node:os";
import { basename, join } from "node:path";
import type { Display } from "../../../app/display.ts";
import { emit, type Io } from "../../../app/io.ts";
import { planWatcher } from "../../../app/plan/plan-watcher.ts";
import { hasRunbook, requireBlindable } from "../../../app/playbooks/people.ts";
import { refuseRepeatedChange } from "../../../app/playbooks/runs-once.ts";
import { tryRecoverRun } from "../../../app/recover/recover-run.ts";
import { loadRegistry } from "../../../app/registry.ts";
import { type ApprovalFiles, loadApproval } from "../../../app/run/approval.ts";
import { noteRefused } from "../../../app/run/refused.ts";
import { reportRun } from "../../../app/run/reports.ts";
import { requireReportsFolder } from "../../../app/run/resolve-reports-dir.ts";
import { webhooksFor } from "../../../app/run/webhooks.ts";
import { sealFolder } from "../../../app/signing.ts";
import { resolveTarget, type TargetChoice, useTarget } from "../../../app/target/use-target.ts";
import { createError, FiredrillError } from "../../../core/errors.ts";
import type { Playbook, Registry } from "../../../core/playbook.ts";
import type { Approval } from "../../../core/records/approval.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import type { Target } from "../../../core/target/target.ts";
import { readSigners } from "../../../evidence/approval/countersign.ts";
import type { Signer } from "../../../evidence/keys.ts";
import { usedApproval } from "../../../runner/guards/approval-guards.ts";
import { newRunId, runPlaybook } from "../../../runner/run-playbook.ts";
import { isRunnerAlive, listActive } from "../../../runner/state.ts";
import { targetText } from "../../../targets/index.ts";
import { joinTexts } from "../../../text/lists.ts";
import { type Language, say, type Text } from "../../../text/say.ts";
import { takeLock } from "../../../util/files/kernel-lock.ts";
import { makeFolder } from "../../../util/files/make-folder.ts";
import { operatingSystem } from "../../../util/os/index.ts";
import { shellWords } from "../../../util/shell-words.ts";
import { version } from "../../../util/version.ts";
import { refusePeopleInFleet } from "../../runbooks/app/refuse-people-in-fleet.ts";
import { drillsLeft, type ExerciseCheck } from "../core/records/exercise.ts";
import {
  previousExercise,
  siblingRunDir,
  unsealExercise,
  writeExercise,
} from "../evidence/files.ts";
import {
  appendExercise,
  listExercises,
  readExercise,
  startExercise,
} from "../journal/exercise-journal.ts";
import { findNotPlanned } from "../measure/not-planned.ts";
import type { ShownExercise } from "../report/summary.ts";
import { computeDigests } from "../runner/compute-digests.ts";
import { closeOpenDrill, conductExercise, type DrillHooks } from "../runner/conduct.ts";
import { windowProblem } from "../runner/pause.ts";
import { approvalProblems, clusterDrift, plannedPlaybook } from "./admit.ts";
import { canContinue } from "./current-exercise.ts";
import type { ExerciseDisplay, Screen } from "./display.ts";
import { readReadiness } from "./readiness.ts";
import type { SavedExercise } from "./saved-exercise.ts";
import { exerciseSigner } from "./signer.ts";

export interface ExerciseOptions extends Display, ApprovalFiles, TargetChoice {
  readonly display: ExerciseDisplay;
  readonly reportsDir: string;
  readonly operator?: string | undefined;
  /** The key that signs the reports. */
  readonly keyFile?: string | undefined;
  /** Starts from the first drill, with a new report. */
  readonly restart?: boolean;
  /** Asks before each drill. */
  readonly step?: boolean;
  /** Deadline by which every fault is undone. */
  readonly until?: Date | undefined;
}

export interface ExerciseResult extends ShownExercise {
  readonly dir: string;
}

interface Session extends SavedExercise {
  readonly io: Io;
  readonly options: ExerciseOptions;
  readonly id: string;
  readonly dir: string;
  readonly reportsDir: string;
  readonly isContinued: boolean;
  readonly operator: string;
  readonly registry: Registry;
  readonly signer: Signer | null;
  readonly language: Language;
  readonly notify: (text: Text) => void;
}

interface Admitted {
  /** Keyed by drill number. */
  readonly playbooks: ReadonlyMap<number, Playbook>;
  readonly approval: Approval | null;
  readonly until: Date | null;
}

export async function runExercise(
  io: Io,
  saved: SavedExercise,
  options: ExerciseOptions,
): Promise<ExerciseResult> {
  const { exercise, digest } = saved;
  const { reportsDir, language } = options;
  requireReportsFolder(reportsDir);
  makeFolder(join(io.home, "locks"), 0o700);
  using lock = takeLock(join(io.home, "locks", `exercise-${digest.slice(0, 32)}.kernel.lock`));
  if (lock === null)
    throw createError("LOCKED", say`this exercise is already running`, say`see: firedrill status`);
  using _awake = operatingSystem.keepAwake();
  const earlier = options.restart === true ? undefined : findResumable(reportsDir, saved);
  const dir = earlier ?? join(reportsDir, newRunId(exercise.name));
  const session: Session = {
    ...saved,
    io,
    options,
    id: basename(dir),
    dir,
    reportsDir,
    isContinued: earlier !== undefined,
    operator: options.operator ?? io.user,
    registry: await loadRegistry(),
    // A fleet's pod has only the fleet's key.
    signer: exerciseSigner(io, options.keyFile, io.isInFleet === true ? null : exercise.brief),
    language,
    notify: (text) => emit(io, { type: "progress", text, language }),
  };
  await recoverCluster(session);
  await runSession(session);
  return { ...writeExercise(dir, session.signer, language, session.notify), dir };
}

/**
 * Finds the newest exercise of this plan, unless it is over. A rerun requires --restart, so that
 * repeating a command never injects faults twice.
 */
function findResumable(
  reportsDir: string,
  { exercise, digest }: SavedExercise,
): string | undefined {
  const dir = listExercises(reportsDir)
    .filter((each) => basename(each).includes(exercise.name.slice(0, 60)))
    .find((each) => {
      const { events } = readExercise(each);
      // Stop at exercises that predate the plan; older ones need not be read.
      return events[0].data.digest === digest || events[0].ts < exercise.plannedAt;
    });
  if (dir === undefined || readExercise(dir).events[0].data.digest !== digest) return undefined;
  if (canContinue(dir)) return dir;
  throw createError(
    "GUARD_REFUSED",
    say`exercise ${basename(dir)} is over`,
    say`to run this plan again from its first drill, add --restart`,
  );
}

/**
 * Undoes faults that a dead runner left on this cluster. This needs no approval, so it runs before
 * any check that could refuse.
 */
async function recoverCluster({ io, exercise, signer, notify, language }: Session): Promise<void> {
  for (const active of listActive(io.home)) {
    if (active.target.fingerprint !== exercise.target.fingerprint || isRunnerAlive(io.home, active))
      continue;
    const { left, unreachable } = await tryRecoverRun(io, active, signer, notify, language);
    if (left.length > 0)
      throw createError(
        unreachable === true ? "MACHINES_UNREACHABLE" : "LEFT_BROKEN",
        say`the exercise can't continue: ${joinTexts(left, ";")}`,
        say`see: firedrill status`,
      );
  }
}

async function runSession(session: Session): Promise<void> {
  const { io, options, exercise, language, dir } = session;
  const { openScreen, stepPrompt } = options.display;
  let screen: Screen | undefined;
  const ask: Io["ask"] = (question, signal) => (screen ?? io).ask(question, signal);
  const request = resolveTarget(
    options,
    options.context !== undefined ? exercise.target.type : targetText(exercise.target),
  );
  await using target = (
    await useTarget({ ...io, ask }, request, null, session.notify, io.interrupted)
  ).target;
  const admitted = await admit(session, target).catch(async (error: unknown) => {
    if (error instanceof FiredrillError && ["GUARD_REFUSED", "PLAN_DRIFTED"].includes(error.code))
      await noteRefused(io, [exercise], { ...session, target: request }, error);
    throw error;
  });
  if (session.signer === null)
    session.notify(
      say`This exercise will not be signed. To sign it, stop now, create a key with "firedrill keys init", and add --key FILE.`,
    );
  session.notify(say`checking the cluster for weaknesses`);
  const judgeReadiness = await readReadiness(io, target, exercise.brief, session.reportsDir);
  journalSession(session, admitted, await judgeReadiness());
  const progress = await openScreen(
    io,
    dir,
    options,
    target.precautions !== undefined && target.kube !== null,
    [...admitted.playbooks.values()].some(hasRunbook),
  );
  screen = progress;
  const records: RunRecord[] = [];
  try {
    await conductExercise(
      {
        ...session,
        home: io.home,
        target,
        speaker: usedApproval(admitted.approval)?.operator.name ?? session.operator,
        until: admitted.until,
        prompt: options.step === true ? stepPrompt(io, progress, language, options.blind) : null,
        isBlind: options.blind,
        judgeReadiness,
        runDrill: async ({ drill }, hooks) => {
          const record = await runDrill(session, admitted, drill, hooks, progress, [...records]);
          if (record !== null) records.push(record);
        },
        onWait: (text) => progress.line({ kind: "detail", text }),
      },
      io.interrupted,
    );
  } finally {
    await progress.end();
  }
}

/** Loads the playbooks still to run. Throws PLAN_DRIFTED if they or the cluster have changed. */
async function loadUnchanged(session: Session, target: Target): Promise<Admitted["playbooks"]> {
  const { io, options, exercise, dir, isContinued, registry } = session;
  const planFile = options.planFile ?? "";
  const left = isContinued ? drillsLeft(readExercise(dir).events).map(({ drill }) => drill) : null;
  const drift = [...(await clusterDrift(exercise, target, io.interrupted))];
  const playbooks = new Map<number, Playbook>();
  for (const [index, planned] of exercise.drills.entries()) {
    if (left?.includes(index + 1) === false) continue;
    const found = await plannedPlaybook(io, planned, planFile, registry);
    if ("problem" in found) drift.push(found.problem);
    else playbooks.set(index + 1, found.playbook);
  }
  if (drift.length > 0) {
    const again = shellWords([
      "--target",
      targetText(exercise.target),
      "--out",
      planFile,
      ...exercise.named,
    ]);
    throw createError(
      "PLAN_DRIFTED",
      say`the plan is out of date: ${joinTexts(drift, ";")}`,
      say`revert the change, or plan again: firedrill plan ${again}`,
    );
  }
  return playbooks;
}

async function admit(session: Session, target: Target): Promise<Admitted> {
  const { io, options, exercise, isContinued } = session;
  const planFile = options.planFile ?? "";
  const playbooks = await loadUnchanged(session, target);
  // The rest of an exercise stays blind after its last runbook.
  if (options.blind === true && !isContinued) requireBlindable([...playbooks.values()]);
  if (io.isInFleet === true) {
    refusePeopleInFleet([...playbooks.values()]);
    refuseRepeatedChange([...playbooks.values()], await loadRegistry(), say`a fleet`);
  }
  const signed = await loadApproval(io, options);
  const approval =
    signed === null || target.approvers === undefined
      ? null
      : await readSigners(signed, target.approvers, io.interrupted);
  if (signed !== null && approval === null)
    session.notify(
      say`The approval is not checked or recorded, because the cluster's profile doesn't list any allowed signers.`,
    );
  const ends = [
    options.until?.getTime(),
    signed === null ? undefined : Date.parse(signed.approved.notAfter),
  ].filter((ms) => ms !== undefined);
  const until = ends.length === 0 ? null : new Date(Math.min(...ends));
  const firstMs =
    options.step === true
      ? 0
      : (exercise.drills.find((_, index) => playbooks.has(index + 1))?.longestMs ?? 0);
  const [problem = windowProblem({ target, until }, firstMs)] = approvalProblems(
    io,
    target,
    approval,
    { ...session, planFile },
  );
  if (problem !== null)
    throw createError("GUARD_REFUSED", say`the exercise was refused: ${problem}`);
  return { playbooks, approval, until };
}

function journalSession(session: Session, { approval }: Admitted, check: ExerciseCheck): void {
  const { io, id, dir, digest, exercise, isContinued, operator, reportsDir, signer, notify } =
    session;
  const who = {
    by: operator,
    host: hostname(),
    version: version(),
    approval: usedApproval(approval),
    signedBy: signer?.keyId ?? null,
    check,
  };
  if (!isContinued)
    return startExercise(dir, {
      id,
      digest,
      ...who,
      plan: exercise,
      previous: previousExercise(reportsDir, exercise),
      notPlanned: findNotPlanned(exercise, session.registry.drills),
    });
  unsealExercise(dir, signer);
  // `recover` closes a crashed run without knowing the suite's key.
  const crashed = drillsLeft(readExercise(dir).events).find(({ state }) => state === "running");
  for (const run of crashed?.runs.slice(-1) ?? [])
    if (signer !== null) sealFolder(io, siblingRunDir(dir, run), signer, notify);
  closeOpenDrill(dir, true);
  appendExercise(dir, { type: "exercise.continued", data: who });
}

async function runDrill(
  session: Session,
  { playbooks, approval }: Admitted,
  drill: number,
  hooks: DrillHooks,
  screen: Screen,
  earlierRuns: readonly RunRecord[],
): Promise<RunRecord | null> {
  const { io, id, exercise, digest, registry, reportsDir, operator, language } = session;
  const { target, onStop } = hooks;
  // Use the plan file, because secrets are redacted in the journal's copy.
  const [playbook, planned] = [playbooks.get(drill), exercise.drills[drill - 1]?.plan];
  if (playbook === undefined || planned === undefined)
    throw new Error(`drill ${drill} was not admitted`);
  const result = await runPlaybook(
    {
      playbook,
      registry,
      target,
      home: io.home,
      reportsDir,
      operator,
      version: version(),
      seed: planned.seed,
      approvedPlan: digest,
      approval,
      exercise: { part: { id, drill, ...computeDigests(exercise) }, planned, onStop },
      watchSteps: await planWatcher(planned),
      adapters: { startProbes: hooks.probes.start },
      earlierRuns,
      repeat: null,
      isBlind: session.options.blind,
      shell: io,
      offsite: io.bucket?.offsite,
      onEvent: (event) => {
        hooks.onEvent(event);
        screen.event(event);
      },
      webhooks: webhooksFor(io, target, language),
    },
    hooks.signal,
  );
  return (await reportRun(io, result, session, screen)).record;
}
