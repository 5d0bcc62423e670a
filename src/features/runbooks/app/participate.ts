// Answers and notes from another terminal. Nothing here names a blind run's playbook.

import { existsSync } from "node:fs";
import type { Io } from "../../../app/io.ts";
import { createError } from "../../../core/errors.ts";
import type { RunEvent } from "../../../core/records/event.ts";
import type { Remark } from "../../../core/records/remark.ts";
import { readJournal } from "../../../journal/journal.ts";
import { type ActiveRun, isRunnerAlive, listActive, shownId } from "../../../runner/state.ts";
import { say } from "../../../text/say.ts";
import { monoMs } from "../../../util/clock.ts";
import { holdsWithin, poll } from "../../../util/poll.ts";
import type { Amendment, Doubt, Stage, StageAnswer } from "../core/records/runbook.ts";
import { isAmendment } from "../measure/answers.ts";
import { findOpenDoubt } from "../measure/credit.ts";
import { collectRunbooks } from "../measure/facts.ts";
import { answerCommand, netTime } from "../report/progress/stage.ts";
import { isAssessment, type Reply, toAmendment } from "../runner/amend.ts";
import { openInbox } from "../runner/inbox.ts";

const RECORDED_WITHIN_MS = 15_000;

/** The one live run that is meant. `wanted` is the end of its id, or of its exercise's. */
function findRun(
  home: string,
  wanted = "",
  isLikely: (run: ActiveRun) => boolean = () => true,
): ActiveRun {
  const open = listActive(home);
  const named = open.filter(({ run }) => run.endsWith(wanted));
  const runs = open.filter(
    (run) =>
      run.isExercise !== true &&
      named.some((each) => each === run || (each.isExercise === true && each.pid === run.pid)),
  );
  const alive = runs.filter((run) => isRunnerAlive(home, run));
  const likely = alive.filter(isLikely);
  if (likely.length > 1) {
    const choices = likely.map((run) => `${shownId(run)} (${run.target.type}:${run.target.name})`);
    throw createError(
      "USAGE",
      say`${likely.length} drills are running`,
      say`name one with --run: ${choices.join(", ")}`,
    );
  }
  const found = likely[0] ?? runs.find(isLikely) ?? alive[0] ?? runs[0];
  if (found === undefined)
    throw createError(
      "RUN_UNKNOWN",
      wanted === "" ? say`no drill is running` : say`no running drill "${wanted}"`,
      say`see: firedrill status`,
    );
  if (alive.includes(found)) return found;
  throw createError(
    "RUN_UNKNOWN",
    say`the runner died, and the cluster may still be broken`,
    say`stop following the runbook, and run: firedrill recover`,
  );
}

function readEvents({ journal, isExercise }: ActiveRun): readonly RunEvent[] {
  return isExercise === true || !existsSync(journal) ? [] : readJournal(journal).events;
}

export interface Recorded {
  /** The run's id, as participants may see it. */
  readonly run: string;
  /** Null for the first answer to a stage. */
  readonly amendment: Amendment | null;
}

export async function sendReply(
  io: Io,
  wanted: { readonly run?: string | undefined; readonly runbook?: string | undefined },
  reply: Reply,
): Promise<Recorded> {
  const run = findRun(
    io.home,
    wanted.run,
    (each) =>
      openInbox(io.home, each.run).question() !== null ||
      collectRunbooks(readEvents(each)).some(({ started }) => started.by === "people"),
  );
  const amendment = toAmendment(readEvents(run), reply, wanted.runbook);
  if (amendment !== null)
    await deliver(
      io,
      run,
      () => openInbox(io.home, run.run).amend(amendment),
      (event) =>
        isAmendment(event) &&
        event.data.stage === reply.stage &&
        event.data.answer === reply.answer,
    );
  else if (!isAssessment(reply)) await answerStage(io, run, reply);
  return { run: shownId(run), amendment };
}

async function answerStage(
  io: Io,
  run: ActiveRun,
  given: Omit<StageAnswer, "step">,
): Promise<void> {
  const inbox = openInbox(io.home, run.run);
  // The runner reads the cluster's health between the decision and the first step.
  const hasMovedOn = (): boolean => {
    const asked = inbox.question();
    return asked === null || asked.stage === given.stage || inbox.findAnswer(asked) === null;
  };
  const open = (await holdsWithin(RECORDED_WITHIN_MS, hasMovedOn, io.interrupted))
    ? inbox.question()
    : null;
  if (open === null) throw createError("GUARD_REFUSED", say`the run is not waiting for an answer`);
  const answer = { ...given, step: open.step };
  if (open.stage !== given.stage && inbox.findAnswer(answer) === null)
    throw createError(
      "GUARD_REFUSED",
      say`the run is not waiting for an answer to that step`,
      say`answer the current question: ${answerCommand(open.stage)}`,
    );
  await deliver(
    io,
    run,
    () => inbox.answer(answer),
    ({ type, data }) => type === "runbook.answered" && data.stage === given.stage,
  );
}

/** Returns the run's id, as participants may see it. */
export async function addRemark(
  io: Io,
  wanted: string | undefined,
  given: Remark,
): Promise<string> {
  const run = findRun(io.home, wanted);
  return await deliver(
    io,
    run,
    () => openInbox(io.home, run.run).remark(given),
    ({ type, data }) => type === "remark" && data.by === given.by,
  );
}

/**
 * Waits for the journal's entry, because the run may end, or its net may fire, before it reads the
 * inbox.
 */
async function deliver(
  io: Io,
  run: ActiveRun,
  send: () => void,
  isEntry: (event: RunEvent) => boolean,
): Promise<string> {
  const before = readJournal(run.journal).events.length;
  const endMs = monoMs() + RECORDED_WITHIN_MS;
  send();
  const check = async (): Promise<string | undefined> => {
    const isAlive = isRunnerAlive(io.home, run);
    const { events, sealed } = readJournal(run.journal);
    if (events.slice(before).some(isEntry)) return shownId(run);
    if (isAlive && !sealed && monoMs() < endMs) return undefined;
    throw createError(
      "RUN_UNKNOWN",
      say`your input was not recorded: the run has ended or is stuck`,
      say`see: firedrill status`,
    );
  };
  return await poll(check, { everyMs: 200, signal: io.interrupted });
}

export interface OpenRunbook {
  readonly file: string;
  readonly by: "people" | "firedrill";
  /** Null before the first stage and after the last. */
  readonly stage: Stage | null;
  /** ISO 8601. */
  readonly netAt: string;
  /** Why the cluster isn't healthy yet. It gives a blind run's fault away. */
  readonly problem?: string;
}

export function findRunDoubt(run: ActiveRun): Doubt | undefined {
  return findOpenDoubt(collectRunbooks(readEvents(run)))?.data;
}

export function findOpenRunbook(run: ActiveRun): OpenRunbook | undefined {
  const events = readEvents(run);
  const last = (...types: readonly RunEvent["type"][]): RunEvent | undefined =>
    events.findLast(({ type }) => types.includes(type));
  const started = last("runbook.started", "runbook.ended", "aborted", "run.finished");
  if (started?.type !== "runbook.started") return undefined;
  const asked = last("runbook.asked", "runbook.answered");
  const { file, by } = started.data;
  const health = last("runbook.health", "runbook.started");
  const problem = health?.type === "runbook.health" &&
    !health.data.isHealthy && { problem: health.data.because };
  return {
    file,
    by,
    ...problem,
    stage: asked?.type === "runbook.asked" ? asked.data.stage : null,
    netAt: netTime(started).toISOString(),
  };
}
