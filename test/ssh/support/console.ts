// Reads a cluster's state through kubectl and the machines' consoles, without Firedrill or SSH. A
// machine is the container CLUSTER-HOST.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { readGuardian } from "../../../src/targets/cluster/undo-timers/guardian.ts";
import { signalExactly } from "../../../src/util/process-identity.ts";
import type { Machines } from "./lab.ts";

/** One fact a line, each starting with its topic. */
export type State = ReadonlySet<string>;

/** A command whose script finds the machine in $container. etcd's hosts lack the cluster's name. */
export function powerCommand(cluster: string, script: string): readonly string[] {
  const container = `${cluster}-$(echo "$0" | sed s/^${cluster}-//)`;
  return ["sh", "-c", `container=${container}; ${script}`, "{node}"];
}

/**
 * Power commands for a profile that freeze the container, because a stopped one may come back with
 * another's address.
 */
export function freezeAsPower({ name }: Machines): object {
  return {
    off: powerCommand(name, "docker pause $container"),
    on: powerCommand(name, "docker unpause $container || true"),
  };
}

/** Prints a machine's facts, none of which changes when a process restarts. */
const MACHINE = String.raw`
exec 2>/dev/null
echo power on
ps -eo comm=,state= | awk '/^(etcd|kubelet|kube-(api|con|sch)|k3s-server)/ { print $1, ($2 == "T" ? "frozen" : "runs") }'
cksum /etc/kubernetes/manifests/* /etc/systemd/system/etcd.service.d/* | sed 's/^/settings /'
cksum /etc/kubernetes/pki/*.crt /etc/kubernetes/*.conf | sed 's/^/certificates /'
ls /etc/systemd/system | sed -n 's/^firedrill/timers &/p'
ls -A /var/lib/etcd | sed 's/^/data /'
find /sys/fs/cgroup/ \( -name io.max -o -name 'blkio.throttle.write_*' \) -exec cat {} + | sed 's/^/disk limit /'
[ "$(stat -f -c %a /var/lib/etcd)" != 0 ] || echo disk full
ip route | sed -n '/ via /s/^/routes /p'
{ nft list ruleset; iptables-save; } | grep -o 'firedrill:[a-z]*' | sed 's/^/rules /'
if [ -e /etc/kubernetes/admin.conf ]; then
  echo "api $(curl -s -m 5 --cacert /etc/kubernetes/pki/ca.crt "https://$(hostname):6443/readyz" | tail -n 1)"
fi
etcd=https://127.0.0.1:2379
if cd /var/lib/rancher/k3s/server; then
  cksum tls/*.crt tls/etcd/*.crt cred/passwd token | sed 's/^/certificates /'
  ls -d tls-* db/* db/.fd-* /etc/systemd/system/k3s.service.d /var/lib/firedrill/pki/* /var/lib/firedrill/restore | sed 's/^/data /'
  echo "api $(k3s kubectl get --request-timeout 5s --raw /readyz | tail -n 1)"
  set -- --cacert tls/etcd/server-ca.crt --cert tls/etcd/client.crt --key tls/etcd/client.key
  etcd=https://127.0.0.1:2382
elif [ -e /etc/etcd.env ]; then . /etc/etcd.env; set -- --cacert "$ETCD_TRUSTED_CA_FILE" --cert "$ETCD_CERT_FILE" --key "$ETCD_KEY_FILE"
elif cd /etc/kubernetes/pki/etcd; then set -- --cacert ca.crt --cert server.crt --key server.key
else exit 0
fi
set -- curl -s -m 3 "$@"
echo "health $("$@" $etcd/health)"
"$@" $etcd/metrics | sed -n 's/^etcd_server_quota_backend_bytes/quota/p'
"$@" $etcd/v3/cluster/member/list -d '{}' | grep -oE '"(cluster_id|name|isLearner)":[^,}]*' | sed 's/^/members /'
"$@" $etcd/v3/kv/range -d '{"key":"${btoa("/firedrill/")}","range_end":"${btoa("/firedrill0")}","keys_only":true,"serializable":true}' |
  grep -o '"key":"[^"]*' | cut -c8- | base64 -d | grep -oE '/(fill|corrupt)[/-]' | sed 's/^/keys /'
true`;

const OBJECTS = `{{range .items}}{{$name := .metadata.name}}
{{if eq .kind "Node"}}
labels {{$name}} {{.metadata.labels}}
cordons {{$name}} {{.spec.unschedulable}}
taints {{$name}} {{.spec.taints}}
{{else if eq .kind "Deployment"}}
replicas {{$name}} {{.spec.replicas}} {{.metadata.uid}}
ready {{$name}} {{.status.readyReplicas}}
{{else}}
{{.kind}} {{$name}}
{{end}}{{end}}`;

export async function onConsole(
  { name }: Pick<Machines, "name">,
  host: string,
  script: string,
): Promise<string> {
  return (await execa("docker", ["exec", `${name}-${host}`, "sh", "-c", script])).stdout;
}

export async function readState(
  machines: Pick<Machines, "name" | "kubeconfig" | "hosts">,
): Promise<State> {
  const kinds = "nodes,deployments,validatingwebhookconfigurations,clusterrolebindings";
  const get = [
    "--kubeconfig",
    machines.kubeconfig,
    "get",
    kinds,
    "-A",
    "-o",
    `go-template=${OBJECTS}`,
  ];
  const texts = await Promise.all([
    execa("kubectl", get, { reject: false, timeout: 10_000 }).then(({ stdout }) => stdout),
    ...machines.hosts.map(async (host) =>
      (await onConsole(machines, host, MACHINE).catch(() => "power off")).replace(
        /$/gm,
        ` on ${host}`,
      ),
    ),
  ]);
  return new Set(texts.flatMap((text) => text.split("\n")).filter((line) => line !== ""));
}

export function changes(before: State, now: State): readonly string[] {
  return [
    ...[...before].filter((line) => !now.has(line)).map((line) => `${line} (missing)`),
    ...[...now].filter((line) => !before.has(line)).map((line) => `${line} (new)`),
  ];
}

/** The distinct member lists of healthy etcd members. More than one is a split brain. */
export function servingMemberLists(state: State): readonly string[] {
  const facts = [...state].toSorted().map((line) => line.split(" on "));
  const healthy = facts
    .filter(([fact]) => fact?.includes('"health":"true"'))
    .map(([, host]) => host);
  const lists = healthy.map((own) =>
    facts
      .flatMap(([fact, host]) => (host === own && fact?.startsWith("members") ? [fact] : []))
      .join(),
  );
  return [...new Set(lists)].filter((list) => list !== "");
}

/** Kills every guardian of a home, and returns for each whether it was running. */
export function killGuardians(home: string): readonly boolean[] {
  const files = readdirSync(home, { recursive: true, encoding: "utf8" }).filter((path) =>
    /dead-men\/.*\.json$/.test(path),
  );
  const holders = files.flatMap((file) => readGuardian(join(home, file))?.holder ?? []);
  return holders.map(({ pid, startTime }) => signalExactly(pid, startTime, "SIGKILL"));
}

/** Blocks the jump host until the result is disposed of. */
export async function cutJumpHost({ name }: Machines): Promise<AsyncDisposable> {
  await execa("docker", ["pause", `${name}-jump`]);
  return {
    [Symbol.asyncDispose]: async () => void (await execa("docker", ["unpause", `${name}-jump`])),
  };
}
