// How each kind of probe fires. Only the probe worker loads this: it brings gRPC with it.
import { commandFeed } from "../command/feed.ts";
import { commandStore } from "../ledger/command-store.ts";
import { ledgerShots } from "../ledger/shots.ts";
import { sqlStore } from "../ledger/sql-store.ts";
import { serviceFeed } from "../service/feed.ts";
import { apiReadShots } from "./api-read.ts";
import { apiWriteShots } from "./api-write.ts";
import { counterCanary } from "./canary.ts";
import { canaryDeployment, controllerReconcileShots } from "./controller-reconcile.ts";
import { dnsShots } from "./dns.ts";
import { etcdReadShots } from "./etcd-read.ts";
import { etcdRedundancyShots } from "./etcd-redundancy.ts";
import { etcdStatusShots } from "./etcd-status.ts";
import { etcdWatchShots } from "./etcd-watch.ts";
import { etcdWriteShots } from "./etcd-write.ts";
import { httpShots } from "./http.ts";
import { kubeRedundancyShots } from "./kube-redundancy.ts";
import { kubeconfigShots } from "./kubeconfig.ts";
import { podNetworkShots } from "./pod-network.ts";
import { canaryPod, podSchedulableShots } from "./pod-schedulable.ts";
import type { Feed, ShooterKind, ShotContext, Trial } from "./prober.ts";
import { tcpShots } from "./tcp.ts";
import { startLedger, volumeLedgerShots } from "./volume-ledger.ts";
import { watchDeliveryShots } from "./watch-delivery.ts";
import { workloadReadyShots } from "./workload-ready.ts";

type Owned = Parameters<NonNullable<ShooterKind["canary"]>>;
const counter = (...[kube, owner]: Owned): Trial => ({ resource: "configmaps", object: counterCanary(kube, owner, 0).whole });
const deployment = (...[kube, owner]: Owned): Trial => ({ resource: "deployments", object: canaryDeployment(kube, owner, 0).whole });
const pod = (...[kube, owner]: Owned): Trial => ({ resource: "pods", object: canaryPod(kube, owner.name, owner) });

export const feeds: Readonly<Record<string, (context: ShotContext) => Feed>> = {
  command: commandFeed,
  service: (context) => serviceFeed(context),
};

export const shooters: Readonly<Record<string, ShooterKind>> = {
  "api-read": { open: (context) => apiReadShots(context) },
  "api-write": { open: (context) => apiWriteShots(context), canary: counter },
  "command-ledger": { open: (context) => ledgerShots(context, commandStore) },
  "controller-reconcile": { open: (context) => controllerReconcileShots(context), canary: deployment },
  dns: { open: dnsShots },
  "etcd-read": { open: etcdReadShots },
  "etcd-redundancy": { open: etcdRedundancyShots },
  "etcd-status": { open: etcdStatusShots },
  "etcd-watch": { open: etcdWatchShots },
  "etcd-write": { open: etcdWriteShots },
  http: { open: httpShots },
  "kube-redundancy": { open: (context) => kubeRedundancyShots(context) },
  kubeconfig: { open: (context) => kubeconfigShots(context) },
  "mysql-ledger": { open: (context) => ledgerShots(context, (...rest) => sqlStore("mysql", ...rest)) },
  "pod-network": { open: (context) => podNetworkShots(context) },
  "pod-schedulable": { open: (context) => podSchedulableShots(context), canary: pod },
  "postgres-ledger": { open: (context) => ledgerShots(context, (...rest) => sqlStore("postgres", ...rest)) },
  tcp: { open: tcpShots },
  "volume-ledger": { open: (context) => volumeLedgerShots(context), setUp: startLedger },
  "watch-delivery": { open: (context) => watchDeliveryShots(context), canary: counter },
  "workload-ready": { open: (context) => workloadReadyShots(context) },
};
