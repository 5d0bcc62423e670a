// From a chart to a verdict: suites/application on a new kind cluster, against a script that only
// creates the cluster, installs the chart and holds the same faults as long.
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { RunRecord } from "../src/core/records/record.ts";
import { monoMs } from "../src/util/clock.ts";
import { root, tempCli } from "../test/e2e/support/cli.ts";
import { whyNoKind } from "../test/kind/support/lab.ts";
import { buildShop, CHART, SHOP_IMAGE } from "../test/support/example-shop.ts";
import { compare, type Group, measure, type Point } from "./compare.ts";

/** Firedrill goes first, because the script needs its holds. */
const ROUNDS = { warmUp: 0, kept: 3 };

/** Seconds from the fault to its undo, or to the end of a step that has none. */
function readHoldS(dir: string): number {
  const { steps } = JSON.parse(readFileSync(join(dir, "run.json"), "utf8")) as RunRecord;
  const { faultAtMs, repairStartedAtMs, endedAtMs } = steps[0] ?? {};
  return ((repairStartedAtMs ?? endedAtMs ?? Number.NaN) - (faultAtMs ?? Number.NaN)) / 1000;
}

async function runSuite(
  cli: ReturnType<typeof tempCli>,
  chart: string,
): Promise<Point & { readonly holdsS: readonly number[] }> {
  const startedMs = monoMs();
  const deploy = ["--deploy", chart, "--load-image", SHOP_IMAGE];
  const ended = await cli.run(["run", "--json", "-t", "kind", ...deploy, "suites/application"]);
  const ms = monoMs() - startedMs;
  if (ended.code !== 0) throw new Error(`the suite ended with ${ended.code}: ${ended.stderr}`);
  const holdsS = ended.stdout
    .split("\n")
    .filter((line) => line.startsWith('{"type":"result"'))
    .map((line) => readHoldS((JSON.parse(line) as { dir: string }).dir));
  return {
    ms,
    holdsS,
    also: { "faults held, ms": 1000 * holdsS.reduce((sum, each) => sum + each) },
  };
}

export const applicationGroup: Group = {
  name: "application",
  unable: whyNoKind,
  run: async (progress) => {
    await using cli = tempCli();
    buildShop();
    let holdsS: readonly number[] = [];
    const ours = async (): Promise<Point> => {
      const point = await runSuite(cli, CHART);
      ({ holdsS } = point);
      return point;
    };
    const config = join(root, "kind-configs", "application.yaml");
    const peer = (): Point =>
      measure(() => {
        const args = [config, CHART, SHOP_IMAGE, ...holdsS.map(String)];
        execFileSync(join(import.meta.dirname, "application.sh"), args, { stdio: "pipe" });
      });
    const what = {
      group: "application",
      name: "a chart to a verdict",
      ours: "firedrill run --deploy",
      peer: "bash",
      notes: ["the script holds each fault as long as Firedrill last did, and sends no request"],
    };
    return [await compare(what, ROUNDS, ours, peer, progress)];
  },
};

/** The example with three more workloads, against the example itself. One round takes minutes. */
export const applicationGrowthGroup: Group = {
  name: "application-growth",
  unable: whyNoKind,
  run: async (progress) => {
    await using cli = tempCli();
    buildShop();
    const larger = join(cli.home, "chart");
    cpSync(CHART, larger, { recursive: true });
    appendFileSync(join(larger, "values.yaml"), "  cart: {}\n  search: {}\n  reviews: {}\n");
    const what = {
      group: "application-growth",
      name: "a larger chart to a verdict",
      ours: "five workloads",
      peer: "two workloads",
    };
    const [five, two] = [() => runSuite(cli, larger), () => runSuite(cli, CHART)];
    return [await compare(what, { warmUp: 0, kept: 1 }, five, two, progress)];
  },
};
