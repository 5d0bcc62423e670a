// `check --lose` against the bare scheduler: the same programs and the same cluster, and as many
// pending pods as all scenarios replace, but no scenario to set up or undo.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Pod } from "../src/core/kube/objects.ts";
import { startControlPlane } from "../src/features/predictions/copy/control-plane.ts";
import { listSurroundings, podManifest } from "../src/features/predictions/copy/objects.ts";
import { readFromFiles } from "../src/features/predictions/read/from-file.ts";
import { findEtcd } from "../src/system/assets/etcd.ts";
import { findKubernetes } from "../src/system/assets/kube.ts";
import { every, monoMs } from "../src/util/clock.ts";
import { mapAtOnce } from "../src/util/map-at-once.ts";
import { type Cli, tempCli } from "../test/e2e/support/cli.ts";
import { whyNoKubernetes } from "../test/e2e/support/kube-lab.ts";
import { node, pods, requesting, spreadOver, toList, ZONE } from "../test/support/saved-cluster.ts";
import { compare, type Group, type Point } from "./compare.ts";

const { signal } = new AbortController();
const PODS_A_NODE = 30;
const REPLICAS = 10;
const LANES = 16;
const SLOW = { deadlineMs: 120_000 };

/** Three zones, 30 % full. Every tenth workload has a spread rule that must hold. */
function buildCluster(size: number): object {
  const name = (index: number): string => `node-${index % size}`;
  const nodes = Array.from({ length: size }, (_, at) =>
    node(name(at), "abc".charAt(at % 3), { cpu: "10" }),
  );
  const workloads = Array.from({ length: (size * PODS_A_NODE) / REPLICAS }, (_, at) => {
    const app = `app-${at}`;
    const spread =
      at % 10 === 0 && spreadOver(ZONE, app, { maxSkew: 2, nodeTaintsPolicy: "Honor" });
    const homes = Array.from({ length: REPLICAS }, (_each, replica) =>
      name(at * (REPLICAS + 1) + replica),
    );
    return pods(app, homes, { ...requesting({ cpu: "100m", memory: "128Mi" }), ...spread });
  });
  return toList(nodes, workloads.flat());
}

async function runOurs(cli: Cli, file: string, questions: string): Promise<Point> {
  const startedMs = monoMs();
  const running = cli.start(["check", "--from", file, "--lose", questions]);
  let peakMiB = 0;
  using _reading = every(500, () => {
    if (running.child.exitCode !== null) return;
    const status = readFileSync(`/proc/${running.child.pid}/status`, "utf8");
    peakMiB = Math.max(peakMiB, Number(/VmHWM:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1024);
  });
  const { code, stdout, stderr } = await running.ended;
  if (code !== 0) throw new Error(`the check ended with ${code}: ${stdout}${stderr}`);
  return { ms: monoMs() - startedMs, also: { "peak memory, MiB": peakMiB } };
}

async function runPeer(cli: Cli, file: string, times: number): Promise<Point> {
  const startedMs = monoMs();
  const options = {
    env: process.env,
    cacheDir: join(cli.dir, "cache"),
    isRoot: false,
    onProgress: () => undefined,
  };
  const [tools, { etcd }] = await Promise.all([
    findKubernetes(options, { kwok: false }, signal),
    findEtcd(options, signal),
  ]);
  const { objects } = readFromFiles(cli.dir, [file]);
  await using plane = await startControlPlane({ ...tools, etcd }, join(cli.dir, "peer"), signal);
  const { kube } = plane;
  await mapAtOnce(listSurroundings(objects), LANES, ([resource, manifest]) =>
    kube.create(resource, manifest, SLOW, signal),
  );
  await mapAtOnce(objects.pods, LANES, (pod) =>
    kube.create("pods", podManifest(pod, pod.name, pod.rules, pod.node), SLOW, signal),
  );
  plane.startScheduler();
  const placingMs = monoMs();
  const pending = Array.from({ length: times }, (_, turn) =>
    objects.pods.map((pod) => podManifest(pod, `${pod.name}-${turn}`, pod.rules, "")),
  ).flat();
  const [watching, done] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  let placed = 0;
  using _watch = kube.watch<Pod>(
    "pods",
    { ...SLOW, fieldSelector: "spec.nodeName=" },
    {
      onState: () => watching.resolve(),
      onEvent: (type) => type === "DELETED" && ++placed === pending.length && done.resolve(),
    },
  );
  await watching.promise;
  await mapAtOnce(pending, LANES, (pod) => kube.create("pods", pod, SLOW, signal));
  await done.promise;
  return { ms: monoMs() - startedMs, also: { "placing alone, ms": monoMs() - placingMs } };
}

function defineGroup(
  name: string,
  size: number,
  questions: readonly string[],
  kept: number,
): Group {
  return {
    name,
    unable: whyNoKubernetes,
    run: async (progress) => {
      await using cli = tempCli();
      const file = cli.file("cluster.json", JSON.stringify(buildCluster(size)));
      const count = (each: number): string => each.toLocaleString("en");
      const what = {
        group: name,
        name: `lose each ${questions.join(" and ")} of ${count(size)} nodes and ${count(size * PODS_A_NODE)} pods`,
        ours: "firedrill check --lose",
        peer: "the bare scheduler",
        notes: [
          "both start a control plane and load the cluster; the scheduler's rate limit is lifted for both",
        ],
      };
      const ours = () => runOurs(cli, file, questions.join());
      return [
        await compare(
          what,
          { warmUp: 0, kept },
          ours,
          () => runPeer(cli, file, questions.length),
          progress,
        ),
      ];
    },
  };
}

export const predictGroup: Group = defineGroup("predict-small", 100, ["node", "zone"], 3);
export const predictLargeGroup: Group = defineGroup("predict-large", 1000, ["zone"], 1);
