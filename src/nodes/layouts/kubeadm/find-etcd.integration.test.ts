import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { fakeNode } from "../../../../test/support/fake-node.ts";
import { buildMember } from "../../../targets/cluster/places.ts";
import { chooseEtcd, FIND_ETCD, parseEtcds } from "./find-etcd.ts";
import { kubeadm } from "./index.ts";
import { LIST_PROCESSES } from "./shell.ts";

const machine = fakeNode("store-1", { isNode: false, controlPlane: false, address: "10.0.0.1" });
const member = (text: string) => {
  const found = chooseEtcd(parseEtcds(text));
  return found === null ? null : buildMember(machine, found, kubeadm);
};

test("finds a custom-named service", () => {
  const text = `== process etcd.service /usr/local/bin/etcd
a name=etcd1
a data-dir=/srv/etcd/
a advertise-client-urls=https://127.0.0.1:2379,https://10.0.0.7:2379
a initial-advertise-peer-urls=https://10.0.0.7:2380
`;
  expect(member(text)).toMatchObject({
    name: "etcd1",
    service: { kind: "unit", unit: "etcd.service", program: "/usr/local/bin/etcd" },
    dataDir: "/srv/etcd",
    clientUrl: "https://10.0.0.7:2379",
    peerUrl: "https://10.0.0.7:2380",
  });
});

test("a running process wins over files, and disabled units and events stores are ignored", () => {
  const idle = "== unit etcd.service /usr/bin/etcd disabled\na name=package\n";
  const events =
    "== process etcd-events.service /usr/bin/etcd\na name=etcd1-events\na data-dir=/var/lib/etcd-events\n";
  const manifest =
    "== manifest\na  command:\na name=cp-1\na data-dir=/var/lib/etcd\na  name: etcd-data\n";
  expect(member(`${idle}${events}`)).toBeNull();
  expect(member(`${manifest}${idle}`)).toMatchObject({
    name: "cp-1",
    service: { kind: "static-pod", manifest: "etcd.yaml" },
  });
  expect(member(`${manifest}== process pod /x\na name=running\n`)).toMatchObject({
    name: "running",
  });
  expect(member(idle.replace("disabled", "held"))).toMatchObject({
    name: "package",
    peerUrl: "https://10.0.0.1:2380",
  });
});

test("the script runs in a POSIX shell", () => {
  expect(execFileSync("sh", { input: FIND_ETCD, encoding: "utf8" })).toMatch(/^(== |[ae] |$)/);
});

/** Runs a script against a fake machine made of these files. */
function runInFiles(script: string, files: Readonly<Record<string, string>>) {
  const root = mkdtempSync(join(tmpdir(), "fd-find-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries({
    "proc/1/ns/net": "",
    "bin/systemctl": "#!/bin/sh",
    ...files,
  })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  }
  symlinkSync("/srv", join(root, "proc/1/cwd"));
  const input = script.replace(/(?<=[ "])\/(proc|etc|usr|lib|var)\//g, `${root}/$1/`);
  return execFileSync("sh", {
    input,
    encoding: "utf8",
    env: { PATH: `${root}/bin:${process.env["PATH"]}` },
  });
}

const findInFiles = (files: Record<string, string>) => member(runInFiles(FIND_ETCD, files));

const running = (args: string, group = "etcd.service") => ({
  "proc/1/comm": "etcd\n",
  "proc/1/cgroup": `0::/system.slice/${group}\n`,
  "proc/1/environ": "",
  "proc/1/cmdline": `etcd ${args} `.replaceAll(" ", "\0"),
});

test("parses space-separated flags and applies etcd's default data folder", () => {
  const args = "--client-cert-auth --name infra0 -advertise-client-urls http://127.0.0.1:4001";
  expect(findInFiles(running(args))).toMatchObject({
    name: "infra0",
    dataDir: "/srv/infra0.etcd",
    clientUrl: "http://10.0.0.1:4001",
  });
  expect(findInFiles(running(`${args} --data-dir /data`))?.dataDir).toBe("/data");
});

test("a config file overrides all other settings", () => {
  const files = {
    ...running("--data-dir=/unused --config-file e.yml"),
    "proc/1/root/srv/e.yml": "name: 'infra1' # ours\n",
  };
  expect(findInFiles(files)).toMatchObject({ name: "infra1", dataDir: "/srv/infra1.etcd" });
});

test.each([
  ["a flag", running("--unsafe-no-fsync --name=a")],
  ["the environment", { ...running("--name=a"), "proc/1/environ": "ETCD_UNSAFE_NO_FSYNC=true\0" }],
  ["a config file", { ...running("--config-file /e"), "proc/1/root/e": "unsafe-no-fsync: true\n" }],
])("finds that %s turns fsync off", (_where, files) => {
  const found = chooseEtcd(parseEtcds(runInFiles(FIND_ETCD, files)));
  expect(found?.settings.get("unsafe-no-fsync")).toBe("true");
});

test("only the kubelet's containers are static pods", () => {
  expect(findInFiles(running("--name=a", "docker-1f.scope"))?.service).toBeNull();
  expect(
    findInFiles(running("--name=a", "containerd.service\n1:cpu:/kubepods/1f"))?.service?.kind,
  ).toBe("static-pod");
});

test("finds a stopped unit with a bare etcd command that uses variables", () => {
  const systemctl = `#!/bin/sh
case "$1 $3" in
is-enabled*) echo enabled ;;
*ExecStart) echo '{ path=etcd ; argv[]=etcd --name \${NAME} $MORE ; ignore_errors=no }' ;;
*Environment) echo NAME=infra2 MORE=--data-dir=/data ;;
esac`;
  const found = findInFiles({
    "bin/systemctl": systemctl,
    "etc/systemd/system/store.service": "ExecStart=etcd --name\n",
  });
  expect(found).toMatchObject({
    name: "infra2",
    dataDir: "/data",
    service: { unit: "store.service" },
  });
});

const MANIFEST = "etc/kubernetes/manifests/etcd.yaml";
const manifest = (dataDir: string, volume = "hostPath: { path: /restored/ }") => `metadata:
  name: etcd
spec:
  containers:
  - command:
    - etcd
    - --data-dir=${dataDir} # restored
    - --force-new-cluster
    volumeMounts:
    - { name: data, mountPath: /data }
  volumes: [{ name: data, ${volume} }]`;

test.each([
  [manifest("/data"), { dataDir: "/restored", isEphemeral: false }],
  [manifest("/data/new"), { dataDir: "/restored/new", isEphemeral: false }],
  [manifest("/data-new"), { isEphemeral: true }],
  [manifest("/data", "emptyDir: {}"), { isEphemeral: true }],
  [manifest("/data", "{"), { dataDir: "/data", isEphemeral: false }],
])("a pod's data folder is followed to the machine (%#)", (text, expected) => {
  expect(findInFiles({ [MANIFEST]: text })).toMatchObject(expected);
});

test("finds a copy beside the manifest, and a flag without a value", () => {
  const files = { [MANIFEST]: manifest("/data"), [`${MANIFEST}.bak`]: manifest("/old") };
  const found = chooseEtcd(parseEtcds(runInFiles(FIND_ETCD, files)));
  expect(found?.otherManifests).toEqual([expect.stringMatching(/etcd\.yaml\.bak$/)]);
  expect(found?.settings.get("force-new-cluster")).toBe("true");
});

test.each([
  ["/data/new", true],
  ["/data", false],
])(
  "after the manifest has changed, the scan tells whether the etcd in %s is the member",
  (folder, expected) => {
    const script = `fd_data=/old; fd_stat() { start=7 state=S; }\n${LIST_PROCESSES}`;
    const files = {
      ...running(`--data-dir=${folder} --name=a`),
      [MANIFEST]: manifest("/data/new"),
    };
    expect(runInFiles(script, files).includes("p etcd")).toBe(expected);
  },
);
