// What an API server said when it refused: kept on the error, so that nobody has to read it out of a sentence.

import type { Message, Text } from "../../text/say.ts";
import { type ErrorCode, FiredrillError } from "../errors.ts";
import type { KubeClient, KubeQuery } from "./client.ts";
import type { KubeObject, KubeResource } from "./objects.ts";

/** A failed call's answer. */
export interface KubeStatus {
  /** HTTP status; 0 when there was no answer. */
  readonly code: number;
  /** e.g. "NotFound", "Forbidden", "TooManyRequests", "Conflict"; "" when it said none. */
  readonly reason: string;
  readonly message: string;
  /** Seconds, when it said so (header Retry-After or status details). */
  readonly retryAfterS: number | null;
  /** e.g. [{ reason: "DisruptionBudget", message: "…" }]. */
  readonly causes: readonly { readonly reason: string; readonly message: string }[];
}

/** A failed call of the Kubernetes API. */
export class KubeError extends FiredrillError {
  readonly status: KubeStatus;
  constructor(code: ErrorCode, said: Message, status: KubeStatus, cure?: Text, cause?: unknown) {
    super(code, said, cure, cause);
    this.name = "KubeError";
    this.status = status;
  }
}

/** The answer behind an error; undefined when it is none of an API call. */
export function kubeStatusOf(error: unknown): KubeStatus | undefined {
  return error instanceof KubeError ? error.status : undefined;
}

/** Nothing where the cluster doesn't have this resource. */
export async function listIfServed<T extends KubeObject>(
  kube: KubeClient,
  resource: KubeResource,
  query: KubeQuery,
  signal: AbortSignal,
): Promise<readonly T[]> {
  try {
    return (await kube.list<T>(resource, query, signal)).items;
  } catch (error) {
    if (kubeStatusOf(error)?.code === 404) return [];
    throw error;
  }
}
