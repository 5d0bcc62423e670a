// Retries of Kubernetes API calls: the time budget, and which errors are transient.

import { errorOf, FiredrillError } from "../../core/errors.ts";
import { type KubeStatus, kubeStatusOf } from "../../core/kube/status.ts";
import { type Message, say } from "../../text/say.ts";
import { deadline, sleep } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";

/** Retry budget of one operation. Undo additionally attempts each operation several times. */
const TRYING_BUDGET_MS = 30_000;
const RETRY_EVERY_MS = 200;

/** The status of a transient error: no response, a conflict, throttling or a server error. */
export function passesByItself(error: unknown): KubeStatus | undefined {
  const status = kubeStatusOf(error);
  if (status === undefined) return undefined;
  const { code } = status;
  const unreachable = code === 0 && error instanceof FiredrillError && error.code === "KUBE_UNREACHABLE";
  return unreachable || code === 409 || code === 429 || code >= 500 ? status : undefined;
}

/** Retries a call on transient errors, honouring Retry-After. Use only for idempotent calls, since an unanswered one may have been applied. */
export async function retryingCall<T>(
  what: Message,
  signal: AbortSignal,
  call: (signal: AbortSignal) => Promise<T>,
  budgetMs: number = TRYING_BUDGET_MS,
): Promise<T> {
  using limit = deadline(what, budgetMs, signal);
  let last: unknown = null;
  for (;;) {
    try {
      return await call(limit.signal);
    } catch (error) {
      signal.throwIfAborted();
      const passing = passesByItself(error);
      if (passing !== undefined) last = error;
      if (limit.expired()) throw last instanceof FiredrillError ? gaveUp(what, budgetMs, last) : error;
      if (passing === undefined) throw error;
      await sleep(passing.retryAfterS === null ? RETRY_EVERY_MS : passing.retryAfterS * 1000, limit.signal).catch(() => undefined);
      signal.throwIfAborted();
      if (limit.expired()) throw gaveUp(what, budgetMs, last as FiredrillError);
    }
  }
}

function gaveUp(what: Message, budgetMs: number, last: FiredrillError): FiredrillError {
  const said: Message = say`${what} was given up after ${formatDuration(budgetMs)}; last: ${last.said}`;
  return errorOf(last.code, said, last.cure, last);
}
