// Tries the requests that a team listed for one workload, before any fault. Nothing stands in for
// them: each one works as it is written, or the run is refused. Their copies through a route are
// extras, as routes are.

import { retryRead } from "../../core/patient-read.ts";
import { SAMPLE } from "../../core/probe.ts";
import { type Message, say } from "../../text/say.ts";
import { sleep } from "../../util/clock.ts";
import type { Answer, Login, Request } from "../request/attempt.ts";
import { buildRequest, describeFailure, type Sources } from "../request/build.ts";
import { describeRequest, type RequestSettings, type TeamSettings } from "../request/fields.ts";
import type { AgentLink } from "./link.ts";
import type { Destination } from "./requests.ts";
import { isTurnedAway } from "./sessions.ts";
import type { Failing, Trying } from "./try-destination.ts";
import { awaitAnswer, explainFailure, HTTP_OK, tryOnce } from "./try-request.ts";
import type { Chosen } from "./working-probe.ts";

/** If only one of two pods knows the session, this many reads miss that in 1 of 1,000 runs. */
const READS_IN_A_ROW = 10;
/** The second write shows whether the application accepts the same one again. */
const WRITES_IN_A_ROW = 2;
const MAX_TRIES = 4;
const RETRY_MS = 500;

export interface TeamCandidate {
  readonly destination: Destination;
  readonly team: TeamSettings;
  readonly settings: RequestSettings;
  readonly request: Request;
}

type Trial = Pick<Trying, "probe" | "openLink">;

/** Builds the team's requests among these destinations, and groups them by workload. */
export async function buildTeamCandidates(
  destinations: readonly Destination[],
  sources: Sources,
  signal: AbortSignal,
): Promise<readonly (readonly TeamCandidate[])[]> {
  const candidates: TeamCandidate[] = [];
  for (const destination of destinations) {
    const { team } = destination.settings;
    if (team === undefined) continue;
    for (const settings of [destination.settings, ...(destination.fallbacks ?? [])]) {
      const request = await buildRequest(settings, sources, signal);
      candidates.push({ destination, team, settings, request });
    }
  }
  return [...Map.groupBy(candidates, ({ team }) => team.workload).values()];
}

/** Logs in, and returns the workload's requests, or else the reasons that they can't be used. */
export async function tryTeamRequests(
  candidates: readonly TeamCandidate[],
  trial: Trial,
  signal: AbortSignal,
): Promise<readonly (Chosen | Failing)[]> {
  const [first] = candidates;
  if (first === undefined) return [];
  const { login } = first.request;
  const failAll = (why: Message): readonly Failing[] => [
    { subject: first.destination.subject, why },
  ];
  const problem = login && (await tryLogin(login, trial, signal));
  if (problem) return failAll(say`the login of ${first.team.workload} failed: ${problem}`);
  const direct = candidates.filter(({ destination }) => destination.route === undefined);
  const tried = await Promise.all(direct.map((each) => tryCandidate(each, trial, signal)));
  if (login !== undefined && tried.every((each) => "isPublic" in each && each.isPublic))
    return failAll(
      say`all requests of ${first.team.workload} succeed without the login too, so nothing shows that it works; list one that needs it, or remove "login"`,
    );
  // The run is refused then, and a rejected password must not be sent again.
  if (tried.some((each) => "why" in each)) return tried;
  const routed = Map.groupBy(
    candidates.filter((each) => !direct.includes(each)),
    ({ destination }) => destination,
  );
  const viaRoutes = await Promise.all(
    [...routed.values()].map((ways) => tryRouted(ways, trial, signal)),
  );
  return [...tried, ...viaRoutes.flat()];
}

/** Returns the first way through a route that works, or else the reason that the first doesn't. */
async function tryRouted(
  ways: readonly TeamCandidate[],
  { probe, openLink }: Trial,
  signal: AbortSignal,
): Promise<readonly (Chosen | Failing)[]> {
  using link = openLink();
  const failures: Failing[] = [];
  for (const way of ways) {
    const { destination, team, settings, request } = way;
    const why =
      (await findUnreachable(link, request, probe.deadlineMs, signal)) ??
      (await findUnsteady(link, way, team.deadlineMs ?? probe.deadlineMs, signal));
    if (why === null) return [{ destination, settings }];
    failures.push({ subject: destination.subject, why });
  }
  return failures.slice(0, 1);
}

/** Waits with bare connections, which change nothing, until the network lets the new pod through. */
async function findUnreachable(
  link: AgentLink,
  request: Request,
  deadlineMs: number,
  signal: AbortSignal,
): Promise<Message | null> {
  const { hostname, port, protocol } = new URL(request.url);
  const url = `tcp://${hostname}:${port || (protocol === "https:" ? 443 : 80)}`;
  const bare = { url, method: "GET", headers: {}, status: null, tls: request.tls };
  const connection: Request = { ...bare, connection: "new" };
  const answer = await awaitAnswer(link, connection, deadlineMs, signal, MAX_TRIES);
  return answer.code === SAMPLE.ok ? null : explainFailure(connection, answer, deadlineMs);
}

/** A login that the server rejects is not tried again, since that could lock the account. */
async function tryLogin(
  login: Login,
  { probe, openLink }: Trial,
  signal: AbortSignal,
): Promise<Message | null> {
  using link = openLink();
  const { request, deadlineMs, token } = login;
  const unreachable = await findUnreachable(link, request, probe.deadlineMs, signal);
  if (unreachable !== null) return unreachable;
  for (let tries = 1; ; tries++) {
    const reply = await retryRead(() => link.ask({ op: "login", login }, signal), signal);
    const { answer = { code: SAMPLE.other, detail: "" }, hasSession } = reply;
    if (hasSession === true) return null;
    const label = describeRequest(request);
    if (answer.code === SAMPLE.ok)
      return token === undefined
        ? say`${label} returned ${answer.detail}, but set no cookie; check the user and password, or say under "token" where its token is`
        : say`${label} returned ${answer.detail}, but no token in "${token.fromField ?? token.fromHeader ?? ""}"; check that name, and the user and password`;
    if (isTurnedAway(answer) || answer.code === SAMPLE.status429 || tries === MAX_TRIES)
      return say`${describeFailure(request, answer, deadlineMs)}; check the path, user and password under "login"`;
    await sleep(RETRY_MS, signal);
  }
}

async function tryCandidate(
  candidate: TeamCandidate,
  { probe, openLink }: Trial,
  signal: AbortSignal,
): Promise<(Chosen & { readonly isPublic: boolean }) | Failing> {
  const { destination, team, settings, request } = candidate;
  const { subject } = destination;
  const { deadlineMs = probe.deadlineMs } = team;
  using link = openLink();
  const why =
    (await findUnreachable(link, request, probe.deadlineMs, signal)) ??
    (await findUnsteady(link, candidate, deadlineMs, signal));
  if (why !== null) return { subject, why };
  if (request.login === undefined) return { destination, settings, isPublic: true };
  const { code, detail } = await tryOnce(
    link,
    { ...request, login: undefined },
    deadlineMs,
    signal,
  );
  if (code !== SAMPLE.ok) {
    const loggedOut = { code, detail };
    return {
      destination,
      settings: { ...settings, team: { ...team, loggedOut } },
      isPublic: false,
    };
  }
  const label = describeRequest(request);
  if (typeof request.redirectsTo === "string")
    return {
      subject,
      why: say`${label} gets the same redirect without the login, so that may lead to a login page; set "redirectsTo" to a path that only a logged-in user is sent to`,
    };
  if (detail === String(HTTP_OK) && request.expectText === undefined)
    return {
      subject,
      why: say`${label} returns 200 without the login too, so that may be a login page; set "expectText" to words that only the right page has`,
    };
  return { destination, settings, isPublic: true };
}

/** Only a read is tried again, and only if the server didn't turn it away. */
async function findUnsteady(
  link: AgentLink,
  { team, request }: TeamCandidate,
  deadlineMs: number,
  signal: AbortSignal,
): Promise<Message | null> {
  const needed = team.isWrite ? WRITES_IN_A_ROW : READS_IN_A_ROW;
  for (let [successes, failures] = [0, 0]; successes < needed;) {
    const answer = await tryOnce(link, request, deadlineMs, signal);
    if (answer.code === SAMPLE.ok) successes += 1;
    else if (team.isWrite || isTurnedAway(answer) || ++failures === MAX_TRIES) {
      const advice = advise(request, answer, successes > 0);
      return say`${describeFailure(request, answer, deadlineMs)}; ${advice}`;
    } else {
      successes = 0;
      await sleep(RETRY_MS, signal);
    }
    if (team.isWrite && successes < needed) await sleep(team.everyMs, signal);
  }
  return null;
}

function advise(
  { login, isWrite }: Request,
  { code, detail }: Answer,
  hasWorked: boolean,
): Message {
  if (code === SAMPLE.deadline) return say`if it needs longer, raise its "timeout"`;
  const isDenied =
    code === SAMPLE.loggedOut || code === SAMPLE.wrongBody || /^(?:3|40[13])/.test(detail);
  if (hasWorked && isDenied && login !== undefined)
    return say`it had just worked, so some pods may not know the session; keep sessions in a store that all pods share`;
  if (hasWorked && isWrite === true)
    return say`it had just worked, so choose a write that the application accepts again and again`;
  if (code === SAMPLE.otherStatus && detail.startsWith("3"))
    return say`a redirect may lead to a login page, so check the workload's "login", or name the expected one with "redirectsTo"`;
  return isDenied
    ? say`check this request, and the workload's "login"`
    : say`check this request, and the application's log`;
}
