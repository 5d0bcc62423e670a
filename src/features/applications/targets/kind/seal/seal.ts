// Seals a kind cluster against accidents: its pods reach nothing outside it but the listed hosts.

import { isIPv4 } from "node:net";
import {
  type AllowedHost,
  parseAllowedHost,
} from "../../../../../core/application/allowed-host.ts";
import { createError, errorSummary, type FiredrillError } from "../../../../../core/errors.ts";
import type { KubeClient } from "../../../../../core/kube/client.ts";
import type { KubeObject, Pod, Service, Workload } from "../../../../../core/kube/objects.ts";
import { isPodRunning } from "../../../../../core/kube/pod-status.ts";
import { pollReads, retryRead } from "../../../../../core/patient-read.ts";
import { docker } from "../../../../../nodes/access/docker/command.ts";
import { readScript } from "../../../../../system/read-script.ts";
import { type KindContainer, kindContainers } from "../../../../../targets/kind/cluster.ts";
import { abbreviateList } from "../../../../../text/lists.ts";
import { type Message, say } from "../../../../../text/say.ts";
import { orUnknown } from "../../../../../util/attempt.ts";
import { deadline, monoMs } from "../../../../../util/clock.ts";
import { sha256 } from "../../../../../util/digest.ts";
import { isLog } from "../../../deploy/is-log.ts";
import { setUpError } from "../../../deploy/problems.ts";
import { type Listener, startListener } from "./listener.ts";
import {
  type DnsNames,
  isOutsideName,
  isServiceName,
  type ResolvedHost,
  readBlockedNames,
  writeAddressRules,
  writeCorefile,
  writeLookupRules,
} from "./rules.ts";

/** The group is one that images don't use, and that rootless Docker still maps. */
const FUNCTIONS = readScript(import.meta.url, "seal.sh", {
  FOLDER: "/var/lib/firedrill-seal",
  GROUP: 63_517,
});
const SYSTEM = { namespace: "kube-system" };
const DNS_PODS = { ...SYSTEM, labelSelector: "k8s-app=kube-dns" };
const COREFILE_DIGEST = "firedrill.dev/corefile";
const DNS_ROLLOUT_MS = 180_000;
const MAX_LOG_LINES = 20_000;
const WAYS = ["tcp", "udp", "dns"];

type ConfigMap = KubeObject & { readonly data?: Readonly<Record<string, string>> };

export interface SealRequest {
  readonly containers: readonly KindContainer[];
  readonly allowedHosts: readonly string[];
  /** From an outside host to the Service of its stand-in. */
  readonly redirects: ReadonlyMap<string, string>;
}

/** Prepares the nodes of a new cluster for their seal, before Kubernetes starts on them. */
export async function prepareNodes(cluster: string, signal: AbortSignal): Promise<void> {
  const nodes = (await kindContainers(cluster, signal)).filter(
    ({ role }) => role !== "load-balancer",
  );
  await Promise.all(nodes.map((node) => call(node, ["set_group"], signal)));
}

/**
 * Seals every node, and proves it: calls to a listener outside the cluster must arrive while it is
 * listed, and must not afterwards. Throws GUARD_REFUSED otherwise.
 */
export async function sealCluster(
  kube: KubeClient,
  { containers, allowedHosts, redirects }: SealRequest,
  signal: AbortSignal,
): Promise<void> {
  const nodes = containers.filter(({ role }) => role !== "load-balancer");
  const [first] = nodes;
  if (first === undefined) throw unproved(say`the cluster has no node`);
  await requireKnownProxy(kube, signal);
  const hosts = await resolveHosts(
    first,
    allowedHosts.flatMap((each) => parseAllowedHost(each) ?? []),
    signal,
  );
  const members = containers.map(({ name, address }) => `${name}=${address}`);
  const seal = (node: KindContainer, listed: readonly ResolvedHost[]): Promise<string> => {
    const names = [...containers.map(({ name }) => name), ...listed.map(({ host }) => host)];
    return call(
      node,
      ["seal", writeAddressRules(listed), writeLookupRules(names), ...members],
      signal,
    );
  };
  await using listener = await startListener(first, signal).catch((error: unknown) => {
    signal.throwIfAborted();
    throw unproved(say`${errorSummary(error)}`);
  });
  const own = { host: listener.name, port: listener.port, addresses: [listener.address] };
  await Promise.all(
    nodes.map(async (node) => {
      await seal(node, [...hosts, own]);
      await call(node, ["keep_seal", FUNCTIONS], signal);
      await requireOnly(["host", "pod", "pull"], node, listener, signal);
      await seal(node, hosts);
      await requireOnly(["pull"], node, listener, signal);
      await call(node, ["forget_blocked", "blocked"], signal);
    }),
  );
  const searchDomains = (await call(first, ["print_search_domains"], signal)).split("\n");
  await sealDns(kube, { hosts, redirects, searchDomains }, signal);
}

/**
 * Refuses what the proof can't cover. In nftables mode, some releases of kube-proxy crash on other
 * programs' sets, and a plugin that replaces kube-proxy may send packets around the filter.
 */
async function requireKnownProxy(kube: KubeClient, signal: AbortSignal): Promise<void> {
  const settings = await retryRead(
    () => kube.get<ConfigMap>("configmaps", "kube-proxy", SYSTEM, signal),
    signal,
  );
  const text = settings?.data?.["config.conf"];
  if (text === undefined) throw unproved(say`the cluster has no kube-proxy`);
  if (/^mode: "?nftables/m.test(text)) throw unproved(say`kube-proxy is in nftables mode`);
}

/** Calls the listener from the node's network, a pod's and as containerd. Only `callers` may get through. */
async function requireOnly(
  callers: readonly string[],
  node: KindContainer,
  listener: Listener,
  signal: AbortSignal,
): Promise<void> {
  const word = `${node.name}-${callers.length}`;
  const resolved = await call(
    node,
    ["call_listener", listener.address, listener.name, word],
    signal,
  );
  const expected = callers.flatMap((caller) => WAYS.map((way) => `${word}-${caller}-${way}`));
  // containerd calls last, so every other call that got through has arrived by then.
  const arrived = await listener.awaitWords(expected.filter((each) => !each.endsWith("-dns")));
  const seen = [...arrived, ...resolved.split("\n")].filter((each) => each.startsWith(`${word}-`));
  const describe = (words: readonly string[]) =>
    abbreviateList(
      words.map((each) => each.slice(word.length + 1)),
      9,
    );
  const escaped = seen.filter((each) => !expected.includes(each));
  if (escaped.length > 0)
    throw unproved(say`calls from ${node.name} got out (${describe(escaped)})`);
  const lost = expected.filter((each) => !seen.includes(each));
  if (lost.length > 0)
    throw unproved(
      say`allowed calls from ${node.name} did not reach a container beside it (${describe(lost)})`,
    );
}

function unproved(why: Message): FiredrillError {
  return createError(
    "GUARD_REFUSED",
    say`the seal could not be proved, so nothing was deployed: ${why}`,
    say`see "The seal" in docs/reference/deploying.md, or create the cluster with --unsealed, which lets its pods reach whatever this machine can`,
  );
}

/** Looks the hosts up on a node, which knows the names of Docker's containers too. */
async function resolveHosts(
  node: KindContainer,
  hosts: readonly AllowedHost[],
  signal: AbortSignal,
): Promise<readonly ResolvedHost[]> {
  const resolved = await Promise.all(
    hosts.map(async (each) => {
      const found = isIPv4(each.host)
        ? each.host
        : await call(node, ["print_addresses", each.host], signal);
      return { ...each, addresses: found.split("\n").filter(isIPv4) };
    }),
  );
  const problems = resolved
    .filter(({ addresses }) => addresses.length === 0)
    .map(({ host }) => ({
      what: say`the allowed host "${host}" has no IPv4 address`,
      advice: say`check its name, or remove it from the list`,
    }));
  if (problems.length > 0) throw setUpError("DEPLOY_INVALID", problems);
  return resolved;
}

/** Makes CoreDNS answer at once, and log the names that the filter would block anyway. */
async function sealDns(kube: KubeClient, names: DnsNames, signal: AbortSignal): Promise<void> {
  const settings = await retryRead(
    () => kube.get<ConfigMap>("configmaps", "coredns", SYSTEM, signal),
    signal,
  );
  const domain =
    /\bkubernetes (\S+)/.exec(settings?.data?.["Corefile"] ?? "")?.[1] ?? "cluster.local";
  const text = writeCorefile(domain, names);
  await kube.patch("configmaps", "coredns", { data: { Corefile: text } }, SYSTEM, signal);
  const template = { metadata: { annotations: { [COREFILE_DIGEST]: sha256(text) } } };
  await kube.patch("deployments", "coredns", { spec: { template } }, SYSTEM, signal);
}

/**
 * Waits until no CoreDNS with earlier settings runs. It would deny a host that has just been allowed
 * or given a stand-in, and a migration may ask only once.
 */
export async function awaitSealedDns(kube: KubeClient, signal: AbortSignal): Promise<void> {
  using budget = deadline(say`replacing the pods of CoreDNS`, DNS_ROLLOUT_MS, signal);
  const isReplaced = async (within: AbortSignal): Promise<true | undefined> => {
    const dns = await kube.get<Workload>("deployments", "coredns", SYSTEM, within);
    const wanted = dns?.spec?.template?.metadata?.annotations?.[COREFILE_DIGEST];
    const { items } = await kube.list<Pod>("pods", DNS_PODS, within);
    const isStale = ({ metadata, status }: Pod): boolean =>
      status?.phase === "Running" && metadata.annotations?.[COREFILE_DIGEST] !== wanted;
    return items.some(isStale) ? undefined : true;
  };
  await pollReads(isReplaced, { everyMs: 250, signal: budget.signal });
}

/** Lists the names and addresses that the seal has blocked, as far as nodes and CoreDNS answer. */
export async function listBlocked(
  kube: KubeClient,
  cluster: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const [containers, servers] = await Promise.all([
    kindContainers(cluster, signal),
    orUnknown(kube.list<Pod>("pods", DNS_PODS, signal)),
  ]);
  const readLog = ({ metadata }: Pod) =>
    orUnknown(
      kube.raw(
        `/api/v1/namespaces/${SYSTEM.namespace}/pods/${metadata.name}/log?tailLines=${MAX_LOG_LINES}`,
        {},
        signal,
      ),
    );
  const [logs, addresses] = await Promise.all([
    Promise.all((servers?.items ?? []).map(readLog)),
    Promise.all(
      containers
        .filter(({ role }) => role !== "load-balancer")
        .map((node) => orUnknown(call(node, ["print_blocked", "blocked"], signal))),
    ),
  ]);
  const names = readBlockedNames(logs.map((log) => log?.body).join("\n"));
  return [...new Set([...(await dropServiceNames(names, kube, signal)), ...readCalls(addresses)])];
}

/**
 * Starts to note what the seal blocks. The function that it returns lists the outside names and
 * addresses since then, and throws unless every node and CoreDNS answers.
 */
export async function watchBlocked(
  kube: KubeClient,
  cluster: string,
  signal: AbortSignal,
): Promise<() => Promise<readonly string[]>> {
  const nodes = (await kindContainers(cluster, signal)).filter(
    ({ role }) => role !== "load-balancer",
  );
  await Promise.all(nodes.map((node) => call(node, ["forget_blocked", "recent"], signal)));
  const startedMs = monoMs();
  const readLog = async ({ metadata }: Pod): Promise<string> => {
    const sinceS = Math.ceil((monoMs() - startedMs) / 1000) + 1;
    const path = `/api/v1/namespaces/${SYSTEM.namespace}/pods/${metadata.name}/log?sinceSeconds=${sinceS}`;
    const answer = await retryRead(() => kube.raw(path, {}, signal), signal);
    if (!isLog(answer)) throw createError("KUBE_CALL_FAILED", say`its log could not be read`);
    return answer.body;
  };
  return async () => {
    const servers = await retryRead(() => kube.list<Pod>("pods", DNS_PODS, signal), signal);
    const logs = await Promise.all(servers.items.filter(isPodRunning).map(readLog));
    const addresses = await Promise.all(
      nodes.map((node) => call(node, ["print_blocked", "recent"], signal)),
    );
    const names = readBlockedNames(logs.join("\n")).filter(isOutsideName);
    return [
      ...new Set([...(await dropServiceNames(names, kube, signal)), ...readCalls(addresses)]),
    ];
  };
}

/** Leaves out the cluster's own names. It keeps all names if the Services can't be read. */
async function dropServiceNames(
  names: readonly string[],
  kube: KubeClient,
  signal: AbortSignal,
): Promise<readonly string[]> {
  if (names.length === 0) return names;
  const services = await orUnknown(kube.list<Service>("services", {}, signal));
  return names.filter((name) => !isServiceName(name, services?.items ?? []));
}

/** Docker's own resolver is blocked too, when it asks its upstream servers for a stopped node. */
function readCalls(printed: readonly (string | null)[]): readonly string[] {
  return printed
    .flatMap((lines) => lines?.match(/.+/g) ?? [])
    .filter((each) => !each.endsWith(":53"));
}

async function call(
  node: KindContainer,
  argv: readonly string[],
  signal: AbortSignal,
): Promise<string> {
  const args = ["exec", node.id, "sh", "-c", `${FUNCTIONS}"$@"`, "sh", ...argv];
  const { exitCode, stdout, stderrTail } = await docker(args, { timeoutMs: 120_000 }, signal);
  if (exitCode !== 0) throw unproved(say`a script on ${node.name} failed: ${stderrTail}`);
  return stdout.trim();
}
