// Layout shared by k3s and RKE2.

import { say } from "../../../text/say.ts";
import { flagValue } from "../../../util/os/flags.ts";
import { askMachine } from "../ask-machine.ts";
import type { Service } from "../keeper.ts";
import { ETCD_SETTINGS, type EtcdSetting, type FoundEtcd, type Layout } from "../layout.ts";
import { bringBackPki, certificateProcedures } from "./certificates.ts";
import type { Flavour } from "./flavour.ts";
import { etcdKeeper, serviceKeeper } from "./keeper.ts";
import { resetProcedures } from "./reset.ts";
import {
  listEdited,
  listProcesses,
  printEtcdArguments,
  printServerSettings,
  undoTimerFunctions,
} from "./shell.ts";

interface OwnParts {
  readonly kubectl: string;
  readonly shell: Pick<Layout["shell"], "manifests" | "programs" | "arguments">;
  readonly lacks: Layout["lacks"];
}

/**
 * The member's name changes with each restore and join, so Firedrill names it after its node. Its
 * data folder is inside the layout's, and the server itself drops a reset's flag.
 */
const IGNORED: ReadonlySet<EtcdSetting> = new Set(["name", "data-dir", "force-new-cluster"]);

export function rancherLayout(flavour: Flavour, { kubectl, shell, lacks }: OwnParts): Layout {
  const { title, program, dataDir, serverUnit, inService } = flavour;
  const tls = `${dataDir}/server/tls`;
  const service: Service = { kind: "unit", unit: serverUnit, program };
  return {
    lacks: {
      ...lacks,
      etcdData: say`${title} manages etcd's members itself, so Firedrill can restore the members only all at once, not individually`,
      upgrade: say`Firedrill can rehearse upgrades only on kubeadm clusters`,
    },
    stopsTogether: inService,
    keeper: (machine, role) => serviceKeeper(flavour, machine, role),
    etcd: {
      find: async (machine, signal) =>
        parseEtcdArguments(await askMachine(machine, printEtcdArguments(flavour), signal), service),
      keeper: ({ machine }) => etcdKeeper(flavour, machine),
      usual: { service, dataDir: `${dataDir}/server/db` },
      liveFolder: "etcd",
      metricsUrl: "http://127.0.0.1:2381/metrics",
      reset: resetProcedures(flavour),
      isStacked: () => true,
      apiServerUser: "etcd-client",
    },
    paths: {
      manifests: `${dataDir}/agent/pod-manifests`,
      pki: tls,
      keyPairs: {
        authority: `${tls}/server-ca`,
        apiServer: `${tls}/serving-kube-apiserver`,
        kubeletClient: `${tls}/client-kube-apiserver`,
        etcdAuthority: `${tls}/etcd/server-ca`,
        etcdServer: `${tls}/etcd/server-client`,
      },
      etcdPeerKeyPairs: {
        authority: `${tls}/etcd/peer-ca`,
        client: `${tls}/etcd/peer-server-client`,
      },
      adminKubeconfigs: [`/etc/rancher/${program}/${program}.yaml`],
      kubectl,
      // The kubelet dials a load balancer on its own loopback, which falls back to the address that
      // the node joined at.
      kubeletServer: `${dataDir}/agent/etc/${program}-agent-load-balancer.json`,
      agentBalancer: `${dataDir}/agent/etc/${program}-agent-load-balancer.json`,
      kubeletKubeconfig: `${dataDir}/agent/kubelet.kubeconfig`,
      kubeletConfig: `${dataDir}/agent/etc/kubelet.conf.d/00-${program}-defaults.conf`,
      runtimeTasks: "/run/k3s/containerd/io.containerd.runtime.v2.task/k8s.io",
    },
    shell: {
      ...shell,
      processes: listProcesses(flavour),
      edited: listEdited(flavour),
      serverSettings: printServerSettings(flavour),
      undoTimer: `${undoTimerFunctions(flavour)}\n${bringBackPki(flavour)}`,
    },
    certificates: certificateProcedures(flavour),
    upgrade: null,
  };
}

function parseEtcdArguments(printed: string, service: Service): FoundEtcd | null {
  const args = printed.split("\n").filter((line) => line.startsWith("--"));
  if (args.length === 0) return null;
  const settings = ETCD_SETTINGS.flatMap((name) => {
    const value = flagValue(args, name);
    return value === undefined || IGNORED.has(name) ? [] : [[name, value] as const];
  });
  return { service, partial: false, settings: new Map(settings) };
}
