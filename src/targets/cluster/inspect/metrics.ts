// Reads metrics pages: etcd and API servers directly, kubelets through the API, and controller
// managers and schedulers on their node, since they only listen locally.

import type { EtcdClients } from "../../../clients/etcd/client.ts";
import {
  apiServerPages,
  fetchMetricsPage,
  getThroughApi,
  kubeletPages,
  METRICS_MS,
  NoMetricsError,
} from "../../../clients/kube/metrics.ts";
import { errorLine, FiredrillError } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { componentName } from "../../../core/kube/client.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import type { MetricsPage, ReadMetrics } from "../../../core/target/metrics.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { runScript } from "../../../nodes/access/run-script.ts";
import { FLAG_FUNCTIONS } from "../../../nodes/layouts/flags.ts";
import type { Layout } from "../../../nodes/layouts/layout.ts";
import { readScript } from "../../../system/read-script.ts";
import { say } from "../../../text/say.ts";
import type { ClusterMember } from "../context.ts";

const PORTS = { "controller-manager": 10257, scheduler: 10259 } as const;
type NodeRole = keyof typeof PORTS;

const NO_CLIENT = 3;
const NOT_RUNNING = 4;
/**
 * Reads the metrics of program $1 (default port $2) within $3 seconds, using the API server's
 * kubelet client certificate $4, or else kubeconfig $5. The server certificate is self-signed and
 * local, so it isn't verified.
 */
const READ =
  FLAG_FUNCTIONS + readScript(import.meta.url, "read-metrics.sh", { NOT_RUNNING, NO_CLIENT });

/** Reads the metrics of etcd, the control plane components and kubelets. */
export function clusterMetrics(options: {
  readonly layout: Layout;
  readonly machines: readonly NodeMachine[];
  readonly members?: readonly ClusterMember[];
  readonly clients: EtcdClients;
  readonly kube: KubeClient | null;
}): ReadMetrics {
  const { layout, machines, clients, kube } = options;
  const memberMetrics = (name: string, signal: AbortSignal): Promise<string> => {
    const machine = options.members?.find((member) => member.name === name)?.machine;
    const { metricsUrl } = layout.etcd;
    if (metricsUrl === undefined || machine === undefined)
      return clients.of(name).metrics(METRICS_MS);
    const how = { timeoutMs: METRICS_MS * 2, what: say`reading etcd's metrics` };
    return runScript(
      machine,
      `curl -sSf --noproxy '*' --max-time "$1" "$2"`,
      [String(METRICS_MS / 1000), metricsUrl],
      how,
      signal,
    );
  };
  const read: ReadMetrics = async (component, process, signal) => {
    if (component === "etcd") {
      const members = clients.names.filter((name) => process === null || name === process);
      return Promise.all(
        members.map((name) => fetchMetricsPage(name, () => memberMetrics(name, signal), signal)),
      );
    }
    if (kube === null) return [];
    if (component === "apiserver") return apiServerPages(kube, process, signal);
    if (component === "kubelet")
      return kubeletPages(kube, process, (node) => componentName("kubelet", node), signal);
    const planes = machines.filter(({ controlPlane }) => controlPlane);
    if (planes.length === 0) return podPages(kube, component, process, signal);
    const wanted = planes.filter(
      ({ name }) => process === null || process === componentName(component, name),
    );
    return Promise.all(
      wanted.map((machine) =>
        fetchMetricsPage(
          componentName(component, machine.name),
          () => nodeMetrics(machine, layout, component, signal),
          signal,
        ),
      ),
    );
  };
  return async (component, process, signal) => {
    try {
      return await read(component, process, signal);
    } catch (error) {
      signal.throwIfAborted();
      // Without the API, nodes and pods can't be listed.
      if (!(error instanceof FiredrillError)) throw error;
      return [{ process: process ?? component, text: null, why: errorLine(error) }];
    }
  };
}

async function nodeMetrics(
  { access, name }: NodeMachine,
  { paths, serverProcess }: Layout,
  role: NodeRole,
  signal: AbortSignal,
): Promise<string> {
  const args = [
    serverProcess ?? `kube-${role}`,
    String(PORTS[role]),
    String(METRICS_MS / 1000),
    paths.keyPairs.kubeletClient,
    paths.adminKubeconfigs[0],
  ];
  const { exitCode, stdout, stderr } = await access.exec(
    ["sh", "-c", READ, "sh", ...args],
    { timeoutMs: METRICS_MS * 2 },
    signal,
  );
  if (exitCode === 0) return stdout;
  if (exitCode === NOT_RUNNING) throw new NoMetricsError(`no kube-${role} runs on node "${name}"`);
  if (exitCode === NO_CLIENT)
    throw new NoMetricsError(`node "${name}" has neither curl nor kubectl`);
  throw new Error(stderr.trim().split("\n").at(-1) ?? `exit code ${exitCode}`);
}

/**
 * Fallback without node access. The API proxy forwards no credentials, so this only works for
 * unauthenticated metrics.
 */
async function podPages(
  kube: KubeClient,
  role: NodeRole,
  process: string | null,
  signal: AbortSignal,
): Promise<readonly MetricsPage[]> {
  const query = { namespace: "kube-system", labelSelector: `component=kube-${role}` };
  const { items } = await kube.list<KubeObject>("pods", query, signal);
  const pods = items
    .map(({ metadata }) => metadata.name)
    .filter((name) => process === null || process === name);
  const read = (pod: string): Promise<string> => {
    const path = `/api/v1/namespaces/kube-system/pods/https:${encodeURIComponent(pod)}:${PORTS[role]}/proxy/metrics`;
    return getThroughApi(kube, path, null, signal).catch(() => {
      throw new NoMetricsError(
        "it serves metrics only on its own node; add ssh to the cluster's profile",
      );
    });
  };
  return Promise.all(pods.map((pod) => fetchMetricsPage(pod, () => read(pod), signal)));
}
