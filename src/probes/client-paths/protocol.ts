// Messages between the runner and a pod that tries the paths of the cluster's own clients.

/** The pod answers here with `PAGE`, so that it can reach itself through a Service. */
export const PAGE_PORT = 14_781;
export const PAGE = "firedrill";
export const TOKEN_FOLDER = "/var/run/secrets/firedrill";
/** The pod sends all requests of a question at once, and gives each this long. */
export const REQUEST_MS = 1500;

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** The pod tries only what the question names. */
export interface PathQuestion {
  readonly servers?: readonly Address[];
  /** Each of those servers has to accept these, besides the pod's own token. */
  readonly tokens?: readonly string[] | undefined;
  /** Asks for the API at the address that Kubernetes gives every pod. */
  readonly api?: true;
  readonly route?: Address;
  /** An SRV record, without the cluster's domain. */
  readonly name?: string;
}

/** "unknown" shows nothing about the path, as when an API server is down. */
export type PathState = "ok" | "broken" | "unknown";

/**
 * The state of each path that the pod tried. It holds no text, so the token can't leave the pod.
 */
export interface PathReply {
  /** In the order of the question's servers. */
  readonly servers?: readonly PathState[] | undefined;
  readonly api?: PathState | undefined;
  readonly route?: PathState | undefined;
  readonly name?: PathState | undefined;
}
