// Runs playbooks one after the other, each on its target, and says how they ended.

import { relative, resolve } from "node:path";
import { errorLine, errorOf, errorText, FiredrillError } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Plan } from "../../core/plan.ts";
import type { Playbook, Registry, TargetSpec } from "../../core/playbook.ts";
import type { RunRecord } from "../../core/records/record.ts";
import { subjectField } from "../../core/records/subject.ts";
import type { Target } from "../../core/target/target.ts";
import type { TargetOverrides } from "../../core/target/target-type.ts";
import type { CountersignedPlan } from "../../evidence/approval/two-people.ts";
import type { Signer } from "../../evidence/keys.ts";
import type { LedgerInput } from "../../journal/ledger.ts";
import type { Progress } from "../../report/progress/progress.ts";
import type { RunResult } from "../../runner/execute.ts";
import { wantsApproval } from "../../runner/guards/approval-guards.ts";
import { targetText, typeOf } from "../../targets/index.ts";
import { known } from "../../text/layout.ts";
import { type Language, messageText, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { groupBy } from "../../util/group-by.ts";
import { freshSeed } from "../../util/random.ts";
import { version } from "../../util/version.ts";
import type { Io } from "../io.ts";
import { fitToTarget, type LoadedPlaybook } from "../playbooks/load-playbooks.ts";
import { openProgress } from "../progress.ts";
import { specFor } from "../target/target-spec.ts";
import { type TargetRequest, useTarget } from "../target/use-target.ts";
import { judgeApproval } from "./approval.ts";
import { requireReportsFolder } from "./reports-folder.ts";
import { webhooksFor } from "./webhooks.ts";

export interface RunManyOptions {
  readonly playbooks: readonly LoadedPlaybook[];
  readonly registry: Registry;
  readonly target: TargetRequest;
  readonly overrides: TargetOverrides;
  readonly seed: number | undefined;
  readonly repeat: number;
  /** An inconclusive run is repeated, once. */
  readonly retry?: boolean;
  /** The run that these repeat. */
  readonly retryOf?: string | undefined;
  readonly reportsDir: string;
  readonly operator: string | undefined;
  readonly approvedPlan: string | null;
  readonly savedPlan?: Plan | undefined;
  readonly isRehearsalCommand?: boolean;
  /** A second person's approval of that plan. */
  readonly approval?: CountersignedPlan | null;
  /** Signs each run; null: they stay unsigned. */
  readonly signer: Signer | null;
  readonly keep: boolean;
  readonly json: boolean;
  readonly quiet: boolean;
  /** Whole commands. */
  readonly verbose?: boolean;
  /** The language of progress and of the report beside the English one. */
  readonly language: Language;
}

export interface RunDone {
  readonly playbook: Playbook;
  readonly exitCode: number;
  readonly dir: string | null;
  /** As run.json has it: English. */
  readonly record: RunRecord | null;
  /** The same in the language asked for, for people. */
  readonly shown: RunRecord | null;
  readonly seed: number;
  /** What ended it before it had a verdict. */
  readonly error?: Text;
  readonly runId: string;
  /** Its target asks for a second person. */
  readonly needsApproval?: boolean;
  /** A second try follows, which counts in its place. */
  readonly isRetried?: true;
}

/**
 * Each playbook on a throw-away target of its own, or all of them on one: a target that was named, or one kind cluster for all that ask for the same.
 * Between playbooks on one target its health is waited for and proved. Stops at exit code 4 (something is left broken) and at an interruption; every
 * other outcome lets the next playbook run.
 */
export async function runMany(io: Io, options: RunManyOptions): Promise<readonly RunDone[]> {
  requireReportsFolder(options.reportsDir);
  const done: RunDone[] = [];
  for (const group of groupsOf(options)) {
    done.push(...(await runOnTarget(io, group, options)));
    if (done.some(({ exitCode }) => endsAll(exitCode))) break;
  }
  return done;
}

interface Group {
  readonly playbooks: readonly LoadedPlaybook[];
  /** Null where the target is named and nothing is made. */
  readonly spec: TargetSpec | null;
}

/** Playbooks that share a target, in the order they were named. What several share has everything that one of them asks for. */
export function groupsOf(options: Pick<RunManyOptions, "playbooks" | "target" | "registry" | "overrides">): readonly Group[] {
  const { playbooks, target, registry, overrides } = options;
  const wanted = playbooks.map((playbook) => ({ playbook, spec: specFor(playbook, registry, overrides, target.type) }));
  const specs = wanted.flatMap(({ spec }) => spec ?? []);
  const shared = wanted.map(({ playbook, spec }) => {
    const whole = spec === null ? null : (typeOf({ type: spec.type, name: "" }).maker?.shared?.(spec, specs) ?? null);
    return { playbook, spec: whole ?? spec, isShared: whole !== null };
  });
  const groups = groupBy(shared, ({ spec, isShared }, index) => {
    if (target.name !== null) return "named";
    return isShared ? JSON.stringify(spec) : index;
  });
  return [...groups.values()].map((group) => ({ playbooks: group.map(({ playbook }) => playbook), spec: group[0]?.spec ?? null }));
}

function endsAll(exitCode: number): boolean {
  return exitCode === EXIT.leftBroken || exitCode === EXIT.interrupted;
}

async function runOnTarget(io: Io, { playbooks, spec }: Group, options: RunManyOptions): Promise<readonly RunDone[]> {
  const progress = await openProgress(io, options);
  const tell = (text: Text): void => progress.line({ kind: "detail", text });
  const title = ({ title, file }: Playbook): void => progress.line({ kind: "phase", text: say`${known(title)} (${file})` });
  if (playbooks.length === 1) playbooks.forEach(title);
  let keep = options.keep;
  const used = await useTarget(io, options.target, spec, tell, io.interrupted).catch(async (error: unknown) => {
    if (error instanceof FiredrillError && error.code === "GUARD_REFUSED") await noteRefused(io, playbooks, options, error);
    progress.line({ kind: "bad", text: errorText(error) });
    await progress.end();
    throw error;
  });
  try {
    if (playbooks.length > 1 && options.approvedPlan === null && used.target.environment !== "disposable") {
      const where = targetText(used.target);
      const refusal = errorOf(
        "GUARD_REFUSED",
        say`${where} is a ${used.target.environment} cluster, which only a saved plan may break`,
        say`plan them as one exercise: firedrill plan --target ${where} --out exercise.json SUITE`,
      );
      await noteRefused(io, playbooks, options, refusal);
      throw refusal;
    }
    const done: RunDone[] = [];
    for (const [number, playbook] of playbooks.entries()) {
      if (playbooks.length > 1) title(playbook);
      for (let index = 1; index <= options.repeat; index++) {
        done.push(...(await runWithRetry(io, playbook, used.target, options, progress, index)));
        if (done.some(({ exitCode }) => endsAll(exitCode))) break;
      }
      if (done.some(({ exitCode }) => endsAll(exitCode))) break;
      const last = done.at(-1);
      if (number + 1 === playbooks.length || last === undefined) continue;
      const health = await healthBetween(io, used.target, progress);
      if (health) continue;
      // What comes next would be measured on a cluster that is not whole: that is as bad as leaving something broken.
      done.splice(-1, 1, { ...last, exitCode: EXIT.leftBroken });
      break;
    }
    keep ||= done.some(({ exitCode }) => exitCode === EXIT.leftBroken);
    return done;
  } finally {
    if (used.target.throwAway && (keep || used.target.capabilities.has("etcd")))
      tell(keep ? say`kept: firedrill status, firedrill down ${used.target.name}` : say`deleting the disposable cluster`);
    await used.release(keep);
    await progress.end();
  }
}

/** Attempts that ended before there was a target to run on are attempts as well. */
export async function noteRefused(
  io: Io,
  playbooks: readonly Pick<Playbook, "name">[],
  { target, reportsDir, operator = io.user }: Pick<RunManyOptions, "target" | "reportsDir" | "operator">,
  why: FiredrillError | Text,
  ending: Pick<LedgerInput, "outcome" | "exitCode"> = { outcome: "refused", exitCode: EXIT.refused },
): Promise<void> {
  const [{ newRunId }, { appendLedger }] = await Promise.all([import("../../runner/execute.ts"), import("../../journal/ledger.ts")]);
  const where = targetText({ type: target.type ?? "", name: target.name ?? "" });
  for (const playbook of playbooks) {
    const { name } = playbook;
    const attempt = { run: newRunId(name), playbook: name, target: where, ...subjectField(playbook), operator, journalHead: null };
    appendLedger(reportsDir, { ...attempt, event: "opened", outcome: null, exitCode: null, detail: null });
    appendLedger(reportsDir, {
      ...attempt,
      event: "closed",
      ...ending,
      detail: why instanceof FiredrillError ? errorLine(why) : messageText(why),
    });
  }
}

async function healthBetween(io: Io, target: Target, progress: Progress): Promise<boolean> {
  const { provedHealthy } = await import("../../runner/health.ts");
  const { healthy, because, tookMs } = await provedHealthy(target, io.interrupted);
  const took = formatDuration(Math.round(tookMs / 100) * 100);
  progress.line(
    healthy
      ? { kind: "detail", text: say`healthy again after ${took}: ${because}` }
      : { kind: "bad", text: say`not healthy after ${took}, so the next playbook is not run: ${because}` },
  );
  return healthy;
}

async function runWithRetry(...args: Parameters<typeof runOnce>): Promise<readonly RunDone[]> {
  const [io, playbook, target, options, progress, index] = args;
  const first = await runOnce(...args);
  if (options.retry !== true || first.exitCode !== EXIT.inconclusive || !(await healthBetween(io, target, progress))) return [first];
  progress.line({ kind: "phase", text: say`Inconclusive, so it runs once more` });
  return [{ ...first, isRetried: true }, await runOnce(io, playbook, target, { ...options, retryOf: first.runId }, progress, index)];
}

async function runOnce(
  io: Io,
  playbook: LoadedPlaybook,
  target: Target,
  options: RunManyOptions,
  progress: Progress,
  index: number,
): Promise<RunDone> {
  const { runPlaybook } = await import("../../runner/execute.ts");
  const seed = options.seed === undefined ? freshSeed() : options.seed + index - 1;
  const result = await runPlaybook(
    {
      playbook: await fitToTarget(playbook, target, (text) => progress.line({ kind: "warn", text }), io.interrupted),
      registry: options.registry,
      target,
      home: io.home,
      reportsDir: options.reportsDir,
      operator: options.operator ?? io.user,
      version: version(),
      seed,
      approvedPlan: options.approvedPlan,
      savedPlan: options.savedPlan,
      isRehearsalCommand: options.isRehearsalCommand,
      approval: await judgeApproval(io, target, options.approval ?? null),
      repeat: options.repeat > 1 ? { index, of: options.repeat } : null,
      shell: io,
      offsite: io.bucket?.offsite,
      retryOf: options.retryOf,
      onEvent: progress.event,
      webhooks: webhooksFor(io, target, options.language),
    },
    io.interrupted,
  );
  const { record, shown } = await writeRunReports(io, result, options, progress);
  const { members } = options.overrides;
  if (result.outcome === "refused" && members !== undefined && members < (playbook.requires.members?.count ?? 0))
    progress.line({ kind: "bad", text: say`--members ${members} is too few for this playbook: leave out --members` });
  const error = result.outcome === "error" ? result.why : undefined;
  return {
    playbook,
    runId: result.runId,
    needsApproval: wantsApproval(target),
    exitCode: result.exitCode,
    dir: result.dir,
    record,
    shown,
    seed,
    ...(error !== undefined && { error }),
  };
}

/** Writes and seals a run's reports. The run is over, so what fails here is told and ends nothing. */
export async function writeRunReports(
  io: Io,
  result: RunResult,
  options: Pick<RunManyOptions, "signer" | "language">,
  progress: Progress,
): Promise<Pick<RunDone, "record" | "shown">> {
  let record: RunRecord | null = null;
  let shown: RunRecord | null = null;
  if (result.dir === null) {
    progress.line({ kind: "bad", text: result.why ?? result.reasons.join("; ") });
  } else {
    const { writeReports, writeTranslated } = await import("../../evidence/reports.ts");
    try {
      record = writeReports(result.dir);
      const { sealFolder } = await import("../signing.ts");
      sealFolder(io, result.dir, options.signer, (text) => progress.line({ kind: "bad", text }));
      shown = writeTranslated(result.dir, options.language);
    } catch (error) {
      progress.line({
        kind: "bad",
        text: say`cannot write the reports: ${errorText(error)}; the journal is complete, so try again later: firedrill report render ${relative(io.cwd, result.dir)}`,
      });
    }
  }
  return { record, shown: shown ?? record };
}

/** The worst exit code: 4 beats all, then a bug, an interruption, failed, refused, inconclusive. A run of nothing is inconclusive. */
export function worstExit(codes: readonly number[]): number {
  const order = [EXIT.leftBroken, EXIT.bug, EXIT.interrupted, EXIT.usage, EXIT.failed, EXIT.refused, EXIT.inconclusive, EXIT.passed];
  return order.find((code) => codes.includes(code)) ?? EXIT.inconclusive;
}

/** Where reports go: `--reports`, else FIREDRILL_REPORTS, else ./reports. */
export function reportsDirOf(io: Io, flag: string | undefined): string {
  return resolve(io.cwd, flag ?? io.env["FIREDRILL_REPORTS"] ?? "reports");
}
