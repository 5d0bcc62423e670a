// The `service` probe on real nodes, with only the roles that `firedrill rbac` prints.
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { eventsOfType } from "../e2e/support/cli.ts";
import { needs } from "../support/needs.ts";
import { webService } from "../support/shop.ts";
import {
  admin,
  applyIn,
  loadProbeImage,
  PATIENTLY,
  startPodLab,
  whyNoCluster,
  whyNoProbeImage,
} from "./support/lab.ts";

describe("the customers' view", needs(whyNoCluster ?? whyNoProbeImage()), () => {
  let lab: Awaited<ReturnType<typeof startPodLab>>;
  beforeAll(async () => {
    applyIn("store", ...webService("web", 2));
    lab = await startPodLab([
      "workloads/dns-outage",
      "workloads/pod-loss",
      "--set",
      "pod-kill.namespace=store",
    ]);
    loadProbeImage(lab.workers);
    admin("-n", "store", "rollout", "status", "deployment/web", "--timeout=180s");
  });
  afterAll(async () => {
    admin("delete", "namespace", "store");
    await lab[Symbol.asyncDispose]();
  });

  const args = (playbook: string, ...values: readonly string[]) => [
    "run",
    "--target",
    lab.target,
    playbook,
    ...values.flatMap((value) => ["--set", value]),
  ];
  const probingPods = (): string =>
    admin("get", "pods", "-A", "-o", "name").match(/firedrill-client-\w+/)?.[0] ?? "";

  test("without DNS, requests to a named Service fail for that reason, also where no node can be reached", async () => {
    await lab.cli.run([
      "target",
      "add",
      "api",
      "--kubeconfig",
      "kubeconfig",
      "--environment",
      "disposable",
      "--no-ssh",
    ]);
    const { code, stdout } = await lab.cli.run(
      args("workloads/dns-outage", "service=store/web", "hold=12s").with(2, "cluster:api"),
    );
    expect(code, stdout).toBe(0);
    const { customers = [], objectives } = lab.cli.record();
    expect(customers).toMatchObject(
      lab.workers.map(() => ({
        subject: "store/web",
        request: "GET http://web.store.svc/healthz",
      })),
    );
    expect(customers[0]?.outages[0]?.summary).toMatch(/of requests to store\/web failed for .*DNS/);
    expect(objectives.map(({ spec }) => spec.id)).toContain("customers-back");
    expect(probingPods()).toBe("");
  });

  test("an image that can't be pulled refuses the run, and the report notes when no request was sent", async () => {
    const refused = await lab.cli.run(
      args("workloads/pod-loss", "namespace=store", "probeImage=localhost:1/none"),
    );
    expect(refused.stdout.replaceAll(/\s+/g, " ")).toContain(
      'the probing pod can\'t run "localhost:1/none"',
    );
    expect(eventsOfType(lab.cli.newestRun(), "step.intent")).toEqual([]);
    const { code, stdout } = await lab.cli.run(
      args("workloads/pod-loss", "namespace=store", "service=none"),
    );
    expect(code, stdout).toBe(0);
    expect(stdout.replaceAll(/\s+/g, " ")).toMatch(/no request was sent to your application/i);
  });

  test("after kill -9, recover removes the probing pod", async () => {
    const after = lab.cli.newestRun();
    const run = lab.cli.start(args("workloads/pod-loss", "namespace=store"));
    await lab.cli.untilEvent(({ type }) => type === "probe.placed", {
      after,
      runner: run.child,
      timeoutMs: 240_000,
    });
    run.child.kill("SIGKILL");
    await run.ended;
    expect(probingPods()).not.toBe("");
    await lab.cli.run(["recover"]);
    await expect.poll(probingPods, PATIENTLY).toBe("");
  });
});
