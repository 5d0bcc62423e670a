// Reads where a kubeconfig's context would send a client.

import { readKubeconfig } from "../clients/kube/config.ts";
import { orUnknown } from "../util/attempt.ts";

/** The API's URL for a context, or for the current one. Null if it can't be read. */
export async function readContextServer(
  kubeconfig: string,
  context: string | null,
): Promise<string | null> {
  return (await orUnknown(readKubeconfig({ kubeconfig, context })))?.server ?? null;
}
