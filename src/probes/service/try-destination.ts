// Chooses the request that a destination gets, by trying its candidates from the probing pod.

import { createError } from "../../core/errors.ts";
import { retryRead } from "../../core/patient-read.ts";
import { type ProbeSpec, SAMPLE } from "../../core/probe.ts";
import { type Message, say } from "../../text/say.ts";
import { sleep } from "../../util/clock.ts";
import { buildRequest, describeFailure, type Sources } from "../request/build.ts";
import { type RequestSettings } from "../request/fields.ts";
import type { Answer, Request } from "../request/send.ts";
import { type AgentLink } from "./link.ts";
import type { Destination } from "./requests.ts";
import type { Chosen } from "./working-probe.ts";

/** Network policies and meshes take some seconds to learn of a new pod. */
const MAX_TRIES = 12;
const RETRY_MS = 500;
/** A single success may have reached the only working pod. */
const SUCCESSES_IN_A_ROW = 5;
const HTTP_OK = 200;
/** A page that needs more of its deadline than this would time out on a healthy day. */
const MAX_DEADLINE_SHARE = 0.25;

interface Trial {
  readonly failure: Message | null;
  /**
   * The status that all successes returned. It is required from then on, so that a redirect to a
   * login page fails.
   */
  readonly status?: number;
}

export interface Failing {
  readonly subject: string;
  readonly why: Message;
}

interface Candidates {
  readonly destination: Destination;
  readonly first: Candidate;
  readonly others: readonly Candidate[];
  readonly frontPage: Candidate | undefined;
}

interface Trying {
  readonly probe: ProbeSpec;
  readonly openLink: () => AgentLink;
  /** The probing pod has a sidecar. */
  readonly isMeshed: boolean;
}

export async function buildCandidates(
  destination: Destination,
  sources: Sources,
  signal: AbortSignal,
): Promise<Candidates> {
  const { settings, frontPage, fallbacks = [], isGuess = false } = destination;
  const build = async (each: RequestSettings): Promise<Candidate> => ({
    settings: each,
    request: await buildRequest(each, sources, signal),
  });
  return {
    destination,
    first: { ...(await build(settings)), isGuess },
    frontPage: frontPage && (await build(frontPage)),
    others: await Promise.all(fallbacks.map(build)),
  };
}

export async function tryDestination(
  { destination, first, others, frontPage }: Candidates,
  trying: Trying,
  signal: AbortSignal,
): Promise<readonly (Chosen | Failing)[]> {
  const { subject } = destination;
  const { deadlineMs } = trying.probe;
  using link = trying.openLink();
  const { settings, request } = await chooseRequest(link, first, others, deadlineMs, signal);
  if (trying.isMeshed && request.url.startsWith("tcp:")) {
    const why = say`a TCP check of "${subject}" would always pass, because the probing pod's own sidecar accepts every connection; set "url" to an HTTP endpoint`;
    return [{ subject, why }];
  }
  const { failure, status } = await tryRequest(link, request, deadlineMs, signal);
  if (failure !== null) return [{ subject, why: failure }];
  if (frontPage !== undefined && (await servesQuickly(link, frontPage.request, deadlineMs, signal)))
    return [{ destination, settings: { ...frontPage.settings, status: HTTP_OK } }];
  return [{ destination, settings: { ...settings, ...(status !== undefined && { status }) } }];
}

interface Candidate {
  readonly settings: RequestSettings;
  readonly request: Request;
  readonly isGuess?: boolean;
}

/** No answer at all is no reason to ask for another page, so `tryRequest` has to report it. */
const UNANSWERED: ReadonlySet<number> = new Set([SAMPLE.refused, SAMPLE.deadline, SAMPLE.dns]);

/** A server that speaks another protocol may wait for more, and never answer. */
const MAX_SILENT_GUESSES = 2;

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
): Promise<Candidate> {
  if (next === undefined) return first;
  for (let tries = 0; tries < MAX_TRIES; tries++) {
    const { answer } = await retryRead(
      () => link.ask({ op: "try", request: first.request, deadlineMs }, signal),
      signal,
    );
    if (answer === undefined || answer.code === SAMPLE.ok) break;
    if (/^5\d\d$/.test(answer.detail)) break;
    const isWrongGuess =
      first.isGuess === true && answer.code === SAMPLE.deadline && tries + 1 >= MAX_SILENT_GUESSES;
    if (isWrongGuess || !UNANSWERED.has(answer.code))
      return chooseRequest(link, next, others, deadlineMs, signal);
    await sleep(RETRY_MS, signal);
  }
  return first;
}

export async function tryRequest(
  link: Pick<AgentLink, "ask">,
  request: Request,
  deadlineMs: number,
  signal: AbortSignal,
): Promise<Trial> {
  let successes: readonly string[] = [];
  for (let failures = 0; successes.length < SUCCESSES_IN_A_ROW; ) {
    const { answer } = await retryRead(
      () => link.ask({ op: "try", request, deadlineMs }, signal),
      signal,
    );
    if (answer === undefined)
      throw createError("CANARY_REFUSED", say`the connection to the pod ended early`);
    successes = answer.code === SAMPLE.ok ? [...successes, answer.detail] : [];
    if (successes.length > 0) continue;
    if (++failures === MAX_TRIES) return { failure: explainFailure(request, answer, deadlineMs) };
    await sleep(RETRY_MS, signal);
  }
  const [status = "", ...others] = new Set(successes);
  return status === "" || others.length > 0
    ? { failure: null }
    : { failure: null, status: Number(status) };
}

/** A redirect doesn't count, because it says less than a readiness page. */
export async function servesQuickly(
  link: Pick<AgentLink, "ask">,
  request: Request,
  probeDeadlineMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const deadlineMs = probeDeadlineMs * MAX_DEADLINE_SHARE;
  for (let tries = 0; tries <= SUCCESSES_IN_A_ROW; tries++) {
    const { answer } = await retryRead(
      () => link.ask({ op: "try", request, deadlineMs }, signal),
      signal,
    );
    const isWarmingUp = tries === 0 && answer?.code === SAMPLE.deadline;
    if (!isWarmingUp && (answer?.code !== SAMPLE.ok || answer.detail !== String(HTTP_OK)))
      return false;
  }
  return true;
}

function explainFailure(request: Request, answer: Answer, deadlineMs: number): Message {
  const why = describeFailure(request, answer, deadlineMs);
  if (answer.code === SAMPLE.deadline)
    return say`${why}; if a network policy blocks the probe, give the probe the same labels and namespace as an allowed client`;
  if (answer.code === SAMPLE.reset)
    return say`${why}; if a service mesh requires mTLS, give the probe the labels that enable sidecar injection`;
  return say`${why}; fix the probe's settings or the endpoint it checks`;
}
