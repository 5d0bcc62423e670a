import { existsSync, readdirSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { fakeNode } from "../../../../test/support/fake-node.ts";
import { type ShellNode, shellNode } from "../../../../test/support/shell-node.ts";
import { findNeeds } from "../../../operations/need-checks.ts";
import { readApiServerSettings } from "../../../targets/cluster/connection/control-planes.ts";
import { nodeSetup, scanNode } from "../../../targets/cluster/inspect/scan.ts";
import { frontAddresses } from "../../../targets/cluster/operations/network/node-routes.ts";
import { buildMember } from "../../../targets/cluster/places.ts";
import { chooseLayout } from "../index.ts";
import { k3s } from "./index.ts";

const signal = new AbortController().signal;
const HELD = "etc/systemd/system/k3s.service.d/firedrill-held.conf";
const CONFIG = `advertise-client-urls: https://10.0.0.1:2379
client-transport-security:
  cert-file: /tls/server-client.crt
  trusted-ca-file: /tls/server-ca.crt
data-dir: /data/server/db/etcd
initial-advertise-peer-urls: https://10.9.0.1:2380
name: node-1-e00e45df
peer-transport-security:
  cert-file: /tls/peer-server-client.crt
  trusted-ca-file: /tls/peer-ca.crt
`;
/** The unit as k3s's installer writes it. */
const UNIT = `[Service]
# ExecStart=/usr/bin/false
ExecStart=/usr/local/bin/k3s \\
    server \\
\t'--node-label' \\
\t'rack=a b' \\

Restart=always
`;

function on(node: ShellNode) {
  const layout = k3s(join(node.root, "data"));
  const scan = () => scanNode(node.machine, nodeSetup(node.machine, layout, []), signal);
  const etcd = layout.etcd.keeper({ machine: node.machine, service: layout.etcd.usual.service });
  return { ...node, layout, scan, etcd };
}

function server() {
  const node = shellNode("k3s.service");
  node.write({
    "data/server/db/etcd/member/wal": "",
    "data/server/db/etcd/config": CONFIG,
    unit: UNIT,
  });
  node.addProcess(100, "k3s-server", { cgroup: "/system.slice/k3s.service" });
  node.addProcess(200, "k3s", { cgroup: "/user.slice/session-1.scope" });
  return on(node);
}

test.each([
  ["v1.34.4", [], { name: "kubeadm" }],
  ["v1.35.1+k3s1", ["server"], { name: "k3s", dataDir: "/var/lib/rancher/k3s" }],
  ["v1.35.1+k3s1", ["server", "-d", "/srv/k3s/"], { name: "k3s", dataDir: "/srv/k3s" }],
  ["v1.35.1+rke2r1", ["server", "--data-dir", "/srv/rke2"], { name: "rke2", dataDir: "/srv/rke2" }],
  [
    "v1.35.1+k3s1",
    ["server", "--data-dir", "/srv/$(id)"],
    { name: "k3s", dataDir: "/var/lib/rancher/k3s" },
  ],
])("chooses the layout for %s with %j", (kubeletVersion, args, choice) => {
  const annotations = {
    "k3s.io/node-args": JSON.stringify(args),
    "rke2.io/node-args": JSON.stringify(args),
  };
  expect(
    chooseLayout([{ metadata: { annotations }, status: { nodeInfo: { kubeletVersion } } }]),
  ).toEqual(choice);
});

test("the server process has every role, and a k3s in a user session has none", async () => {
  const { processes, manifests } = await server().scan();
  expect(processes.map(({ role, pid }) => `${role} ${pid}`)).toEqual(
    ["etcd", "apiserver", "controller-manager", "scheduler", "kubelet"].map(
      (role) => `${role} 100`,
    ),
  );
  expect(manifests).toEqual(["etcd"]);
});

test("a server on SQLite has no etcd", async () => {
  const node = on(shellNode("k3s.service"));
  node.addProcess(100, "k3s-server", { cgroup: "/system.slice/k3s.service" });
  expect((await node.scan()).processes.map(({ role }) => role)).not.toContain("etcd");
  expect(await node.layout.etcd.find(node.machine, signal)).toBeNull();
});

test("a member is named after its node, and is found even with its data set aside", async () => {
  const { layout, machine, write, root } = on(shellNode("k3s.service"));
  write({
    "data/server/db/.fd-ab-1/member/member/wal": "",
    "data/server/db/.fd-ab-1/member/config": CONFIG,
  });
  const found = await layout.etcd.find(machine, signal);
  expect(found === null ? null : buildMember(machine, found, layout)).toMatchObject({
    name: "node-1",
    dataDir: `${root}/data/server/db`,
    peerUrl: "https://10.9.0.1:2380",
    tlsFiles: { ca: "/tls/server-ca.crt", cert: "/tls/server-client.crt" },
  });
});

test("the settings in use count, and not those that an earlier restore kept", async () => {
  const { layout, machine, write } = on(shellNode("k3s.service"));
  write({
    "data/server/db/.fd-ab-1-kept/member/member/wal": "",
    "data/server/db/.fd-ab-1-kept/member/config": CONFIG,
    "data/server/db/etcd/member/wal": "",
    "data/server/db/etcd/config": CONFIG.replaceAll("10.9.0.1", "10.9.0.2"),
  });
  const found = await layout.etcd.find(machine, signal);
  expect(found && buildMember(machine, found, layout).peerUrl).toBe("https://10.9.0.2:2380");
});

test("a kill hits the main process alone, after the service is held", async () => {
  const { etcd, scan, read } = server();
  await etcd.stop("kill", { scan }, signal);
  expect(read("log")).toBe("kill KILL 100\nsystemctl stop k3s.service\n");
  expect(await scan()).toMatchObject({ processes: [], held: ["etcd"], manifests: [] });
});

test("only an agent's kubelet may be stopped alone", async () => {
  const mayStop = async ({ layout, machine }: ReturnType<typeof on>) =>
    (await findNeeds(layout.keeper(machine, "kubelet").faultNeeds ?? [], signal)).map(
      ({ ok }) => ok,
    );
  expect([
    await mayStop(server()),
    await mayStop(on(shellNode("k3s-agent.service", false))),
  ]).toEqual([[false], [true]]);
});

test("a reset adds to the unit's own command, and leaves the server held", async () => {
  const { layout, machine, etcd, scan, read, root } = server();
  const restore = () => layout.etcd.reset?.restore(machine, "/snapshot.db", 1000, signal);
  await expect(restore()).rejects.toThrow("is not held down");
  await etcd.stop("kill", { scan }, signal);
  await restore();
  expect(read("started-with").replaceAll(/[ \t]+/g, " ")).toBe(
    `[Service]\nType=oneshot\nRestart=no\nExecStart=\nExecStart=/usr/local/bin/k3s server '--node-label' 'rack=a b' --cluster-reset --cluster-reset-restore-path=/snapshot.db --etcd-s3=false --server=\n`,
  );
  expect(readdirSync(join(root, HELD, "..")).toSorted()).toEqual([
    "firedrill-held.conf",
    "firedrill-with",
  ]);
});

test("a reset that exits with 1 is judged by its log", async () => {
  const { layout, machine, write } = server();
  const restore = () => layout.etcd.reset?.restore(machine, "/snapshot.db", 1000, signal);
  write({
    [HELD]: "",
    result: "exit-code",
    journal: 'time="…" level=fatal msg="Managed etcd cluster membership has been reset, restart"\n',
  });
  await expect(restore()).resolves.toBeUndefined();
  write({
    journal:
      'time="…" level=fatal msg="bootstrap data already found and encrypted with different token"\n',
  });
  await expect(restore()).rejects.toMatchObject({
    code: "NOT_ACCOMPLISHED",
    message: expect.stringContaining("different token"),
  });
});

test("a joined server gets its original settings back without a restart", async () => {
  const { layout, machine, write, read, root } = server();
  write({ [HELD]: "" });
  await layout.etcd.reset?.join(machine, fakeNode("node-2", { address: "fd00::2" }), signal);
  expect(read("started-with")).toContain(
    `--server=https://[fd00::2]:6443 --token-file=${root}/data/server/token\n`,
  );
  await layout.etcd.reset?.joined(machine, signal);
  expect([existsSync(join(root, HELD, "..")), read("log")]).toEqual([
    false,
    "systemctl start --no-block k3s.service\n",
  ]);
});

test("certificates, credentials and token are restored, and only the drill's backups are removed", async () => {
  const { layout, machine, write, read, root } = server();
  const files = (text: string) => ({
    "data/server/tls/a.crt": text,
    "data/server/cred/passwd": text,
    "data/server/token": text,
  });
  const later = Math.ceil(Date.now() / 1000) + 60;
  const copy = { node: "node-1", tag: "fd-ab-1" };
  const { onScript } = machine;
  machine.onScript = (text, args) =>
    onScript(
      text,
      args.map((arg) => (arg.startsWith("/var/lib/firedrill") ? root + arg : arg)),
    );
  write({ ...files("old"), "data/server/tls-1700000000/a.crt": "" });
  await layout.certificates.copyAside.perform({ op: "pki.copyAside", ...copy }, machine, signal);
  write({
    ...files("new"),
    [`data/server/tls-${later}/a.crt`]: "",
    [`data/server/db/etcd-old-${later}/name`]: "",
    [`data/server/db/etcd-old-${later + 1}/member/wal`]: "",
  });
  await layout.certificates.bringBack.perform({ op: "pki.bringBack", ...copy }, machine, signal);
  expect(Object.keys(files("")).map(read)).toEqual(["old", "old", "old"]);
  expect(readdirSync(join(root, "data/server")).toSorted()).toEqual([
    "cred",
    "db",
    "tls",
    "tls-1700000000",
    "token",
  ]);
  expect(readdirSync(join(root, "data/server/db")).toSorted()).toEqual([
    "etcd",
    `etcd-old-${later + 1}`,
  ]);
});

test("isolating an agent from the servers also blocks its join address", async () => {
  const { layout, machine, write } = on(shellNode("k3s-agent.service", false));
  write({
    "data/agent/etc/k3s-agent-load-balancer.json":
      '{\n  "ServerURL": "https://192.0.2.9:6443",\n  "ServerAddresses": []\n}',
  });
  expect(await frontAddresses(machine, layout, signal)).toEqual(["192.0.2.9"]);
});

const RESET_FLAG = "data/server/db/reset-flag";
const SETTINGS = "etc/rancher/k3s/config.yaml";

test.each<[string, Record<string, string>, number]>([
  ["a running server", {}, 6444],
  ["a stopped server", { active: "" }, 6443],
  ["a server that has just been reset", { [RESET_FLAG]: "" }, 6443],
  [
    "a stopped server with a setting",
    { active: "", [SETTINGS]: 'https-listen-port: "7443"' },
    7443,
  ],
  [
    "a stopped server with a later setting",
    {
      active: "",
      [SETTINGS]: "https-listen-port: 7443\n",
      [`${SETTINGS}.d/port.yaml`]: "https-listen-port: 8443 # not 9443\n",
    },
    8443,
  ],
])("k3s.yaml says 6444, and the API's port on %s is found", async (_name, files, apiPort) => {
  const node = shellNode("k3s.service");
  node.write({
    "etc/rancher/k3s/k3s.yaml": "    server: https://127.0.0.1:6444\n",
    "data/server/db/.fd-a-1/member/member/wal": "",
    ...files,
  });
  expect(await readApiServerSettings(node.machine, on(node).layout, signal)).toMatchObject({
    apiPort,
    etcdServers: ["https://127.0.0.1:2379"],
  });
});

test("a server is not stopped if a shared key is newer than its last start", async () => {
  const node = server();
  const age = (name: string, seconds: number) =>
    utimesSync(join(node.root, "data/server", name), seconds, seconds);
  const files = { token: 200, "cred/passwd": 100, "tls/etcd/peer-ca.key": 200, "tls/own.crt": 300 };
  for (const [name, seconds] of Object.entries(files)) {
    node.write({ [`data/server/${name}`]: "" });
    age(name, seconds);
  }
  const check = () => findNeeds(node.etcd.restartNeeds ?? [], signal);
  expect(await check()).toMatchObject([{ ok: true }]);
  age("cred/passwd", 300);
  age("tls/etcd/peer-ca.key", 300);
  expect(await check()).toMatchObject([
    {
      ok: false,
      found: expect.stringMatching(/modification time of \S+passwd and \S+peer-ca.key/),
      cure: expect.stringContaining("touch -c -r"),
    },
  ]);
});

test("a start says if systemd would not have restarted the server", async () => {
  const node = server();
  expect(await node.etcd.start(node, signal)).not.toHaveProperty("unitWithoutRestart");
  node.write({ restart: "no" });
  expect(await node.etcd.start(node, signal)).toMatchObject({
    node: node.machine.name,
    unitWithoutRestart: "k3s.service",
  });
});
