// Starts the pod that tries the clients' paths on one node.
import { openForwarder } from "../../clients/kube/port-forward.ts";
import type { KubeClient, KubeConnection } from "../../core/kube/client.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { probeImage, serviceParams } from "../kinds/service.ts";
import { openLineLink } from "../service/link.ts";
import { awaitPod, createPod } from "../service/pod.ts";
import { AGENT_PORT } from "../service/protocol.ts";
import { type PathQuestion, type PathReply, REQUEST_MS, TOKEN_FOLDER } from "./protocol.ts";

const PROGRAM = {
  file: "dist/probes/client-paths/agent.js",
  resources: { requests: { cpu: "20m", memory: "64Mi" }, limits: { cpu: "500m", memory: "192Mi" } },
};
/** The files that Kubernetes mounts into any pod that uses the API. */
const CREDENTIALS = {
  container: { volumeMounts: [{ name: "token", mountPath: TOKEN_FOLDER, readOnly: true }] },
  volumes: [
    {
      name: "token",
      projected: {
        sources: [
          { serviceAccountToken: { path: "token" } },
          { configMap: { name: "kube-root-ca.crt" } },
        ],
      },
    },
  ],
};

export interface ClientPodRequest {
  readonly kube: KubeClient;
  readonly connection: KubeConnection;
  readonly runId: string;
  readonly node: string;
  /** Empty for the default. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly silenceMs: number;
}

/** Disposal closes the link. The run's clean-up removes the pod. */
export interface ClientPod extends AsyncDisposable {
  readonly node: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly ask: (question: PathQuestion, signal: AbortSignal) => Promise<PathReply>;
}

export async function startClientPod(
  { kube, connection, runId, node, image, labels, silenceMs }: ClientPodRequest,
  signal: AbortSignal,
): Promise<ClientPod> {
  const params = { ...serviceParams.parse({ image }), labels };
  const place = { zone: null, nodes: [node] };
  const request = { runId, params, place, silenceMs, program: PROGRAM, custom: CREDENTIALS };
  const pod = await createPod(kube, request, signal);
  const { namespace, name, token } = pod;
  await using opening = resourceStack();
  const forwarder = opening.use(openForwarder(connection, kube));
  const { ask } = opening.use(
    openLineLink<PathQuestion, PathReply>(
      (within) => forwarder.dialPod(namespace, name, AGENT_PORT, within),
      token,
      () => REQUEST_MS,
    ),
  );
  const running = await awaitPod(kube, pod, probeImage(params), (each) => ask({}, each), signal);
  const uid = running.metadata.uid ?? "";
  return { node, namespace, name, uid, ask, [Symbol.asyncDispose]: opening.keep() };
}
