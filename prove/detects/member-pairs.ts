// Weaknesses of etcd's members on a kubeadm cluster. A guard must refuse to stop the leader.
import { execFileSync } from "node:child_process";
import type { Kubeadm } from "./kubeadm.ts";
import { docker, isEtcdLeader, readAddress } from "./machines.ts";
import type { RealPair } from "./real-pair.ts";

const PKI = "/etc/kubernetes/pki/etcd";

function refusedPair(
  pair: Pick<RealPair<Kubeadm>, "weakness" | "source" | "says">,
  plant: (lab: Kubeadm) => Disposable,
): RealPair<Kubeadm> {
  return {
    ...pair,
    playbook: "etcd/leader-stop",
    isRefused: true,
    run: async (lab, { isWeak, drill }) => {
      using _weakness = isWeak ? plant(lab) : null;
      return await drill(lab.cli, lab.target);
    },
  };
}

export const MEMBER_PAIRS: readonly RealPair<Kubeadm>[] = [
  refusedPair(
    {
      weakness: "A firewall separates etcd's two followers",
      source: "etcd-io/etcd/issues/8184",
      says: /can't reach each other's peer port/,
    },
    separateFollowers,
  ),
  refusedPair(
    {
      weakness: "A fourth member was added, and never started",
      source: "kubernetes/kubeadm/issues/1211",
      says: /never started/,
    },
    addDeadMember,
  ),
  refusedPair(
    {
      weakness: "One member's peer certificate was copied to another",
      source: "etcd-io/etcd/issues/15949",
      says: /peer certificate .* is not valid for its address/,
    },
    copyPeerCertificate,
  ),
];

function separateFollowers({ planes }: Kubeadm): Disposable {
  const [one = "", other = ""] = planes.filter((node) => !isEtcdLeader(node));
  const address = readAddress(other);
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

function addDeadMember({ name, planes: [node], kubectl }: Kubeadm): Disposable {
  const login = `--cacert ${PKI}/ca.crt --cert ${PKI}/peer.crt --key ${PKI}/peer.key`;
  const etcdctl = (args: string): string =>
    kubectl(`-n kube-system exec etcd-${node} -- etcdctl ${login} ${args}`);
  const added = etcdctl(
    `member add dead --peer-urls https://${readAddress(`${name}-worker`)}:2380`,
  );
  const id = /Member +(\w+) added/.exec(added)?.[1];
  return { [Symbol.dispose]: () => void etcdctl(`member remove ${id}`) };
}

function copyPeerCertificate({ planes: [from = "", to = ""] }: Kubeadm): Disposable {
  const pack = (node: string): string =>
    docker("exec", node, "sh", "-c", `tar -C ${PKI} -c peer.crt peer.key | base64`);
  const unpack = (files: string): void =>
    void execFileSync("docker", ["exec", "-i", to, "sh", "-c", `base64 -d | tar -C ${PKI} -x`], {
      input: files,
    });
  const original = pack(to);
  unpack(pack(from));
  return { [Symbol.dispose]: () => unpack(original) };
}
