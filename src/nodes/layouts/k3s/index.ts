// The layout of a k3s node: its paths, services and inspection scripts. One process is a server's
// etcd, API server, controller manager, scheduler and kubelet. Containers outlive that process.

import { readScript } from "../../../system/read-script.ts";
import { say } from "../../../text/say.ts";
import { FLAG_FUNCTIONS } from "../flags.ts";
import type { Layout } from "../layout.ts";
import { CONTROL_PLANE_ROLES } from "../processes.ts";
import type { Flavour } from "./flavour.ts";
import { rancherLayout } from "./layout.ts";
import { printEtcdArguments } from "./shell.ts";

/** `k3s kubectl` has the same name, so the control group decides. */
const LIST_PROCESSES = readScript(import.meta.url, "list-processes.sh");

/** k3s logs the arguments of its parts as it starts them. */
const PRINT_LOGGED_ARGUMENTS = readScript(import.meta.url, "print-logged-arguments.sh");

/** There is no manifest, so this prints the two settings that Firedrill reads from one. */
function printApiSettings(dataDir: string): string {
  return (
    FLAG_FUNCTIONS + readScript(import.meta.url, "print-api-settings.sh", { DATA_DIR: dataDir })
  );
}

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
    lacks: {
      kubeProcess: say`in k3s the API server, etcd and the kubelet are one process, so no part of it can fail alone`,
    },
    shell: {
      manifests: printApiSettings(dataDir),
      programs: `echo "== kubelet"; k3s --version 2>/dev/null
echo "== runtime"; grep -s sandbox ${dataDir}/agent/etc/containerd/config.toml`,
      arguments: `echo "== args etcd"\n${printEtcdArguments(flavour)}\n${PRINT_LOGGED_ARGUMENTS}`,
    },
  });
  return {
    ...layout,
    serverProcess: "k3s-server",
  };
}
