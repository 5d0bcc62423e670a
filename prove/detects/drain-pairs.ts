// Weaknesses of applications that show when their node is drained, on a kubeadm cluster.
import { ON_EACH_NODE, webService } from "../../test/support/shop.ts";
import type { Kubeadm } from "./kubeadm.ts";
import type { RealPair } from "./real-pair.ts";
import { PROBE_IMAGE } from "./shop.ts";

const ENFORCE = "pod-security.kubernetes.io/enforce";

/** It resolves its upstream once, as nginx does, and says that it is ready whatever happens. */
const PROXY = `const http = require("http");
require("dns").lookup(process.argv[1], { all: true }, (error, found) => {
  if (error) throw error;
  let next = 0;
  http.createServer(({ url }, response) => {
    if (url === "/healthz") return response.end("ok");
    const to = { host: found[next++ % found.length].address, port: process.argv[2], path: "/healthz" };
    http.get({ ...to, agent: false, signal: AbortSignal.timeout(800) }, (answer) => answer.pipe(response))
      .on("error", () => response.headersSent || response.writeHead(502).end());
  }).listen(8080);
});`;

const SLOW_START = "sleep 20; echo ok > /tmp/healthz && exec httpd -f -p 8080 -h /tmp";

const WEB_PODS = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "web-pods" },
  spec: { clusterIP: "None", selector: { app: "web" } },
};

const KEEP_ONE = {
  apiVersion: "policy/v1",
  kind: "PodDisruptionBudget",
  metadata: { name: "web" },
  spec: { minAvailable: 1, selector: { matchLabels: { app: "web" } } },
};

export const DRAIN_PAIRS: readonly RealPair<Kubeadm>[] = [
  {
    playbook: "workloads/node-drain",
    weakness: "A proxy keeps the addresses of its upstream's pods",
    source: "canonical/microk8s/issues/224",
    says: /shop\/front kept failing, although it lost no pod/,
    run: (lab, { isWeak, drill }) => {
      lab.deploy(...webService("web", 2, ON_EACH_NODE), WEB_PODS);
      const victim = findWebNode(lab);
      const command = ["node", "-e", PROXY, ...(isWeak ? ["web-pods", "8080"] : ["web", "80"])];
      const nodeName = lab.planes.find((name) => name !== victim);
      const items = webService("front", 1, { nodeName }, { image: PROBE_IMAGE, command });
      lab.kubectl("apply -f -", { apiVersion: "v1", kind: "List", items });
      lab.kubectl("rollout status deployment/front --timeout=2m");
      return drill(lab.cli, lab.target, `node=${victim}`);
    },
  },
  {
    playbook: "workloads/node-drain",
    weakness: "Pod Security was tightened, and rejects the replacement pods",
    source: "SREGym/SREGym/issues/887",
    says: /PodSecurity/,
    run: async (lab, { isWeak, drill }) => {
      lab.deploy(...webService("web", 2, ON_EACH_NODE));
      using _weakness = isWeak ? restrictPods(lab) : null;
      return await drill(lab.cli, lab.target, `node=${findWebNode(lab)}`);
    },
  },
  {
    playbook: "workloads/node-drain",
    weakness: "A quota was added, and rejects the replacement pods",
    source: "SREGym/SREGym/issues/880",
    says: /failed quota: memory/,
    run: async (lab, { isWeak, drill }) => {
      lab.deploy(...webService("web", 2, ON_EACH_NODE));
      using _weakness = isWeak ? requireMemoryRequests(lab) : null;
      return await drill(lab.cli, lab.target, `node=${findWebNode(lab)}`);
    },
  },
  {
    playbook: "workloads/node-drain",
    weakness: "A budget waits for a replacement that fits on no other node",
    source: "strimzi/strimzi-kafka-operator/pull/9482",
    says: /allows no disruption.*can't be scheduled/,
    run: (lab, { isWeak, drill }) => {
      const [worker] = lab.workers;
      const pinned = { nodeSelector: { "kubernetes.io/hostname": worker } };
      lab.deploy(...webService("web", 2, isWeak ? pinned : preferNode(worker)), KEEP_ONE);
      return drill(lab.cli, lab.target, `node=${worker}`);
    },
  },
  {
    playbook: "workloads/node-drain",
    weakness: "Both replicas of a slow starter share a node, without a budget",
    source: "Systemorph/MeshWeaver/issues/3772",
    objective: "customers-back",
    says: /Service recovered .* by itself/,
    run: (lab, { isWeak, drill }) => {
      const command = ["sh", "-c", SLOW_START];
      lab.deploy(
        ...webService("web", 2, isWeak ? preferNode(lab.workers[0]) : ON_EACH_NODE, { command }),
      );
      return drill(lab.cli, lab.target, `node=${findWebNode(lab)}`);
    },
  },
  {
    playbook: "workloads/node-drain",
    weakness: "A Service sends requests to pods that are not ready",
    source: "kubernetes/kubernetes/issues/124914",
    objective: "customers-back",
    says: /sent requests to new pods that were not ready/,
    run: (lab, { isWeak, drill }) => {
      lab.deploy(...webService("web", 2, ON_EACH_NODE, { command: ["sh", "-c", SLOW_START] }));
      lab.kubectl(`patch service web -p {"spec":{"publishNotReadyAddresses":${isWeak}}}`);
      return drill(lab.cli, lab.target, `node=${findWebNode(lab)}`);
    },
  },
];

/** Unlike a required rule, this lets the pods move. */
function preferNode(name = ""): object {
  const matchExpressions = [{ key: "kubernetes.io/hostname", operator: "In", values: [name] }];
  const rule = { weight: 100, preference: { matchExpressions } };
  return {
    affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [rule] } },
  };
}

function findWebNode({ kubectl }: Kubeadm): string {
  return kubectl("get pods -l app=web -o jsonpath={.items[0].spec.nodeName}");
}

function restrictPods({ kubectl }: Kubeadm): Disposable {
  kubectl(`label namespace shop ${ENFORCE}=restricted`);
  return { [Symbol.dispose]: () => void kubectl(`label namespace shop ${ENFORCE}-`) };
}

function requireMemoryRequests({ kubectl }: Kubeadm): Disposable {
  kubectl("create quota memory --hard=requests.memory=1Gi");
  return { [Symbol.dispose]: () => void kubectl("delete quota memory") };
}
