// Clusters reached as a user would reach them, by kubeconfig and SSH. FIREDRILL_MACHINES lists one
// folder per cluster, separated by ":", each with `kubeconfig` and `ssh_config`. Access may go
// through a host called "jump"; any other host in ssh_config that is not a node runs etcd.
import { spawnSync } from "node:child_process";
import { appendFileSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { ClusterView } from "../../../src/core/target/view.ts";
import { demoWorkloads } from "../../../src/operations/kube/sample-workloads.ts";
import { clusterType } from "../../../src/targets/profile/type.ts";
import { type Cli, pause, tempCli } from "../../e2e/support/cli.ts";
import type { DrillLab } from "../../support/drill-controls.ts";
import { powerCommand } from "./console.ts";

export interface Machines {
  readonly name: string;
  readonly kubeconfig: string;
  readonly sshConfig: string;
  /** Host names from ssh_config. */
  readonly hosts: readonly string[];
  readonly planes: readonly string[];
  readonly workers: readonly string[];
  /** Hosts that run etcd and are not nodes. */
  readonly stores: readonly string[];
  readonly isK3s: boolean;
  /** An image that its nodes have. */
  readonly pauseImage: string;
}

interface Node {
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
  readonly status: { readonly nodeInfo: { readonly kubeletVersion: string } };
}

export const allClusters: readonly Machines[] = (process.env["FIREDRILL_MACHINES"] ?? "")
  .split(":")
  .filter((folder) => folder !== "")
  .map((folder) => {
    const sshConfig = join(folder, "ssh_config");
    const kubeconfig = join(folder, "kubeconfig");
    const hosts = [...readFileSync(sshConfig, "utf8").matchAll(/^Host (\S+)$/gm)]
      .map(([, host = ""]) => host)
      .filter((host) => host !== "*" && host !== "jump");
    const { items } = JSON.parse(kubectl(kubeconfig, ["get", "nodes", "-o", "json"])) as {
      readonly items: readonly Node[];
    };
    const nodes = items.map(({ metadata }) => metadata.name);
    const planes = items
      .filter(({ metadata }) => "node-role.kubernetes.io/control-plane" in metadata.labels)
      .map(({ metadata }) => metadata.name);
    const isK3s = items.some(({ status }) => status.nodeInfo.kubeletVersion.includes("+k3s"));
    return {
      isK3s,
      pauseImage: isK3s ? "rancher/mirrored-pause:3.6" : "registry.k8s.io/pause:3.10",
      name: basename(folder),
      kubeconfig,
      sshConfig,
      hosts,
      planes,
      workers: nodes.filter((node) => !planes.includes(node)),
      stores: hosts.filter((host) => !nodes.some((node) => node.endsWith(host))),
    };
  });

/** The clusters made by kubeadm. */
export const clusters: readonly Machines[] = allClusters.filter(({ isK3s }) => !isK3s);

/** The reason these tests cannot run here, or null. */
export const whyNoMachines: string | null =
  clusters.length > 0 ? null : "FIREDRILL_MACHINES names no kubeadm cluster that is reached by ssh";

export function kubectl(kubeconfig: string, args: readonly string[], input = ""): string {
  const { status, stdout, stderr } = spawnSync("kubectl", ["--kubeconfig", kubeconfig, ...args], {
    encoding: "utf8",
    input,
  });
  if (status !== 0) throw new Error(`kubectl ${args.join(" ")}: ${stderr}`);
  return stdout;
}

function ssh({ sshConfig }: Machines, host: string, command: string): boolean {
  return (
    spawnSync("ssh", ["-F", sshConfig, "-o", "ConnectTimeout=5", host, command], {
      stdio: "ignore",
    }).status === 0
  );
}

export interface SshLab extends DrillLab {
  /** Names of etcd's members, in the order of their hosts. */
  readonly members: readonly string[];
}

/** Power commands for a profile. Machines start one at a time. */
function dockerPower({ name, sshConfig, hosts }: Machines): object {
  const containers = hosts.map((host) => `${name}-${host}`);
  const format = "{{slice .Name 1}}={{.NetworkSettings.Networks.kind.IPAddress}}";
  const { stdout } = spawnSync("docker", ["inspect", "-f", format, ...containers], {
    encoding: "utf8",
  });
  const addresses = stdout.match(/\S+/g) ?? [];
  const start = fileURLToPath(new URL("power-on.ts", import.meta.url));
  return {
    off: powerCommand(name, "docker stop --time 10 $container"),
    on: [
      ...powerCommand(name, `exec flock "$@" $container ${addresses.join(" ")}`),
      sshConfig,
      process.execPath,
      start,
    ],
  };
}

/**
 * Creates a home with the cluster registered as `environment`, and deploys workloads to drill on.
 */
export async function startSshLab(
  machines: Machines,
  environment = "disposable",
  power: object = dockerPower(machines),
): Promise<SshLab> {
  const { name, kubeconfig, sshConfig, hosts, planes, workers, stores } = machines;
  // Enable SSH at boot, as on a machine in a data centre.
  for (const host of hosts) ssh(machines, host, "sudo systemctl enable --quiet ssh");
  const base = tempCli();
  // Profiles are found from the working directory.
  const cli: Cli = {
    ...base,
    run: async (args, options) => base.run(args, { cwd: base.dir, ...options }),
    start: (args, options) => base.start(args, { cwd: base.dir, ...options }),
  };
  const added = await cli.run([
    "target",
    "add",
    name,
    "--kubeconfig",
    kubeconfig,
    "--ssh-config",
    sshConfig,
    "--environment",
    environment,
    ...stores.flatMap((host) => ["--etcd-host", `${host}=${host}`]),
  ]);
  if (added.code !== 0) throw new Error(`target add failed: ${added.stdout}${added.stderr}`);
  // Power control is out of band, as in a data centre.
  appendFileSync(join(base.dir, "firedrill.config.yaml"), `    power: ${JSON.stringify(power)}\n`);
  const workloads = demoWorkloads(machines.pauseImage, true).map(({ object }) => object);
  kubectl(
    kubeconfig,
    ["apply", "-f", "-"],
    JSON.stringify({ apiVersion: "v1", kind: "List", items: workloads }),
  );
  kubectl(kubeconfig, ["-n", "demo", "rollout", "status", "deployment/web", "--timeout=180s"]);
  const target = `cluster:${name}`;
  const inspected = await cli.run(["target", "inspect", name, "--json"]);
  const { members } = (JSON.parse(inspected.stdout) as { readonly view: ClusterView }).view;
  const host = {
    home: cli.home,
    cwd: base.dir,
    env: cli.env,
    mayInstall: false,
    onProgress: () => undefined,
  };
  return {
    cli,
    target,
    members: members.map((member) => member.name),
    places: {
      rule: `isolate: ${workers[0]}`,
      "paused process": `server: apiserver-${planes.at(-1)}`,
      manifest: `member: ${members[1]?.name}`,
      "stopped kubelet": `node: ${planes[0]}`,
    },
    snapshots: join(cli.home, "none"),
    open: async (signal) => clusterType.open(host, { name }, signal),
    whole: async () => {
      let output = "";
      for (const untilMs = Date.now() + 180_000; Date.now() < untilMs; await pause(1000)) {
        const status = await cli.run(["status", target]);
        if (status.code === 0) return;
        output = status.stdout + status.stderr;
      }
      throw new Error(`${target} is not whole: ${output}`);
    },
    aloneFor: async (seconds) => {
      // sshd must restart by itself, because no login is possible while it is down.
      const gone = `systemctl stop ssh ssh.socket; pkill -x sshd; sleep ${seconds}; systemctl start ssh`;
      if (!ssh(machines, "jump", `sudo systemd-run sh -c '${gone}'`))
        throw new Error("the jump host does not let us in");
      await pause(seconds * 1000);
      for (let tries = 0; !ssh(machines, "jump", "true"); tries += 1) {
        if (tries > 30) throw new Error("the jump host did not come back");
        await pause(1000);
      }
    },
    [Symbol.asyncDispose]: async () => {
      kubectl(kubeconfig, ["delete", "namespace", "demo", "--ignore-not-found"]);
      await base[Symbol.asyncDispose]();
    },
  };
}

/**
 * A volume on the first worker for one claim of the default class: these clusters have no
 * provisioner.
 */
export function offerVolume({
  kubeconfig,
  workers: [worker = ""],
}: Pick<Machines, "kubeconfig" | "workers">): Disposable {
  const path = "/var/tmp/firedrill-test-volume";
  spawnSync("docker", ["exec", worker, "sh", "-c", 'rm -rf "$0"; mkdir -m 777 "$0"', path]);
  const onWorker = {
    matchExpressions: [{ key: "kubernetes.io/hostname", operator: "In", values: [worker] }],
  };
  const spec = {
    storageClassName: "standard",
    capacity: { storage: "10Gi" },
    accessModes: ["ReadWriteOnce"],
    local: { path },
    nodeAffinity: { required: { nodeSelectorTerms: [onWorker] } },
  };
  kubectl(
    kubeconfig,
    ["apply", "-f", "-"],
    JSON.stringify({
      apiVersion: "v1",
      kind: "PersistentVolume",
      metadata: { name: "offered" },
      spec,
    }),
  );
  return {
    [Symbol.dispose]: () => void kubectl(kubeconfig, ["delete", "pv", "offered", "--timeout=120s"]),
  };
}
