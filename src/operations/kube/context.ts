import type { KubeClient, KubeConnection } from "../../core/kube/client.ts";

export interface KubeOpContext {
  readonly kube: KubeClient;
  /** For what asks from a process of its own; absent where nothing does. */
  readonly connection?: KubeConnection | null;
}
