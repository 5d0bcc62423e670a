// The headline names the deepest cause that a run saw, and its advice can help.
import { expect, test } from "vitest";
import type { RunEvent } from "../../src/core/records/event.ts";
import { findLead } from "../../src/core/records/finding.ts";
import { printedRun } from "../support/printed-run.ts";
import { at, drill } from "./drill.ts";
import { applyFake } from "./model/operations.ts";
import { ownPlaybook } from "./results.ts";
import type { Scenario } from "./simulate.ts";
import {
  FOLLOWERS_APART,
  failHalfFor,
  loneDns,
  NO_ROOM_FOR_DRAINED,
  STALE_UPSTREAM,
  withSettings,
} from "./weaknesses.ts";

function readLead(events: readonly RunEvent[]) {
  const { outcome, verdict, findings } = printedRun(events, { head: "", problem: null });
  return { outcome, headline: verdict, ...findLead(findings) };
}

async function lead(name: string, scenario: Scenario) {
  return readLead((await drill(name, scenario)).events);
}

test.each([
  ["a missed limit", "etcd/leader-stop", {}],
  ["a guard's stop", "etcd/leader-stop", { hold: "60s" }],
  ["the loss of a whole server", "kubernetes/server-crash", {}],
])("lost quorum comes before %s", async (_name, playbook, set) => {
  expect(await lead(playbook, { ...FOLLOWERS_APART, set })).toMatchObject({
    causedBy: "quorum",
    headline: expect.stringMatching(/^\w+: etcd lost its quorum for/),
    what: expect.stringMatching(/^etcd lost its quorum for/),
    cause: "Members cp-2 and cp-3 were up, but elected no leader.",
    next: { text: expect.stringContaining("peer port") },
  });
});

test("lost quorum comes before a node that is still down", async () => {
  const { events } = await drill("etcd/leader-stop", FOLLOWERS_APART);
  const found = [{ name: "cp-2", what: "node cp-2 is still not ready" }];
  const down = events.map((event) =>
    event.type === "down.checked" ? { ...event, data: { found, more: 0 } } : event,
  );
  expect(readLead(down)).toMatchObject({
    kind: "down",
    what: expect.stringMatching(/^etcd lost its quorum .* Node cp-2 is still not ready\.$/),
  });
});

test("a second member that stops is named, and no link is blamed", async () => {
  const found = await lead("etcd/leader-stop", {
    ...FOLLOWERS_APART,
    onEvent: ({ type }, { world }) => {
      if (type !== "step.injected") return;
      applyFake(world.cluster(), { op: "member.stop", member: "cp-3", how: "kill" });
      world.clock.after(9000, () =>
        applyFake(world.cluster(), { op: "member.start", member: "cp-3" }),
      );
    },
  });
  expect(found).toMatchObject({
    causedBy: "quorum",
    cause: expect.stringContaining("spared cp-3"),
  });
});

test.each([
  ["a slow election", "etcd/leader-crash", { electionTimeoutMs: 5500 }, "5500 ms"],
  ["a quorum that the drill takes on purpose", "etcd/quorum-loss", { replayMs: 40_000 }, "1000 ms"],
])("%s is not reported as a lost quorum", async (_name, playbook, traits, timeout) => {
  const found = await lead(playbook, {
    ...withSettings({ "etcd election timeout": timeout }),
    traits,
  });
  expect([found.outcome, found.causedBy]).toEqual(["failed", undefined]);
});

test("DNS leads a run without a verdict", async () => {
  expect(await lead("ours", loneDns(300))).toMatchObject({
    outcome: "inconclusive",
    causedBy: "dns",
    headline: expect.stringMatching(/^Inconclusive: after .*, DNS failed: /),
    cause: expect.stringContaining("all ready pods of cluster DNS"),
    next: { text: expect.stringContaining("two DNS replicas") },
  });
});

test.each([
  [300, false],
  [120, true],
])("pods that tolerate %i s: a longer fault is advised: %s", async (seconds, isAdvised) => {
  const { summary } = await drill("ours", loneDns(seconds));
  expect(summary.includes("To get a verdict"), summary).toBe(isAdvised);
  expect(summary.includes("at least 5 min 30 s before it replaces")).toBe(!isAdvised);
});

test("a workload that the plan predicts to stay down gets no longer fault either", async () => {
  const { events } = await drill("ours", loneDns(120));
  const coredns = { workload: "kube-system/deployment/coredns", answer: "down", isCertain: true };
  const loss = { nodes: ["w-1"], workloads: [{ ...coredns, dueMs: [0, 0] }] };
  const data = { stepName: "Unplug it", loss, ready: null };
  // It replaces an event, because the seal counts them.
  const predicted = events.map((event) =>
    event.type === "deadman.armed" ? { ...event, type: "prediction.made", data } : event,
  );
  expect(readLead(predicted as RunEvent[]).what).toContain(
    "predicts that kube-system/coredns stays down",
  );
});

test("a silent kubelet comes before the replicas that went missing with it", async () => {
  const text = ownPlaybook({
    objectives: [{ rto: "10s", probes: ["workloads"] }, { rto: "5m" }],
    method: [{ drill: "apiserver-kill", with: { server: "apiserver-cp-1" }, hold: "90s" }],
  });
  const traits = { kubeletServers: { "w-1": "cp-1" } };
  expect(await lead("ours", { text, traits })).toMatchObject({
    causedBy: "kubelets",
    what: expect.stringContaining("No heartbeat came from w-1"),
  });
});

test("controllers without a leader come before the requests that waited for them", async () => {
  const text = ownPlaybook({
    objectives: [
      { rto: "10s", probes: ["reconcile"] },
      { rto: "5m", probes: ["api-read"] },
    ],
    method: [{ drill: "apiserver-kill", with: { server: "apiserver-cp-1" }, hold: "90s" }],
  });
  expect(await lead("ours", { text, traits: { standbyMayLead: false } })).toMatchObject({
    causedBy: "leaders",
  });
});

test.each([
  [
    { onlyBackend: "apiserver-cp-1" },
    /no request got through the API's load balancer, although apiserver-cp-2/,
    /every API server as a backend/,
  ],
  [{ isBalancerTight: true }, /served no new connection, although/, /limits on connections/],
  [
    { balancerCheckMs: 9000 },
    /kept sending requests to a dead server after/,
    /health check on \/readyz/,
  ],
])("a balancer with %j is named", async (traits, what, advice) => {
  const set = { server: "apiserver-cp-1" };
  expect(await lead("kubernetes/apiserver-crash", { traits, set })).toMatchObject({
    outcome: "failed",
    causedBy: "balancer",
    headline: expect.stringMatching(what),
    next: { text: expect.stringMatching(advice) },
  });
});

test("the balancer is not blamed while the other API servers fail too", async () => {
  const text = ownPlaybook({
    objectives: [{ rto: "1s", probes: ["api-read"] }],
    probes: { direct: { type: "api-read", through: "servers" } },
    method: [{ drill: "etcd-member-crash", with: { member: "leader" } }],
  });
  const found = await lead("ours", {
    text,
    withKubernetes: true,
    traits: { electionTimeoutMs: 3000 },
  });
  expect([found.outcome, found.causedBy]).toEqual(["failed", undefined]);
});

test("an application that fails every other request to the end has not come back", async () => {
  const found = await lead("workloads/node-drain", STALE_UPSTREAM);
  expect(found).toMatchObject({ outcome: "failed", causedBy: "dependency" });
  expect(found.headline).toMatch(
    /demo\/cart kept failing, although it lost no pod and the pods of demo\/web and default\/db/,
  );
  expect(found.headline).not.toContain("came back");
});

test.each([
  [60_000, "dependency"],
  [14_000, undefined],
])("an application that fails for %i ms after a drain is blamed: %s", async (forMs, causedBy) => {
  const found = await lead("workloads/node-drain", {
    ...STALE_UPSTREAM,
    set: { node: "w-2", hold: "90s" },
    onEvent: at("step.intent", ({ world }) => failHalfFor(world, "cart", forMs)),
  });
  expect([found.outcome, found.causedBy]).toEqual(["failed", causedBy]);
});

test.each([
  ["5m", /^Failed: check .* can't be scheduled: .*Insufficient cpu/],
  ["30s", /^Failed: after .* could not replace its pods: .*Insufficient cpu/],
])("pods that had no room until the undo are named, with a limit of %s", async (rto, headline) => {
  const text = ownPlaybook({
    objectives: [{ rto, probes: ["workloads"] }],
    method: [
      { drill: "node-drain", with: { node: "w-2" }, hold: "10s" },
      { check: [{ "workloads-available": {}, within: "60s" }] },
    ],
  });
  expect(await lead("ours", { ...NO_ROOM_FOR_DRAINED, set: {}, text })).toMatchObject({
    outcome: "failed",
    causedBy: "shortage",
    headline: expect.stringMatching(headline),
    next: { text: expect.stringContaining("Fix what keeps the new pods of") },
  });
});

test("a drain that its budget holds up says why the replacement is not healthy", async () => {
  const { prepare: _withoutBudget, ...scenario } = NO_ROOM_FOR_DRAINED;
  const { what } = await lead("workloads/node-drain", scenario);
  expect(what).toMatch(/has 3 of 4; pod web-\d+ can't be scheduled: .*Insufficient cpu/);
});

test("a passed restore names the control plane, and the watches that it can't see", async () => {
  const { events } = await drill("kubernetes/restore", {
    environment: "staging",
    isApproved: true,
  });
  const { outcome, findings } = printedRun(events, { head: "", problem: null });
  expect(outcome).toBe("passed");
  expect(findLead(findings)?.what).toMatch(/^The control plane recovered/);
  expect(findings.find(({ isAlwaysShown }) => isAlwaysShown)?.what).toMatch(
    /resumed their watches/,
  );
});

test.each([
  ["etcd/leader-stop", { balancerChecks: "tcp" }, /probably kept using apiserver-cp-1/],
  ["kubernetes/apiserver-crash", { balancerCheckMs: 28_000 }, /kept sending requests to a dead/],
] as const)("%s names a balancer with %j, also without a verdict", async (name, traits, what) => {
  const found = await lead(name, {
    environment: "staging",
    isApproved: true,
    withKubernetes: true,
    set: { rto: "30s", hold: "22s" },
    traits,
  });
  expect(found).toMatchObject({
    outcome: "inconclusive",
    what: expect.stringMatching(what),
    next: { text: expect.stringContaining("health check on /readyz") },
  });
});

test("an outage that outlasts the undo is not called undone", async () => {
  const { events } = await drill("workloads/node-drain", STALE_UPSTREAM);
  const { findings } = printedRun(events, { head: "", problem: null });
  expect(findings.find(({ kind }) => kind === "fault")?.what).toMatch(
    /not over when the probes stopped\..* The fault itself was undone/,
  );
});

test("no finding quotes the id that Firedrill gave a Service's probe", async () => {
  const { events } = await drill("workloads/node-drain", STALE_UPSTREAM);
  const { findings, verdict } = printedRun(events, { head: "", problem: null });
  const words = [verdict, ...(findings ?? []).flatMap(({ subject, what }) => [subject, what])];
  expect(events.some(({ data }) => JSON.stringify(data).includes("customers@"))).toBe(true);
  expect(words.filter((each) => each.includes("customers"))).toEqual([]);
});
