// Chooses the request that a destination gets, by trying its candidates from the probing pod.

import { watchesWholeApplication } from "../../core/application/roles.ts";
import { type ProbeSpec, SAMPLE } from "../../core/probe.ts";
import { type Message, say } from "../../text/say.ts";
import type { Answer, Request } from "../request/attempt.ts";
import { buildRequest, type Sources } from "../request/build.ts";
import type { RequestSettings } from "../request/fields.ts";
import { fitSlowPage } from "./fit-slow-page.ts";
import { isCostlyPage } from "./is-costly-page.ts";
import type { AgentLink } from "./link.ts";
import type { Destination } from "./requests.ts";
import {
  type Candidate,
  chooseRequest,
  explainFailure,
  HTTP_OK,
  servesQuickly,
  tryRequest,
} from "./try-request.ts";
import type { Chosen } from "./working-probe.ts";

/** An application's own cluster is small, and soon learns of the probing pod. */
const MAX_APPLICATION_SILENCES = 4;
/** After this many, a page that the team named may be slow. */
const SILENCES_OF_SLOW_PAGE = 2;
/** For a costly page, and for PostgreSQL, which starts a process for each connection. */
const COSTLY_EVERY_MS = 200;

export interface Failing {
  readonly subject: string;
  readonly why: Message;
}

interface Candidates {
  readonly destination: Destination;
  readonly first: Candidate;
  readonly others: readonly Candidate[];
  readonly frontPage: Candidate | undefined;
  readonly usual: Candidates | undefined;
}

export interface Trying {
  readonly probe: ProbeSpec;
  readonly openLink: () => AgentLink;
  /** The probing pod has a sidecar. */
  readonly isMeshed: boolean;
  readonly timesRecovery: boolean;
}

type Tried = (Chosen & { readonly request: Request }) | (Failing & { readonly isSilent: boolean });

export async function buildCandidates(
  destination: Destination,
  sources: Sources,
  signal: AbortSignal,
): Promise<Candidates> {
  const { settings, frontPage, fallbacks = [], isGuess = false, usual } = destination;
  const build = async (each: RequestSettings): Promise<Candidate> => ({
    settings: each,
    request: await buildRequest(each, sources, signal),
    // A port's number or name only suggests a protocol other than HTTP.
    isGuess: isGuess || !each.url.startsWith("http"),
  });
  return {
    destination,
    first: await build(settings),
    frontPage: frontPage && (await build(frontPage)),
    others: await Promise.all(fallbacks.map(build)),
    usual: usual && (await buildCandidates(usual, sources, signal)),
  };
}

/**
 * Returns the request that works, or the reason that none does. A slow page gives two probes: its
 * own, and one for the usual request.
 */
export async function tryDestination(
  candidates: Candidates,
  trying: Trying,
  signal: AbortSignal,
): Promise<readonly (Chosen | Failing)[]> {
  const { destination, first } = candidates;
  using link = trying.openLink();
  const patience = watchesWholeApplication(trying.probe) ? MAX_APPLICATION_SILENCES : undefined;
  const attempt = (each: Candidates, maxSilences = patience): Promise<Tried> =>
    tryCandidates(link, { ...each, destination }, { ...trying, maxSilences }, signal);
  if (candidates.usual === undefined)
    return [await spareServer(link, await attempt(candidates), trying.probe, signal)];
  const named = await attempt(candidates, SILENCES_OF_SLOW_PAGE);
  if (!("why" in named && named.isSilent)) return [named];
  const usual = await attempt(candidates.usual);
  if ("why" in usual || trying.timesRecovery || destination.isOnlooker === true) {
    // The first silence may have been that of a cold server, or of the network.
    const again = await attempt(candidates, 1);
    return ["why" in again && again.isSilent && !("why" in usual) ? usual : again];
  }
  const request = { ...first.request, connection: "new" } as const;
  const slow = await fitSlowPage(link, { request, usual: usual.request }, trying.probe, signal);
  if (slow === null) return [await attempt(candidates)];
  if ("why" in slow) return [{ subject: destination.subject, why: slow.why }];
  const settings = { ...first.settings, connection: request.connection, status: slow.status };
  return [usual, { destination, settings, pace: slow.pace }];
}

/** Slows the requests for a page that Firedrill chose itself, if they could overload the server. */
async function spareServer(
  link: AgentLink,
  tried: Tried,
  probe: ProbeSpec,
  signal: AbortSignal,
): Promise<Tried> {
  if ("why" in tried || !watchesWholeApplication(probe) || probe.everyMs >= COSTLY_EVERY_MS)
    return tried;
  const { request } = tried;
  const isCostly =
    request.url.startsWith("http") && (await isCostlyPage(link, request, probe, signal));
  return isCostly ? { ...tried, pace: { everyMs: COSTLY_EVERY_MS } } : tried;
}

async function tryCandidates(
  link: AgentLink,
  { destination, first, others, frontPage }: Candidates,
  { probe, isMeshed, maxSilences }: Trying & { readonly maxSilences: number | undefined },
  signal: AbortSignal,
): Promise<Tried> {
  const { subject } = destination;
  const { deadlineMs } = probe;
  const { settings, request, silence } = await chooseRequest(
    link,
    first,
    others,
    deadlineMs,
    signal,
    maxSilences,
  );
  if (isMeshed && request.url.startsWith("tcp:")) {
    const why = say`a TCP check of "${subject}" would always pass, because the probing pod's own sidecar accepts every connection; set "url" to an HTTP endpoint`;
    return { subject, why, isSilent: false };
  }
  const fail = (answer: Answer): Tried => ({
    subject,
    why: explainFailure(request, answer, deadlineMs),
    isSilent: answer.code === SAMPLE.deadline,
  });
  if (silence !== undefined) return fail(silence);
  const { failure, status } = await tryRequest(link, request, deadlineMs, signal, maxSilences);
  if (failure !== null) return fail(failure);
  if (frontPage !== undefined && (await servesQuickly(link, frontPage.request, deadlineMs, signal)))
    return {
      destination,
      request: frontPage.request,
      settings: { ...frontPage.settings, status: HTTP_OK },
    };
  const isCostly = request.url.startsWith("postgres:") && probe.params["url"] !== request.url;
  return {
    destination,
    request,
    settings: { ...settings, ...(status !== undefined && { status }) },
    ...(isCostly && { pace: { everyMs: Math.max(probe.everyMs, COSTLY_EVERY_MS) } }),
  };
}
