// Credentials of one kubeconfig, kept for as long as they are good, and who they say we are.
import { X509Certificate } from "node:crypto";
import { createSecureContext, type SecureContext } from "node:tls";
import type { KubeConnection } from "../../../core/kube/client.ts";
import { systemAuthorities } from "../../../system/system-authorities.ts";
import { say } from "../../../text/say.ts";
import { monoMs } from "../../../util/clock.ts";
import { sha256 } from "../../../util/digest.ts";
import { type Kubeconfig, type KubeSecurity, readKubeconfig } from "../config.ts";
import { codeOf, kubeconfigError } from "../kubeconfig-files.ts";
import { RENEWAL, type RenewalTimes } from "./credential-plugin.ts";

/** Who the API server is told we are; for sentences, holds no secret. */
export interface KubeIdentity {
  readonly kubeconfig: string;
  readonly user: string;
  readonly certificate: { readonly subject: string; readonly notBefore: Date; readonly notAfter: Date } | null;
  /** Sends a bearer token or a password. */
  readonly token: boolean;
}

/** What a connection and a call need to be let in. */
export interface KubeCredentials {
  /** The same object for as long as certificates and key are the same. */
  readonly secureContext: SecureContext;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly identity: KubeIdentity;
  /** Where the API is, and how it is reached. */
  readonly config: Pick<Kubeconfig, "tlsServerName" | "insecure" | "proxy">;
  /** How long nobody has to look again, ms. */
  readonly freshMs: number;
}

export interface KubeCredentialSource {
  /** Reads the kubeconfig and gets the first credentials, unless it has them. Local work, which belongs to no call's deadline. */
  readonly load: () => Promise<void>;
  /** What holds now; may run a credential plugin, so race it against a deadline. */
  readonly credentials: () => Promise<KubeCredentials>;
  /** Others than those that a server refused; null when there are none. Files are read and plugins run again for it, but seldom. */
  readonly instead: (refused: KubeCredentials) => Promise<KubeCredentials | null>;
  /** A server refused them in a way that leaves nothing to repeat: they are looked at again before long. */
  readonly rejected: () => void;
}

/** A failure is kept for this long: a plugin that fails must not be run for every shot of a probe. */
const FAILED_MS = 5000;

/** Credentials of one kubeconfig and context. Nothing is read before it is asked. */
export function kubeCredentialSource(connection: KubeConnection, times: RenewalTimes = RENEWAL): KubeCredentialSource {
  let loaded: Promise<Kubeconfig> | null = null;
  let current: { readonly promise: Promise<KubeCredentials>; untilMs: number } | null = null;
  let context: { readonly digest: string; readonly secureContext: SecureContext } | null = null;
  let reloadedMs = Number.NEGATIVE_INFINITY;
  let wasRejected = false;
  let ready = false;
  const load = async (): Promise<Kubeconfig> => {
    if (loaded !== null) return loaded;
    const reading = readKubeconfig(connection, times);
    loaded = reading;
    reading.catch(() => (loaded = null));
    return reading;
  };
  const make = async (kubeconfig: Kubeconfig): Promise<KubeCredentials> => {
    const security = await kubeconfig.security();
    const { ca, cert, key, authorization, freshMs } = security;
    const digest = sha256([ca, cert, key].map((part) => String(part ?? "")).join("\n"));
    if (context?.digest !== digest) context = { digest, secureContext: contextOf(security, kubeconfig.file) };
    return {
      secureContext: context.secureContext,
      headers: { ...kubeconfig.headers, ...(authorization === null ? {} : { Authorization: authorization }) },
      identity: { kubeconfig: kubeconfig.file, user: kubeconfig.user, certificate: certificateOf(cert), token: authorization !== null },
      config: kubeconfig,
      freshMs,
    };
  };
  const reload = async (): Promise<boolean> => {
    if (monoMs() - reloadedMs < times.pauseMs) return false;
    reloadedMs = monoMs();
    (await loaded?.catch(() => null))?.refused();
    [loaded, current] = [null, null];
    return true;
  };
  const credentials = async (): Promise<KubeCredentials> => {
    if (wasRejected && (await reload())) wasRejected = false;
    if (current !== null && monoMs() < current.untilMs) return current.promise;
    // Until it is known how long they are good, everybody waits for the same.
    const next = { promise: load().then(make), untilMs: Number.POSITIVE_INFINITY };
    current = next;
    next.promise.then(
      ({ freshMs }) => (next.untilMs = monoMs() + freshMs),
      () => {
        wasRejected = true;
        next.untilMs = monoMs() + FAILED_MS;
      },
    );
    return next.promise;
  };
  return {
    load: async () => {
      if (ready) return;
      await credentials();
      ready = true;
    },
    credentials,
    instead: async (refused) => {
      const now = await credentials();
      if (!areSame(now, refused)) return now;
      if (!(await reload())) return null;
      const renewed = await credentials();
      return areSame(renewed, refused) ? null : renewed;
    },
    rejected: () => {
      wasRejected = true;
    },
  };
}

function areSame(a: KubeCredentials, b: KubeCredentials): boolean {
  return a.secureContext === b.secureContext && a.headers["Authorization"] === b.headers["Authorization"];
}

function contextOf({ ca, cert, key }: KubeSecurity, file: string): SecureContext {
  try {
    const authorities = ca ?? systemAuthorities();
    return createSecureContext({ ...(authorities && { ca: authorities }), ...(cert && { cert }), ...(key && { key }) });
  } catch (error) {
    throw kubeconfigError(
      file,
      say`has a certificate or key that cannot be used: ${codeOf(error)}`,
      say`create it again, e.g. with the tool that made the cluster`,
    );
  }
}

function certificateOf(cert: KubeSecurity["cert"]): KubeIdentity["certificate"] {
  if (cert === null) return null;
  try {
    const { subject, validFrom, validTo } = new X509Certificate(cert);
    return { subject: subject.split("\n").join(", "), notBefore: new Date(validFrom), notAfter: new Date(validTo) };
  } catch {
    return null;
  }
}
