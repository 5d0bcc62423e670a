// A control plane's drill asks the team's Services, and says what happened to their pods.
import { expect, test } from "vitest";
import type { Node, Pod, Service } from "../../src/core/kube/objects.ts";
import { findLead } from "../../src/core/records/finding.ts";
import { recheckLeftDown } from "../../src/runner/down/remembered.ts";
import { printedRun } from "../support/printed-run.ts";
import { at, drill, listEvents } from "./drill.ts";
import { addCart, addWorker } from "./model/objects.ts";
import { NEVER } from "./model/timers.ts";
import type { Scenario } from "./simulate.ts";
import {
  changeWeb,
  failHalfFor,
  KILLED_WITH_SERVER,
  markNew,
  PREEMPTED,
  STALE_MANIFEST,
} from "./weaknesses.ts";

async function lead(name: string, scenario: Scenario) {
  const { events } = await drill(name, scenario);
  const { outcome, verdict, findings } = printedRun(events, { head: "", problem: null });
  return { outcome, headline: verdict, ...findLead(findings) };
}

test.each(["etcd/leader-stop", "kubernetes/server-crash"])(
  "%s fails if pods are killed together with the server",
  async (playbook) => {
    expect(await lead(playbook, KILLED_WITH_SERVER)).toMatchObject({
      outcome: "failed",
      causedBy: "restarted",
      headline: expect.stringMatching(/a container of demo\/web on w-\d ended with exit code 137/),
    });
  },
);

test("etcd alone gets no word about an application", async () => {
  const { outcome, summary } = await drill("etcd/leader-stop");
  expect([outcome, /application|customers/.test(summary)]).toEqual(["passed", false]);
});

test("a pod that was preempted is named", async () => {
  expect(await lead("workloads/node-drain", PREEMPTED)).toMatchObject({
    outcome: "failed",
    causedBy: "preempted",
    next: { text: expect.stringContaining("raise the priority of demo/cart") },
  });
});

/** web's port is closed for 40 s after the drain, and its new pods count as ready after `readyMs`. */
function slowStart(readyMs: number): Scenario {
  return {
    set: { node: "w-2", rto: "20s", hold: "45s" },
    onEvent: at("step.injected", ({ world }) => {
      const setPort = (port: number) => changeWeb(world, { ports: [{ port }] });
      setPort(81);
      world.clock.after(readyMs, () => markNew(world, "web"));
      world.clock.after(40_000, () => setPort(80));
    }),
  };
}

test("pods that count as ready while they refuse requests are named, and no others", async () => {
  expect(await lead("workloads/node-drain", slowStart(10_000))).toMatchObject({
    outcome: "failed",
    causedBy: "readiness",
    next: { text: expect.stringMatching(/Give demo\/web a readiness probe/) },
  });
  const late = await lead("workloads/node-drain", slowStart(39_000));
  expect([late.outcome, late.causedBy]).toEqual(["failed", undefined]);
});

test("a Service that a restart points at no pod fails the run, even if it isn't asked", async () => {
  const scenario = { ...STALE_MANIFEST, set: { service: "none" } };
  const { world, home, target, outcome, reasons } = await drill(
    "kubernetes/server-crash",
    scenario,
  );
  expect([outcome, reasons[0]]).toEqual([
    "failed",
    expect.stringMatching(/^Service demo\/web has no pod left: .* from app=web to app=web-blue/),
  ]);
  const status = () => world.clock.run(() => recheckLeftDown(home, target, NEVER));
  expect(await status()).toHaveLength(1);
  changeWeb(world, { selector: { app: "web" } });
  expect(await status()).toEqual([]);
});

test("a Service that the team points at other ready pods is fine", async () => {
  const switched: Partial<Service["spec"]> = { selector: { app: "cart" } };
  const { outcome } = await drill("kubernetes/server-crash", {
    prepare: (world) => addCart(world.cluster(), "deployments"),
    onEvent: at("step.undone", ({ world }) => changeWeb(world, switched)),
  });
  expect(outcome).toBe("passed");
});

test("a restore asks the application from a server if there is no other node", async () => {
  const onlyServers: Scenario["prepare"] = (world) => {
    const { kube } = world.cluster();
    for (const node of kube.all<Node>("nodes")) {
      const taints = node.metadata.name.startsWith("cp")
        ? []
        : [{ key: "a", effect: "NoSchedule" }];
      kube.put("nodes", { ...node, spec: { ...node.spec, taints } } as Node);
    }
  };
  const healthy = await drill("kubernetes/restore", { prepare: onlyServers });
  expect([healthy.outcome, listEvents(healthy, "probe.placed")], healthy.summary).toMatchObject([
    "passed",
    [{ node: "cp-1" }, { node: "cp-2" }, { node: "cp-3" }],
  ]);
  const traits = { requestsNeed: "api" } as const;
  const { reasons } = await drill("kubernetes/restore", { prepare: onlyServers, traits });
  expect(reasons[0]).toMatch(/requests to demo\/web failed/);
});

/** A workload without a Service exits with the API server, and is unready for this long. */
function exitsWithServer(forMs: number): Scenario {
  return {
    prepare: (world) => addWorker(world.cluster(), "operator"),
    onEvent: at("step.injected", ({ world }) => {
      const { kube, machines } = world.cluster();
      const pod = kube
        .all<Pod>("pods")
        .find(({ metadata }) => metadata.name.startsWith("operator"));
      const terminated = { exitCode: 1, finishedAt: world.clock.wallNow().toISOString() };
      const containerStatuses = [
        { name: "main", ready: true, restartCount: 1, lastState: { terminated } },
      ];
      Object.assign(world.traits, { habits: { operator: { startMs: forMs } } });
      machines.containers.set(pod?.metadata.uid ?? "", 1);
      kube.put("pods", { ...pod, status: { ...pod?.status, containerStatuses } } as Pod);
    }),
  };
}

test.each([
  [45_000, "failed"],
  [3000, "passed"],
])("a workload without a Service that restarts for %i ms is named: %s", async (forMs, outcome) => {
  const { events } = await drill("kubernetes/apiserver-crash", exitsWithServer(forMs));
  const record = printedRun(events, { head: "", problem: null });
  expect([record.outcome, record.findings?.[0]?.what]).toEqual([
    outcome,
    expect.stringMatching(/a container of demo\/operator on w-\d ended with exit code 1/),
  ]);
});

test.each([
  [true, /Service demo\/web sent requests to new pods that were not ready/, /publishNotReady/],
  [false, /^Service recovered/, /drops a pod before it stops/],
])("a drain's outage with publishNotReadyAddresses %s", async (isSet, what, advice) => {
  const { onEvent, ...scenario } = slowStart(39_000);
  const found = await lead("workloads/node-drain", {
    ...scenario,
    onEvent: (event, stage) => {
      if (event.type === "step.injected")
        changeWeb(stage.world, { publishNotReadyAddresses: isSet });
      onEvent?.(event, stage);
    },
  });
  expect([found.what, found.next?.text]).toEqual([
    expect.stringMatching(what),
    expect.stringMatching(advice),
  ]);
});

test("new pods that are ready and answer with errors are named, with their node", async () => {
  const found = await lead("workloads/node-drain", {
    set: { node: "w-2", hold: "45s" },
    onEvent: at("step.injected", ({ world }) => {
      failHalfFor(world, "web", 40_000);
      markNew(world, "web");
    }),
  });
  expect(found).toMatchObject({
    outcome: "failed",
    headline: expect.stringMatching(/demo\/web kept failing, although its new pods on w-1/),
    cause: expect.stringMatching(/^Failed since then: .* ×\d+/),
  });
});
