import { type ChildProcessWithoutNullStreams, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { rmSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { needsPrograms } from "../../../../../test/support/needs.ts";
import { scratchFolder } from "../../../../../test/support/scratch-folder.ts";
import { messageText } from "../../../../text/say.ts";
import { needsStartFiles } from "./needs-files.ts";

/** Starts a process with these flags, and returns a function that checks its files. */
async function start(flags: readonly string[]) {
  return await watch(spawn("sh", ["-c", "echo >&2; read -r line", "sh", ...flags]));
}

/** `unit` is the body of a shell function that stands for `systemctl`. */
async function watch(child: ChildProcessWithoutNullStreams, unit = "") {
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await once(child, "exit");
  });
  await once(child.stderr, "data");
  const script = async (text: string, args: string[]) => ({
    ...(await promisify(execFile)("sh", [
      "-c",
      `systemctl() { ${unit}\n:; }${text}`,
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
    } as never,
    { scan: async () => ({ processes: [{ role: "apiserver", pid: child.pid }] }) as never },
  );
  const { find } = "find" in check ? check : expect.unreachable();
  return async () => {
    const { ok, found } = await find(new AbortController().signal);
    return [ok, messageText(found)];
  };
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
  expect(await check()).toEqual([ok, ok ? "found" : expect.stringContaining(`${file} changed`)]);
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
    expect(await check()).toEqual([false, expect.stringContaining(`${file} changed`)]);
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
  expect(await check()).toEqual([true, "found"]);
  edit(file);
  expect(await check()).toEqual([false, expect.stringContaining(`${file} changed`)]);
  rmSync(file);
  expect(await check()).toEqual([false, expect.stringContaining(`missing ${file}`)]);
});
