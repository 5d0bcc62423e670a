// HTTP/1.1 over one keep-alive agent per server. Each call is one request on one socket, with a
// deadline. A socket that timed out is never reused, so behind a load balancer the next call
// redials and can leave a dead server.
import type { IncomingMessage } from "node:http";
import { type Agent, request as httpsRequest } from "node:https";
import type { WebSocket } from "ws";
import { createError, FiredrillError } from "../../core/errors.ts";
import type { KubeConnection } from "../../core/kube/client.ts";
import { proxyFor, proxyName } from "../../system/proxy.ts";
import { say } from "../../text/say.ts";
import { DeadlineError, deadline } from "../../util/clock.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { unlessAborted } from "../../util/unless-aborted.ts";
import { agentFor, certificateHost, closeIdle } from "./agents.ts";
import {
  type KubeCredentialSource,
  type KubeCredentials,
  kubeCredentialSource,
} from "./auth/credentials.ts";
import { type KubeCallInfo, type KubeResponse, refusedError, unansweredError } from "./errors.ts";
import { dialSocket } from "./socket.ts";

/** A request and its description for error messages. */
export interface KubeRequest {
  readonly ask: KubeCallInfo;
  readonly method: "GET" | "POST" | "PATCH" | "DELETE";
  /** Path and query. */
  readonly path: string;
  readonly contentType?: string;
  readonly body?: unknown;
  /** Extra headers, which override those of the credentials. */
  readonly headers?: Readonly<Record<string, string>>;
}

export interface KubeTransport extends Disposable {
  /**
   * Returns the complete response, whatever its status. Throws a KubeError if none arrives by the
   * deadline, or the signal's reason.
   */
  readonly send: (
    request: KubeRequest,
    deadlineMs: number,
    signal: AbortSignal,
  ) => Promise<KubeResponse>;
  /** Returns the object in the response. Throws like `send`, and on any non-2xx status. */
  readonly call: <T>(request: KubeRequest, deadlineMs: number, signal: AbortSignal) => Promise<T>;
  /**
   * Resolves when the headers arrive; the signal also aborts the body. Throws raw socket errors,
   * which `unanswered` translates.
   */
  readonly open: (request: KubeRequest, signal: AbortSignal) => Promise<IncomingMessage>;
  /** Opens a WebSocket. Throws like `send`, and if the server does not upgrade. */
  readonly upgrade: (
    request: KubeRequest,
    protocol: string,
    deadlineMs: number,
    signal: AbortSignal,
  ) => Promise<WebSocket>;
  /**
   * Builds the error for a missing or truncated response, and closes idle sockets to that server.
   */
  readonly unanswered: (
    request: KubeRequest,
    error: unknown,
    signal: AbortSignal,
  ) => Promise<FiredrillError>;
  /** Builds the error for a rejected request. */
  readonly refused: (request: KubeRequest, answer: KubeResponse) => FiredrillError;
  /** Reads the kubeconfig if it has not been read. */
  readonly ready: () => Promise<void>;
}

interface Link {
  readonly agent: Promise<Agent>;
  readonly credentials: KubeCredentials;
}

/** Connects to the servers of one cluster. Nothing is read or dialled before the first call. */
export function openTransport(
  connection: KubeConnection,
  source: KubeCredentialSource = kubeCredentialSource(connection),
): KubeTransport {
  const links = new Map<string, Link>();
  /** Includes replaced agents that still carry a stream. */
  const agents = new Set<Agent>();
  let closed: FiredrillError | null = null;

  /** Returns the agent for these credentials, replacing it if the certificate or key changed. */
  const getAgent = async (url: URL, credentials: KubeCredentials): Promise<Agent> => {
    const known = links.get(url.origin);
    if (known?.credentials === credentials) return known.agent;
    const keep = known?.credentials.secureContext === credentials.secureContext;
    const link = {
      agent:
        keep && known !== undefined
          ? known.agent
          : agentFor(credentials, url, serverUrl(connection, null), connection.redial),
      credentials,
    };
    // Register before any await, so that concurrent calls share connections.
    links.set(url.origin, link);
    if (known !== undefined && !keep) closeIdle(await known.agent);
    const agent = await link.agent;
    if (closed !== null) throw closed;
    agents.add(agent);
    return agent;
  };
  const exchange = async (
    request: KubeRequest,
    credentials: KubeCredentials,
    signal: AbortSignal,
  ): Promise<IncomingMessage> => {
    const { ask, method, path, contentType = "application/json", body } = request;
    const url = serverUrl(connection, ask.server);
    const agent = await getAgent(url, credentials);
    signal.throwIfAborted();
    const payload = body === undefined ? undefined : JSON.stringify(body);
    const answered = Promise.withResolvers<IncomingMessage>();
    const sent = httpsRequest(
      {
        agent,
        signal,
        method,
        // Explicit, because otherwise the agent guesses the protocol, and guesses differently when
        // a connection is returned.
        protocol: "https:",
        hostname: certificateHost(url),
        port: url.port === "" ? 443 : Number(url.port),
        path: `${url.pathname.replace(/\/$/, "")}${path}`,
        headers: {
          Accept: "application/json",
          "User-Agent": "firedrill",
          // Node does not add a length to a DELETE.
          ...(payload === undefined
            ? {}
            : { "Content-Type": contentType, "Content-Length": Buffer.byteLength(payload) }),
          ...(credentials.headers as Record<string, string | string[]>),
          ...request.headers,
        },
      },
      answered.resolve,
    );
    // Stays attached for the request's lifetime. Errors after the headers surface through the
    // response.
    sent.on("error", answered.reject);
    sent.end(payload);
    return answered.promise;
  };
  const dial = async (
    request: KubeRequest,
    protocol: string,
    credentials: KubeCredentials,
    signal: AbortSignal,
  ) => {
    const server = serverUrl(connection, request.ask.server);
    const url = new URL(`wss://${server.host}${server.pathname.replace(/\/$/, "")}${request.path}`);
    return dialSocket(
      url,
      protocol,
      { agent: await getAgent(server, credentials), headers: credentials.headers },
      signal,
    );
  };
  const withCredentials = async <T extends IncomingMessage | WebSocket>(
    ask: (credentials: KubeCredentials) => Promise<T>,
    signal: AbortSignal,
  ): Promise<T> => {
    const credentials = await awaitCredentials(source.credentials(), signal);
    const answer = await ask(credentials);
    if (!("statusCode" in answer) || answer.statusCode !== 401) return answer;
    // A 401 means that nothing was applied, so any request can be retried once with renewed
    // credentials.
    const renewed = await awaitCredentials(source.instead(credentials), signal);
    if (renewed === null) return answer;
    answer.resume();
    return ask(renewed);
  };
  const open: KubeTransport["open"] = async (request, signal) =>
    withCredentials((credentials) => exchange(request, credentials, signal), signal);
  const unanswered: KubeTransport["unanswered"] = async ({ ask }, error, signal) => {
    if (closed !== null) return closed;
    if (error instanceof FiredrillError) return error;
    const url = serverUrl(connection, ask.server);
    const link = links.get(url.origin);
    // Other idle sockets may lead to the same dead server.
    if (link !== undefined) closeIdle(await link.agent);
    const proxy = link === undefined ? null : proxyFor(url, link.credentials.config.proxy);
    const through = proxy === null ? null : proxyName(proxy);
    const failed = await unansweredError(
      ask,
      { url, through },
      error,
      link?.credentials.identity ?? null,
      signal,
    );
    if (failed.code === "KUBE_UNAUTHORIZED") source.rejected();
    return failed;
  };
  const refused: KubeTransport["refused"] = ({ ask }, answer) => {
    if (answer.status === 401) source.rejected();
    return refusedError(
      ask,
      answer,
      links.get(serverUrl(connection, ask.server).origin)?.credentials.identity ?? null,
    );
  };
  const within = async <T>(
    request: KubeRequest,
    deadlineMs: number,
    signal: AbortSignal,
    ask: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    // Outside the deadline, because reading files and running a credential plugin is not server
    // latency.
    await unlessAborted(source.load(), signal);
    using limit = deadline(
      say`${request.ask.verb} ${request.ask.what}{@wait}`,
      Math.max(1, deadlineMs),
      signal,
    );
    try {
      return await ask(limit.signal);
    } catch (error) {
      if (!limit.expired()) signal.throwIfAborted();
      const late = limit.expired() && !(error instanceof FiredrillError);
      throw await unanswered(request, late ? limit.signal.reason : error, limit.signal);
    }
  };
  const send: KubeTransport["send"] = async (request, deadlineMs, signal) =>
    within(request, deadlineMs, signal, async (inner) => readAnswer(await open(request, inner)));
  return {
    open,
    unanswered,
    refused,
    send,
    upgrade: async (request, protocol, deadlineMs, signal) =>
      within(request, deadlineMs, signal, async (inner) => {
        const answer = await withCredentials(
          (credentials) => dial(request, protocol, credentials, inner),
          inner,
        );
        if (!("terminate" in answer)) throw refused(request, await readAnswer(answer));
        return answer;
      }),
    ready: async () => source.load(),
    call: async <T>(request: KubeRequest, deadlineMs: number, signal: AbortSignal) => {
      const answer = await send(request, deadlineMs, signal);
      const body = answer.status < 300 ? parseJson(answer.body) : undefined;
      if (!isObject(body)) throw refused(request, answer);
      return body as T;
    },
    [Symbol.dispose]: () => {
      closed ??= createError("KUBE_UNREACHABLE", say`the Kubernetes client is closed`);
      for (const agent of agents) agent.destroy();
    },
  };
}

/** The whole body of an answer. */
export async function readAnswer(response: IncomingMessage): Promise<KubeResponse> {
  const pieces: Buffer[] = [];
  for await (const piece of response) pieces.push(piece as Buffer);
  return {
    status: response.statusCode ?? 0,
    retryAfter: response.headers["retry-after"],
    body: Buffer.concat(pieces).toString("utf8"),
  };
}

function serverUrl({ servers, front }: KubeConnection, server: string | null): URL {
  const text = server === null ? front : servers.find(({ name }) => name === server)?.url;
  if (text === undefined) {
    const names = servers.map(({ name }) => name).join(", ");
    throw createError(
      "KUBE_UNREACHABLE",
      say`no API server is named "${server ?? ""}"`,
      say`API servers are ${names}`,
    );
  }
  const url = URL.parse(text);
  // Never send credentials unencrypted.
  if (url?.protocol !== "https:")
    throw createError(
      "KUBE_UNREACHABLE",
      say`the API server's address "${text}" is not an https URL`,
    );
  return url;
}

/**
 * Awaits credentials within a call's deadline. A timeout here blames the plugin, since the server
 * was never contacted.
 */
async function awaitCredentials<T>(credentials: Promise<T>, signal: AbortSignal): Promise<T> {
  try {
    return await unlessAborted(credentials, signal);
  } catch (error) {
    if (!(error instanceof DeadlineError)) throw error;
    throw createError(
      "KUBE_UNAUTHORIZED",
      say`the kubeconfig's credentials have expired, and the credential plugin has not renewed them yet`,
      say`run \`kubectl get nodes\` to see how long the credential plugin takes`,
      error,
    );
  }
}
