// Runs the remaining drills of an exercise until it finishes or pauses.

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { errorAndAdvice, errorText, FiredrillError } from "../../../core/errors.ts";
import { isLastingChange } from "../../../core/operations/index.ts";
import { listChanges } from "../../../core/records/changes.ts";
import type { RunEvent } from "../../../core/records/event.ts";
import { listUnknownSteps } from "../../../core/records/unknown-steps.ts";
import type { Target } from "../../../core/target/target.ts";
import { readJournal } from "../../../journal/journal.ts";
import { type PreloadedProbes, preloadProbes } from "../../../probes/client.ts";
import { RunAborted } from "../../../runner/abort.ts";
import { claimCluster } from "../../../runner/claim.ts";
import { refuse } from "../../../runner/guards/guards.ts";
import { waitUntilHealthy } from "../../../runner/health.ts";
import { closeActive, lockCluster, openActive, thisProcess } from "../../../runner/state.ts";
import { joinNames } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { DeadlineError } from "../../../util/clock.ts";
import { resourceStack } from "../../../util/resource-stack.ts";
import {
  type Answer,
  type DrillProgress,
  drillProgress,
  drillsLeft,
  type ExerciseCheck,
  type ExerciseEventBody,
} from "../core/records/exercise.ts";
import { appendExercise, EXERCISE_JOURNAL, readExercise } from "../journal/exercise-journal.ts";
import { type Bystanders, watchBystanders } from "./bystanders.ts";
import { Paused, watchForPause, windowProblem } from "./pause.ts";
import { awaitAnswer } from "./question.ts";

/** Hooks that an exercise passes to a drill's run. */
export interface DrillHooks {
  readonly target: Target;
  readonly signal: AbortSignal;
  readonly onEvent: (event: RunEvent) => void;
  readonly onStop: (reason: RunAborted) => void;
  /** Loaded while the exercise waited for this drill. */
  readonly probes: PreloadedProbes;
}

export interface ConductOptions {
  readonly id: string;
  readonly dir: string;
  readonly home: string;
  readonly operator: string;
  /** Name recorded for answers at this terminal: the signing operator, if there is an approval. */
  readonly speaker: string;
  readonly target: Target;
  readonly until: Date | null;
  readonly isBlind?: boolean | undefined;
  /** Prompts at this terminal; null if drills start without confirmation. */
  readonly prompt: ((next: DrillProgress, signal: AbortSignal) => Promise<Answer | null>) | null;
  /** Runs a drill, and writes its reports. */
  readonly runDrill: (next: DrillProgress, hooks: DrillHooks) => Promise<void>;
  readonly judgeReadiness?: () => Promise<ExerciseCheck>;
  readonly onWait: (what: Text) => void;
}

interface ConductContext extends ConductOptions {
  readonly signal: AbortSignal;
  readonly pause: (reason: RunAborted) => void;
}

type Ending = Extract<ExerciseEventBody, { type: "exercise.paused" | "exercise.finished" }>;
type Ran = DrillProgress & Pick<Bystanders, "isUntouched">;

/**
 * Runs the drills in order. The journal ends with `exercise.finished` or `exercise.paused`,
 * whatever happens short of a kill.
 */
export async function conductExercise(
  options: ConductOptions,
  userSignal: AbortSignal,
): Promise<void> {
  const { id, dir, home, target, isBlind } = options;
  const { type, name, fingerprint } = target;
  const pausing = new AbortController();
  const pause = (reason: RunAborted): void => pausing.abort(reason);
  const signal = AbortSignal.any([userSignal, pausing.signal]);
  const where = { type, name, fingerprint, throwAway: false };
  openActive(home, {
    ...thisProcess(id),
    isExercise: true,
    isBlind,
    journal: join(dir, EXERCISE_JOURNAL),
    playbook: id,
    target: where,
  });
  try {
    using _watching = watchForPause(options, pause);
    appendExercise(dir, await runDrills({ ...options, signal, pause }));
  } catch (error) {
    const reason: unknown = signal.aborted ? signal.reason : error;
    appendExercise(dir, { type: "exercise.paused", data: pauseFor(reason) });
    if (![RunAborted, FiredrillError, DeadlineError].some((expected) => reason instanceof expected))
      throw error;
  } finally {
    closeActive(home, id);
  }
}

function pauseFor(error: unknown): Extract<Ending, { type: "exercise.paused" }>["data"] {
  if (error instanceof Paused) return { cause: error.pause, why: error.said };
  if (error instanceof RunAborted)
    return { cause: error.by === "guard" ? "guard" : "stopped", why: error.said };
  if (!(error instanceof FiredrillError)) return { cause: "error", why: errorText(error) };
  return {
    cause: error.code === "LOCKED" || error.code === "GUARD_REFUSED" ? "guard" : "error",
    why: errorAndAdvice(error),
  };
}

async function runDrills(context: ConductContext): Promise<Ending> {
  const { dir, signal, pause } = context;
  let ran: Ran | null = null;
  for (;;) {
    using probes = preloadProbes();
    const next = await awaitNextDrill(context, ran);
    if ("type" in next) return next;
    signal.throwIfAborted();
    const { target, event, isUntouched } = watchBystanders(context.target, (machine) =>
      pause(
        new Paused(
          "incident",
          say`${machine} stopped answering, although the drill did not touch it`,
          true,
        ),
      ),
    );
    const onEvent = (each: RunEvent): void => {
      if (each.type === "run.started")
        appendExercise(dir, {
          type: "drill.started",
          data: { drill: next.drill, run: each.data.run },
        });
      event(each);
    };
    await context.runDrill(next, { target, signal, onEvent, onStop: pause, probes });
    const ended = closeOpenDrill(dir, signal.aborted);
    if (ended === null) throw new Paused("error", say`drill ${next.drill} could not start`);
    if (ended.leftBroken) {
      const broken = say`drill ${next.drill} left the cluster broken`;
      const why = signal.aborted ? say`${broken}; ${pauseFor(signal.reason).why}` : broken;
      return { type: "exercise.paused", data: { cause: "broken", why } };
    }
    signal.throwIfAborted();
    ran = { ...next, isUntouched };
  }
}

/** Pins the journal of the running drill, also after a crash. Null if none was running. */
export function closeOpenDrill(
  dir: string,
  wasPaused: boolean,
): { readonly leftBroken: boolean } | null {
  const open = drillProgress(readExercise(dir).events).find(({ state }) => state === "running");
  const run = open?.runs.at(-1);
  if (open === undefined || run === undefined) return null;
  const file = join(dirname(dir), run, "events.jsonl");
  const { events, head, problem } = existsSync(file)
    ? readJournal(file)
    : { events: [], head: "", problem: null };
  const finished = events
    .flatMap(({ type, data }) => (type === "run.finished" ? [data] : []))
    .at(-1);
  // An interrupted drill runs again, which a change that may have begun must not.
  const mayHaveChanged =
    events.length === 0 || problem !== null || listUnknownSteps(events).length > 0
      ? open.planned.plan.steps.some(({ operations }) => isLastingChange(operations?.breaks))
      : listChanges(events).length > 0;
  const isCutShort =
    finished === undefined ||
    events.some(({ type }) => type === "recover.started" || (wasPaused && type === "aborted"));
  const interrupted = isCutShort && !mayHaveChanged;
  appendExercise(dir, {
    type: "drill.ended",
    data: { drill: open.drill, run, interrupted, events: events.length, head },
  });
  return { leftBroken: problem !== null || (finished?.leftBroken ?? true) };
}

/**
 * Claims the cluster between drills, so that no other run slips in and deleting the lease still
 * stops the exercise. Returns the next drill.
 */
async function awaitNextDrill(
  context: ConductContext,
  ran: Ran | null,
): Promise<DrillProgress | Ending> {
  const { id, dir, target, operator, prompt, signal } = context;
  const { events } = readExercise(dir);
  using _lock = lockCluster(context.home, target.fingerprint, thisProcess(id));
  await using held = resourceStack();
  const onStop = (why: Text): void => context.pause(new Paused("stopped", why));
  context.onWait(say`checking that the cluster is healthy`);
  const claimed = await claimCluster(
    target,
    { run: id, operator, drill: events[0].data.plan.title, onStop },
    held,
    signal,
  );
  // After a drill, a failed claim may mean that the drill broke the cluster.
  if (ran === null) refuse(claimed);
  const { healthy, because, down } = await waitUntilHealthy(
    target,
    Date.parse(events[0].ts),
    signal,
  );
  if (!healthy) return { type: "exercise.paused", data: pauseForUnhealthy(because, down, ran) };
  for (;;) {
    // The journal is read again each time, because a drill can be skipped ahead of its turn.
    const [next] = drillsLeft(readExercise(dir).events);
    if (next === undefined) return await finish(context, because);
    if (prompt !== null) {
      const { answer, by } = await awaitAnswer(
        dir,
        { drill: next.drill, by: context.speaker },
        (waiting) => prompt(next, waiting),
        signal,
      );
      if (answer === "stop")
        throw new Paused("stopped", say`${by} answered "stop" before drill ${next.drill}`);
      if (answer === "skip") continue;
    }
    const problem = windowProblem(context, next.planned.longestMs);
    if (problem !== null) throw new Paused("guard", problem);
    return next;
  }
}

async function finish({ judgeReadiness }: ConductContext, health: Text): Promise<Ending> {
  const check = await judgeReadiness?.();
  return { type: "exercise.finished", data: { health, ...(check && { check }) } };
}

function pauseForUnhealthy(
  because: Text,
  down: readonly string[],
  ran: Ran | null,
): ReturnType<typeof pauseFor> {
  if (ran === null) return { cause: "guard", why: say`the cluster is not healthy: ${because}` };
  // Losing quorum, data or the whole API can harm nodes that no step names.
  if (down.length > 0 && down.every(ran.isUntouched) && ran.planned.dangers.length === 0)
    return {
      cause: "incident",
      why: say`${because}; the drill did not touch ${joinNames(down)}`,
      voids: ran.drill,
    };
  return {
    cause: "broken",
    why: say`the cluster did not recover after drill ${ran.drill}: ${because}`,
  };
}
