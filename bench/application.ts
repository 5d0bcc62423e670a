// From a chart to a verdict: suites/application on a new kind cluster, against a script that only
// creates the cluster, installs the chart and holds the same faults as long.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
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

export const applicationGroup: Group = {
  name: "application",
  unable: whyNoKind,
  run: async (progress) => {
    await using cli = tempCli();
    buildShop();
    let holdsS: readonly number[] = [];
    const ours = async (): Promise<Point> => {
      const startedMs = monoMs();
      const deploy = ["--deploy", CHART, "--load-image", SHOP_IMAGE];
      const ended = await cli.run(["run", "--json", "-t", "kind", ...deploy, "suites/application"]);
      const ms = monoMs() - startedMs;
      if (ended.code !== 0) throw new Error(`the suite ended with ${ended.code}: ${ended.stderr}`);
      holdsS = ended.stdout
        .split("\n")
        .filter((line) => line.startsWith('{"type":"result"'))
        .map((line) => readHoldS((JSON.parse(line) as { dir: string }).dir));
      return { ms, also: { "faults held, ms": 1000 * holdsS.reduce((sum, each) => sum + each) } };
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
      goal: 1.15,
      notes: ["the script holds each fault as long as Firedrill last did, and sends no request"],
    };
    return [await compare(what, ROUNDS, ours, peer, progress)];
  },
};
