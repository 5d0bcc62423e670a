// The API of the cluster that the fleet's Jobs run in.

import { openOwnApi } from "../../clients/kube/in-pod.ts";
import { FiredrillError, isTransient } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { kubeErrorStatus } from "../../core/kube/status.ts";
import { defaultKubeconfig } from "../../targets/profile/profile.ts";
import { monoMs, sleep } from "../../util/clock.ts";

export const CALL = { deadlineMs: 30_000 } as const;
const RETRY_MS = 3_000;
const OUTAGE_MS = 600_000;

export function openManagement(
  env: Readonly<Record<string, string | undefined>>,
): Promise<KubeClient & Disposable> {
  return openOwnApi(env, defaultKubeconfig(env));
}

/**
 * Retries a call while the API is down. A starting API server also returns 403 until it has loaded
 * its roles.
 */
export async function retryDuringOutage<T>(
  call: () => Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  let wasDown = false;
  for (const untilMs = monoMs() + OUTAGE_MS; ; await sleep(RETRY_MS, signal)) {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof FiredrillError) || monoMs() > untilMs) throw error;
      const status = kubeErrorStatus(error)?.code ?? 0;
      if (!isTransient(error) && !(wasDown && (status === 401 || status === 403))) throw error;
      wasDown = true;
    }
  }
}
