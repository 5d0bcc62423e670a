// Runs playbooks in sequence, each on its target, and returns their outcomes.

import { type DeploySpec, isSetUpError } from "../../core/application/deploy.ts";
import { createError, errorReason, errorText, FiredrillError } from "../../core/errors.ts";
import { EXIT, type Outcome } from "../../core/outcome.ts";
import type { Playbook, Registry, TargetSpec } from "../../core/playbook.ts";
import { type Invocation, plainInvocation } from "../../core/records/invocation.ts";
import type { RunRecord } from "../../core/records/record.ts";
import type { Target } from "../../core/target/target.ts";
import type { TargetName, TargetOverrides } from "../../core/target/target-type.ts";
import type { CountersignedPlan } from "../../evidence/approval/countersign.ts";
import { featureApplicationRunners } from "../../features/joined/application-runners.ts";
import { sawHarm } from "../../measure/harms/saw-harm.ts";
import type { Progress } from "../../report/progress/progress.ts";
import { needsApproval } from "../../runner/guards/approval-guards.ts";
import type { Health } from "../../runner/health.ts";
import { requireType, targetText } from "../../targets/index.ts";
import { type Reason, reasonText } from "../../text/advised.ts";
import { storedEnglish } from "../../text/layout.ts";
import { messageText, say, type Text } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";
import { freshSeed } from "../../util/random.ts";
import { version } from "../../util/version.ts";
import type { Display } from "../display.ts";
import type { Io } from "../io.ts";
import type { SavedPlan } from "../plan/plan-file.ts";
import { fitToTarget, type LoadedPlaybook } from "../playbooks/load-playbooks.ts";
import { hasRunbook, requireBlindable } from "../playbooks/people.ts";
import { makesChange, refuseRepeatedChange } from "../playbooks/runs-once.ts";
import { checkDefaultTarget, specFor } from "../target/target-spec.ts";
import {
  namedTarget,
  type TargetRequest,
  type UsedTarget,
  useTarget,
} from "../target/use-target.ts";
import type { ApplicationRunner, Group, RunSetting, TargetSession } from "./application-runner.ts";
import { judgeApproval } from "./approval.ts";
import { worstExit } from "./exit-code.ts";
import { openSuite } from "./open-suites.ts";
import { createRunnerPreload, type RunnerPreload } from "./preload-runner.ts";
import { noteRefused } from "./refused.ts";
import { type ReportOptions, type RunReports, reportRun } from "./reports.ts";
import { requireReportsFolder } from "./resolve-reports-dir.ts";
import { type Obstacle, runInTurn, type TakenTurns } from "./run-in-turn.ts";
import { webhooksFor } from "./webhooks.ts";

export interface RunManyOptions extends Display, ReportOptions {
  readonly playbooks: readonly LoadedPlaybook[];
  readonly registry: Registry;
  readonly target: TargetRequest;
  readonly overrides?: TargetOverrides;
  /** A saved plan's seed takes precedence. */
  readonly seed?: number | undefined;
  readonly repeat?: number;
  /** Retries an inconclusive run once, unless it saw harm. */
  readonly retry?: boolean;
  /** Id of the run being retried. */
  readonly retryOf?: string | undefined;
  readonly reportsDir: string;
  readonly operator?: string | undefined;
  /** The run is refused unless the target still matches this plan. */
  readonly saved?: SavedPlan | undefined;
  /** A second person's approval of that plan. */
  readonly approval?: CountersignedPlan | null;
  /** A plan that the fleet made just before the run, used instead of a saved one. */
  readonly ownPlan?: { readonly digest: string | null } | undefined;
  readonly isRehearsalCommand?: boolean;
  readonly keep?: boolean;
  /** Called after each of several runs, while no progress is drawn. */
  readonly onRunDone?: ((done: RunDone) => Promise<void>) | undefined;
  /** Absent unless a command line started the runs. */
  readonly invocation?: Partial<Invocation>;
}

export const NO_OVERRIDES: TargetOverrides = { members: undefined, withKubernetes: false };
/** Matches no plan, so the run hits the same error as planning did, and records it. */
const UNMATCHED_DIGEST = "";

/** Runs the playbooks as they are, in a build that has no feature for applications. */
const PLAIN_RUNNER: ApplicationRunner = {
  group: (playbooks, group) => group(playbooks),
  run: async ({ playbooks, spec }, session) => {
    const { target } = await session.open(spec);
    await session.run(playbooks, { target });
  },
};
const [runner = PLAIN_RUNNER] = featureApplicationRunners;

export interface RunDone extends RunReports {
  readonly playbook: Playbook;
  readonly outcome: Outcome;
  readonly reasons: readonly string[];
  readonly exitCode: number;
  readonly dir: string | null;
  readonly seed: number;
  /** The error that ended the run before a verdict. */
  readonly error?: Reason;
  /** The reason for a refusal that left no journal, such as a lock. */
  readonly refusal?: Reason | undefined;
  readonly runId: string;
  /** The target requires a second person's approval. */
  readonly needsApproval?: boolean;
  /** A retry follows and replaces this result. */
  readonly isRetried?: true;
  /** Its playbook can't be repeated on one target. */
  readonly isOnce?: true;
  /** Runs that share this are one drill, which ran once for each node. */
  readonly partOf?: string;
  /** The reason that the later playbooks on its target did not run. */
  readonly obstacle?: Obstacle;
}

/**
 * Runs each playbook on its own disposable target, or on a shared one: a named target, or one kind
 * cluster for all with the same requirements. Waits for a shared target to be healthy between
 * playbooks. Stops only on exit code 4 (left broken) or an interruption.
 */
export async function runMany(io: Io, options: RunManyOptions): Promise<readonly RunDone[]> {
  if (options.blind === true) requireBlindable(options.playbooks);
  if ((options.repeat ?? 1) > 1)
    refuseRepeatedChange(options.playbooks, options.registry, "--repeat");
  // The Action and the GitLab template set this if their user named no target.
  if (io.env["FIREDRILL_TARGET_IS_DEFAULT"] === "true")
    for (const playbook of options.playbooks) checkDefaultTarget(playbook, options.registry);
  requireReportsFolder(options.reportsDir);
  using suite = openSuite(io.home);
  const onNamed = (target: TargetName): void => suite.noteTarget(targetText(target));
  return await runGroups(
    { ...io, interrupted: AbortSignal.any([io.interrupted, suite.signal]) },
    { ...options, target: { ...options.target, onNamed } },
  );
}

async function runGroups(io: Io, options: RunManyOptions): Promise<readonly RunDone[]> {
  const done: RunDone[] = [];
  const groups = groupByTarget(options);
  for (const group of groups) {
    try {
      done.push(...(await runOnTarget(io, group, options)));
    } catch (error) {
      // Only these playbooks need another system.
      const isOwn = error instanceof FiredrillError && error.code === "PLATFORM_UNSUPPORTED";
      if (!isOwn || groups.length === 1) throw error;
      done.push(...(await refuseGroup(io, group, options, error)));
    }
    if (done.some(isFatal)) break;
  }
  return done;
}

async function refuseGroup(
  io: Io,
  { playbooks }: Group,
  options: RunManyOptions,
  error: FiredrillError,
): Promise<readonly RunDone[]> {
  const runIds = await noteRefused(io, playbooks, options, error);
  const why = errorReason(error);
  return playbooks.map((playbook, index) => ({
    playbook,
    runId: runIds[index] ?? "",
    outcome: "refused",
    reasons: [messageText(reasonText(why))],
    exitCode: EXIT.refused,
    dir: null,
    record: null,
    shown: null,
    seed: options.seed ?? 0,
    error: why,
  }));
}

/**
 * Groups playbooks by shared target, in the given order. A shared target meets the requirements of
 * all its playbooks.
 */
export function groupByTarget(options: GroupOptions): readonly Group[] {
  return runner.group(options.playbooks, (playbooks) => groupBySpec({ ...options, playbooks }));
}

type GroupOptions = Pick<RunManyOptions, "playbooks" | "target" | "registry" | "overrides">;

function groupBySpec(options: GroupOptions): readonly Group[] {
  const { playbooks, target, registry, overrides = NO_OVERRIDES } = options;
  const wanted = playbooks.map((playbook) => ({
    playbook,
    spec: specFor(playbook, registry, overrides, target.type),
  }));
  const specs = wanted.flatMap(({ spec }) => spec ?? []);
  const shared = wanted.map(({ playbook, spec }) => {
    const sharedSpec =
      spec === null
        ? null
        : (requireType({ type: spec.type, name: "" }).maker?.shared?.(spec, specs) ?? null);
    return { playbook, spec: sharedSpec ?? spec, isShared: sharedSpec !== null };
  });
  const groups = Map.groupBy(shared, ({ spec, isShared }, index) => {
    if (target.name !== null) return "named";
    return isShared ? JSON.stringify(spec) : index;
  });
  return [...groups.values()].map((group) => ({
    playbooks: group.map(({ playbook }) => playbook),
    spec: group[0]?.spec ?? null,
    deploy: deployInEffect(group[0]?.spec ?? null, options),
  }));
}

function isFatal({ exitCode }: RunDone): boolean {
  return exitCode === EXIT.leftBroken || exitCode === EXIT.interrupted;
}

/** The digest that the run's plan must have; null when any plan will do. */
function expectedDigest({ saved, ownPlan }: RunManyOptions): string | null {
  return ownPlan === undefined ? (saved?.digest ?? null) : (ownPlan.digest ?? UNMATCHED_DIGEST);
}

/** Lends the runner a session for one group, and releases the target however that ends. */
async function runOnTarget(
  io: Io,
  group: Group,
  options: RunManyOptions,
): Promise<readonly RunDone[]> {
  const { playbooks } = group;
  const progress = await io.reporter.openProgress(io, options, playbooks.some(hasRunbook));
  const onProgress = (text: Text): void => progress.line({ kind: "detail", text });
  const printTitle = ({ title, file }: Playbook): void =>
    progress.line({
      kind: "phase",
      text: options.blind === true ? say`Blind drill` : say`${storedEnglish(title)} (${file})`,
    });
  if (playbooks.length === 1) playbooks.forEach(printTitle);
  const sinceMs = wallNow().getTime();
  using preload = createRunnerPreload();
  const state: SessionState = { used: null, turns: { done: [], unhealthy: null } };
  const sessionOptions: SessionOptions = { ...options, preload, records: [] };
  const session: TargetSession = {
    io,
    registry: options.registry,
    named: namedTarget(options.target),
    onProgress,
    open: async (spec) => {
      const request = { ...options.target, onWaiting: preload.start };
      state.used = await useTarget(io, request, spec, onProgress, io.interrupted);
      await requirePlanForSeveral(io, playbooks, state.used.target, options);
      return state.used;
    },
    run: async (next, setting) => {
      const run = (playbook: LoadedPlaybook): Promise<readonly RunDone[]> => {
        if (playbooks.length > 1) printTitle(playbook);
        return runRepeatedly(io, playbook, setting, sessionOptions, progress);
      };
      const { findObstacle, target } = setting;
      const checkHealth = (): Promise<Health> => confirmHealthy(io, target, sinceMs, progress);
      const turns = { run, isLast: isFatal, findObstacle, checkHealth };
      state.turns = await runInTurn(next, turns, state.turns);
    },
  };
  try {
    if (session.named !== null) options.target.onNamed?.(session.named);
    await runner.run(group, session);
    const { obstacle } = state.turns;
    if (obstacle !== undefined)
      progress.line({ kind: "bad", text: say`the other drills are not run: ${obstacle.why}` });
    return listResults(state.turns);
  } catch (error) {
    if (state.used !== null) throw error;
    if (error instanceof FiredrillError && error.code === "GUARD_REFUSED")
      await noteRefused(io, playbooks, options, error);
    // The problems of a deployment fill a page, which the caller prints.
    if (!isSetUpError(error)) progress.line({ kind: "bad", text: errorText(error) });
    throw error;
  } finally {
    await releaseTarget(state, options, onProgress);
    await progress.end();
  }
}

/** The command's options, with what the runs of one session share. */
interface SessionOptions extends RunManyOptions {
  readonly preload: RunnerPreload;
  /** Each run adds its own. */
  readonly records: RunRecord[];
}

interface SessionState {
  /** Null until the target is open. */
  used: UsedTarget | null;
  turns: TakenTurns<RunDone>;
}

/** Refuses several playbooks on a real cluster, unless a saved plan covers them. */
async function requirePlanForSeveral(
  io: Io,
  playbooks: readonly LoadedPlaybook[],
  target: Target,
  options: RunManyOptions,
): Promise<void> {
  const isCovered = playbooks.length <= 1 || expectedDigest(options) !== null;
  if (isCovered || target.environment === "disposable") return;
  const where = targetText(target);
  const refusal = createError(
    "GUARD_REFUSED",
    say`${where} is a ${target.environment} cluster, so drills on it need a saved plan`,
    say`plan the drills as one exercise: firedrill plan --target ${where} --out exercise.json SUITE`,
  );
  await noteRefused(io, playbooks, options, refusal);
  throw refusal;
}

/** Deletes a temporary target, unless the user keeps it or a run left it broken. */
async function releaseTarget(
  { used, turns }: SessionState,
  options: RunManyOptions,
  onProgress: (text: Text) => void,
): Promise<void> {
  if (used === null) return;
  const keep =
    options.keep === true ||
    listResults(turns).some(({ exitCode }) => exitCode === EXIT.leftBroken);
  if (used.isTemporary && (keep || used.target.capabilities.has("etcd")))
    onProgress(
      keep
        ? say`kept the cluster; check it with firedrill status, and delete it with firedrill down ${used.target.name}`
        : say`deleting the disposable cluster`,
    );
  await used.release(keep);
}

function listResults(turns: TakenTurns<RunDone>): readonly RunDone[] {
  return turns.done.map((run) => (run === turns.done.at(-1) ? markLast(run, turns) : run));
}

/** A cluster that did not recover counts as left broken by the last run. */
function markLast(run: RunDone, { unhealthy, obstacle }: TakenTurns<RunDone>): RunDone {
  if (unhealthy !== null) return { ...run, exitCode: EXIT.leftBroken };
  if (obstacle === undefined) return run;
  // A command that skipped drills must not pass.
  return { ...run, obstacle, exitCode: worstExit([run.exitCode, EXIT.inconclusive]) };
}

/** A named target replaces the playbooks' own, so only the command line deploys to it. */
function deployInEffect(
  spec: TargetSpec | null,
  { target, overrides }: GroupOptions,
): DeploySpec | undefined {
  return target.name === null && spec?.type === "kind" ? spec.deploy : overrides?.deploy;
}

async function confirmHealthy(
  io: Io,
  target: Target,
  sinceMs: number,
  progress: Progress,
): Promise<Health> {
  const { waitUntilHealthy } = await import("../../runner/health.ts");
  const health = await waitUntilHealthy(target, sinceMs, io.interrupted);
  const { healthy, because, tookMs } = health;
  const took = formatDuration(Math.round(tookMs / 100) * 100);
  progress.line(
    healthy
      ? { kind: "detail", text: say`healthy again after ${took}: ${because}` }
      : {
          kind: "bad",
          text: say`the cluster is still not healthy after ${took}, so the next playbook is not run: ${because}`,
        },
  );
  return health;
}

async function runRepeatedly(
  io: Io,
  playbook: LoadedPlaybook,
  setting: RunSetting,
  options: SessionOptions,
  progress: Progress,
): Promise<readonly RunDone[]> {
  const repeat = setting.isOnce === true ? 1 : (options.repeat ?? 1);
  // Values that are looked up later name nodes, which a new cluster would not have.
  const own = {
    ...options,
    repeat,
    invocation: { ...plainInvocation(playbook), ...options.invocation },
  };
  const done: RunDone[] = [];
  for (let index = 1; index <= repeat && !done.some(isFatal); index++) {
    const parts =
      expectedDigest(options) === null && setting.split !== undefined
        ? await setting.split(playbook, setting.target, io.interrupted)
        : [playbook];
    const whole = parts.length > 1 && { partOf: `${playbook.file} ${index}` };
    const isOneOfMany = Math.max(options.playbooks.length, repeat, parts.length) > 1;
    for (const part of parts) {
      if (done.some(isFatal)) break;
      for (const ran of await runWithRetry(io, part, setting, own, progress, index)) {
        done.push({ ...ran, ...whole });
        if (!isOneOfMany || options.onRunDone === undefined) continue;
        await progress.pause?.();
        await options.onRunDone(ran);
      }
    }
  }
  return done;
}

async function runWithRetry(...args: Parameters<typeof runOnce>): Promise<readonly RunDone[]> {
  const [io, playbook, setting, options, progress, index] = args;
  const first = await runOnce(...args);
  if (
    options.retry !== true ||
    first.exitCode !== EXIT.inconclusive ||
    (first.record !== null && sawHarm(first.record)) ||
    makesChange(playbook, options.registry) ||
    (first.isOnce === true && first.record?.steps.length !== 0) ||
    !(await confirmHealthy(io, setting.target, Date.parse(first.record?.startedAt ?? ""), progress))
      .healthy
  )
    return [first];
  progress.line({ kind: "phase", text: say`Inconclusive; retrying once` });
  return [
    { ...first, isRetried: true },
    await runOnce(io, playbook, setting, { ...options, retryOf: first.runId }, progress, index),
  ];
}

async function runOnce(
  io: Io,
  playbook: LoadedPlaybook,
  { target, options: shared, isOnce }: RunSetting,
  options: SessionOptions,
  progress: Progress,
  index: number,
): Promise<RunDone> {
  using probes = options.preload.takeProbes();
  const { runPlaybook } = await import("../../runner/run-playbook.ts");
  const { repeat = 1, saved } = options;
  const firstSeed = saved?.plan.seed ?? options.seed;
  const seed = firstSeed === undefined ? freshSeed() : firstSeed + index - 1;
  // A parameter that was looked up may name the victim.
  const hidden: Text[] = [];
  const warn = (text: Text): void =>
    options.blind === true ? void hidden.push(text) : progress.line({ kind: "warn", text });
  const fitted = await fitToTarget(playbook, target, warn, io.interrupted);
  io.interrupted.throwIfAborted();
  const result = await runPlaybook(
    {
      ...shared,
      adapters: { startProbes: probes.start, ...shared?.adapters },
      earlierRuns: [...options.records],
      playbook: fitted,
      registry: options.registry,
      target,
      home: io.home,
      reportsDir: options.reportsDir,
      operator: options.operator ?? io.user,
      version: version(),
      seed,
      approvedPlan: expectedDigest(options),
      savedPlan: saved?.plan,
      watchSteps:
        saved && (await (await import("../plan/plan-watcher.ts")).planWatcher(saved.plan)),
      isRehearsalCommand: options.isRehearsalCommand,
      approval: await judgeApproval(io, target, options.approval ?? null),
      repeat: repeat > 1 ? { index, of: repeat } : null,
      shell: io,
      offsite: io.bucket?.offsite,
      retryOf: options.retryOf,
      isBlind: options.blind,
      invocation: { ...plainInvocation(playbook), ...options.invocation },
      onEvent: progress.event,
      webhooks: webhooksFor(io, target, options.language),
    },
    io.interrupted,
  );
  for (const text of hidden) progress.line({ kind: "warn", text });
  const { record, shown } = await reportRun(io, result, options, progress);
  if (record !== null) options.records.push(record);
  const error = result.outcome === "error" ? result.why : undefined;
  return {
    playbook,
    runId: result.runId,
    needsApproval: needsApproval(target),
    outcome: result.outcome,
    reasons: result.reasons,
    exitCode: result.exitCode,
    dir: result.dir,
    record,
    shown,
    seed,
    ...(isOnce === true && { isOnce }),
    ...(error !== undefined && { error }),
    ...(result.outcome === "refused" && result.dir === null && { refusal: result.why }),
  };
}
