// Runs in the probing pod. Keeps one session for each login, and logs in again when the application
// turns a request away. That request has failed, and is not sent again.
import { SAMPLE } from "../../core/probe.ts";
import { monoMs } from "../../util/clock.ts";
import type { Answer, Login, Request } from "../request/attempt.ts";
import { logIn } from "../request/log-in.ts";
import { openSender, type Sender, type SenderOptions } from "../request/send.ts";

/** The pause after a login doubles within these bounds, since logins are costly and rate-limited. */
const PAUSE_MS = { min: 500, max: 4000 };
/** After this long without a login, the pause is short again. */
const CALM_MS = 30_000;
/** The pauses after a password that was rejected once and twice. More tries could lock the account. */
const REJECTED_PAUSES_MS = [4000, 15_000];
const MAX_SECRETS = 1000;

interface Session {
  headers: Request["headers"];
  /** Infinity while a login is under way. */
  nextLoginMs: number;
  pauseMs: number;
  /** The logins in a row that got 401 or 403. */
  rejections: number;
}

export interface Sessions {
  /** Replaces the login's session. */
  readonly logIn: (
    login: Login,
  ) => Promise<{ readonly answer: Answer; readonly hasSession: boolean }>;
  /** Opens a sender that uses its request's session. A trial must not renew that. */
  readonly openSender: (
    request: Request,
    deadlineMs: number,
    settings: { readonly connections?: number; readonly renews: boolean },
  ) => Sender;
  /** The cookies and tokens of all logins so far, which a pod's log may quote. */
  readonly listSecrets: () => readonly string[];
}

/**
 * Whether a server turned the request away, as it does without a session. Some hide a private page
 * behind a 404, or show the login page in its place.
 */
export function isTurnedAway({ code }: Answer): boolean {
  return (
    code === SAMPLE.status4xx ||
    code === SAMPLE.otherStatus ||
    code === SAMPLE.wrongBody ||
    code === SAMPLE.loggedOut
  );
}

/** Counts a login that was rejected, and returns the pause before the next one. */
export function notePause(
  session: Pick<Session, "pauseMs" | "rejections">,
  { detail }: Pick<Answer, "detail">,
): number {
  if (detail !== "401" && detail !== "403") return session.pauseMs;
  return REJECTED_PAUSES_MS[session.rejections++] ?? Number.POSITIVE_INFINITY;
}

export function openSessions(connect: (deadlineMs: number) => SenderOptions): Sessions {
  const sessions = new Map<string, Session>();
  let secrets: readonly string[] = [];
  const fill = async (session: Session, login: Login): ReturnType<Sessions["logIn"]> => {
    const { answer, credentials } = await logIn(login, connect(login.deadlineMs));
    if (credentials !== null) {
      session.headers = credentials.headers;
      secrets = [...new Set([...secrets, ...credentials.secrets])].slice(-MAX_SECRETS);
    }
    return { answer, hasSession: credentials !== null };
  };
  const renew = async (session: Session, login: Login): Promise<void> => {
    const overdueMs = monoMs() - session.nextLoginMs;
    if (overdueMs < 0) return;
    session.pauseMs =
      overdueMs > CALM_MS ? PAUSE_MS.min : Math.min(2 * session.pauseMs, PAUSE_MS.max);
    session.nextLoginMs = Number.POSITIVE_INFINITY;
    const { answer, hasSession } = await fill(session, login);
    if (hasSession) session.rejections = 0;
    session.nextLoginMs = monoMs() + notePause(session, answer);
  };
  return {
    listSecrets: () => secrets,
    logIn: (login) => {
      const session = {
        headers: {},
        nextLoginMs: Number.NEGATIVE_INFINITY,
        pauseMs: 0,
        rejections: 0,
      };
      sessions.set(login.id, session);
      return fill(session, login);
    },
    openSender: (request, deadlineMs, { renews, ...settings }) => {
      const { login, loggedOut } = request;
      const session = login && sessions.get(login.id);
      const sender = openSender(request, deadlineMs, {
        ...connect(deadlineMs),
        ...settings,
        sessionHeaders: session && (() => session.headers),
      });
      if (login === undefined || session === undefined) return sender;
      const send = async (): Promise<Answer> => {
        const used = session.headers;
        const answer = await sender.send();
        if (!isTurnedAway(answer)) return answer;
        if (renews && used === session.headers) void renew(session, login);
        const isLoggedOut =
          answer.detail === "401" ||
          (answer.code === loggedOut?.code && answer.detail === loggedOut.detail);
        return isLoggedOut ? { ...answer, code: SAMPLE.loggedOut } : answer;
      };
      return { ...sender, send };
    },
  };
}
