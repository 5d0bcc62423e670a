// A kind cluster's life cycle through the CLI (create, inspect, reuse, delete), and clusters that
// Firedrill didn't create.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { openKind } from "../../src/targets/kind/open.ts";
import { needs } from "../support/needs.ts";
import { image, type KindLab, startKindLab, whyNoKind } from "./support/lab.ts";

const missing = await whyNoKind();

function docker(...args: readonly string[]): string {
  return spawnSync("docker", [...args], { encoding: "utf8" }).stdout.trim();
}

describe("a kind target", needs(missing), () => {
  let lab: KindLab;
  const signal = AbortSignal.timeout(600_000);
  beforeAll(async () => {
    lab = await startKindLab("ci-small");
  });
  afterAll(() => lab?.[Symbol.asyncDispose]());
  const open = async () =>
    openKind({ home: lab.cli.home, name: lab.name, env: lab.cli.env }, signal);

  test("is healthy, visibly marked as disposable, and not in the user's kubeconfig", async () => {
    await lab.whole();
    await using target = await open();
    expect([target.environment, target.throwAway]).toEqual(["disposable", false]);
    const marker = await target.kube?.get(
      "configmaps",
      "firedrill-target",
      { namespace: "kube-system" },
      signal,
    );
    expect(marker).toMatchObject({ data: { disposable: "true" } });
    const web = await target.kube?.list(
      "pods",
      { namespace: "demo", labelSelector: "app=web" },
      signal,
    );
    expect(web?.items).toHaveLength(6);
    expect(existsSync(join(lab.cli.home, "kind", lab.name, "kubeconfig"))).toBe(true);
    const own = join(process.env["HOME"] ?? "/", ".kube", "config");
    expect(existsSync(own) && readFileSync(own, "utf8").includes(lab.name)).toBe(false);
  });

  test("is reused by name instead of being created again", async () => {
    const before = docker("ps", "-q", "--filter", `label=io.x-k8s.kind.cluster=${lab.name}`);
    const again = await lab.cli.run(["up", "--target", lab.target, "--config", "ha"]);
    expect(again.code, again.stderr).toBe(0);
    expect(again.stdout).toContain(`${lab.target} is up already`);
    expect(docker("ps", "-q", "--filter", `label=io.x-k8s.kind.cluster=${lab.name}`)).toBe(before);
  });

  test("reports a paused node as paused, and as running once it is unpaused", async () => {
    await using target = await open();
    const worker = `${lab.name}-worker`;
    await target.perform({ op: "node.power", node: worker, how: "pause" }, signal);
    const paused = await target.readState(signal);
    expect(paused.machines?.find(({ name }) => name === worker)?.power).toBe("paused");
    await target.perform({ op: "node.power", node: worker, how: "unpause" }, signal);
    const after = await target.readState(signal);
    expect(after.machines?.map(({ power }) => power)).toEqual(["running", "running"]);
  });

  test("gives two stopped nodes their addresses back, in any start order", async () => {
    await using target = await open();
    const nodes = [`${lab.name}-control-plane`, `${lab.name}-worker`];
    const addresses = (): string =>
      docker(
        "inspect",
        "--format",
        "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}",
        ...nodes,
      );
    const before = addresses();
    for (const node of nodes) await target.perform({ op: "node.power", node, how: "stop" }, signal);
    // Docker gives the lower address to the first node to start, so start the node that had the
    // higher one first.
    const order =
      before.split("\n").toSorted()[0] === before.split("\n")[0] ? nodes.toReversed() : nodes;
    for (const node of order)
      await target.perform({ op: "node.power", node, how: "start" }, signal);
    expect(addresses()).toBe(before);
    expect(docker("ps", "-aq", "--filter", "label=dev.firedrill.hold")).toBe("");
    await target.perform({ op: "wait.nodesReady", nodes }, signal);
  });

  test("is still disposable from another home, and is protected without its marker", async () => {
    const elsewhere = { env: { FIREDRILL_HOME: join(lab.cli.dir, "elsewhere") } };
    const status = await lab.cli.run(["status", lab.target], elsewhere);
    expect(status.stdout).toContain("kind cluster not created from this FIREDRILL_HOME");
    lab.on(
      `${lab.name}-control-plane`,
      "mv",
      "/etc/kubernetes/firedrill/disposable",
      "/root/disposable",
    );
    try {
      const down = await lab.cli.run(["down", lab.target], elsewhere);
      expect([down.code, down.stderr]).toEqual([
        5,
        expect.stringContaining("Firedrill did not create"),
      ]);
      const book = lab.cli.file(
        "kill.yaml",
        "apiVersion: firedrill.dev/v2\nkind: Playbook\nmetadata: { name: n, title: t }\nspec:\n  guards: { allowApiOutage: true }\n  method:\n    - { name: Kill, drill: scheduler-failover }\n",
      );
      const run = await lab.cli.run(["run", "--target", lab.target, book], elsewhere);
      expect(run.code, run.stdout + run.stderr).toBe(5);
      expect(run.stdout + run.stderr).toContain(
        "is a staging cluster, so drills need a saved plan",
      );
    } finally {
      lab.on(
        `${lab.name}-control-plane`,
        "mv",
        "/root/disposable",
        "/etc/kubernetes/firedrill/disposable",
      );
    }
  });

  test("an unknown cluster name gives a one-line error", async () => {
    const run = await lab.cli.run(["status", "kind:no-such-cluster"]);
    expect([run.code, run.stderr]).toEqual([
      2,
      expect.stringContaining('there is no kind cluster "no-such-cluster"'),
    ]);
  });

  test("is removed by down, with its containers and folder", async () => {
    const down = await lab.cli.run(["down", lab.name]);
    expect(down.code, down.stderr).toBe(0);
    expect(docker("ps", "-aq", "--filter", `label=io.x-k8s.kind.cluster=${lab.name}`)).toBe("");
    expect(existsSync(join(lab.cli.home, "kind", lab.name))).toBe(false);
    expect((await lab.cli.run(["status"])).code).toBe(0);
  });
});

describe("clusters of other tools", needs(missing), () => {
  test("are identified as foreign", async () => {
    const id = docker(
      "run",
      "--detach",
      "--label",
      "k3d.cluster=elsewhere",
      "--entrypoint",
      "sleep",
      image ?? "",
      "120",
    );
    try {
      await expect(
        openKind({ home: "/nonexistent", name: "elsewhere" }, AbortSignal.timeout(60_000)),
      ).rejects.toMatchObject({
        code: "TARGET_UNKNOWN",
        message: '"elsewhere" is a k3d cluster, not a kind cluster',
      });
    } finally {
      docker("rm", "--force", id);
    }
  });
});
