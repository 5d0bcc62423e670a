// Creates and changes a test Service, through which Firedrill's client pods check that routes and
// DNS follow a change. A new port needs only the API and the component under test. A new name for
// that port needs new endpoints too.

import { canaryMeta } from "../../core/kube/canary/canaries.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { Service } from "../../core/kube/objects.ts";
import { policyRejection } from "../../core/kube/run-namespace.ts";
import type { ClientPod } from "../../probes/client-paths/pod.ts";
import { type Address, PAGE_PORT } from "../../probes/client-paths/protocol.ts";

const FIRST_PORT = 20_000;
const NAMED_PORT = 9;
const WRITE_MS = 2000;

/** All count up, so that neither a restore nor a cache can supply an old answer. */
export interface Version {
  readonly route: number;
  readonly name: number;
  readonly endpoints: number;
}

export interface CanaryService {
  /** Returns the address and the DNS name that exist only in this version. */
  readonly change: (
    version: Version,
    signal: AbortSignal,
  ) => Promise<{ readonly route: Address; readonly name: string }>;
}

/**
 * Creates the Service. The pods own it, so Kubernetes deletes it with them, also after `recover`.
 */
export async function createCanaryService(
  kube: KubeClient,
  runId: string,
  pods: readonly [ClientPod, ...ClientPod[]],
  selector: Readonly<Record<string, string>>,
  signal: AbortSignal,
): Promise<CanaryService> {
  const [{ namespace, name }] = pods;
  const ownerReferences = pods.map((pod) => ({
    apiVersion: "v1",
    kind: "Pod",
    name: pod.name,
    uid: pod.uid,
  }));
  const service: Service = {
    metadata: { ...canaryMeta(kube, name, runId), ownerReferences },
    spec: {
      selector,
      ports: listPorts({ route: 0, name: 0, endpoints: 0 }),
      publishNotReadyAddresses: true,
      // Each pod reaches itself, so another node's fault can't fail its request.
      internalTrafficPolicy: "Local",
    },
  };
  const created = await kube
    .create("services", service, { namespace }, signal)
    .catch((error: unknown) => {
      throw policyRejection("Service", error) ?? error;
    });
  return {
    change: async (version, within) => {
      const patch = { spec: { ports: listPorts(version) } };
      await kube.patch("services", name, patch, { namespace, deadlineMs: WRITE_MS }, within);
      return {
        route: { host: created.spec?.clusterIP ?? "", port: FIRST_PORT + version.route },
        name: `_n${version.name}._tcp.${name}.${namespace}.svc`,
      };
    },
  };
}

/** DNS publishes an SRV record for each port's name. */
function listPorts({ route, name, endpoints }: Version) {
  return [
    { name: `http-${endpoints}`, port: FIRST_PORT + route, targetPort: PAGE_PORT },
    { name: `n${name}`, port: NAMED_PORT, targetPort: PAGE_PORT },
  ];
}
