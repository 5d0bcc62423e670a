// Tries requests from the probing pod, before any fault.

import { createError } from "../../core/errors.ts";
import { retryRead } from "../../core/patient-read.ts";
import { SAMPLE } from "../../core/probe.ts";
import { type Message, say } from "../../text/say.ts";
import { sleep } from "../../util/clock.ts";
import type { Answer, Request } from "../request/attempt.ts";
import { describeFailure } from "../request/build.ts";
import type { RequestSettings } from "../request/fields.ts";
import type { AgentLink } from "./link.ts";
import type { Reply } from "./protocol.ts";

/** Network policies and meshes take some seconds to learn of a new pod. */
const MAX_TRIES = 12;
const RETRY_MS = 500;
/** A single success may have reached the only working pod. */
const SUCCESSES_IN_A_ROW = 5;
export const HTTP_OK = 200;
/** A page that needs more of its deadline than this would time out on a healthy day. */
const MAX_DEADLINE_SHARE = 0.25;

interface Trial {
  /** The last answer, if the request never worked steadily. */
  readonly failure: Answer | null;
  /**
   * The status that all successes returned. It is required from then on, so that a redirect to a
   * login page fails.
   */
  readonly status?: number;
}

export interface Candidate {
  readonly settings: RequestSettings;
  readonly request: Request;
  readonly isGuess?: boolean;
}

/** No answer at all is no reason to ask for another page, so `tryRequest` has to report it. */
const UNANSWERED: ReadonlySet<number> = new Set([SAMPLE.refused, SAMPLE.deadline, SAMPLE.dns]);

/** A server that speaks another protocol may wait for more, and never answer. */
const MAX_SILENT_GUESSES = 2;

/** Timeouts and rate limits pass, so they are no page's usual answer. */
const STEADY_REFUSAL = /^4(?!08|29)\d\d$/;

export async function tryOnce(
  link: Pick<AgentLink, "ask">,
  request: Request,
  deadlineMs: number,
  signal: AbortSignal,
): Promise<Answer & { readonly tookMs: number }> {
  const ask = (): Promise<Reply> => link.ask({ op: "try", request, deadlineMs }, signal);
  // If only the pod's reply was lost, asking again would send the request twice.
  const { answer, timesMs } = await (request.isWrite === true ? ask() : retryRead(ask, signal));
  if (answer === undefined)
    throw createError("CANARY_REFUSED", say`the connection to the pod ended early`);
  return { ...answer, tookMs: timesMs?.[0] ?? 0 };
}

/**
 * The first request that the Service doesn't reject, or else the last. A server error is a broken
 * application, which a health page must not hide.
 */
export async function chooseRequest(
  link: Pick<AgentLink, "ask">,
  first: Candidate,
  [next, ...others]: readonly Candidate[],
  deadlineMs: number,
  signal: AbortSignal,
  maxSilences = MAX_TRIES,
): Promise<Candidate & { readonly silence?: Answer }> {
  if (next === undefined && first.settings.anyAnswer !== true) return first;
  if (first.settings.isGuessedPage === true && next !== undefined) {
    const { code } = await tryOnce(link, first.request, deadlineMs, signal);
    return code === SAMPLE.ok
      ? first
      : chooseRequest(link, next, others, deadlineMs, signal, maxSilences);
  }
  const isGuess = first.isGuess === true && next !== undefined;
  const answer = await awaitAnswer(
    link,
    first.request,
    deadlineMs,
    signal,
    isGuess ? MAX_SILENT_GUESSES : maxSilences,
  );
  if (answer.code === SAMPLE.ok || /^5\d\d$/.test(answer.detail)) return first;
  const isSilent = answer.code === SAMPLE.deadline;
  if (isSilent && !isGuess) return { ...first, silence: answer };
  if (!isSilent && UNANSWERED.has(answer.code)) return first;
  if (
    first.settings.anyAnswer === true &&
    first.request.status === null &&
    STEADY_REFUSAL.test(answer.detail)
  ) {
    const request = { ...first.request, status: Number(answer.detail) };
    if (await isSteady(link, request, deadlineMs, signal)) return { ...first, request };
  }
  return next === undefined
    ? first
    : chooseRequest(link, next, others, deadlineMs, signal, maxSilences);
}

/** Waits for a server that can't be reached yet, or says that it is starting. */
export async function awaitAnswer(
  link: Pick<AgentLink, "ask">,
  request: Request,
  deadlineMs: number,
  signal: AbortSignal,
  maxSilences: number,
): Promise<Answer> {
  for (let [tries, silences] = [1, 0]; ; tries++) {
    const answer = await tryOnce(link, request, deadlineMs, signal);
    silences = answer.code === SAMPLE.deadline ? silences + 1 : 0;
    const isPending = UNANSWERED.has(answer.code) || answer.isUnavailable === true;
    if (!isPending || tries === MAX_TRIES || silences === maxSilences) return answer;
    await sleep(RETRY_MS, signal);
  }
}

async function isSteady(
  link: Pick<AgentLink, "ask">,
  request: Request,
  deadlineMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  for (let tries = 0; tries < SUCCESSES_IN_A_ROW; tries++)
    if ((await tryOnce(link, request, deadlineMs, signal)).code !== SAMPLE.ok) return false;
  return true;
}

export async function tryRequest(
  link: Pick<AgentLink, "ask">,
  request: Request,
  deadlineMs: number,
  signal: AbortSignal,
  maxSilences = MAX_TRIES,
): Promise<Trial> {
  let successes: readonly string[] = [];
  for (let [failures, silences] = [0, 0]; successes.length < SUCCESSES_IN_A_ROW;) {
    const answer = await tryOnce(link, request, deadlineMs, signal);
    successes = answer.code === SAMPLE.ok ? [...successes, answer.detail] : [];
    silences = answer.code === SAMPLE.deadline ? silences + 1 : 0;
    if (successes.length > 0) continue;
    if (++failures === MAX_TRIES || silences === maxSilences) return { failure: answer };
    await sleep(RETRY_MS, signal);
  }
  const [status = "", ...others] = new Set(successes);
  return status === "" || others.length > 0
    ? { failure: null }
    : { failure: null, status: Number(status) };
}

/**
 * Whether a page answers 200 in good time, several times in a row. A redirect doesn't count,
 * because it says less than a readiness page.
 */
export async function servesQuickly(
  link: Pick<AgentLink, "ask">,
  request: Request,
  probeDeadlineMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const deadlineMs = probeDeadlineMs * MAX_DEADLINE_SHARE;
  for (let tries = 0; tries <= SUCCESSES_IN_A_ROW; tries++) {
    const answer = await tryOnce(link, request, deadlineMs, signal);
    const isWarmingUp = tries === 0 && answer.code === SAMPLE.deadline;
    if (!isWarmingUp && (answer.code !== SAMPLE.ok || answer.detail !== String(HTTP_OK)))
      return false;
  }
  return true;
}

export function explainFailure(request: Request, answer: Answer, deadlineMs: number): Message {
  const why = describeFailure(request, answer, deadlineMs);
  if (answer.code === SAMPLE.deadline)
    return say`${why}; if a network policy blocks the probe, give the probe the same labels and namespace as an allowed client`;
  if (answer.code === SAMPLE.reset)
    return say`${why}; if a service mesh requires mTLS, give the probe the labels that enable sidecar injection`;
  return say`${why}; fix the probe's settings or the endpoint it checks`;
}
