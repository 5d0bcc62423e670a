// A cut by pod ends soon after its runner dies, and never because the API was down.
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { MAX_SILENCE_MS } from "../../src/core/target/heartbeat.ts";
import { readJournal } from "../../src/journal/journal.ts";
import { eventsOfType, type Started } from "../e2e/support/cli.ts";
import { playbookYaml } from "../support/drill-cases.ts";
import { needs } from "../support/needs.ts";
import { webService } from "../support/shop.ts";
import {
  admin,
  applyIn,
  docker,
  loadProbeImage,
  nodesWith,
  PATIENTLY,
  startPodLab,
  whyNoCluster,
  whyNoProbeImage,
} from "./support/lab.ts";

describe("the heartbeat by pod", needs(whyNoCluster ?? whyNoProbeImage()), () => {
  const WORKER_LOST = ["managed/worker-partition", "--set", "watch=kiosk"];
  let lab: Awaited<ReturnType<typeof startPodLab>>;
  let node: string;
  beforeAll(async () => {
    node = nodesWith("!node-role.kubernetes.io/control-plane")[0] ?? "";
    applyIn("kiosk", ...webService("web", 1, { nodeName: node, tolerations: [] }));
    lab = await startPodLab(WORKER_LOST);
    loadProbeImage(lab.workers);
    admin("-n", "kiosk", "rollout", "status", "deployment/web", "--timeout=180s");
  });
  afterEach(async () => {
    await lab.cli.run(["recover"]);
    await lab.whole();
  });
  afterAll(async () => {
    admin("delete", "namespace", "kiosk");
    await lab[Symbol.asyncDispose]();
  });

  const onNode = (script: string): string => docker("exec", node, "sh", "-c", `${script}; true`);
  const isCut = (): boolean =>
    onNode("(nft list ruleset; iptables-save) 2>&1 | grep firedrill") !== "";
  const startCut = async (...args: readonly string[]): Promise<Started> => {
    const after = lab.cli.newestRun();
    const run = lab.cli.start(["run", "--target", lab.target, ...args]);
    onTestFinished(() => void run.child.kill("SIGKILL"));
    await lab.cli.untilEvent(({ type }) => type === "step.injected", {
      after,
      runner: run.child,
      timeoutMs: 240_000,
    });
    await expect
      .poll(() => onNode("find /var/lib/firedrill -name watcher"), PATIENTLY)
      .not.toBe("");
    expect(isCut()).toBe(true);
    return run;
  };
  const cutFor = (hold: string): string =>
    lab.cli.file(
      "cut.yaml",
      playbookYaml(
        "cut",
        `    - { name: cut, drill: node-offline, with: { node: ${node}, how: cut }, hold: ${hold}, maxDuration: 15m }\n`,
      ),
    );

  test("after kill -9 the cut ends before its deadline, and recover collects the samples", async () => {
    const run = await startCut(...WORKER_LOST, "--set", `node=${node}`);
    run.child.kill("SIGKILL");
    await run.ended;
    const diedAtMs =
      readJournal(join(lab.cli.newestRun(), "events.jsonl")).events.at(-1)?.atMs ?? Infinity;
    await expect.poll(isCut, PATIENTLY).toBe(false);
    const { code, stdout } = await lab.cli.run(["recover"]);
    expect([code, stdout]).toEqual([0, expect.stringMatching(/collected [\d,]+ samples/)]);
    const { outcome, customers, objectives } = lab.cli.record();
    expect(outcome).toBe("inconclusive");
    expect(customers?.[0]?.outages[0]?.toMs).toBeGreaterThan(diedAtMs);
    expect(objectives.find(({ spec }) => spec.id === "customers-back")?.verdict).toBe(
      "inconclusive",
    );
  });

  test("the cut outlasts an API outage while its runner lives", async () => {
    const run = await startCut(cutFor("10m"));
    await lab.cli.untilEvent(({ type }) => type === "effect.checked", {
      runner: run.child,
      timeoutMs: 240_000,
    });
    const planes = nodesWith("node-role.kubernetes.io/control-plane");
    // The API servers still accept connections and serve their caches, which is the hardest case.
    const signalEtcd = (signal: string): void => {
      for (const plane of planes)
        docker("exec", plane, "sh", "-c", `kill -${signal} $(pidof etcd)`);
    };
    signalEtcd("STOP");
    await setTimeout(2 * MAX_SILENCE_MS).finally(() => signalEtcd("CONT"));
    await setTimeout(1.5 * MAX_SILENCE_MS);
    expect(isCut(), run.output()).toBe(true);
    run.child.kill("SIGINT");
    expect((await run.ended).code, run.output()).toBe(130);
    expect(eventsOfType(lab.cli.newestRun(), "deadman.lapsed")).toEqual([]);
    expect(JSON.stringify(eventsOfType(lab.cli.newestRun(), "deadman.disarmed"))).toContain(
      '"hadFired":false',
    );
  });

  test("a runner that is paused until its cut has ended does not pass", async () => {
    const run = await startCut(cutFor("10s"));
    await lab.cli.untilEvent(({ type }) => type === "effect.checked", {
      runner: run.child,
      timeoutMs: 240_000,
    });
    run.child.kill("SIGSTOP");
    await expect.poll(isCut, PATIENTLY).toBe(false);
    run.child.kill("SIGCONT");
    expect((await run.ended).code, run.output()).toBe(3);
    expect(eventsOfType(lab.cli.newestRun(), "deadman.lapsed")).toHaveLength(1);
  });
});
