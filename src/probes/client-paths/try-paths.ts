// Runs in a pod, and tries each path as that pod's application would.
import { get as httpGet } from "node:http";
import { get as httpsGet } from "node:https";
import { checkServerIdentity, type TLSSocket } from "node:tls";
import { orUnknown } from "../../util/attempt.ts";
import {
  type Address,
  PAGE,
  type PathQuestion,
  type PathReply,
  type PathState,
  REQUEST_MS,
} from "./protocol.ts";

/** Each lookup may reach another DNS server. Eight miss one of two in 1 of 256 checks. */
const LOOKUPS = 8;
/** Each connection may reach another API server. Twelve miss one of three in 1 of 130 checks. */
const CONNECTIONS = 12;

export interface PodSettings {
  /** Read for each question, because the kubelet renews the token. */
  readonly readCredentials: () => { readonly token: string; readonly ca: string };
  /** The Service "kubernetes". Pods expect its host in each API server's certificate. */
  readonly api: Address;
  readonly resolvConf: string;
  /** Must use a new source port each time. */
  readonly resolveSrv: (name: string) => Promise<readonly unknown[]>;
}

export async function tryPaths(question: PathQuestion, pod: PodSettings): Promise<PathReply> {
  const [servers, api, route, name] = await Promise.all([
    question.servers &&
      Promise.all(question.servers.map((server) => tryTokens(server, question.tokens ?? [], pod))),
    question.api && tryApi(pod),
    question.route && tryRoute(question.route),
    question.name === undefined ? undefined : tryName(question.name, pod),
  ]);
  return { servers, api, route, name };
}

async function tryTokens(
  server: Address,
  others: readonly string[],
  pod: PodSettings,
): Promise<PathState> {
  const states = await Promise.all(
    [undefined, ...others].map((token) => tryToken(server, pod, token)),
  );
  return (["broken", "unknown"] as const).find((bad) => states.includes(bad)) ?? "ok";
}

/** A 403 comes after authentication, so it shows that the token was accepted. */
function tryToken(
  server: Address,
  { readCredentials, api }: PodSettings,
  other?: string,
): Promise<PathState> {
  const { token: own, ca } = readCredentials();
  const token = other ?? own;
  return new Promise((resolve) => {
    const request = httpsGet(
      {
        ...server,
        path: "/api",
        agent: false,
        ca,
        checkServerIdentity: (_, certificate) => checkServerIdentity(api.host, certificate),
        headers: { authorization: `Bearer ${token}` },
        signal: AbortSignal.timeout(REQUEST_MS),
      },
      (response) => {
        response.destroy();
        if (response.statusCode === 401) resolve("broken");
        else resolve([200, 403].includes(response.statusCode ?? 0) ? "ok" : "unknown");
      },
    ).on("error", () => {
      const isDistrusted = (request.socket as TLSSocket | null)?.authorizationError != null;
      resolve(isDistrusted ? "broken" : "unknown");
    });
  });
}

/** A rejected token also shows that a server is there. It is the token's path that reports it. */
async function tryApi(pod: PodSettings): Promise<PathState> {
  const tries = await Promise.all(
    Array.from({ length: CONNECTIONS }, () => tryToken(pod.api, pod)),
  );
  return tries.includes("unknown") ? "broken" : "ok";
}

/** Reads the page, because a proxy on the way may accept any connection. */
function tryRoute(address: Address): Promise<PathState> {
  return new Promise((resolve) => {
    httpGet({ ...address, agent: false, signal: AbortSignal.timeout(REQUEST_MS) }, (response) => {
      let body = "";
      response.on("data", (chunk: Buffer) => {
        body += chunk.toString();
      });
      response.on("close", () => resolve(body === PAGE ? "ok" : "broken"));
    }).on("error", () => resolve("broken"));
  });
}

async function tryName(name: string, { resolvConf, resolveSrv }: PodSettings): Promise<PathState> {
  const domain = /^search\s(?:.*\s)?svc\.(\S+)/m.exec(resolvConf)?.[1];
  if (domain === undefined) return "unknown";
  const answers = await Promise.all(
    Array.from({ length: LOOKUPS }, () => orUnknown(resolveSrv(`${name}.${domain}`))),
  );
  return answers.every((records) => records !== null && records.length > 0) ? "ok" : "broken";
}
