// A real kind cluster shared by the tests of a file, created and deleted through the CLI.
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findProgram } from "../../../src/system/assets/etcd-probe.ts";
import { type Cli, pause, root, tempCli } from "../../e2e/support/cli.ts";

const IMAGES = [process.env["FIREDRILL_KIND_IMAGE"], "kindest/node:v1.34.4"].filter(
  (image) => image !== undefined && image !== "",
);

/** The locally available node image; null if there is none, or no docker or kind. */
export const image: string | null =
  IMAGES.find((each) => docker("image", "inspect", each ?? "").status === 0) ?? null;

function docker(...args: readonly string[]): {
  readonly status: number | null;
  readonly stdout: string;
} {
  return spawnSync("docker", [...args], { encoding: "utf8" });
}

/** The reason these tests cannot run here, or null. */
export async function whyNoKind(): Promise<string | null> {
  const path = (process.env["PATH"] ?? "").split(":");
  for (const program of ["docker", "kind"])
    if ((await findProgram(path, program)) === null) return `${program} is not on PATH`;
  if (docker("info").status !== 0) return "the docker daemon does not answer";
  if (image === null) return `none of these images is here: ${IMAGES.join(", ")}`;
  return null;
}

export interface KindLab extends AsyncDisposable {
  readonly cli: Cli;
  readonly name: string;
  /** For --target. */
  readonly target: string;
  /** Container names of the cluster's nodes, as docker lists them. */
  readonly nodes: () => readonly string[];
  /** Runs a program on a node, outside of Firedrill. */
  readonly on: (node: string, ...argv: readonly string[]) => string;
  /** Polls `firedrill status` until it exits with 0. */
  readonly whole: (withinMs?: number) => Promise<void>;
}

/**
 * Faster settings for tests: an etcd that fills in seconds (32 MiB), leases that expire in 8 s
 * instead of 15, nodes that renew their lease every 2 s and count as lost after 10 s instead of 50,
 * and a crash-loop back-off of at most a second (otherwise 10 s to 5 min). The drills read these
 * values from the target, as they would anywhere.
 */
export const QUICK = `kubeadmConfigPatches:
  - |
    kind: ClusterConfiguration
    etcd: { local: { extraArgs: { quota-backend-bytes: "33554432" } } }
    controllerManager:
      extraArgs:
        node-monitor-grace-period: 10s
        node-monitor-period: 2s
        leader-elect-lease-duration: 8s
        leader-elect-renew-deadline: 6s
        leader-elect-retry-period: 1s
    scheduler:
      extraArgs:
        leader-elect-lease-duration: 8s
        leader-elect-renew-deadline: 6s
        leader-elect-retry-period: 1s
  - |
    kind: KubeletConfiguration
    nodeStatusUpdateFrequency: 4s
    nodeLeaseDurationSeconds: 8
    featureGates: { KubeletCrashLoopBackOffMax: true }
    crashLoopBackOff: { maxContainerRestartPeriod: 1s }
`;

/** The files run in processes of their own, and have one cluster at a time. */
export const LAB_NAME: string = `fdt-${process.pid}`;

/** Three control planes and a worker: a fifth node would starve two cores. */
export async function startHaLab(nodeImage: string, more = ""): Promise<KindLab> {
  const lab = await startKindLab(join(import.meta.dirname, "four-nodes.yaml"), nodeImage, more);
  // The worker's pods need somewhere to go.
  const kubeconfig = join(lab.cli.home, "kind", lab.name, "kubeconfig");
  const role = "node-role.kubernetes.io/control-plane";
  execFileSync("kubectl", ["--kubeconfig", kubeconfig, "taint", "nodes", "-l", role, `${role}-`]);
  return lab;
}

/** Creates a cluster from a shipped layout or a file. `more` is appended to its configuration. */
export async function startKindLab(
  layout: string,
  nodeImage: string = image ?? "",
  more = "",
  prefix: readonly string[] = [],
): Promise<KindLab> {
  const cli = tempCli();
  const name = LAB_NAME;
  const file = layout.endsWith(".yaml") ? layout : join(root, "kind-configs", `${layout}.yaml`);
  const config = more === "" ? layout : cli.file("kind.yaml", readFileSync(file, "utf8") + more);
  const up = await cli.run(
    ["up", "--target", "kind", "--name", name, "--config", config, "--image", nodeImage],
    { prefix },
  );
  if (up.code !== 0) {
    await cli[Symbol.asyncDispose]();
    throw new Error(`up failed: ${up.stdout}${up.stderr}`);
  }
  const target = `kind:${name}`;
  return {
    cli,
    name,
    target,
    nodes: () =>
      docker(
        "ps",
        "-a",
        "--filter",
        `label=io.x-k8s.kind.cluster=${name}`,
        "--format",
        "{{.Names}}",
      )
        .stdout.trim()
        .split("\n")
        .filter((node) => !node.includes("load-balancer"))
        .toSorted(),
    on: (node, ...argv) => docker("exec", node, ...argv).stdout,
    whole: async (withinMs = 180_000) => {
      let output = "";
      for (const untilMs = Date.now() + withinMs; Date.now() < untilMs; await pause(1000)) {
        const status = await cli.run(["status", target]);
        if (status.code === 0) return;
        output = status.stdout + status.stderr;
      }
      throw new Error(`${target} is not whole after ${withinMs} ms: ${output}`);
    },
    [Symbol.asyncDispose]: async () => {
      await cli.run(["down", target, "--force"]);
      // Leave no container behind, whatever happened in the test.
      const left = docker(
        "ps",
        "-aq",
        "--filter",
        `label=io.x-k8s.kind.cluster=${name}`,
      ).stdout.trim();
      if (left !== "") docker("rm", "-f", ...left.split("\n"));
      await cli[Symbol.asyncDispose]();
      if (left !== "") throw new Error(`firedrill down left containers of ${name}`);
    },
  };
}
