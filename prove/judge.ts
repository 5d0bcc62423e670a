// Inspects clusters independently of Firedrill, through etcdctl, kubectl, /proc, files and machine
// consoles.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { type Cli, pause, processesNaming } from "../test/e2e/support/cli.ts";
import { differences } from "../test/e2e/support/differences.ts";
import { QUICK } from "../test/e2e/support/kube-lab.ts";
import { changes, readState, type State } from "../test/ssh/support/console.ts";

/** Below the link delay that the matrix injects, and far above normal write latency. */
const SLOW_MS = 700;
/** An interrupted restore keeps the old data on purpose. */
const KEPT = /fd-[a-z0-9-]+-kept\b/;

/**
 * Differences from the initial state, after up to `withinMs` to settle. `serviceOnly` ignores files
 * and keys that only `recover` removes.
 */
export type Differs = (withinMs: number, serviceOnly?: boolean) => Promise<readonly string[]>;

export interface Judge {
  readonly dir: string;
  readonly etcdctl: (...args: readonly string[]) => Promise<string>;
  readonly saveSnapshot: (file: string) => Promise<string>;
  readonly differs: Differs;
}

interface Started {
  readonly members: readonly { readonly clientUrl: string }[];
  readonly tls: { readonly caFile: string; readonly certFile: string; readonly keyFile: string };
}

/** Starts the target `lab`, with an application's keys in it. */
export async function startJudged(cli: Cli, withKubernetes = false): Promise<Judge> {
  const kubeconfig = join(cli.dir, "kubeconfig");
  const more = withKubernetes
    ? ["--with", "kubernetes", "--kubeconfig", kubeconfig, ...QUICK]
    : ["--quota", "32MiB"];
  const up = await cli.run(["up", "--name", "lab", "--json", ...more]);
  if (up.code !== 0) throw new Error(up.stderr);
  const { members, tls } = JSON.parse(up.stdout) as Started;
  const [urls, dir] = [members.map(({ clientUrl }) => clientUrl), join(cli.home, "targets", "lab")];
  const etcdctlVia = async (endpoints: string, ...args: readonly string[]): Promise<string> => {
    const login = [
      `--cacert=${tls.caFile}`,
      `--cert=${tls.certFile}`,
      `--key=${tls.keyFile}`,
      `--endpoints=${endpoints}`,
    ];
    return (
      await promisify(execFile)("etcdctl", [...login, "--command-timeout=3s", ...args], {
        maxBuffer: 1 << 27,
      })
    ).stdout.trim();
  };
  const etcdctl: Judge["etcdctl"] = (...args) => etcdctlVia(urls.join(","), ...args);
  for (const key of ["one", "two"]) await etcdctl("put", `/app/${key}`, key);

  const service = async (isFirst = false): Promise<object> => {
    const listed = (await etcdctl("member", "list")).split("\n").map((line) => line.split(", "));
    const each: object[] = [];
    // A cut or slow link between two followers only shows once one of them leads.
    for (const [id = ""] of listed.slice(0, 2)) {
      await etcdctl("move-leader", id);
      const startedMs = performance.now();
      each.push(await Promise.all(urls.map((url) => etcdctlVia(url, "get", "/app/", "--prefix"))));
      if (!isFirst && performance.now() - startedMs > SLOW_MS)
        throw new Error("a member answers slowly");
    }
    await etcdctl("put", "/app/one", "one");
    return {
      members: listed.map(([, ...rest]) => rest.join(" ")).toSorted(),
      each,
      alarms: await etcdctl("alarm", "list"),
    };
  };
  const tidiness = async (): Promise<object> => ({
    // Kubernetes keeps creating its own keys and leases.
    keys: (
      await etcdctl(
        "get",
        withKubernetes ? "/firedrill" : "",
        "--prefix",
        "--keys-only",
        "--limit=9",
      )
    )
      .split(/\n+/)
      .join(" "),
    leases: withKubernetes ? "" : await etcdctl("lease", "list"),
    processes: processesNaming(dir).map(processText).toSorted().join(", "),
    files: ["members/m1", "members/m2", "members/m3", "snapshots", "scratch"].map((folder) =>
      readdirSync(join(dir, folder))
        .filter((name) => !KEPT.test(name))
        .join(" "),
    ),
    pki: Object.fromEntries(
      readdirSync(join(dir, "pki")).map((name) => [name, fileDigest(join(dir, "pki", name))]),
    ),
    marker: existsSync(join(cli.dir, "marker")),
  });
  const before = { service: await service(true), tidiness: await tidiness() };
  const objects = withKubernetes ? await judgeNodes({ name: "lab", kubeconfig, hosts: [] }) : null;
  const differs = pollUntilSettled(500, async (serviceOnly) => {
    const found = (await objects?.(0, serviceOnly)) ?? [];
    if (found.length > 0) return found;
    return differences(before, {
      service: await service(),
      tidiness: serviceOnly ? before.tidiness : await tidiness(),
    });
  });
  return {
    dir,
    etcdctl,
    saveSnapshot: (file) => etcdctlVia(urls[0] ?? "", "snapshot", "save", file),
    differs,
  };
}

/** Compares Kubernetes objects and everything that `readState` reads from the machines. */
export async function judgeNodes(machines: Parameters<typeof readState>[0]): Promise<Differs> {
  // A restore gives etcd a new id.
  const state = async (): Promise<State> =>
    new Set(
      [...(await readState(machines))].filter(
        (line) => !line.includes('"cluster_id"') && !KEPT.test(line),
      ),
    );
  const before = await state();
  // A judge that can't read the cluster would never find a change.
  if (
    ![...before].some((line) => line.startsWith("labels")) ||
    [...before].some((line) => line.startsWith("power off"))
  )
    throw new Error("kubectl or docker doesn't reach the cluster, so nothing can be compared");
  return pollUntilSettled(2000, async (serviceOnly) => {
    const found = changes(before, await state());
    if (serviceOnly || found.length > 0) return found;
    const names = [
      "--kubeconfig",
      machines.kubeconfig,
      "get",
      "namespaces,leases",
      "-A",
      "-o",
      "name",
    ];
    return (await promisify(execFile)("kubectl", names)).stdout.match(/^.*\/firedrill.*$/gm) ?? [];
  });
}

function pollUntilSettled(
  everyMs: number,
  check: (serviceOnly: boolean) => Promise<readonly string[]>,
): Differs {
  return async (withinMs, serviceOnly = false) => {
    for (const untilMs = performance.now() + withinMs; ; await pause(everyMs)) {
      const found = await check(serviceOnly).catch((error: Error) => [
        error.message.trim().split("\n").at(-1) ?? "",
      ]);
      if (found.length === 0 || performance.now() > untilMs) return found;
    }
  };
}

function processText(pid: number): string {
  const [program = "", ...args] = readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0");
  const isStopped = /^State:\s+T/m.test(readFileSync(`/proc/${pid}/status`, "utf8"));
  return `${program.replace(/.*\//, "")}${isStopped ? " stopped" : ""}${args.includes("--force-new-cluster") ? " forced" : ""}`;
}

function fileDigest(file: string): string {
  return createHash("sha256").update(readFileSync(file)).digest("hex");
}
