// Runs the node's script on real files, and judges what it prints.
import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { checkReady, readyCluster } from "../../../../test/support/ready-cluster.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { k3s } from "../../../nodes/layouts/k3s/index.ts";
import { readMachineSettings } from "../../../targets/cluster/inspect/settings.ts";

/** A machine's files. `args` holds the processes' arguments, with "~" for its folder. */
type Files = Readonly<Record<string, string>>;

const SECRET = "U0VDUkVUU0VDUkVUU0VDUkVU";

function makeKey() {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  return {
    key: privateKey.export({ type: "sec1", format: "pem" }),
    pkcs8: privateKey.export({ type: "pkcs8", format: "pem" }),
    pub: publicKey.export({ type: "spki", format: "pem" }),
  };
}
const [OLD, NEW] = [makeKey(), makeKey()];

function makeFolder(files: Files): string {
  const root = mkdtempSync(join(tmpdir(), "fd-planes-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text.replaceAll("~", root), { mode: 0o700 });
    // Files are older than the processes, unless they say otherwise.
    const writtenAt = text.includes("# just written") ? new Date(Date.now() + 60_000) : new Date(0);
    utimesSync(join(root, path), writtenAt, writtenAt);
  }
  return root;
}

/** cp-1 and cp-2 have `usual`, and cp-3 has `third` on top. */
async function compare(usual: Files, third: Files) {
  const cluster = readyCluster();
  let printed = "";
  cluster.settings = (node, wanted, salt, signal) => {
    const root = makeFolder({ args: "", ...usual, ...(node === "cp-3" && third) });
    const script = async (text: string, args: readonly string[]) => {
      const env = { PATH: `${root}/bin:${process.env["PATH"]}` };
      const input = text
        .replaceAll("/etc/rancher/", `${root}/`)
        .replaceAll("/proc/$pid/mountinfo", `${root}/mountinfo`)
        .replaceAll("${1#host:}", "${1#host:}.new");
      const stdout = execFileSync("sh", ["-s", ...args], { input, env, encoding: "utf8" });
      printed += stdout + (stdout.match(/\S{80,}/g) ?? []).map((each) => atob(each)).join();
      return { exitCode: 0, stdout, stderr: "" };
    };
    const { shell, paths } = k3s(root);
    const layout = { paths, shell: { ...shell, arguments: `cat ${root}/args` } };
    const processes = [
      { role: "apiserver", pid: process.pid },
      { role: "controller-manager", pid: process.pid },
      { role: "etcd", pid: process.pid },
      { role: "scheduler", pid: process.pid },
    ] as const;
    const machine = { name: node, access: { script } } as unknown as NodeMachine;
    return readMachineSettings(machine, layout, { wanted, salt, processes }, signal);
  };
  const report = await checkReady(cluster);
  for (const secret of [SECRET, "hunter", OLD.key.split("\n")[1] ?? ""])
    expect(printed).not.toContain(secret);
  expect(JSON.stringify(report)).not.toMatch(/[0-9a-f]{32}/);
  return {
    found: report.findings.map(({ severity, id }) => `${severity} ${id.replace(/^[^/]*\//, "")}`),
    evidence: report.findings.flatMap(({ evidence }) => evidence),
    unchecked: report.notChecked
      .filter(({ rule }) => rule === "control-plane-keys")
      .map(({ why }) => why),
  };
}

const args = (role: string, text: string) => ({
  args: `== args ${role}\nprogram\n${text.replaceAll(" ", "\n")}\n`,
});
const api = (text: string) => args("apiserver", text);

test.each([
  ["--authorization-mode=Node,RBAC", "--authorization-mode RBAC,Node", []],
  ["--authorization-mode=Node,RBAC", "", ["high apiserver/authorization-mode"]],
  ["", "--service-node-port-range=30000-32767 --etcd-prefix=registry/ --anonymous-auth", []],
  ["", "--etcd-prefix=/other", ["high apiserver/etcd-prefix"]],
  ["--feature-gates=A=true,B=false", "--feature-gates=B=False --feature-gates=A=1", []],
  ["--feature-gates=A=true", "--feature-gates=A=false", ["medium apiserver/feature-gates"]],
  ["", "--enable-admission-plugins=PodSecurity --advertise-address=10.0.0.3", []],
  ["--enable-admission-plugins=NodeRestriction", "", ["medium apiserver/enable-admission-plugins"]],
  [
    "--service-account-issuer=a --service-account-issuer=b",
    "--service-account-issuer=b --service-account-issuer=a",
    [],
  ],
  [
    "--service-account-issuer=a",
    "--service-account-issuer=b --service-account-issuer=a",
    ["high apiserver/service-account-issuer"],
  ],
  ["--service-account-issuer=a", "--service-account-issuer=a --api-audiences=a", []],
  ["--api-audiences=a", "--api-audiences=b", ["high apiserver/api-audiences"]],
  [
    "--etcd-servers=https://u:hunter@127.0.0.1:2379",
    "--etcd-servers=https://address-of-cp-3:2379",
    [],
  ],
  ["", "--etcd-servers=https://address-of-cp-1:2379,https://address-of-cp-2:2379", []],
  ["", "--etcd-servers=https://address-of-cp-1:2379", ["high apiserver/cp-3"]],
])("API servers with %j and with %j", async (usual, third, found) => {
  expect((await compare(api(usual), api(third))).found).toEqual(found);
});

test("etcd's settings are compared, unless its config file can't be read", async () => {
  const usual = args("etcd", "--initial-cluster=a --election-timeout 5000");
  expect(await compare(usual, args("etcd", "--name=a"))).toMatchObject({
    found: ["medium etcd/election-timeout"],
    evidence: ["cp-1 and cp-2: 5000", "cp-3: 1000"],
  });
  expect((await compare(usual, args("etcd", "--config-file=~/gone"))).found).toEqual([]);
});

test("a file's comments, order and paths don't count, but its values do", async () => {
  const usual = { ...api("--audit-policy-file=~/a"), a: "level: None\npath: /a/b.yaml\n" };
  const moved = { ...api("--audit-policy-file=~/b"), b: "# x\npath: /c.yaml\nlevel: 'None'\n" };
  expect((await compare(usual, moved)).found).toEqual([]);
  expect((await compare(usual, { a: "level: Request\npath: /a/b.yaml\n" })).found).toEqual([
    "medium apiserver/audit-policy-file",
  ]);
});

test("a scheduler's kubeconfig is followed through its config file", async () => {
  const scheduler = (host: string) => ({
    ...args("scheduler", "--config=~/config --kubeconfig=~/missing"),
    config: "clientConnection:\n  kubeconfig: ~/s.conf\n",
    "s.conf": `    server: https://${host}:6443\n    token: hunter\n`,
  });
  expect((await compare(scheduler("address-of-cp-1"), {})).found).toEqual([
    "high scheduler/cp-2",
    "high scheduler/cp-3",
  ]);
});

test("a kubeconfig that was replaced under its pod counts too", async () => {
  const usual = { ...args("scheduler", "--kubeconfig=~/s"), s: "server: https://127.0.0.1:6443" };
  const third = { mountinfo: "9 8 0:1 ~/s//deleted ~/s ro", "s.new": "server: https://cp-1:6443" };
  expect((await compare(usual, third)).found).toEqual(["high scheduler/cp-3"]);
});

const SIGNING = api("--service-account-key-file=~/pub --service-account-signing-key-file=~/key");
const REJECTED = ["high apiserver/service-account-signing-key-file"];

test.each([
  ["the same key in another format", OLD.pub, { key: OLD.pkcs8, pub: OLD.key }, []],
  ["a new key that is only accepted", OLD.pub, { pub: NEW.pub + OLD.pub }, []],
  ["a new signer that all accept", OLD.pub + NEW.pub, { key: NEW.key }, []],
  [
    "a new signer that only its server accepts",
    OLD.pub,
    { key: NEW.key, pub: NEW.pub + OLD.pub },
    REJECTED,
  ],
  ["a server that accepts only another key", OLD.pub, { pub: NEW.pub }, REJECTED],
])("service account keys: %s", async (_name, pub, third, found) => {
  expect(await compare({ ...SIGNING, key: OLD.key, pub }, third)).toMatchObject({
    found,
    unchecked: [],
  });
});

test.each([
  ["a missing file", api("--service-account-key-file=~/gone"), /could not read the files/],
  ["a stopped server", { args: "" }, /could not read the settings of kube-apiserver on cp-3/],
  ["other keys without openssl", { key: NEW.key, "bin/openssl": "exit 127" }, /needs openssl/],
])("%s is not checked", async (_name, third, why) => {
  const usual = { ...SIGNING, key: OLD.key, pub: OLD.pub };
  const { unchecked } = await compare(usual, third);
  expect(unchecked.join()).toMatch(why);
});

test("CAs are compared by their keys", async () => {
  const issue = ({ key }: typeof OLD): string => {
    const root = makeFolder({ key });
    execFileSync("openssl", "req -x509 -subj /CN=ca -key key -out crt".split(" "), { cwd: root });
    return readFileSync(join(root, "crt"), "utf8");
  };
  const usual = { ...api("--requestheader-client-ca-file=~/ca"), ca: issue(OLD) };
  const found = async (ca: string) => (await compare(usual, { ca })).found.join();
  expect(await found(issue(OLD))).toBe("");
  expect(await found(issue(NEW) + usual.ca)).toBe("low apiserver/requestheader-client-ca-file");
  expect(await found(issue(NEW))).toBe("high apiserver/requestheader-client-ca-file");
});

const aes = (name: string, secret = SECRET) =>
  `aescbc: { keys: [{ name: ${name}, secret: "${secret}" }] }`;
const encrypt = (resource: string, ...providers: readonly string[]) => ({
  ...api("--encryption-provider-config=~/enc"),
  enc: `# ${SECRET}\nresources:\n- resources: ["${resource}"]\n  providers:\n${providers.map((each) => `  - ${each}\n`).join("")}`,
});
const PLAIN = "identity: {}";
const AS_JSON = JSON.stringify({
  resources: [
    { resources: ["secrets"], providers: [{ aescbc: { keys: [{ name: "a", secret: SECRET }] } }] },
  ],
});

test.each([
  ["the same as JSON", encrypt("secrets", aes("a")), { enc: AS_JSON }, true],
  [
    "a rotation",
    encrypt("secrets", aes("a"), aes("b")),
    encrypt("secrets", aes("b"), aes("a")),
    true,
  ],
  ["a first step to encryption", api(""), encrypt("secrets", PLAIN, aes("a")), true],
  ["a wildcard", encrypt("secrets", aes("a"), PLAIN), encrypt("*.", PLAIN, aes("a")), true],
  [
    "a rotation that began too early",
    encrypt("secrets", aes("a")),
    encrypt("secrets", aes("b"), aes("a")),
    false,
  ],
  ["another secret", encrypt("secrets", aes("a")), encrypt("secrets", aes("a", "b3RoZXI=")), false],
  [
    "another resource",
    encrypt("secrets", aes("a"), PLAIN),
    encrypt("pods", aes("a"), PLAIN),
    false,
  ],
  ["a server without it", encrypt("secrets", aes("a"), PLAIN), api(""), false],
])("encryption: %s", async (_name, usual, third, isFine) => {
  expect(await compare(usual, third)).toMatchObject({
    found: isFine ? [] : ["high apiserver/encryption-provider-config"],
    unchecked: [],
  });
});

test.each([
  ["", [expect.stringMatching(/on cp-3 has a modification time after/)]],
  ["--encryption-provider-config-automatic-reload\n", []],
])("an encryption file that is newer than its server, with %j", async (flag, unchecked) => {
  const usual = encrypt("secrets", aes("a"));
  const third = { args: usual.args + flag, enc: `${usual.enc}# just written\n` };
  expect(await compare(usual, third)).toMatchObject({ found: [], unchecked });
});

const K3S = {
  "bin/systemctl": `case $3 in ExecStart) echo "{ path=k3s ; argv[]=k3s server $(cat ~/flags) ; }" ;; EnvironmentFiles) echo "~/env (ignore_errors=yes)" ;; esac`,
  flags: "",
  env: "",
  "server/token": "K10abc::server:hunter2\n",
  "k3s/config.yaml": "token: hunter2\ncluster-init: true\ndisable:\n  - traefik\n  - servicelb\n",
};

test.each([
  [{ "k3s/config.yaml": "server: https://cp-1:6443\ndisable: [servicelb]\n" }, []],
  [{ "k3s/config.yaml": "", flags: "--disable servicelb --flannel-backend=vxlan -t hunter2" }, []],
  [
    { "k3s/config.yaml": "disable: servicelb\n", env: "K3S_TOKEN='hunter3'" },
    ["high server/token"],
  ],
  [{ "k3s/config.yaml.d/a.yaml": "token-file: ~/t\n", t: "hunter3" }, ["high server/token"]],
  [{ "k3s/config.yaml.d/a.yaml": '{\n "cluster-domain": "b",\n}' }, ["high server/cluster-domain"]],
  [{ flags: "--cluster-dns=10.43.0.10" }, []],
  [{ flags: "--cluster-dns=10.44.0.10" }, ["high server/cluster-dns"]],
  [{ "k3s/config.yaml": "" }, ["high server/disable"]],
])("k3s with %j", async (third, found) => {
  expect((await compare(K3S, third)).found).toEqual(found);
});
