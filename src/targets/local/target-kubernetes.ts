// The Kubernetes section of a local target's target.json, and the processes derived from it.
import { join } from "node:path";
import { z } from "zod";
import type { KubeRole } from "../../core/kube/client.ts";
import { isMessage, type Message } from "../../text/say.ts";

/** Number of nodes with their own kubelet process. All other nodes share one. */
const OWN_KUBELETS = 5;
/** Name of the kubelet process that the remaining nodes share. */
export const REST_KUBELET = "kubelet-rest";
/** The label by which `REST_KUBELET` selects its nodes. */
export const REST_LABEL = { name: "firedrill.dev/kubelet", value: "rest" } as const;

/** Dropped if they are not messages. */
export const limitTextsSchema = z
  .array(z.union([z.string(), z.custom<Message>(isMessage)]))
  .optional()
  .catch(undefined);

const port = z.number().int();

export const kubernetesSchema = z.strictObject({
  tools: z.strictObject({
    version: z.string(),
    apiServer: z.string(),
    controllerManager: z.string(),
    scheduler: z.string(),
    kubectl: z.string().nullable(),
    kwok: z.string().nullable(),
    kwokVersion: z.string().nullable(),
    source: z.string(),
    limits: z.array(z.string()),
    limitTexts: limitTextsSchema,
  }),
  /** `etcd` lists the members that it connects to. */
  apiServers: z.array(z.strictObject({ name: z.string(), port, etcd: z.array(z.string()) })).min(1),
  /** `apiServer` names the server that it uses. */
  controllerManagers: z.array(z.strictObject({ name: z.string(), port, apiServer: z.string() })),
  schedulers: z.array(z.strictObject({ name: z.string(), port, apiServer: z.string() })),
  /** Port of the load balancer. */
  frontPort: port,
  /** Nodes are `node-1` to `node-N`. */
  nodes: z.number().int().min(0),
  sample: z.boolean(),
  apiServerArgs: z.array(z.string()),
  controllerManagerArgs: z.array(z.string()),
  schedulerArgs: z.array(z.string()),
});
export type TargetKubernetes = z.output<typeof kubernetesSchema>;

/** Desired configuration of one Kubernetes process. */
export interface ComponentSpec {
  readonly name: string;
  readonly role: KubeRole;
  /** Null if it has no port. */
  readonly port: number | null;
  /** The etcd members that an API server connects to. */
  readonly etcd: readonly string[];
  /** The API server that a controller manager or scheduler uses. Other roles use the front. */
  readonly apiServer: string | null;
  /** A kubelet's nodes. */
  readonly nodes: readonly string[];
}

/** Paths of the Kubernetes files below a target's folder. */
export interface KubePaths {
  readonly dir: string;
  readonly kubeconfig: (name: string) => string;
  /**
   * A component's working folder and HOME. It appears on its command line, which is how stray
   * processes are found.
   */
  readonly runDir: (component: string) => string;
  readonly serviceAccountKey: string;
  readonly serviceAccountPublicKey: string;
  /** KWOK's pod lifecycle configuration. */
  readonly kwokStages: string;
}

export function kubePaths(targetDir: string): KubePaths {
  const dir = join(targetDir, "kube");
  return {
    dir,
    kubeconfig: (name) => join(dir, `${name}.kubeconfig`),
    runDir: (component) => join(dir, "run", component),
    serviceAccountKey: join(dir, "service-account.key"),
    serviceAccountPublicKey: join(dir, "service-account.pub"),
    kwokStages: join(dir, "kwok-stages.yaml"),
  };
}

/** Name of the kubeconfig for users and the runner. */
export const ADMIN = "admin";

export function nodeNames(count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `node-${index + 1}`);
}

/** All processes of the Kubernetes layer, API servers first. */
export function componentSpecs(kubernetes: TargetKubernetes): readonly ComponentSpec[] {
  const none = { etcd: [], apiServer: null, nodes: [] } as const;
  return [
    ...kubernetes.apiServers.map(
      (server): ComponentSpec => ({ ...none, role: "apiserver", ...server }),
    ),
    ...kubernetes.controllerManagers.map(
      (each): ComponentSpec => ({ ...none, role: "controller-manager", ...each }),
    ),
    ...kubernetes.schedulers.map(
      (each): ComponentSpec => ({ ...none, role: "scheduler", ...each }),
    ),
    ...kubelets(kubernetes.nodes).map(
      (each): ComponentSpec => ({ ...none, role: "kubelet", port: null, ...each }),
    ),
  ];
}

function kubelets(
  count: number,
): readonly { readonly name: string; readonly nodes: readonly string[] }[] {
  const names = nodeNames(count);
  const rest = names.slice(OWN_KUBELETS);
  return [
    ...names
      .slice(0, OWN_KUBELETS)
      .map((node, index) => ({ name: `kubelet-${index + 1}`, nodes: [node] })),
    ...(rest.length === 0 ? [] : [{ name: REST_KUBELET, nodes: rest }]),
  ];
}

/** The URL of a loopback port. */
export function localUrl(portNumber: number): string {
  return `https://127.0.0.1:${portNumber}`;
}

/** The URL of a named API server, or of the front for null. */
export function apiUrl(kubernetes: TargetKubernetes, apiServer: string | null): string {
  const server = kubernetes.apiServers.find(({ name }) => name === apiServer);
  return localUrl(server?.port ?? kubernetes.frontPort);
}
