import type { KubeClient, KubeConnection } from "../../core/kube/client.ts";

export interface KubeOpContext {
  readonly kube: KubeClient;
  /** Needed only by operations that call the API from a separate process. */
  readonly connection?: KubeConnection | null;
}
