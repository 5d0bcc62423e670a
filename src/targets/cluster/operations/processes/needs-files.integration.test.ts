import { type ChildProcessWithoutNullStreams, execFile, execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { needsPrograms } from "../../../../../test/support/needs.ts";
import { scratchFolder } from "../../../../../test/support/scratch-folder.ts";
import { messageText } from "../../../../text/say.ts";
import { sha256 } from "../../../../util/digest.ts";
import { needsStartFiles } from "./needs-files.ts";

/** Starts a process with these flags, and returns a function that checks its files. */
async function start(flags: readonly string[], env = {}, more: More = {}) {
  const args = ["-c", "echo >&2; read -r line", "sh", ...flags];
  return await watch(spawn("sh", args, { env: { ...process.env, ...env } }), "", more);
}

interface More {
  readonly hashedManifest?: string;
  readonly edit?: (script: string) => string;
}

/** `unit` is the body of a shell function that stands for `systemctl`. */
async function watch(child: ChildProcessWithoutNullStreams, unit = "", more: More = {}) {
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await once(child, "exit");
  });
  await once(child.stderr, "data");
  const script = async (text: string, args: string[]) => ({
    ...(await promisify(execFile)("sh", [
      "-c",
      `systemctl() { ${unit}\n:; }${more.edit?.(text) ?? text}`,
      "sh",
      ...args,
    ])),
    exitCode: 0,
  });
  const check = needsStartFiles(
    {
      role: "apiserver",
      machine: { name: "cp-1", access: { script } },
      logUnit: "etcd.service",
      hashedManifest: more.hashedManifest,
    } as never,
    { scan: async () => ({ processes: [{ role: "apiserver", pid: child.pid }] }) as never },
  );
  const { find } = "find" in check ? check : expect.unreachable();
  const ask = () => find(new AbortController().signal);
  const summarize = async () => {
    const { ok, found } = await ask();
    return [ok, messageText(found)];
  };
  return Object.assign(summarize, { advice: async () => messageText((await ask()).advice ?? "") });
}

function edit(file: string): void {
  const later = new Date(Date.now() + 60_000);
  utimesSync(file, later, later);
}

// The scripts read /proc.
const onLinux = test.runIf(process.platform === "linux");

onLinux("a process needs its input files, and not its logs", async () => {
  const dir = scratchFolder();
  const [key, cert] = [join(dir, "sa.pub"), join(dir, "peer.crt")];
  for (const file of [key, cert]) writeFileSync(file, "");
  const check = await start([
    `--service_account_key_file=${key}`,
    `--log-file=${dir}/a`,
    `--audit-log-path=${dir}/b`,
    "--tls-cert-file",
    cert,
  ]);
  expect(await check()).toEqual([true, "found"]);
  for (const file of [key, cert]) rmSync(file);
  expect(await check()).toEqual([false, `missing ${cert} and ${key}`]);
});

onLinux.each([
  ["--audit-policy-file", [], false],
  ["--encryption-provider-config", [], false],
  ["--encryption-provider-config", ["--encryption-provider-config-automatic-reload=true"], true],
  ["--tls-cert-file", [], true],
  ["--kubeconfig", [], true],
])("a process whose %s changed after its start, with %j, may stop: %s", async (flag, more, ok) => {
  const file = join(scratchFolder(), "settings");
  writeFileSync(file, "");
  const check = await start([`${flag}=${file}`, ...more]);
  expect(await check()).toEqual([true, "found"]);
  edit(file);
  expect(await check()).toEqual([
    ok,
    ok ? "found" : expect.stringContaining(`modification time of ${file}`),
  ]);
});

onLinux.each(["", ":api.example.test,*.example.test"])(
  "--tls-sni-cert-key CERT,KEY%s names two files",
  async (names) => {
    const dir = scratchFolder();
    const [cert, key] = [join(dir, "a.crt"), join(dir, "a.key")];
    for (const file of [cert, key]) writeFileSync(file, "");
    const check = await start(["--tls-sni-cert-key", `${cert},${key}${names}`]);
    expect(await check()).toEqual([true, "found"]);
    rmSync(key);
    expect(await check()).toEqual([false, `missing ${key}`]);
  },
);

onLinux("the advice for a touched file gets past the guard without a restart", async () => {
  const file = join(scratchFolder(), "audit policy");
  writeFileSync(file, "");
  const check = await start([`--audit-policy-file=${file}`]);
  edit(file);
  execSync(/touch .*/.exec(await check.advice())?.[0] ?? "false");
  expect(await check()).toEqual([true, "found"]);
});

onLinux("a mounted file that was replaced is compared by content, whatever its time", async () => {
  const dir = scratchFolder();
  const [held, next] = [join(dir, "held"), join(dir, "next")];
  for (const file of [held, next]) writeFileSync(file, "a");
  // Stands for the mount, which only root can make.
  const mount = (script: string) => script.replace("fd_next_path() {", `$& echo ${next}; return;`);
  const check = await start([`--audit-policy-file=${held}`], {}, { edit: mount });
  edit(next);
  expect(await check()).toEqual([true, "found"]);
  writeFileSync(next, "b");
  utimesSync(next, 1, 1);
  expect(await check()).toEqual([false, expect.stringContaining(`content of ${held} changed`)]);
});

onLinux("RKE2 may rewrite the files of a pod with the content that it started with", async () => {
  const dir = scratchFolder();
  const [cert, file, hashedManifest] = [join(dir, "z.crt"), join(dir, "config"), join(dir, "pod")];
  const mounts = Object.entries({ dir0: dir, file0: cert, file1: file });
  writeFileSync(
    hashedManifest,
    mounts.map(([name, path]) => `    - mountPath: ${path}\n      name: ${name}\n`).join(""),
  );
  writeFileSync(cert, "a");
  writeFileSync(file, "b");
  const check = await start(
    [`--config-file=${file}`],
    { FILE_HASH: sha256("ab") },
    { hashedManifest },
  );
  edit(file);
  expect(await check()).toEqual([true, "found"]);
  writeFileSync(file, "c");
  edit(file);
  expect(await check()).toEqual([false, expect.stringContaining(file)]);
});

const ANY_PORT = "http://127.0.0.1:0";

function startEtcd(cwd: string, flags: readonly string[], env: object, unit = "") {
  return watch(spawn("etcd", flags, { cwd, env: { PATH: process.env["PATH"], ...env } }), unit);
}

onLinux.each([
  [["--config-file=e.yml"], {}],
  [["--config-file", "e.yml"], {}],
  [[], { ETCD_CONFIG_FILE: "e.yml" }],
])(
  "a real etcd with %j and %j needs its config file",
  needsPrograms("etcd"),
  async (flags, env) => {
    const dir = scratchFolder();
    const file = join(dir, "e.yml");
    writeFileSync(
      file,
      `listen-client-urls: ${ANY_PORT}\nadvertise-client-urls: ${ANY_PORT}\nlisten-peer-urls: ${ANY_PORT}\n`,
    );
    // etcd ignores this flag.
    const check = await startEtcd(dir, [...flags, `--cert-file=${dir}/none`], env);
    expect(await check()).toEqual([true, "found"]);
    edit(file);
    expect(await check()).toEqual([false, expect.stringContaining(`modification time of ${file}`)]);
    rmSync(file);
    expect(await check()).toEqual([false, `missing ${file}`]);
  },
);

onLinux("a real etcd needs its unit's environment file", needsPrograms("etcd"), async () => {
  const dir = scratchFolder();
  const [file, ours] = [join(dir, "etcd.env"), join(dir, "firedrill-edited.env")];
  const env = {
    ETCD_LISTEN_CLIENT_URLS: ANY_PORT,
    ETCD_ADVERTISE_CLIENT_URLS: ANY_PORT,
    ETCD_LISTEN_PEER_URLS: ANY_PORT,
  };
  writeFileSync(
    file,
    Object.entries(env)
      .map((each) => `${each.join("=")}\n`)
      .join(""),
  );
  writeFileSync(ours, "");
  const unit = `[ "$3" != EnvironmentFiles ] || printf '%s (ignore_errors=yes)\\n' ${file} ${ours} ${dir}/never`;
  const check = await startEtcd(dir, [], env, unit);
  edit(ours);
  appendFileSync(file, "# Managed by Ansible.\n");
  edit(file);
  expect(await check()).toEqual([true, "found"]);
  const same = readFileSync(file, "utf8");
  for (const text of [`${same}ETCD_NAME=b\n`, `${same}GOGC=1\n`, same.replace(":0", ":1")]) {
    writeFileSync(file, text);
    edit(file);
    expect(await check(), text).toEqual([false, expect.stringContaining(`time of ${file}`)]);
  }
  rmSync(file);
  expect(await check()).toEqual([false, expect.stringContaining(`missing ${file}`)]);
});
