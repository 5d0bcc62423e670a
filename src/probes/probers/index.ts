// The sampling implementation of each probe kind. Only the probe worker loads this, because it
// pulls in gRPC.

import { featureProbers } from "../../features/joined/probers.ts";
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

const kinds: readonly ProberKind[] = [
  { id: "api-read", open: apiReadProber },
  { id: "api-write", open: apiWriteProber, canary: counter },
  { id: "controller-reconcile", open: controllerReconcileProber, canary: deployment },
  { id: "dns", open: dnsProber },
  { id: "etcd-read", open: etcdReadProber },
  { id: "etcd-redundancy", open: etcdRedundancyProber },
  { id: "etcd-status", open: etcdStatusProber },
  { id: "etcd-watch", open: etcdWatchProber },
  { id: "etcd-write", open: etcdWriteProber },
  { id: "http", open: httpProber },
  { id: "kube-redundancy", open: kubeRedundancyProber },
  { id: "kubeconfig", open: kubeconfigProber },
  { id: "pod-network", open: podNetworkProber },
  { id: "pod-schedulable", open: podSchedulableProber, canary: pod },
  { id: "tcp", open: tcpProber },
  { id: "watch-delivery", open: watchDeliveryProber, canary: counter },
  { id: "workload-ready", open: workloadReadyProber },
  ...featureProbers,
];

export const probers: Readonly<Record<string, ProberKind>> = Object.fromEntries(
  kinds.map((kind) => [kind.id, kind]),
);
