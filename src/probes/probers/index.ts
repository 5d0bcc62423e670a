// The sampling implementation of each probe kind. Only the probe worker loads this, because it
// pulls in gRPC.

import { commandStore } from "../../features/databases/probes/ledger/command-store.ts";
import { dataLedgerProber } from "../../features/databases/probes/ledger/prober.ts";
import { sqlStore } from "../../features/databases/probes/ledger/sql-store.ts";
import {
  startDataLedger,
  volumeLedgerProber,
} from "../../features/databases/probes/probers/volume-ledger.ts";
import { commandFeed } from "../command/feed.ts";
import { serviceFeed } from "../service/feed.ts";
import { apiReadProber } from "./api-read.ts";
import { apiWriteProber } from "./api-write.ts";
import { counterCanary } from "./canary.ts";
import { canaryDeployment, controllerReconcileProber } from "./controller-reconcile.ts";
import { dnsProber } from "./dns.ts";
import { etcdReadProber } from "./etcd-read.ts";
import { etcdRedundancyProber } from "./etcd-redundancy.ts";
import { etcdStatusProber } from "./etcd-status.ts";
import { etcdWatchProber } from "./etcd-watch.ts";
import { etcdWriteProber } from "./etcd-write.ts";
import { httpProber } from "./http.ts";
import { kubeRedundancyProber } from "./kube-redundancy.ts";
import { kubeconfigProber } from "./kubeconfig.ts";
import { podNetworkProber } from "./pod-network.ts";
import { canaryPod, podSchedulableProber } from "./pod-schedulable.ts";
import type { Feed, ProberKind, SampleContext, Trial } from "./prober.ts";
import { tcpProber } from "./tcp.ts";
import { watchDeliveryProber } from "./watch-delivery.ts";
import { workloadReadyProber } from "./workload-ready.ts";

type Owned = Parameters<NonNullable<ProberKind["canary"]>>;
const counter = (...[kube, owner]: Owned): Trial => ({
  resource: "configmaps",
  object: counterCanary(kube, owner, 0).whole,
});
const deployment = (...[kube, owner]: Owned): Trial => ({
  resource: "deployments",
  object: canaryDeployment(kube, owner, 0).whole,
});
const pod = (...[kube, owner]: Owned): Trial => ({
  resource: "pods",
  object: canaryPod(kube, owner.name, owner),
});

export const feeds: Readonly<Record<string, (context: SampleContext) => Feed>> = {
  command: commandFeed,
  service: (context) => serviceFeed(context),
};

export const probers: Readonly<Record<string, ProberKind>> = {
  "api-read": { open: (context) => apiReadProber(context) },
  "api-write": { open: (context) => apiWriteProber(context), canary: counter },
  "command-ledger": { open: (context) => dataLedgerProber(context, commandStore) },
  "controller-reconcile": {
    open: (context) => controllerReconcileProber(context),
    canary: deployment,
  },
  dns: { open: dnsProber },
  "etcd-read": { open: etcdReadProber },
  "etcd-redundancy": { open: etcdRedundancyProber },
  "etcd-status": { open: etcdStatusProber },
  "etcd-watch": { open: etcdWatchProber },
  "etcd-write": { open: etcdWriteProber },
  http: { open: httpProber },
  "kube-redundancy": { open: (context) => kubeRedundancyProber(context) },
  kubeconfig: { open: kubeconfigProber },
  "mysql-ledger": {
    open: (context) => dataLedgerProber(context, (...rest) => sqlStore("mysql", ...rest)),
  },
  "pod-network": { open: (context) => podNetworkProber(context) },
  "pod-schedulable": { open: (context) => podSchedulableProber(context), canary: pod },
  "postgres-ledger": {
    open: (context) => dataLedgerProber(context, (...rest) => sqlStore("postgres", ...rest)),
  },
  tcp: { open: tcpProber },
  "volume-ledger": { open: volumeLedgerProber, setUp: startDataLedger },
  "watch-delivery": { open: (context) => watchDeliveryProber(context), canary: counter },
  "workload-ready": { open: (context) => workloadReadyProber(context) },
};
