import { expect, test } from "vitest";
import { fence, runbookFrom } from "../../../../test/support/runbook-text.ts";
import {
  buildSamples,
  down,
  intent,
  RTO_5S,
  row,
  runStarted,
} from "../../../../test/support/synthetic-run.ts";
import type { Plan } from "../../../core/plan.ts";
import type { EventBody } from "../../../core/records/event.ts";
import type { RunStarted } from "../../../core/records/run-started.ts";
import { ENGLISH, messageText } from "../../../text/say.ts";
import type { Stage } from "../../runbooks/core/records/runbook.ts";
import { drawLiveChart } from "./chart.ts";
import { liveRun, WINDOW_MS } from "./run.ts";
import { drawRegions } from "./view.ts";

const ROW = row({ probe: "writes-to-m2", everyMs: 1000 });

/** A fault at 10 s, and a runbook with one step and a limit of a minute. */
function handOver(started: Partial<RunStarted>, code = "systemctl start etcd") {
  let seq = 0;
  const stamp = (atMs: number) => ({
    seq: seq++,
    ts: new Date(atMs).toISOString(),
    atMs,
    prev: "",
  });
  const run = liveRun(
    { ...stamp(0), type: "run.started", data: runStarted({ ...started, monoAnchorMs: 0 }) },
    ENGLISH,
  );
  const add = (body: EventBody, atMs = 10_000): void => run.add({ ...stamp(atMs), ...body });
  const { steps: read, content = [] } = runbookFrom(
    `# Lost member\nTake care.\n## 1. Start <it>${fence(code)}`,
  );
  const steps = read.map((step) => ({ ...step, on: [] }));
  const file = { file: "lost-member.md", title: "Lost member", sha256: "", commit: null, content };
  add({ type: "probes.started", data: { rows: [ROW], sentinel: null } }, 0);
  add({ type: "samples", data: { row: 0, shots: buildSamples(ROW, 10_000, () => 2) } });
  add({
    type: "step.started",
    data: { step: "s1", name: "Kill the leader", kind: "drill", drill: "etcd-member-crash" },
  });
  add({ type: "step.intent", data: intent("s1", "Kill the leader") });
  add({ type: "step.injected", data: { step: "s1", faultAtMs: 10_000 } });
  add({
    type: "runbook.started",
    data: {
      ...file,
      step: "s2",
      by: "people",
      faults: ["s1"],
      limitMs: 60_000,
      netAtMs: 70_000,
      healthyWithinMs: 20_000,
      variables: { ETCDCTL_CERT: "/my home/client.crt" },
      steps,
    },
  });
  add({
    type: "runbook.health",
    data: { step: "s2", isServing: true, isHealthy: false, because: "m2 is down" },
  });
  const draw = (nowMs = 25_000): string =>
    [
      ...Object.values(
        drawRegions({ run, exercise: null, isBlind: false, isStopping: false }, nowMs, ENGLISH),
      ),
      drawLiveChart(run, ENGLISH),
    ]
      .map(({ markup }) => messageText(markup))
      .join("");
  return {
    run,
    add,
    draw,
    ask: (stage: Stage) => add({ type: "runbook.asked", data: { step: "s2", stage } }),
  };
}

test("shows the fault, and the clocks against their limits", () => {
  const { draw } = handOver({});
  expect(draw()).toContain("Broken since 00:00:10 UTC: Kill the leader (m2)");
  expect(draw().replace(/<.*?>/g, "")).toContain(
    "Time on the runbook0:15 limit 60 sSafety net fires in0:45",
  );
  expect(draw(3_611_000)).toContain("<b>1:00:01</b> <span>over the limit of 60 s");
});

test.each([
  ["dataVerified", "dataVerified"],
  ["redundancyRestored", "redundancyLost"],
] as const)("the clock of %s runs on when the fault takes effect late", (of, loss) => {
  const { add, draw } = handOver({
    objectives: [{ ...RTO_5S, promise: { kind: "rto", of, limitMs: 5000 } }],
  });
  const observe = (what: typeof of | typeof loss, ok: boolean, atMs: number) =>
    add({ type: "observed", data: { what, ok, detail: "", atMs, resolutionMs: 0 } }, atMs);
  observe(of, true, 11_000);
  observe(loss, false, 14_000);
  expect(draw()).toContain("not yet");
  observe(of, true, 19_000);
  expect(draw()).toContain("<b>0:09</b> <span>over the limit of 5 s");
});

test("a blind run shows its steps after the decision, and the rest after the runbook", () => {
  const { add, ask, draw } = handOver({ blind: true });
  const names = /m2\b|leader|crash|abc123|[lL]ost.member/;
  ask("decide");
  expect(draw()).not.toMatch(names);
  expect(draw()).not.toMatch(/Start &lt;|systemctl|not healthy|Take care/);
  add({
    type: "runbook.answered",
    data: { step: "s2", stage: "decide", answer: "done", by: "Ana" },
  });
  ask(1);
  expect(draw()).toMatch(/Take care.*Step 1 of 1.*systemctl.*The whole runbook/s);
  expect(draw()).not.toMatch(names);
  add({
    type: "runbook.ended",
    data: { step: "s2", result: "failed", netFired: true, at: null, because: "time ran out" },
  });
  expect(draw()).toContain("Kill the leader (m2)");
  expect(draw()).not.toContain('data-answer="done"');
});

test("a command is offered for copying whole or not at all, and stays text", () => {
  const [long, secret] = [
    handOver({}, `rm <b> ${"x".repeat(5000)}`),
    handOver({}, "join --token=[redacted]"),
  ];
  for (const { ask } of [long, secret]) ask(1);
  expect(long.draw()).toContain(`rm &lt;b&gt; ${"x".repeat(5000)}</code></pre><button data-copied`);
  expect(secret.draw()).toContain("[redacted]</code></pre></div>");
  expect(secret.draw()).not.toContain("[redacted]</code></pre><button");
});

test("after two hours it holds five minutes of samples, and still times the whole outage", () => {
  const { run, add, draw } = handOver({});
  for (const sample of buildSamples(ROW, 7_200_000, down(10_000, Infinity)).slice(10))
    add({ type: "samples", data: { row: 0, shots: [sample] } }, sample[0] * 1000);
  expect(run.samples).toHaveLength(WINDOW_MS / 1000 + 1);
  expect(draw(7_200_000)).toContain("down for 119 min 50 s");
  expect(draw(7_200_000)).toContain('class="s-failed" d="M0 0h900');
});

const words = (html: string): string => html.replace(/<.*?>/g, "");

test("shows each limit that can fail or stop the run", () => {
  const { add, ask, draw } = handOver({
    apiVersion: "v2",
    stops: { maxDurationMs: 600_000, stopWhen: [{ probe: ROW.probe, downForMs: 40_000 }] },
    accept: [{ probe: ROW.probe, upToMs: 30_000, reason: "" }],
    objectives: [
      RTO_5S,
      { ...RTO_5S, promise: { kind: "detection", alert: "Down", of: "firing", limitMs: 9000 } },
    ],
  });
  add({ type: "step.intent", data: intent("s3", "A second fault") });
  ask(1);
  add(
    { type: "runbook.answered", data: { step: "s2", stage: 1, answer: "done", by: "Ana" } },
    18_000,
  );
  for (const clock of [
    "From the last step to healthy0:07 limit 20 s",
    "Running for0:25 limit 10 min",
    "Outage that stops the run (etcd writes)0:00 limit 40 s",
    "Accepted outage (etcd writes)0:00 limit 30 s",
    "alarm Down fired: not yet0:15 over the limit of 9 s",
    "0:00 limit 5 s",
  ])
    expect(words(draw())).toContain(clock);
  add({
    type: "step.started",
    data: { step: "s4", name: "", kind: "check", drill: null, withinMs: [45_000] },
  });
  expect(words(draw())).toContain("This check0:15 limit 45 s");
});

test("a rebuild's limit runs while people follow its runbook", () => {
  const { add, draw } = handOver({ copyOnly: true });
  const plan = {
    target: { members: [] },
    steps: [{ id: "s1", victims: [], with: { within: "10m" } }],
  } as unknown as Plan;
  add({ type: "plan.resolved", data: { plan, digest: "" } });
  expect(words(draw())).toContain("Time on the restore0:15 limit 10 min");
});

test("names probes and machines in words, and only the application as what customers see", () => {
  const { add, draw } = handOver({});
  const plan = {
    target: { members: [] },
    steps: [],
    memberMachines: { m2: "store-2" },
  } as unknown as Plan;
  add({ type: "plan.resolved", data: { plan, digest: "" } });
  const rows = [
    ROW,
    { ...ROW, row: 1, probe: "kube-redundancy", type: "kube-redundancy" },
    { ...ROW, row: 2, probe: "shop", type: "http" },
  ];
  add({ type: "probes.started", data: { rows, sentinel: null } });
  for (const each of [1, 2])
    add({ type: "samples", data: { row: each, shots: buildSamples(ROW, 10_000, () => 2) } });
  expect(words(draw())).toContain(
    "What customers seeshop · upInside the clusteretcd writes · upControl plane, nodes and pods · up",
  );
  expect(draw()).toContain("Kill the leader (etcd member m2 on store-2)");
  expect(draw()).not.toContain("kube-redundancy");
});

test("the first step comes with the variables for people's shell", () => {
  const { ask, draw } = handOver({});
  ask(1);
  expect(draw()).toMatch(/export ETCDCTL_CERT=\S+\/my home\/client.crt.*Step 1 of 1/s);
});

test("events that aren't shown don't push the others off the list", () => {
  const { add, draw } = handOver({});
  for (let count = 0; count < 100; count++) add({ type: "stalled", data: { fromMs: 0, toMs: 1 } });
  expect(draw()).toContain("must repair the cluster within");
});

test.each([
  [5, "kube-system/coredns stays at 5 replicas instead of 2"],
  [2, "undo: spec.replicas 2"],
])("an undo that leaves %i replicas says so", (replicas, line) => {
  const { add, draw } = handOver({});
  const op = {
    op: "kube.scale",
    resource: "deployments",
    namespace: "kube-system",
    name: "coredns",
    replicas: 2,
    tag: null,
  } as const;
  const act = { step: "s1", index: 0, op, exact: "spec.replicas 2", startedAtMs: 0, tookMs: 1 };
  add({ type: "act", data: { ...act, phase: "undo", ok: true, evidence: { replicas } } });
  expect(draw()).toContain(line);
});

test("probes that have stopped aren't shown as down while the run waits for an answer", () => {
  const { add, draw } = handOver({});
  add({ type: "probes.stopped", data: { atMs: 10_000 } });
  add({ type: "remark", data: { kind: "note", text: "later", by: "Ana" } }, 20_000);
  expect(draw()).not.toContain("down for");
});
