import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { type FakeNode, fakeNode } from "../../../../test/support/fake-node.ts";
import { mentions, reports } from "../../../../test/support/message-values.ts";
import { kubeconfigText } from "../../../clients/kube/kubeconfig-text.ts";
import type { ApiPort } from "../../../core/target/restarts.ts";
import { kubeadm } from "../../../nodes/layouts/kubeadm/index.ts";
import { messageText } from "../../../text/say.ts";
import { createPki, type Pki } from "../../local/pki.ts";
import { type ClusterAccess, connectCluster, type KubeEndpoint } from "./connection.ts";

const never = new AbortController().signal;
const dir = mkdtempSync(join(tmpdir(), "firedrill-connection-"));
const home = join(dir, "target");
const ETCD = "/etc/kubernetes/pki/etcd";
let pki: Pki;
let otherCa: Buffer;
let nodes: FakeNode[];
let open: ClusterAccess | null;

beforeAll(async () => {
  pki = await createPki(join(dir, "pki"), ["m1"]);
  otherCa = readFileSync((await createPki(join(dir, "other"), ["m1"])).caFile);
});
afterAll(() => rmSync(dir, { recursive: true }));
beforeEach(() => {
  open = null;
  nodes = [controlPlane("cp-1"), controlPlane("cp-2"), fakeNode("w-1", { controlPlane: false })];
});
afterEach(async () => open?.[Symbol.asyncDispose]());

function controlPlane(name: string): FakeNode {
  const node = fakeNode(name, { address: `10.0.0.${name.at(-1)}` });
  const base64 = (file: string): string => readFileSync(file).toString("base64");
  const parts = {
    ca: base64(pki.caFile),
    cert: base64(pki.clientCertFile),
    key: base64(pki.clientKeyFile),
  };
  const files: Readonly<Record<string, Buffer>> = {
    "/etc/kubernetes/pki/ca.crt": readFileSync(pki.caFile),
    [`${ETCD}/ca.crt`]: readFileSync(pki.caFile),
    [`${ETCD}/healthcheck-client.crt`]: readFileSync(pki.clientCertFile),
    [`${ETCD}/healthcheck-client.key`]: readFileSync(pki.clientKeyFile),
    "/etc/kubernetes/admin.conf": Buffer.from(
      kubeconfigText({ name: "kubernetes", server: "https://lb:6443", ...parts }),
    ),
  };
  for (const [path, bytes] of Object.entries(files)) node.files.set(path, bytes);
  node.onScript = () => `== manifest\na name=${name}`;
  return node;
}
const connect = async (
  own: Partial<KubeEndpoint> = {},
  apiPorts: ApiPort[] = [],
): Promise<ClusterAccess> => {
  const kube = { front: "https://127.0.0.1:4711", kubeconfig: null, context: null, ...own };
  open = await connectCluster(
    { name: "drill", layout: kubeadm, machines: nodes, kube, dir: home, apiPorts },
    never,
  );
  return open;
};
const nodeOf = (name: string): FakeNode =>
  nodes.find((node) => node.name === name) ?? fakeNode("none");

test("finds members, API servers and the front, and points the kubeconfig at the front", async () => {
  const { connection, limitations, fingerprint } = await connect();
  expect(connection.members).toEqual([
    { name: "cp-1", clientUrl: "https://10.0.0.1:2379" },
    { name: "cp-2", clientUrl: "https://10.0.0.2:2379" },
  ]);
  expect(connection.kube).toMatchObject({
    front: "https://127.0.0.1:4711",
    servers: [
      { name: "apiserver-cp-1", url: "https://10.0.0.1:6443" },
      { name: "apiserver-cp-2", url: "https://10.0.0.2:6443" },
    ],
  });
  expect(readFileSync(connection.kube?.kubeconfig ?? "", "utf8")).toContain(
    "server: https://127.0.0.1:4711\n",
  );
  expect(limitations).toEqual([]);
  expect(fingerprint).toMatch(/^[0-9a-f]{64}$/);
});

test("a node's kubeconfig keeps the name that the front's certificate has", async () => {
  const { connection } = await connect({ serverName: "kubernetes" });
  expect(readFileSync(connection.kube?.kubeconfig ?? "", "utf8")).toContain(
    "tls-server-name: kubernetes\n",
  );
});

test("keys are owner-only and removed when the target is disposed", async () => {
  const { connection } = await connect();
  const files = [
    connection.tls?.keyFile ?? "",
    connection.tls?.certFile ?? "",
    connection.kube?.kubeconfig ?? "",
  ];
  for (const file of files) expect(statSync(file).mode & 0o777).toBe(0o600);
  expect(statSync(dirname(files[0] ?? "")).mode & 0o777).toBe(0o700);
  await open?.[Symbol.asyncDispose]();
  expect(readdirSync(join(home, "keys"))).toEqual([]);
});

test("a powered-off control plane node is still a member, and the others are read", async () => {
  nodeOf("cp-1").power = "stopped";
  expect((await connect()).connection.members.map(({ name }) => name)).toEqual(["cp-1", "cp-2"]);
});

test("files are fetched from a stopped machine when none responds", async () => {
  for (const node of nodes) node.power = "stopped";
  await expect(connect()).rejects.toMatchObject({
    code: "TARGET_UNREACHABLE",
    message: expect.stringContaining("no control plane node answers"),
  });
  expect(readdirSync(join(home, "keys"))).toEqual([]);
  for (const node of nodes) node.fetchable = true;
  expect((await connect()).connection.tls).not.toBeNull();
});

test("falls back to the server certificate when there is no health check certificate", async () => {
  for (const kind of ["crt", "key"]) {
    for (const node of nodes) {
      const bytes = node.files.get(`${ETCD}/healthcheck-client.${kind}`);
      node.files.delete(`${ETCD}/healthcheck-client.${kind}`);
      if (bytes !== undefined) node.files.set(`${ETCD}/server.${kind}`, bytes);
    }
  }
  expect((await connect()).limitations).toEqual([]);
});

test("external etcd or mismatched CAs yield no members and a stated limit", async () => {
  nodeOf("cp-2").files.set(`${ETCD}/ca.crt`, otherCa);
  const differ = await connect();
  expect(differ.members).toEqual([]);
  expect(differ.limitations.map((each) => messageText(each))).toEqual([
    reports("No etcd drills", "different certificate authorities"),
  ]);
  await differ[Symbol.asyncDispose]();
  for (const node of nodes) node.onScript = () => "";
  const elsewhere = await connect();
  expect(elsewhere.connection).toMatchObject({ members: [], tls: null });
  expect(messageText(elsewhere.limitations[0] ?? "")).toEqual(mentions("etcd was not found"));
});

test("a powered-off member keeps its remembered name", async () => {
  nodeOf("cp-2").onScript = () =>
    "== process etcd.service /usr/bin/etcd\na name=second\na data-dir=/data/\n";
  const first = await connect();
  expect(first.members).toMatchObject([
    { name: "cp-1" },
    { name: "second", dataDir: "/data", service: { unit: "etcd.service" } },
  ]);
  await first[Symbol.asyncDispose]();
  nodeOf("cp-2").power = "stopped";
  expect((await connect()).members).toMatchObject([
    { name: "cp-1" },
    { name: "second", dataDir: "/data", service: { unit: "etcd.service" } },
  ]);
});

test("a given kubeconfig is used unchanged, and an invalid admin one fails without leaking it", async () => {
  const own = { kubeconfig: "/home/me/.kube/config", context: "prod" };
  const first = await connect(own);
  expect(first.connection.kube).toMatchObject(own);
  await first[Symbol.asyncDispose]();
  for (const node of nodes)
    node.files.set(
      "/etc/kubernetes/admin.conf",
      Buffer.from("users:\n- user:\n    client-key: /secret/place\n"),
    );
  await expect(connect()).rejects.toMatchObject({
    code: "KUBECONFIG_INVALID",
    message: expect.not.stringContaining("secret"),
  });
});

test("an API server's port is read from its manifest, and remembered while its machine is off", async () => {
  for (const [name, flag] of [
    ["cp-1", '"--secure-port=8443"'],
    ["cp-2", '--secure-port\n    - "9443"'],
  ] as const)
    nodeOf(name).onScript = (text) =>
      text.startsWith("uname") ? `Host\n== manifest apiserver\n    - ${flag}\n` : "";
  await (await connect())[Symbol.asyncDispose]();
  nodeOf("cp-2").power = "stopped";
  const { connection, machines } = await connect();
  rmSync(join(home, "control-planes.json"), { force: true });
  expect(connection.kube?.servers.map(({ url }) => url)).toEqual([
    "https://10.0.0.1:8443",
    "https://10.0.0.2:9443",
  ]);
  expect(machines[0]?.settings?.hostName).toBe("host");
});

test("a port that a run has journaled overrules the machine's own", async () => {
  nodeOf("cp-1").onScript = (text) =>
    text.startsWith("uname") ? "Host\n== manifest apiserver\n    - --secure-port=6444\n" : "";
  const { connection } = await connect({}, [{ node: "cp-1", port: 7443 }]);
  rmSync(join(home, "control-planes.json"), { force: true });
  expect(connection.kube?.servers[0]?.url).toBe("https://10.0.0.1:7443");
});

test("an etcd in Docker is queried but not controlled", async () => {
  nodeOf("cp-2").onScript = () => "== process none /usr/local/bin/etcd\na name=etcd2";
  const { members, allMembers } = await connect();
  expect([members, allMembers].map((each) => each.map(({ name }) => name))).toEqual([
    ["cp-1"],
    ["cp-1", "etcd2"],
  ]);
});

test("a unit that starts etcd through a script keeps its settings while it is held", async () => {
  nodeOf("cp-2").onScript = () => "== process store.service /usr/bin/etcd\na name=etcd2";
  await (await connect())[Symbol.asyncDispose]();
  nodeOf("cp-2").onScript = () => "== unit store.service /opt/start.sh held";
  expect((await connect()).members[1]?.name).toBe("etcd2");
});
