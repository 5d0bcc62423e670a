// The Kubernetes layer of a local target as target.json has it, and the processes that follow from it.
import { join } from "node:path";
import { z } from "zod";
import type { KubeRole } from "../../core/kube/client.ts";
import { isMessage, type Message } from "../../text/say.ts";
import { storedMessage } from "../../text/stored.ts";

/** This many nodes have a kubelet process of their own; all further ones share one. */
const OWN_KUBELETS = 5;
/** Name of the process that is the kubelet of all further nodes. */
export const REST_KUBELET = "kubelet-rest";
/** On the nodes of `REST_KUBELET`: what it finds them by. */
export const REST_LABEL = { name: "firedrill.dev/kubelet", value: "rest" } as const;

/** Left out where a newer version wrote messages that this one does not know. */
export const limitTextsSchema = z
  .array(z.union([z.string(), z.preprocess(storedMessage, z.custom<Message>(isMessage))]))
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
  /** `etcd`: the members it is bound to. */
  apiServers: z.array(z.strictObject({ name: z.string(), port, etcd: z.array(z.string()) })).min(1),
  /** `apiServer`: the one it uses. */
  controllerManagers: z.array(z.strictObject({ name: z.string(), port, apiServer: z.string() })),
  schedulers: z.array(z.strictObject({ name: z.string(), port, apiServer: z.string() })),
  /** Where the load balancer listens. */
  frontPort: port,
  /** Nodes are `node-1` to `node-N`. */
  nodes: z.number().int().min(0),
  sample: z.boolean(),
  apiServerArgs: z.array(z.string()),
  controllerManagerArgs: z.array(z.string()),
  schedulerArgs: z.array(z.string()),
});
export type TargetKubernetes = z.output<typeof kubernetesSchema>;

/** One process of the Kubernetes layer, as it should be. */
export interface ComponentSpec {
  readonly name: string;
  readonly role: KubeRole;
  /** Null: it listens nowhere. */
  readonly port: number | null;
  /** API servers: the etcd members it is bound to. */
  readonly etcd: readonly string[];
  /** Controller managers and schedulers: the API server it uses; the others use the front. */
  readonly apiServer: string | null;
  /** Kubelets: their nodes. */
  readonly nodes: readonly string[];
}

/** Where the files of the Kubernetes layer are, below a target's folder. */
export interface KubePaths {
  readonly dir: string;
  readonly kubeconfig: (name: string) => string;
  /** A component's own folder: what it writes by itself, and its home. It is on its command line, which is how strays are found. */
  readonly runDir: (component: string) => string;
  readonly serviceAccountKey: string;
  readonly serviceAccountPublicKey: string;
  /** What KWOK does with pods. */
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

/** Name of the kubeconfig that people and the runner use. */
export const ADMIN = "admin";

export function nodeNames(count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `node-${index + 1}`);
}

/** All processes of the Kubernetes layer, API servers first. */
export function componentSpecs(kubernetes: TargetKubernetes): readonly ComponentSpec[] {
  const none = { etcd: [], apiServer: null, nodes: [] } as const;
  return [
    ...kubernetes.apiServers.map((server): ComponentSpec => ({ ...none, role: "apiserver", ...server })),
    ...kubernetes.controllerManagers.map((each): ComponentSpec => ({ ...none, role: "controller-manager", ...each })),
    ...kubernetes.schedulers.map((each): ComponentSpec => ({ ...none, role: "scheduler", ...each })),
    ...kubelets(kubernetes.nodes).map((each): ComponentSpec => ({ ...none, role: "kubelet", port: null, ...each })),
  ];
}

function kubelets(count: number): readonly { readonly name: string; readonly nodes: readonly string[] }[] {
  const names = nodeNames(count);
  const rest = names.slice(OWN_KUBELETS);
  return [
    ...names.slice(0, OWN_KUBELETS).map((node, index) => ({ name: `kubelet-${index + 1}`, nodes: [node] })),
    ...(rest.length === 0 ? [] : [{ name: REST_KUBELET, nodes: rest }]),
  ];
}

/** The URL at which a port of ours is reached. */
export function localUrl(portNumber: number): string {
  return `https://127.0.0.1:${portNumber}`;
}

/** The URL of an API server by name; null: the front's. */
export function apiUrl(kubernetes: TargetKubernetes, apiServer: string | null): string {
  const server = kubernetes.apiServers.find(({ name }) => name === apiServer);
  return localUrl(server?.port ?? kubernetes.frontPort);
}
