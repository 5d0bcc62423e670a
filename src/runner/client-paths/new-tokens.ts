// Has each API server sign a new token for a client pod. The pod's own token is older than the
// fault, so it can't show that a server signs with a key that the others reject.

import { z } from "zod";
import type { KubeClient } from "../../core/kube/client.ts";
import type { ClientPod } from "../../probes/client-paths/pod.ts";
import { orUnknown } from "../../util/attempt.ts";
import { parseJson } from "../../util/json.ts";

/** The shortest life that Kubernetes allows. The token also ends with its pod. */
const LIFE_S = 600;
const REQUEST_MS = 2000;

const replyShape = z.object({ status: z.object({ token: z.string() }) });

/** A server that doesn't answer gives no token. Empty if none answers. */
export async function requestTokens(
  kube: KubeClient,
  { namespace, name, uid }: ClientPod,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const path = `/api/v1/namespaces/${namespace}/serviceaccounts/default/token`;
  const boundObjectRef = { apiVersion: "v1", kind: "Pod", name, uid };
  const post = {
    apiVersion: "authentication.k8s.io/v1",
    kind: "TokenRequest",
    spec: { expirationSeconds: LIFE_S, boundObjectRef },
  };
  // Firedrill may have no route to a server other than its load balancer.
  const routes = [{}, ...kube.servers.map((server) => ({ server }))];
  const replies = await Promise.all(
    routes.map((route) =>
      orUnknown(kube.raw(path, { ...route, post, deadlineMs: REQUEST_MS }, signal)),
    ),
  );
  return replies.flatMap(
    (reply) => replyShape.safeParse(parseJson(reply?.body ?? "")).data?.status.token ?? [],
  );
}
