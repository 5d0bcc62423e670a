// Opens a "visit": one short connection from the pod that writes test rows to one server of a
// deployed database or cache, with whichever login works.
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { createError, errorSummary, FiredrillError } from "../../../../core/errors.ts";
import { say, type Text } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { deadline } from "../../../../util/clock.ts";
import { unlessAborted } from "../../../../util/unless-aborted.ts";
import type { StoreAccess, StoreLogin } from "../../core/store-writer.ts";
import type { Identity, StoreSession, WriterEngine } from "./engine.ts";
import { requireOwnPod } from "./own-pod.ts";

const DIAL_WITHIN_MS = 1000;
const LOG_OUT_WITHIN_MS = 200;
const ANONYMOUS: StoreLogin = { user: null, password: null, database: null };

/** A server that has shown that it is one of the store's pods. */
export interface OwnServer extends Identity {
  readonly pod: string;
  readonly session: StoreSession;
}

/** If the server refuses `work`, the next login tries it. No error holds a password. */
export type Visit = <T>(
  access: StoreAccess,
  host: string,
  work: (server: OwnServer) => Promise<T>,
  signal: AbortSignal,
) => Promise<T>;

interface Way {
  readonly login: StoreLogin;
  readonly hasTls: boolean;
}

export function createVisitor(engine: WriterEngine): Visit {
  /** Earlier logins stay, because a data folder keeps the password that it was created with. */
  const logins = new Map<string, StoreLogin>();
  /** MySQL blocks a host that keeps breaking off handshakes, as asking in vain for TLS does. */
  const withoutTls = new Set<string>();
  let lastWay: Way | undefined;
  const listWays = (access: StoreAccess): Way[] => {
    for (const login of access.logins.length > 0 ? access.logins : [ANONYMOUS])
      if (!logins.has(JSON.stringify(login))) logins.set(JSON.stringify(login), login);
    const others = [...logins.values()].filter(
      (login) => login !== lastWay?.login || lastWay.hasTls,
    );
    return [
      ...(lastWay === undefined ? [] : [lastWay]),
      ...others.map((login) => ({ login, hasTls: false })),
    ];
  };
  return async (access, host, work, signal) => {
    const servers = JSON.stringify([host, access.pods]);
    const ways = listWays(access);
    let [loginError, workError]: unknown[] = [];
    const noteFailedLogin = (error: unknown, { login, hasTls }: Way): void => {
      if (engine.lacksTls(error)) return void withoutTls.add(servers);
      loginError = error;
      if (!hasTls && engine.mayNeedTls(error)) ways.unshift({ login, hasTls: true });
    };
    for (let way = ways.shift(); way !== undefined; way = ways.shift()) {
      if (way.hasTls && withoutTls.has(servers)) continue;
      using line = openLine(host, access.port, signal);
      let session: StoreSession | undefined;
      try {
        signal.throwIfAborted();
        session = await race(engine.logIn(line.dial, way.login, way.hasTls), signal);
        // The error of its try without TLS no longer explains anything.
        if (way.hasTls) loginError = undefined;
        const identity = await race(session.identify(), signal);
        const pod = requireOwnPod(identity, access, line.localPort());
        const result = await race(work({ ...identity, pod, session }), signal);
        lastWay = way;
        return result;
      } catch (error) {
        if (error instanceof FiredrillError) throw error;
        if (signal.aborted)
          throw unreachable(
            host,
            access.port,
            signal.reason,
            session ? undefined : engine.slowLoginAdvice,
          );
        if (session === undefined) noteFailedLogin(error, way);
        else workError ??= error;
      } finally {
        await logOut(session);
      }
    }
    throw refused([workError, loginError], [...logins.values()]);
  };
}

/** Holds one socket at a time. */
function openLine(
  host: string,
  port: number,
  signal: AbortSignal,
): Disposable & {
  readonly dial: () => Promise<Socket>;
  readonly localPort: () => number | undefined;
} {
  let socket: Socket | undefined;
  return {
    dial: async () => {
      signal.throwIfAborted();
      socket?.destroy();
      using limit = deadline(say`connecting to the probe's data store`, DIAL_WITHIN_MS, signal);
      socket = connect({ host, port, noDelay: true }).on("error", () => undefined);
      await race(once(socket, "connect"), limit.signal).catch((error: unknown) => {
        throw unreachable(host, port, error);
      });
      return socket;
    },
    localPort: () => socket?.localPort,
    [Symbol.dispose]: () => void socket?.destroy(),
  };
}

async function logOut(session: StoreSession | undefined): Promise<void> {
  using limit = deadline(say`cleaning up`, LOG_OUT_WITHIN_MS);
  await bestEffort(session && race(session.logOut(), limit.signal));
}

function unreachable(host: string, port: number, error: unknown, advice?: Text): Error {
  return createError(
    "TARGET_UNREACHABLE",
    say`the store at ${`${host}:${port}`} does not answer: ${errorSummary(error)}`,
    advice ??
      say`check that the store is ready, and that its NetworkPolicies admit Firedrill's pods`,
  );
}

/** One user may lack a right while another, who has it, can't log in. Both errors matter. */
function refused(errors: readonly unknown[], logins: readonly StoreLogin[]): Error {
  const text = logins
    .flatMap(({ password }) => password || [])
    .toSorted((a, b) => b.length - a.length)
    .reduce(
      (rest, password) => rest.replaceAll(password, "***"),
      errors
        .filter((error) => error instanceof Error)
        .map((error) => error.message.trim())
        .join("; "),
    );
  return createError(
    "TARGET_UNREACHABLE",
    say`the store refused Firedrill: ${text.trim()}`,
    say`in the "stores" parameter, set user= and secret= to a login that may create a schema or write keys, and needs no client certificate`,
  );
}

/** Work that starts after the abort still needs a handler, or its failure would end the pod. */
function race<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  void bestEffort(work);
  return unlessAborted(work, signal);
}
