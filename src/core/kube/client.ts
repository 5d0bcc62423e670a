// The view of Kubernetes for drills and assertions: control plane processes and an API client.
import type { Text } from "../../text/say.ts";
import type { Canaries } from "./canary/spec.ts";
import type { KubeObject, KubeResource } from "./objects.ts";
import type { KubeAccess } from "./permission.ts";

/** Roles of Kubernetes processes. `kubelet` is any process that sends node heartbeats. */
export const KUBE_ROLES = ["apiserver", "controller-manager", "scheduler", "kubelet"] as const;
export type KubeRole = (typeof KUBE_ROLES)[number];

/**
 * Name of a component of the Kubernetes layer: "apiserver-drill-control-plane2",
 * "kubelet-drill-worker".
 */
export function componentName(role: KubeRole, node: string): string {
  return `${role}-${node}`;
}

/** Current state of one Kubernetes process. */
export interface KubeComponentView {
  /** e.g. "apiserver-1", "controller-manager-2", "scheduler-1", "kubelet-3". */
  readonly name: string;
  readonly role: KubeRole;
  readonly running: boolean;
  readonly paused: boolean;
  readonly pid: number | null;
  /** Field 22 of /proc/PID/stat. Together with the pid, it identifies the process. */
  readonly startTime: string | null;
  /**
   * Restarts after it exited by itself; null if the inspected source doesn't count them (a kubelet
   * does, but reports only to the API).
   */
  readonly restarts: number | null;
  /** Direct URL of an API server. */
  readonly url: string | null;
  /** Whether an API server's /readyz returned ok in time; null for other roles. */
  readonly ready: boolean | null;
  /** Why an API server that answers can't be used, such as a certificate for another name. */
  readonly refusal?: Text;
  /** The etcd members that an API server is configured with. */
  readonly etcd: readonly string[];
  /** The nodes that a kubelet sends heartbeats for. */
  readonly nodes: readonly string[];
}

/** A leader-election lease in kube-system. */
export interface LeaseView {
  readonly name: string;
  readonly role: "controller-manager" | "scheduler";
  readonly holderIdentity: string;
  /** Name of the component that holds it; null if unknown. */
  readonly holder: string | null;
  readonly transitions: number;
  /** RFC 3339 with microseconds, by the holder's clock. */
  readonly renewTime: string | null;
  readonly durationMs: number;
}

export interface KubeView {
  readonly components: readonly KubeComponentView[];
  /** The leases that could be read; empty if no API server responds. */
  readonly leases: readonly LeaseView[];
}

/** Plain data that a client needs to reach the API. Credentials are referenced by path only. */
export interface KubeConnection {
  /**
   * A path, or several in KUBECONFIG format. `readKubeconfig` in clients/kube/config.ts also
   * returns the server, for `front`.
   */
  readonly kubeconfig: string;
  /** Null uses the kubeconfig's current context. */
  readonly context: string | null;
  /**
   * Direct addresses of the API servers. Their certificates may be issued for the front's host name
   * or its `tls-server-name`.
   */
  readonly servers: readonly { readonly name: string; readonly url: string }[];
  /** The address that clients use: a load balancer, or the only server. */
  readonly front: string;
  /** The run's canary settings, passed on to its clients. */
  readonly canaries?: Canaries;
  /** The playbook's `namespaces`, passed on to its clients. */
  readonly namespaces?: readonly string[];
  /**
   * Opens a connection for each request, and hangs up on a proxy that stays silent for `timeoutMs`.
   */
  readonly redial?: { readonly timeoutMs: number };
}

export interface KubeCall {
  /** Name of an API server; defaults to the front address. */
  readonly server?: string;
  /** Timeout in ms; default 5000. */
  readonly deadlineMs?: number;
}

export interface KubeQuery extends KubeCall {
  /** Omit for all namespaces or for a cluster-scoped resource. */
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
}

export interface KubeList<T> {
  readonly items: readonly T[];
  readonly resourceVersion: string;
}

/** A program to run in a pod. */
export interface PodCommand {
  readonly namespace: string;
  readonly pod: string;
  /** Optional for a single-container pod. */
  readonly container?: string | undefined;
  readonly argv: readonly string[];
}

/** Watch callbacks. Exceptions thrown in them are bugs and are not swallowed. */
export interface KubeWatchHandlers<T> {
  /**
   * Receives the full list at the start and whenever history was lost (410). Objects missing from
   * it are gone.
   */
  readonly onSync?: (list: KubeList<T>) => void;
  readonly onEvent?: (type: "ADDED" | "MODIFIED" | "DELETED", object: T) => void;
  /**
   * After "lost", no events arrive until the watch has reconnected by itself. `why` is one line.
   */
  readonly onState?: (state: "connected" | "lost", why: string) => void;
}

/**
 * A Kubernetes API client. Every call has a deadline and is made once: there are no retries, and
 * Retry-After is reported but not awaited. Failures are FiredrillErrors: KUBE_UNREACHABLE (refused,
 * reset, timed out), KUBE_UNAUTHORIZED (certificate or token rejected), KUBE_FORBIDDEN (names the
 * verb and resource) or KUBE_CALL_FAILED (any other response). See `kubeErrorStatus` in status.ts
 * for the code and details.
 */
export interface KubeClient {
  /** Names of the API servers, in order. */
  readonly servers: readonly string[];
  /** Settings for canaries created through this client; see `canarySettings`. */
  readonly canaries?: Canaries;
  /** Set if a list or watch of all namespaces covers only these; see `confineKube`. */
  readonly namespaces?: readonly string[];
  /**
   * With `cached`, reads the server's watch cache as is (resourceVersion=0). Otherwise the list is
   * quorum-consistent, but API servers from 1.31 serve that from a caught-up cache too
   * (ConsistentListFromCache), so only `get` goes to etcd. Joins pages of 500.
   */
  readonly list: <T extends KubeObject>(
    resource: KubeResource,
    query: KubeQuery & { readonly cached?: boolean },
    signal: AbortSignal,
  ) => Promise<KubeList<T>>;
  /** Null when there is no such object. */
  readonly get: <T extends KubeObject>(
    resource: KubeResource,
    name: string,
    query: KubeCall & { readonly namespace?: string; readonly cached?: boolean },
    signal: AbortSignal,
  ) => Promise<T | null>;
  readonly create: <T extends KubeObject>(
    resource: KubeResource,
    object: T,
    /** `dryRun` runs every check, including admission webhooks, but stores nothing. */
    query: KubeCall & { readonly namespace?: string; readonly dryRun?: true },
    signal: AbortSignal,
  ) => Promise<T>;
  /** A JSON merge patch (RFC 7396), of the object or of its `subresource`, e.g. "scale". */
  readonly patch: <T extends KubeObject>(
    resource: KubeResource,
    name: string,
    patch: Readonly<Record<string, unknown>>,
    query: KubeCall & { readonly namespace?: string; readonly subresource?: string },
    signal: AbortSignal,
  ) => Promise<T>;
  /** Returns false if the object didn't exist. `uid` is a precondition. */
  readonly remove: (
    resource: KubeResource,
    name: string,
    query: KubeCall & {
      readonly namespace?: string;
      readonly uid?: string;
      readonly gracePeriodSeconds?: number;
    },
    signal: AbortSignal,
  ) => Promise<boolean>;
  /**
   * Requests a pod's eviction (policy/v1). Returns false if it is gone or another pod has its name.
   * A 429 error means that a budget blocked it.
   */
  readonly evict: (
    pod: { readonly namespace: string; readonly name: string; readonly uid: string },
    query: KubeCall & { readonly gracePeriodSeconds?: number },
    signal: AbortSignal,
  ) => Promise<boolean>;
  /**
   * Streams the standard output of a program in a pod. Fails if the program or the connection does.
   */
  readonly exec: (command: PodCommand, signal: AbortSignal) => Promise<AsyncIterable<Uint8Array>>;
  /**
   * Lists and watches until disposed. Survives 410, dropped and half-open connections, and API
   * server restarts.
   */
  readonly watch: <T extends KubeObject>(
    resource: KubeResource,
    query: KubeQuery,
    handlers: KubeWatchHandlers<T>,
  ) => Disposable;
  /** Whether the API server authorizes this access for the client. */
  readonly allows: (access: KubeAccess, signal: AbortSignal) => Promise<boolean>;
  /**
   * GETs any path, such as /readyz, /metrics or /version, and returns the raw status and body.
   * Throws only if there is no response. `as` impersonates a user; `post` creates that object
   * instead.
   */
  readonly raw: (
    path: string,
    query: KubeCall & { readonly as?: string; readonly post?: object },
    signal: AbortSignal,
  ) => Promise<{ readonly status: number; readonly body: string }>;
}

/**
 * Marks everything Firedrill creates in a cluster: `firedrill.dev/run: <run id>` (cut to 63
 * characters).
 */
export const RUN_LABEL = "firedrill.dev/run";
/** On a node that a step cordoned, or a workload it scaled: the step's tag. */
export const STEP_LABEL = "firedrill.dev/step";
/**
 * On a node that a step tainted as out of service: the step's tag, which is the taint's value as
 * well.
 */
export const FENCE_LABEL = "firedrill.dev/fence";
/** On a scaled workload: how many replicas it had. */
export const REPLICAS_ANNOTATION = "firedrill.dev/replicas";
/**
 * On a webhook configuration that was temporarily set to fail open: JSON of the webhooks that
 * failed closed, with their timeouts in seconds.
 */
export const WEBHOOKS_ANNOTATION = "firedrill.dev/opened-webhooks";

/**
 * On a node whose labels a step removed: the step's tag. Separate from STEP_LABEL, since another
 * step may have cordoned the node.
 */
export const UNLABELLED_LABEL = "firedrill.dev/unlabelled";
/** On such a node: its original labels, as JSON. */
export const LABELS_ANNOTATION = "firedrill.dev/labels";

/** On a scratch namespace: the namespace of the Velero that restores into it. */
export const VELERO_ANNOTATION = "firedrill.dev/velero";

/** On a run's namespace that the cluster refused to delete: the reason. */
export const KEPT_ANNOTATION = "firedrill.dev/kept-because";

/** The value of RUN_LABEL: at most 63 characters, ending in a letter or digit, as labels must. */
export function runLabel(runId: string): string {
  return runId.slice(0, 63).replace(/[^A-Za-z0-9]+$/, "");
}

export function runNamespace(runId: string): string {
  const short = runId.split("-").at(-1) ?? runId;
  return `firedrill-${short.toLowerCase().replace(/[^a-z0-9-]/g, "")}`;
}

export function findComponent(view: KubeView | null, name: string): KubeComponentView | undefined {
  return view?.components.find((component) => component.name === name);
}

/** Whether it is running, not paused and, for an API server, ready. */
export function isComponentUp(component: KubeComponentView): boolean {
  return component.running && !component.paused && component.ready !== false;
}
