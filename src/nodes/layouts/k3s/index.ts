// k3s: one process is a server's etcd, API server, controller manager, scheduler and kubelet. Containers outlive it.

import { say } from "../../../text/say.ts";
import type { Layout } from "../layout.ts";
import { CONTROL_PLANE_ROLES } from "../processes.ts";
import type { Flavour } from "./flavour.ts";
import { rancherLayout } from "./layout.ts";
import { printEtcdArguments } from "./shell.ts";

/** `k3s kubectl` has the same name, so the control group decides. */
const LIST_PROCESSES = `for dir in /proc/[0-9]*; do
  name=
  { read -r name < "$dir/comm"; } 2>/dev/null
  case $name in k3s|k3s-server|k3s-agent) ;; *) continue ;; esac
  roles=
  while read -r line; do
    case $line in
    */k3s.service) roles="apiserver controller-manager scheduler kubelet" ;;
    */k3s-agent.service) roles=kubelet ;;
    esac
  done 2>/dev/null < "$dir/cgroup"
  case $roles in apiserver*) ! fd_has_etcd || roles="etcd $roles" ;; esac
  fd_stat "\${dir#/proc/}"
  case $state in Z|X|'') continue ;; esac
  for role in $roles; do echo "p $role \${dir#/proc/} $start $state"; done
done`;

/** k3s logs the arguments of its parts as it starts them. */
const PRINT_LOGGED_ARGUMENTS = `started=$(systemctl show -p InvocationID --value k3s.service)
journalctl -q -o cat "_SYSTEMD_INVOCATION_ID=\${started:-none}" 2>/dev/null | head -n 5000 |
  sed -n 's/.*msg="Running kube-\\(apiserver\\|controller-manager\\|scheduler\\) \\(.*\\)"$/\\1 \\2/p' |
  while read -r role args; do echo "== args $role"; printf '%s\\n' "$args" | tr ' ' '\\n'; done`;

export function k3s(dataDir: string): Layout {
  const flavour: Flavour = {
    title: "k3s",
    program: "k3s",
    dataDir,
    serverUnit: "k3s.service",
    agentUnit: "k3s-agent.service",
    supervisorPort: null,
    inService: [...CONTROL_PLANE_ROLES, "kubelet"],
    listProcesses: LIST_PROCESSES,
    beforeOtherData: ":",
    // It listens on loopback, behind the supervisor.
    apiServerCertificate: "apiserver-internal",
  };
  const layout = rancherLayout(flavour, {
    kubectl: "k3s kubectl",
    lacks: { kubeProcess: say`in k3s the API server, etcd and the kubelet are one process, so no part of it can fail alone` },
    shell: {
      // There is no manifest, so this prints the two settings that Firedrill reads from one.
      manifests: `echo "== manifest apiserver"
sed -n 's/^ *server: .*:\\([0-9]*\\)$/  - --secure-port=\\1/p' /etc/rancher/k3s/k3s.yaml 2>/dev/null
[ ! -d ${dataDir}/server/db/etcd/member ] || echo "  - --etcd-servers=https://127.0.0.1:2379"`,
      programs: `echo "== kubelet"; k3s --version 2>/dev/null
echo "== runtime"; grep -s sandbox ${dataDir}/agent/etc/containerd/config.toml`,
      arguments: `echo "== args etcd"\n${printEtcdArguments(flavour)}\n${PRINT_LOGGED_ARGUMENTS}`,
    },
  });
  return { ...layout, serverProcess: "k3s-server" };
}
