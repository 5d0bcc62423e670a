// The upgrade drill against `helm upgrade --wait` and a wait until the old pods are gone, on the
// example's chart and one cluster.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { readReleaseChanged } from "../src/core/application/release.ts";
import { monoMs } from "../src/util/clock.ts";
import { type Cli, tempCli } from "../test/e2e/support/cli.ts";
import { whyNoKind } from "../test/kind/support/lab.ts";
import { buildShop, CHART, SHOP_IMAGE } from "../test/support/example-shop.ts";
import { compare, type Group, type Point, type Result } from "./compare.ts";

const CLUSTER = "bench-upgrade";
const TARGET = `--target=kind:${CLUSTER}`;
const OLD = "workloads.web.env.RELEASE=1,workloads.catalog.env.RELEASE=1";
const NEW = OLD.replaceAll("=1", "=2");

async function runFiredrill(cli: Cli, ...args: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await cli.run(args);
  if (code !== 0) throw new Error(`firedrill ended with ${code}: ${stdout}${stderr}`);
}

function runProgram({ home }: Cli, program: string, ...args: readonly string[]): string {
  const kubeconfig = `--kubeconfig=${join(home, "kind", CLUSTER, "kubeconfig")}`;
  return execFileSync(program, [kubeconfig, ...args], { encoding: "utf8" });
}

function removeShop(cli: Cli): void {
  runProgram(cli, "helm", "uninstall", "shop", "--cascade=foreground", "--wait");
}

async function drillUpgrade(cli: Cli): Promise<Point> {
  const from = [`--upgrade-from=${CHART}`, `--from-helm-set=${OLD}`];
  const to = [`--deploy=${CHART}`, `--helm-set=${NEW}`];
  await runFiredrill(cli, "run", TARGET, ...from, ...to, "application/upgrade");
  const { durationMs, steps } = cli.record();
  const changed = readReleaseChanged(steps[0]?.acts[0]?.evidence ?? null);
  removeShop(cli);
  return {
    ms: durationMs,
    also: { "until the rollouts are complete, ms": changed?.tookMs ?? Number.NaN },
  };
}

function upgradeWithHelm(cli: Cli): Point {
  runProgram(cli, "helm", "install", "shop", CHART, "--wait", `--set=${OLD}`);
  const oldPods = runProgram(cli, "kubectl", "get", "pods", "--output=name").trim().split("\n");
  const installedMs = monoMs();
  runProgram(cli, "helm", "upgrade", "shop", CHART, "--wait", `--set=${NEW}`);
  const upgradedMs = monoMs();
  runProgram(cli, "kubectl", "wait", "--for=delete", ...oldPods);
  const goneMs = monoMs();
  removeShop(cli);
  return {
    ms: goneMs - installedMs,
    also: { "until helm returns, ms": upgradedMs - installedMs },
  };
}

export const upgradeGroup: Group = {
  name: "upgrade",
  unable: whyNoKind,
  run: async (progress): Promise<readonly Result[]> => {
    await using cli = tempCli();
    buildShop();
    const what = {
      group: "upgrade",
      name: "an upgrade, until its old pods are gone",
      ours: "application/upgrade",
      peer: "helm upgrade --wait and kubectl wait --for=delete",
      notes: [
        "helm returns while the old pods still drain, so both sides wait until they are gone",
      ],
    };
    try {
      const deploy = [`--load-image=${SHOP_IMAGE}`, `--deploy=${CHART}`];
      await runFiredrill(cli, "up", TARGET, "--config=application", ...deploy);
      removeShop(cli);
      const [ours, peer] = [() => drillUpgrade(cli), () => upgradeWithHelm(cli)];
      return [await compare(what, { warmUp: 0, kept: 3 }, ours, peer, progress)];
    } finally {
      await cli.run(["down", "--all", "--force"]);
    }
  },
};
