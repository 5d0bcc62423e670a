// Kubernetes as drills and assertions see it: the control plane's processes, and a client of its API.
import type { Canaries } from "./canaries.ts";
import type { KubeObject, KubeResource } from "./objects.ts";
import type { KubeAccess } from "./permission.ts";

/** What a process of the Kubernetes layer is. `kubelet`: whatever keeps up the heartbeat of its nodes. */
export const KUBE_ROLES = ["apiserver", "controller-manager", "scheduler", "kubelet"] as const;
export type KubeRole = (typeof KUBE_ROLES)[number];

/** One process of the Kubernetes layer, seen just now. */
export interface KubeComponentView {
  /** e.g. "apiserver-1", "controller-manager-2", "scheduler-1", "kubelet-3". */
  readonly name: string;
  readonly role: KubeRole;
  readonly running: boolean;
  readonly paused: boolean;
  readonly pid: number | null;
  /** Field 22 of /proc/PID/stat: with the pid, the process's identity. */
  readonly startTime: string | null;
  /** Times it ended by itself and was started again; null where nobody who is looked at counts that (a kubelet does, and tells only the API). */
  readonly restarts: number | null;
  /** API servers: where clients reach it directly. */
  readonly url: string | null;
  /** API servers: whether /readyz says ok, within its deadline. Null for the others. */
  readonly ready: boolean | null;
  /** API servers: the etcd members it is bound to. */
  readonly etcd: readonly string[];
  /** Kubelets: the nodes whose heartbeat this process is. */
  readonly nodes: readonly string[];
}

/** A leader-election lease in kube-system. */
export interface LeaseView {
  readonly name: string;
  readonly role: "controller-manager" | "scheduler";
  readonly holderIdentity: string;
  /** Name of the component that holds it; null when that cannot be told. */
  readonly holder: string | null;
  readonly transitions: number;
  /** RFC 3339 with microseconds, by the holder's clock. */
  readonly renewTime: string | null;
  readonly durationMs: number;
}

export interface KubeView {
  readonly components: readonly KubeComponentView[];
  /** Those that could be read: none when no API server answers. */
  readonly leases: readonly LeaseView[];
}

/** What a client needs to reach the API; plain data. Credentials by path only. */
export interface KubeConnection {
  /** A path, or several as KUBECONFIG lists them. `readKubeconfig` in clients/kube/config.ts also tells the server, for `front`. */
  readonly kubeconfig: string;
  /** Null: the kubeconfig's current one. */
  readonly context: string | null;
  /** API servers by name, each reached directly: their certificates may be for the front's host name, or its `tls-server-name`. */
  readonly servers: readonly { readonly name: string; readonly url: string }[];
  /** What clients use: a load balancer, or the only server. */
  readonly front: string;
  /** How a run's canaries look; its clients know it from here. */
  readonly canaries?: Canaries;
}

export interface KubeCall {
  /** Name of an API server; without it the front. */
  readonly server?: string;
  /** Longest the call may take, ms; default 5000. */
  readonly deadlineMs?: number;
}

export interface KubeQuery extends KubeCall {
  /** Without it: all namespaces, or a resource that has none. */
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
  /** A pod of one container needs none. */
  readonly container?: string | undefined;
  readonly argv: readonly string[];
}

/** What a watch tells. Exceptions thrown in here are bugs and are not swallowed. */
export interface KubeWatchHandlers<T> {
  /** The whole list, at the start and again whenever history was lost (410). What is not in it any more is gone. */
  readonly onSync?: (list: KubeList<T>) => void;
  readonly onEvent?: (type: "ADDED" | "MODIFIED" | "DELETED", object: T) => void;
  /** Lost: no event comes until it is connected again; the watch goes on trying by itself. `why` is one line. */
  readonly onState?: (state: "connected" | "lost", why: string) => void;
}

/**
 * A client of the Kubernetes API. Every call has a deadline, is made once (no retries of its own, Retry-After is told and not waited for)
 * and fails with a FiredrillError: KUBE_UNREACHABLE (refused, reset, silent), KUBE_UNAUTHORIZED (certificate or token not accepted),
 * KUBE_FORBIDDEN (names verb and resource) or KUBE_CALL_FAILED (any other answer). See `kubeStatusOf` in kube-status.ts for code and details.
 */
export interface KubeClient {
  /** Names of the API servers, in order. */
  readonly servers: readonly string[];
  /** How canaries that are made through this client look; see `canariesOf`. */
  readonly canaries?: Canaries;
  /**
   * `cached`: from the server's watch cache as it stands (resourceVersion=0); else as new as quorum, which API servers from 1.31 on answer
   * from a cache that has caught up (ConsistentListFromCache): only a `get` goes to etcd. Pages of 500 are joined.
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
    /** `dryRun`: everything is asked that a real one would be asked, admission webhooks too, and nothing is stored. */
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
  /** False when it was not there. `uid`: only that very object, as a precondition. */
  readonly remove: (
    resource: KubeResource,
    name: string,
    query: KubeCall & { readonly namespace?: string; readonly uid?: string; readonly gracePeriodSeconds?: number },
    signal: AbortSignal,
  ) => Promise<boolean>;
  /** Asks for the eviction of a pod (policy/v1). False when it is gone, or another pod has its name. Throws as any call: 429 is a budget. */
  readonly evict: (
    pod: { readonly namespace: string; readonly name: string; readonly uid: string },
    query: KubeCall & { readonly gracePeriodSeconds?: number },
    signal: AbortSignal,
  ) => Promise<boolean>;
  /** What a program in a pod writes to its standard output, as it comes. Fails when the program or the connection did. */
  readonly exec: (command: PodCommand, signal: AbortSignal) => Promise<AsyncIterable<Uint8Array>>;
  /** Lists and follows. Goes on until disposed: survives 410, dropped and half-open connections, and API servers that restart. */
  readonly watch: <T extends KubeObject>(resource: KubeResource, query: KubeQuery, handlers: KubeWatchHandlers<T>) => Disposable;
  /** Whether the API server would let this client do it. */
  readonly allows: (access: KubeAccess, signal: AbortSignal) => Promise<boolean>;
  /** Any GET: status and body as they come, e.g. /readyz, /metrics, /version. Throws only when there is no answer. `as`: the user who is impersonated. With `post` it creates that object. */
  readonly raw: (
    path: string,
    query: KubeCall & { readonly as?: string; readonly post?: object },
    signal: AbortSignal,
  ) => Promise<{ readonly status: number; readonly body: string }>;
}

/** Marks everything Firedrill creates in a cluster: `firedrill.dev/run: <run id>` (cut to 63 characters). */
export const RUN_LABEL = "firedrill.dev/run";
/** On a node that a step cordoned, or a workload it scaled: the step's tag. */
export const STEP_LABEL = "firedrill.dev/step";
/** On a node that a step tainted as out of service: the step's tag, which is the taint's value as well. */
export const FENCE_LABEL = "firedrill.dev/fence";
/** On a scaled workload: how many replicas it had. */
export const REPLICAS_ANNOTATION = "firedrill.dev/replicas";
/** On a webhook configuration whose webhooks let requests pass for a while: those that failed closed, with their time-outs in seconds, as JSON. */
export const WEBHOOKS_ANNOTATION = "firedrill.dev/opened-webhooks";

/** On a node that a step took labels from: its tag. Another one than STEP_LABEL, since another step may have cordoned the node. */
export const UNLABELLED_LABEL = "firedrill.dev/unlabelled";
/** On such a node: what its labels were, as JSON. */
export const LABELS_ANNOTATION = "firedrill.dev/labels";

/** On a scratch namespace: the namespace of the Velero that restores into it. */
export const VELERO_ANNOTATION = "firedrill.dev/velero";

/** On a run's namespace that the cluster refused to delete: its reason. */
export const KEPT_ANNOTATION = "firedrill.dev/kept-because";

/** The value of RUN_LABEL: at most 63 characters, ending in a letter or digit, as labels must. */
export function runLabel(runId: string): string {
  return runId.slice(0, 63).replace(/[^A-Za-z0-9]+$/, "");
}

/** The namespace of a run's canaries. */
export function runNamespace(runId: string): string {
  const short = runId.split("-").at(-1) ?? runId;
  return `firedrill-${short.toLowerCase().replace(/[^a-z0-9-]/g, "")}`;
}

/** Component by name, or undefined. */
export function componentOf(view: KubeView | null, name: string): KubeComponentView | undefined {
  return view?.components.find((component) => component.name === name);
}

/** Runs and is not paused; an API server also says that it is ready. */
export function isComponentUp(component: KubeComponentView): boolean {
  return component.running && !component.paused && component.ready !== false;
}
