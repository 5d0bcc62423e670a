import type { Op } from "../../core/operations/index.ts";
import type { ApiCalls } from "../op-table.ts";
import type { KubeOpContext } from "./context.ts";

export type KubeOp = Extract<Op, { op: `kube.${string}` | "wait.apiReady" }>;

/** A feature's handlers of Kubernetes operations. They get a client that repeats failed reads. */
export type KubeCalls = Partial<ApiCalls<KubeOp["op"], KubeOpContext>>;
