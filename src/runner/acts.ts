// Performs the operations of a step's fault, undo or cleanup on the target. Each is journaled as an
// act: the record of one performed operation, with its exact command and result.

import { errorReason, errorText, FiredrillError } from "../core/errors.ts";
import { readYesOrNo } from "../core/operations/answer.ts";
import { type Op, opFacts } from "../core/operations/index.ts";
import type { Registry } from "../core/playbook.ts";
import type { ActPhase, EventBody, StepIntent } from "../core/records/event.ts";
import { recordField } from "../core/records/recorded.ts";
import type { Target } from "../core/target/target.ts";
import type { Journal } from "../journal/journal.ts";
import type { Reason } from "../text/advised.ts";
import { say, type Text } from "../text/say.ts";
import { bestEffort } from "../util/attempt.ts";
import { sleep } from "../util/clock.ts";
import type { Json } from "../util/json.ts";
import { ownField } from "../util/json.ts";
import { withProgress } from "../util/op-progress.ts";
import { announceWait, type Waiting } from "./announce-wait.ts";
import { batchOps, type Numbered } from "./batch-ops.ts";
import type { StopHeartbeat } from "./undo/heartbeat.ts";

/** Pause between two tries of an undo operation, ms. */
const RETRY_AFTER_MS = 500;
const UNDO_TRIES = 4;

export interface ActContext extends Waiting {
  readonly journal: Journal;
  readonly target: Target;
  /** Called before each operation, so that probes sample at full rate from then on. */
  readonly onAct?: (() => void) | undefined;
  /** Called before an operation of a fault or a recovery. The result is disposed of after its event. */
  readonly watchOp?:
    | ((op: Op, step: string, signal: AbortSignal) => Promise<AsyncDisposable> | undefined)
    | undefined;
  /** The reason that a fault must stay in, or null. */
  readonly whyKeep?: ((intent: StepIntent) => Promise<Text | null>) | undefined;
  /** Keyed by step. Only the runner that injected the faults has this, not `recover`. */
  readonly heartbeats?: Map<string, StopHeartbeat>;
  readonly effects?: EffectChecks | undefined;
}

/** What an undo needs to repeat its fault's proof. */
export interface EffectChecks {
  readonly registry: Pick<Registry, "drills">;
  /** How long an effect may outlast its undo. */
  readonly waitMs: () => number;
  readonly hasOtherFaults: (intent: StepIntent) => boolean;
  /** Undone steps whose proof waits until no other fault is in. */
  readonly postponed: { readonly intent: StepIntent; readonly startedAtMs: number }[];
}

export function actOn({ journal, onAct, watchOp }: ActContext, target: Target): ActContext {
  return { journal, onAct, watchOp, target };
}

/** Appends an event, ignoring write errors, because a full disk must not stop an undo. */
export function appendIfPossible(journal: Journal, body: EventBody): void {
  try {
    journal.append(body);
  } catch {
    // Already reported when the journal first failed; restoring the cluster takes priority.
  }
}

/**
 * Performs operations in order, concurrently where allowed, and journals each with its exact
 * command and result. Stops after the first failure. Returns each operation's evidence, in order.
 */
export async function performOps(
  context: ActContext,
  step: string,
  phase: ActPhase,
  ops: readonly Op[],
  signal: AbortSignal,
  firstIndex = 0,
): Promise<readonly Json[]> {
  const evidence: Json[] = [];
  for (const batch of batchOps(ops, firstIndex)) {
    signal.throwIfAborted();
    const done = await Promise.allSettled(
      batch.map(async (numbered) => {
        const watching = context.watchOp?.(numbered.op, step, signal);
        await using _watch = watching && (await watching);
        const tried = await attempt(context, numbered.op, signal);
        const line = actLine(context, step, phase, numbered, tried);
        if ("error" in tried) {
          appendIfPossible(context.journal, line);
          throw tried.error;
        }
        context.journal.append(line);
        return tried.seen;
      }),
    );
    // All started operations have ended before anything continues, including the undo.
    for (const each of done) {
      if (each.status === "rejected") throw each.reason;
      evidence.push(each.value);
    }
  }
  return evidence;
}

/**
 * Performs undo or cleanup operations with retries. One failure doesn't stop the others. While all
 * have succeeded, `onWait` is called before each wait, with the number of operations done.
 */
export async function performOpsWithRetries(
  context: Retrying,
  step: string,
  phase: Exclude<ActPhase, "break">,
  ops: readonly Op[],
  signal: AbortSignal,
  onWait?: (done: number) => Promise<void>,
): Promise<readonly Reason[]> {
  const failures: Reason[] = [];
  for (const batch of batchOps(ops)) {
    const wait = batch.find(({ op }) => opFacts(op).role === "wait");
    // After a failure, waiting for what could not be started would only spend two minutes
    // confirming it.
    if (wait !== undefined && failures.length > 0) continue;
    if (wait !== undefined) await onWait?.(wait.index);
    const failed = await Promise.all(
      batch.map((numbered) => retryOp(context, step, phase, numbered, signal)),
    );
    failures.push(...failed.filter((each) => each !== null));
  }
  return failures;
}

/** A person who was asked to undo something has done so only if the answer is yes. */
function findRefusal(op: Op, evidence: Json): Reason | null {
  const answer = String(ownField(evidence, "answer"));
  return opFacts(op).role === "prompt" && readYesOrNo(answer) !== true
    ? say`the person answered "${answer}"`
    : null;
}

/** Retries an operation. Returns the error if all attempts failed, otherwise null. */
async function retryOp(
  context: Retrying,
  step: string,
  phase: ActPhase,
  numbered: Numbered,
  signal: AbortSignal,
): Promise<Reason | null> {
  let lastError: Text | null = null;
  using _waiting = announceWait(context, () => {
    const what = context.target.describe(numbered.op);
    return lastError === null ? what : say`${what} (the last try failed: ${lastError})`;
  });
  for (let tries = 1; ; tries++) {
    const tried = await attempt(context, numbered.op, signal);
    appendIfPossible(context.journal, actLine(context, step, phase, numbered, tried));
    if (!("error" in tried)) return findRefusal(numbered.op, tried.seen);
    // The fault disappeared with the replaced machine.
    if (tried.error instanceof FiredrillError && tried.error.code === "NODE_REPLACED") return null;
    if (tries === UNDO_TRIES || signal.aborted)
      return errorReason(
        tried.error,
        say`${errorText(tried.error)} (${context.target.describe(numbered.op)})`,
      );
    lastError = errorText(tried.error);
    if (opFacts(numbered.op).role === "wait") await context.onWaitFailed?.();
    await bestEffort(sleep(RETRY_AFTER_MS * tries, signal));
  }
}

interface Retrying extends ActContext {
  /** Called when a wait has run out, and is about to be repeated. */
  readonly onWaitFailed?: () => Promise<void>;
}

type Attempt = { readonly startedAtMs: number; readonly tookMs: number } & (
  | { readonly seen: Json }
  | { readonly error: unknown }
);

async function attempt(
  { journal, target, onAct }: ActContext,
  op: Op,
  signal: AbortSignal,
): Promise<Attempt> {
  onAct?.();
  const startedAtMs = journal.nowMs();
  const took = (): number => journal.nowMs() - startedAtMs;
  try {
    const seen = await withProgress(
      (line, processGroup) =>
        appendIfPossible(journal, {
          type: "note",
          data: {
            kind: "evidence",
            ...recordField("text", line),
            ...(processGroup !== undefined && { processGroup }),
          },
        }),
      async () => target.perform(op, signal),
    );
    return { startedAtMs, tookMs: took(), seen };
  } catch (error) {
    return { startedAtMs, tookMs: took(), error };
  }
}

function actLine(
  { target }: ActContext,
  step: string,
  phase: ActPhase,
  { index, op }: Numbered,
  tried: Attempt,
): EventBody {
  const { startedAtMs, tookMs } = tried;
  const seen =
    "error" in tried
      ? { ok: false, ...recordField("evidence", errorText(tried.error)) }
      : { ok: true, evidence: tried.seen };
  return {
    type: "act",
    data: { step, phase, index, op, exact: target.describe(op), startedAtMs, tookMs, ...seen },
  };
}

/** Journals that something which the run had to measure was not measured, so that it can't pass. */
export function noteUnmeasured(journal: Journal, text: Text): void {
  appendIfPossible(journal, {
    type: "note",
    data: { kind: "warning", isUnmeasured: true, ...recordField("text", text) },
  });
}
