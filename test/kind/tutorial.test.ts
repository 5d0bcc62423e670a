// docs/start/kind-tutorial.md as written, with the shipped limits.
import { execFileSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { IMAGES } from "../../src/core/versions.ts";
import { tempCli } from "../e2e/support/cli.ts";
import { readFences } from "../support/documented-commands.ts";
import { missingPrograms, needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import { expectShown } from "../support/shown-output.ts";
import { image, whyNoKind } from "./support/lab.ts";
import { useShippedLimits } from "./support/shipped-limits.ts";

const PAGE = "docs/start/kind-tutorial.md";

const unwrap = (text: string) => text.replaceAll(/\s+/g, " ");

/**
 * A result's headline and rows depend on what the run measured, so only `phrases` are compared with
 * the result that the page shows.
 */
function expectPassed(playbook: string, output: string, phrases: readonly string[]): void {
  expect(output).toContain("✓ PASSED");
  expectShown(PAGE, playbook, output);
  const fences = readFences(PAGE, /^(sh|text)$/);
  const result = fences[fences.findIndex((fence) => fence.includes(playbook)) + 2] ?? "";
  const title = /Drill: .*/.exec(result)?.[0] ?? "the drill's title";
  for (const phrase of [title, ...phrases]) {
    expect(unwrap(result)).toContain(phrase);
    expect(unwrap(output)).toContain(phrase);
  }
}

describe("the kind tutorial", needs((await whyNoKind()) ?? missingPrograms("kubectl")), () => {
  test("four drills pass on one cluster, and print what the page shows", async () => {
    for (const area of ["etcd", "workloads", "kubernetes"]) useShippedLimits(area);
    await using cli = tempCli();
    cli.file("cluster.yaml", readFences(PAGE, /^yaml$/)[0] ?? "");
    const reader = createReader(cli, {
      FIREDRILL_KIND_IMAGE: image ?? "",
      // Relative, as the page shows it.
      FIREDRILL_REPORTS: "reports",
    });

    const up = await reader.runBlock("docs/start/kind-tutorial.md", "firedrill up");
    expectShown(PAGE, "firedrill up", up);
    // A reader's nodes pull this image.
    await reader.shell(`kind load docker-image --name tutorial ${IMAGES.serviceProbe}`);
    const nodes = await reader.runBlock("docs/start/kind-tutorial.md", "get nodes");
    expectShown(PAGE, "get nodes", nodes);
    const workloads = await reader.runBlock("docs/start/kind-tutorial.md", "get deployments");
    expectShown(PAGE, "get deployments", workloads);

    const stop = await reader.runBlock("docs/start/kind-tutorial.md", "etcd/leader-stop");
    expectPassed("etcd/leader-stop", stop, [
      "Test writes lost 0 writes",
      "Not checked: requests to your application.",
    ]);

    const taint = await reader.runBlock("docs/start/kind-tutorial.md", "taint nodes");
    expectShown(PAGE, "taint nodes", taint);
    const drain = await reader.runBlock("docs/start/kind-tutorial.md", "workloads/node-drain");
    expectPassed("workloads/node-drain", drain, [
      "Availability: API reads",
      "Fault: tutorial-worker was drained.",
    ]);

    const kill = await reader.runBlock("docs/start/kind-tutorial.md", "apiserver-crash");
    expectPassed("apiserver-crash", kill, ["was killed.", "No test write was lost."]);

    const restore = await reader.runBlock("docs/start/kind-tutorial.md", "kubernetes/restore");
    expectPassed("kubernetes/restore", restore, [
      "Time to verified data",
      "s of writes 60 s ✓ met",
      "Fault: all etcd data was destroyed.",
      "test writes were lost",
    ]);

    const status = await reader.runBlock("docs/start/kind-tutorial.md", "firedrill status");
    expectShown(PAGE, "firedrill status", status);
    expect(status).toMatch(/revision 1\d{9},/);
    const index = await reader.runBlock("docs/start/kind-tutorial.md", "report index");
    expectShown(PAGE, "report index", index);
    expect(index).toContain("4 runs, 4 attempts");

    const down = await reader.runBlock("docs/start/kind-tutorial.md", "firedrill down");
    expectShown(PAGE, "firedrill down", down);
    const clusters = execFileSync("kind", ["get", "clusters"], { encoding: "utf8" });
    expect(clusters.split("\n")).not.toContain("tutorial");
  });
});
