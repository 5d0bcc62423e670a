// A firewall between etcd's followers, on a kubeadm cluster.
import { execFileSync } from "node:child_process";
import type { Kubeadm } from "./kubeadm.ts";
import type { RealPair } from "./real-pair.ts";

export const LINK_PAIR: RealPair<Kubeadm> = {
  playbook: "etcd/leader-stop",
  weakness: "A firewall separates etcd's two followers",
  source: "etcd-io/etcd/issues/8184",
  isRefused: true,
  says: /can't reach each other's peer port/,
  run: async (lab, { isWeak, drill }) => {
    using _weakness = isWeak ? separateFollowers(lab) : null;
    return await drill(lab.cli, lab.target);
  },
};

function docker(...args: readonly string[]): string {
  return execFileSync("docker", args, { encoding: "utf8", timeout: 60_000 }).trim();
}

function separateFollowers({ planes }: Kubeadm): Disposable {
  const [one = "", other = ""] = planes.filter((node) =>
    docker("exec", node, "curl", "-s", "127.0.0.1:2381/metrics").includes(
      "\netcd_server_is_leader 0",
    ),
  );
  const address = docker("inspect", "-f", "{{.NetworkSettings.Networks.kind.IPAddress}}", other);
  const change = (how: "-I" | "-D"): void => {
    for (const port of ["--dport", "--sport"])
      docker(
        "exec",
        one,
        ...`iptables ${how} INPUT -s ${address} -p tcp ${port} 2380 -j DROP`.split(" "),
      );
  };
  change("-I");
  return { [Symbol.dispose]: () => change("-D") };
}
