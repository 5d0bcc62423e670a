// Registry of probe kinds: one import and one line each, sorted by id. Sampling is implemented in
// probers/.

import type { ProbeKind } from "../core/probe.ts";
import { featureProbes } from "../features/joined/probes.ts";
import { apiRead } from "./kinds/api-read.ts";
import { apiWrite } from "./kinds/api-write.ts";
import { command } from "./kinds/command.ts";
import { controllerReconcile } from "./kinds/controller-reconcile.ts";
import { dns } from "./kinds/dns.ts";
import { etcdRead } from "./kinds/etcd-read.ts";
import { etcdRedundancy } from "./kinds/etcd-redundancy.ts";
import { etcdStatus } from "./kinds/etcd-status.ts";
import { etcdWatch } from "./kinds/etcd-watch.ts";
import { etcdWrite } from "./kinds/etcd-write.ts";
import { http } from "./kinds/http.ts";
import { kubeRedundancy } from "./kinds/kube-redundancy.ts";
import { kubeconfig } from "./kinds/kubeconfig.ts";
import { podNetwork } from "./kinds/pod-network.ts";
import { podSchedulable } from "./kinds/pod-schedulable.ts";
import { service } from "./kinds/service.ts";
import { tcp } from "./kinds/tcp.ts";
import { watchDelivery } from "./kinds/watch-delivery.ts";
import { workloadReady } from "./kinds/workload-ready.ts";

export const probes: readonly ProbeKind[] = [
  apiRead,
  apiWrite,
  command,
  controllerReconcile,
  dns,
  etcdRead,
  etcdRedundancy,
  etcdStatus,
  etcdWatch,
  etcdWrite,
  http,
  kubeRedundancy,
  kubeconfig,
  podNetwork,
  podSchedulable,
  service,
  tcp,
  watchDelivery,
  workloadReady,
  ...featureProbes,
].toSorted((a, b) => (a.id < b.id ? -1 : 1));
