// The servers for the examples' ledgers. Each logs the numbers that it receives to its claim, also
// when it keeps its data in memory.
import { admin, applyIn, nodesWith } from "../../pod/support/lab.ts";

export const IMAGE: string = process.env["FIREDRILL_NATS_IMAGE"] ?? "";
export const NAMESPACE = "ledgers";
export const TOKEN = "of-the-api-71c4";

const API = `
const fs = require("fs"), file = process.env.ROWS;
fs.appendFileSync(file, "");
require("http").createServer(({ method, url, headers }, reply) => {
  if (headers.authorization !== "Bearer ${TOKEN}") return reply.writeHead(401).end();
  if (method === "DELETE") fs.writeFileSync(file, "");
  if (method !== "PUT") return reply.end(fs.readFileSync(file));
  for (const each of ["/data/log", file]) fs.appendFileSync(each, url.split("/").pop() + "\\n");
  reply.writeHead(201).end();
}).listen(8080);`;

const STORES = {
  nats: {
    service: "nats",
    port: 4222,
    image: IMAGE,
    command: ["nats-server", "-js", "-sd", "/data", "-V", "-l", "/data/log"],
    seed: 'nats stream add FIREDRILL_LEDGER "--subjects=firedrill-ledger.*" --defaults --storage=$STORAGE && nats publish -J firedrill-ledger.7 7',
    received: String.raw`sed -n 's/.*PUB firedrill-ledger\.\([0-9]*\).*/\1/p' /data/log`,
    stored: "nats subscribe --stream FIREDRILL_LEDGER --all --raw --wait 2s",
  },
  http: {
    service: "api",
    port: 8080,
    image: "node:24-bookworm-slim",
    command: ["node", "-e", API],
    seed: "echo 7 > $ROWS",
    received: "cat /data/log",
    stored: "cat $ROWS",
  },
};
type Kind = keyof typeof STORES;

export function askStore(kind: Kind, what: "seed" | "received" | "stored"): readonly number[] {
  const output = admin("-n", NAMESPACE, "exec", "store-0", "--", "sh", "-c", STORES[kind][what]);
  return (output.match(/^\d+$/gm) ?? []).map(Number);
}

/** The store starts with row 7. */
export function startStore(kind: Kind, storage: "file" | "memory"): void {
  const { service, port, image, command } = STORES[kind];
  const labels = { app: "store" };
  const container = {
    name: "store",
    image,
    command,
    imagePullPolicy: "Never",
    env: [
      { name: "STORAGE", value: storage },
      { name: "ROWS", value: storage === "file" ? "/data/rows" : "/dev/shm/rows" },
    ],
    readinessProbe: { tcpSocket: { port }, periodSeconds: 1 },
    volumeMounts: [{ name: "data", mountPath: "/data" }],
  };
  // A host-path volume doesn't tie its pod to its node. `nodeName` would bypass the scheduler, and
  // leave a claim that waits for its first consumer unbound.
  const [worker] = nodesWith("!node-role.kubernetes.io/control-plane");
  const nodeSelector = { "kubernetes.io/hostname": worker };
  const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "100Mi" } } };
  applyIn(
    NAMESPACE,
    {
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name: "api-login" },
      stringData: { token: TOKEN },
    },
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: service },
      spec: { selector: labels, ports: [{ port }] },
    },
    {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: { name: "store" },
      spec: {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: { nodeSelector, terminationGracePeriodSeconds: 1, containers: [container] },
        },
        volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }],
      },
    },
  );
  admin("-n", NAMESPACE, "rollout", "status", "statefulset/store", "--timeout=120s");
  askStore(kind, "seed");
}
