// Shared by the drain benchmarks: a cluster, Firedrill's drain and kubectl's.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { errorLine } from "../src/core/errors.ts";
import { type KubeClient, STEP_LABEL } from "../src/core/kube/client.ts";
import type { Target } from "../src/core/target/target.ts";
import { findEtcd } from "../src/system/assets/etcd.ts";
import { findKubernetes } from "../src/system/assets/kube.ts";
import { createLocal } from "../src/targets/local/create.ts";
import { destroyLocal } from "../src/targets/local/destroy.ts";
import { openLocal } from "../src/targets/local/open.ts";
import { messageText } from "../src/text/say.ts";
import { monoMs } from "../src/util/clock.ts";
import { processStartTime } from "../src/util/process-identity.ts";
import type { Point } from "./compare.ts";

const child = fileURLToPath(new URL("drain-child.ts", import.meta.url));
const find = {
  env: { ...process.env, FIREDRILL_OFFLINE: "1" },
  cacheDir: join(tmpdir(), "firedrill-bench-none"),
  isRoot: false,
  onProgress: () => undefined,
};
const never = new AbortController().signal;

/** The reason drains cannot be measured here; null if they can. */
export async function unableToDrain(): Promise<string | null> {
  try {
    const [, kubernetes] = await Promise.all([
      findEtcd(find, never),
      findKubernetes(find, { kwok: true }, never),
    ]);
    return kubernetes.kubectl === null ? "there is no kubectl to compare with" : null;
  } catch (error) {
    return errorLine(error);
  }
}

export interface Testbed extends AsyncDisposable {
  readonly target: Target;
  readonly kube: KubeClient;
  readonly versions: string;
  readonly kwokStagesFile: string;
  /**
   * Measures from the cordon until the last pod is gone, with an already open client as in a run.
   * Also records totals for the process.
   */
  readonly ours: (nodes: readonly string[], pods: number) => Promise<Point>;
  /** Measures kubectl from start to exit. `which` are the arguments that select the nodes. */
  readonly kubectl: (which: readonly string[]) => Promise<Point>;
  readonly uncordon: (nodes: readonly string[]) => Promise<void>;
}

/** Creates a local target for one group, destroyed on disposal. */
export async function openTestbed(
  size: { readonly members: number; readonly nodes: number },
  progress: (line: string) => void,
): Promise<Testbed> {
  const home = mkdtempSync(join(tmpdir(), "firedrill-bench-"));
  const signal = AbortSignal.timeout(3_600_000);
  const down = async (): Promise<void> => {
    await destroyLocal(home, "bench", AbortSignal.timeout(120_000));
    rmSync(home, { recursive: true, force: true });
  };
  const [tools, kubernetes] = await Promise.all([
    findEtcd(find, signal),
    findKubernetes(find, { kwok: true }, signal),
  ]);
  const extra = { apiServerArgs: [], controllerManagerArgs: [], schedulerArgs: [] };
  await createLocal(
    {
      home,
      name: "bench",
      tools,
      kubernetes,
      // The target ends with this process, however that exits.
      throwAway: true,
      graceMs: 10_000,
      owner: { pid: process.pid, startTime: processStartTime(process.pid) ?? "" },
      spec: {
        type: "local",
        members: size.members,
        quotaBytes: null,
        etcdArgs: [],
        kubernetes: { nodes: size.nodes, etcd: "own", sample: false, ...extra },
      },
      onProgress: (what) => progress(messageText(what)),
    },
    signal,
  ).catch((error: unknown) => {
    rmSync(home, { recursive: true, force: true });
    throw error;
  });
  const target = await openLocal({ home, name: "bench" }, signal);
  const { kube } = target;
  const connection = target.connection().kube;
  if (kube === null || connection === null) throw new Error("a target without Kubernetes");
  const file = join(home, "connection.json");
  writeFileSync(file, JSON.stringify(connection));
  const kubectl = kubernetes.kubectl ?? "kubectl";
  return {
    target,
    kube,
    kwokStagesFile: join(dirname(connection.kubeconfig), "kwok-stages.yaml"),
    versions: `Kubernetes and kubectl ${kubernetes.version}, etcd ${tools.version}, kwok ${kubernetes.kwokVersion ?? "?"}`,
    ours: async (nodes, pods) => {
      const { out, ms } = await run(process.execPath, [child, file, ...nodes]);
      const seen = JSON.parse(out) as {
        ms: number;
        complete: boolean;
        evicted: number;
        refused: number;
        rssMiB: number;
      };
      if (!seen.complete || seen.evicted < pods)
        throw new Error(`our drain left something: ${out}`);
      return {
        ms: seen.ms,
        also: { "429s": seen.refused, "whole process ms": ms, "RSS MiB": seen.rssMiB },
      };
    },
    kubectl: async (which) => {
      const args = [
        "--kubeconfig",
        connection.kubeconfig,
        "drain",
        ...which,
        "--ignore-daemonsets",
        "--delete-emptydir-data",
      ];
      const { out, ms } = await run(kubectl, args);
      return { ms, also: { "429s": out.split("will retry after").length - 1 } };
    },
    uncordon: async (nodes) => {
      const free = { metadata: { labels: { [STEP_LABEL]: null } }, spec: { unschedulable: null } };
      await Promise.all(
        nodes.map((node) => kube.patch("nodes", node, free, { deadlineMs: 30_000 }, signal)),
      );
    },
    [Symbol.asyncDispose]: async () => {
      await target[Symbol.asyncDispose]();
      await down();
    },
  };
}

async function run(
  file: string,
  args: readonly string[],
): Promise<{ readonly out: string; readonly ms: number }> {
  const startedMs = monoMs();
  const process_ = spawn(file, [...args], { stdio: ["ignore", "pipe", "pipe"] });
  const ended = once(process_, "close");
  const [out, err] = await Promise.all([text(process_.stdout), text(process_.stderr)]);
  const [code] = (await ended) as [number | null];
  if (code !== 0)
    throw new Error(`${file} ${args.join(" ")} ended with ${code}: ${err.slice(-500)}`);
  // kubectl reports retries on either stdout or stderr.
  return { out: file === process.execPath ? out : out + err, ms: monoMs() - startedMs };
}
