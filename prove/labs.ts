// The clusters that proofs run on, by `--on`, each with its judge.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { resourceStack } from "../src/util/resource-stack.ts";
import { type Cli, processesNaming, tempCli } from "../test/e2e/support/cli.ts";
import { DockerProxy, daemonSocket } from "../test/kind/support/docker-proxy.ts";
import { type Differs, judgeNodes, startJudged } from "./judge.ts";

export interface Lab extends AsyncDisposable {
  readonly cli: Cli;
  readonly target: string;
  /** Environment for a runner whose cluster access can be cut. */
  readonly env: NodeJS.ProcessEnv;
  readonly differs: Differs;
  /** Cuts the runner's access until the result is disposed. */
  readonly cutWayIn: () => Promise<AsyncDisposable>;
  /** Resource counts that must not grow over many drills, by name. */
  readonly usage: () => Readonly<Record<string, number>>;
}

export function startLab(on: string): Promise<Lab> {
  if (on === "" || on === "kubernetes") return startLocal(on === "kubernetes");
  if (on === "kind" || on === "disks") return startKind(on === "kind" ? "ha" : "ha-disks");
  if (on === "ssh") return startSsh();
  throw new Error(`no cluster "${on}"; take kubernetes, kind, ssh or disks`);
}

export function processUsage(
  who: string,
  pid: number | undefined,
): Readonly<Record<string, number>> {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  const field = (name: string): number =>
    Number(new RegExp(`${name}:\\s+(\\d+)`).exec(status)?.[1]);
  return {
    [`${who}'s MiB`]: Math.round(field("VmRSS") / 1024),
    [`${who}'s handles`]: readdirSync(`/proc/${pid}/fd`).length,
    [`${who}'s threads`]: field("Threads"),
  };
}

async function startLocal(withKubernetes: boolean): Promise<Lab> {
  await using starting = resourceStack();
  const cli = starting.use(tempCli());
  const { dir, differs } = await startJudged(cli, withKubernetes);
  const { socket } = JSON.parse(readFileSync(join(dir, "target.json"), "utf8")) as {
    socket: string;
  };
  const supervisor = processesNaming(dir).find((pid) =>
    readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("supervisor"),
  );
  const cutWayIn = async (): Promise<AsyncDisposable> => {
    renameSync(socket, `${socket}.away`);
    return { [Symbol.asyncDispose]: async () => renameSync(`${socket}.away`, socket) };
  };
  const usage: Lab["usage"] = () => ({
    ...processUsage("supervisor", supervisor),
    processes: processesNaming(dir).length,
  });
  return {
    cli,
    target: "local:lab",
    env: {},
    differs,
    cutWayIn,
    usage,
    [Symbol.asyncDispose]: starting.keep(),
  };
}

async function startKind(layout: string): Promise<Lab> {
  const { image, QUICK, startKindLab } = await import("../test/kind/support/lab.ts");
  await using starting = resourceStack();
  const { cli, name, target, nodes, on, whole } = starting.use(
    await startKindLab(layout, image ?? "", QUICK),
  );
  const proxy = starting.use(new DockerProxy(daemonSocket() ?? ""));
  await Promise.all([proxy.up(), whole()]);
  const kubeconfig = cli.file(
    "kubeconfig",
    execFileSync("kind", ["get", "kubeconfig", "--name", name]),
  );
  execFileSync("kubectl", [
    "--kubeconfig",
    kubeconfig,
    "wait",
    "deployments",
    "-A",
    "--all",
    "--for=condition=Available",
    "--timeout=180s",
  ]);
  const differs = await judgeNodes({
    name,
    kubeconfig,
    hosts: nodes().map((node) => node.slice(name.length + 1)),
  });
  const cutWayIn = async (): Promise<AsyncDisposable> =>
    proxy.down().then(() => ({ [Symbol.asyncDispose]: () => proxy.up() }));
  const usage: Lab["usage"] = () => {
    const docker = (...args: readonly string[]): number =>
      execFileSync("docker", args, { encoding: "utf8" }).split("\n").length - 1;
    const counts = nodes().map((node) =>
      on(node, "sh", "-c", COUNTS).trim().split("\n").map(Number),
    );
    const sum = (index: number): number =>
      counts.reduce((all, each) => all + (each[index] ?? Number.NaN), 0);
    return {
      "docker objects":
        docker("ps", "-aq") + docker("volume", "ls", "-q") + docker("network", "ls", "-q"),
      "processes on nodes": sum(0),
      "packet filter rules": sum(1),
      "systemd units": sum(2),
      "Firedrill's files on nodes": sum(3),
    };
  };
  return {
    cli,
    target,
    env: proxy.env,
    differs,
    cutWayIn,
    usage,
    [Symbol.asyncDispose]: starting.keep(),
  };
}

const COUNTS = `exec 2>/dev/null
ps -e --no-headers | wc -l
iptables-save | grep -c ^-A
systemctl list-units --all --type=service,timer --no-legend | wc -l
find /var/lib/firedrill /run/firedrill* | wc -l`;

/** The first cluster of FIREDRILL_MACHINES; see CONTRIBUTING.md. */
async function startSsh(): Promise<Lab> {
  const [{ clusters, startSshLab, whyNoMachines }, { cutJumpHost, freezeAsPower }] =
    await Promise.all([
      import("../test/ssh/support/lab.ts"),
      import("../test/ssh/support/console.ts"),
    ]);
  const [machines] = clusters;
  if (machines === undefined) throw new Error(whyNoMachines ?? "");
  await using starting = resourceStack();
  const { cli, target, whole } = starting.use(
    await startSshLab(machines, "disposable", freezeAsPower(machines)),
  );
  await whole();
  const differs = await judgeNodes(machines);
  return {
    cli,
    target,
    env: {},
    differs,
    cutWayIn: () => cutJumpHost(machines),
    usage: () => ({}),
    [Symbol.asyncDispose]: starting.keep(),
  };
}
