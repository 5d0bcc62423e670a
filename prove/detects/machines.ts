// Reads and changes the containers that stand in for a kubeadm cluster's machines.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Kubeadm } from "./kubeadm.ts";

const API_MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

export function docker(...args: readonly string[]): string {
  return execFileSync("docker", args, { encoding: "utf8", timeout: 180_000 }).trim();
}

export function readAddress(node: string): string {
  return docker("inspect", "-f", "{{.NetworkSettings.Networks.kind.IPAddress}}", node);
}

export function isEtcdLeader(node: string): boolean {
  const metrics = docker("exec", node, "curl", "-s", "127.0.0.1:2381/metrics");
  return metrics.includes("\netcd_server_is_leader 1");
}

export function editBalancer({ name, cli }: Kubeadm, edit: (config: string) => string): Disposable {
  const balancer = `${name}-external-load-balancer`;
  const config = `${balancer}:/usr/local/etc/haproxy/haproxy.cfg`;
  const load = (file: string): void => {
    docker("cp", file, config);
    docker("kill", "--signal", "HUP", balancer);
  };
  const original = join(cli.dir, "haproxy.cfg");
  docker("cp", config, original);
  load(cli.file("edited.cfg", edit(readFileSync(original, "utf8"))));
  return { [Symbol.dispose]: () => load(original) };
}

/** Runs a sed script on each API server's manifest, and waits until all run with `flag`. */
export function editApiServers({ planes, kubectl }: Kubeadm, sed: string, flag: string): void {
  const edit = `sed -i '${sed}' ${API_MANIFEST}`;
  const wait = `until pgrep -f '^kube-apiserver.*${flag}' && curl -fsk https://127.0.0.1:6443/readyz; do sleep 1; done`;
  for (const script of [edit, wait])
    for (const node of planes) docker("exec", node, "sh", "-c", script);
  kubectl("-n kube-system wait --for=condition=Ready pods --all --timeout=2m");
}
