// Advice names the setting to change and its present value, and never one that the manifest has.
import { expect, test } from "vitest";
import { parse } from "yaml";
import {
  type Change,
  type Errors,
  explain,
  find,
  ONE,
  SOUND,
  type Story,
  TOGETHER,
} from "../../../../../test/support/failure-stories.ts";
import type {
  ContainerSettings,
  ProbeSettings,
} from "../../../../core/application/container-settings.ts";
import type { SpreadRule } from "../../../../core/application/spread-rule.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import { SAMPLE } from "../../../../core/probe.ts";
import { messageText } from "../../../../text/say.ts";
import type { PodDiagnosis } from "../../core/records.ts";
import { type Cause, joinExplanation } from "./cause.ts";

const { refused, reset, status5xx } = SAMPLE;
const FIXED = "The new release already fixes this";
const PROBE: ProbeSettings = {
  check: "httpGet",
  port: 8080,
  pagePath: "/health",
  initialDelayS: 0,
  periodS: 2,
  timeoutS: 1,
  failureThreshold: 3,
};
const { pagePath: _path, ...TCP } = { ...PROBE, check: "tcpSocket" as const };
const LIVE = { readinessProbe: PROBE, livenessProbe: PROBE };

type Settings = Omit<ContainerSettings, "name">;

const app = (settings: Settings) => ({ containers: [{ name: "app", ...settings }] });
const tell = (cause: Cause | undefined) => (cause ? messageText(joinExplanation(cause)) : "");
const patched = (cause: Cause | undefined) => parse(cause?.patch ?? "")?.spec.template.spec;

/** The events of an upgrade from the story's settings to `next`. */
function upgradeTo(next: Partial<WorkloadTraits>): readonly object[] {
  const workloads = { replaced: ["shop/web"], added: [], removed: [], stuck: [] };
  const evidence = { to: "new", status: "done", tookMs: 1, workloads, jobs: [] };
  const op = { op: "release.change", to: "new" };
  return [
    { type: "act", data: { op, ok: true, startedAtMs: 1000, evidence } },
    {
      type: "release.compared",
      data: { claims: [], secrets: [], running: [{ ...SOUND, ...next }] },
    },
  ];
}

/** An old pod fails with the other workload, is killed at 14 s, and is replaced later. */
const OLD_POD_KILLED: Story = {
  changes: [
    [11, 0, "unready"],
    [17, 0, "starting", { restarts: 1 }],
    [26, 2, "ready"],
    [26, 0, "terminating", { restarts: 1 }],
    [27, 0, "gone", { restarts: 1 }],
  ],
  errors: [refused, 11, 26],
  diagnosis: { killedBy: "liveness", killedContainer: "app", killedAtMs: 14_000, isGone: true },
};
const DATABASE: Story = {
  changes: [
    [10, 0, "gone"],
    [25, 1, "ready"],
  ],
};

test.each([[{ ...LIVE, startupProbe: PROBE }], [LIVE], [{ livenessProbe: PROBE }]])(
  "an old pod that its liveness probe kills is no slow starter: %j",
  (settings) => {
    const story = { ...OLD_POD_KILLED, traits: { ...ONE, ...app(settings) } };
    const { causes } = explain(story, {}, DATABASE);
    expect(causes.map(({ id }) => id)).toEqual(["other-workload", "killed-by-probe"]);
    expect(tell(causes[1])).toMatch(
      /doesn't need shop\/other, instead of GET \/health on port 8080/,
    );
    expect(patched(causes[1]).containers).toEqual([
      { name: "app", livenessProbe: { httpGet: null, tcpSocket: { port: 8080 } } },
    ]);
  },
);

test("nor is it in a journal without its settings or the time of the kill", () => {
  const story: Story = { ...OLD_POD_KILLED, traits: ONE, diagnosis: { killedBy: "liveness" } };
  expect(explain(story, {}, DATABASE).causes.map(tell).join()).not.toMatch(
    /started\.|startupProbe/,
  );
});

test.each<[string, Settings, string]>([
  ["changes", { readinessProbe: PROBE, livenessProbe: TCP }, FIXED],
  ["keeps", LIVE, "a check that doesn't need"],
])("a release that %s such a liveness probe is told so", (_name, next, advice) => {
  const events = upgradeTo({ ...ONE, ...app(next) });
  const story = { ...OLD_POD_KILLED, traits: { ...ONE, ...app(LIVE) }, events };
  expect(tell(explain(story, {}, DATABASE).causes[1])).toContain(advice);
});

/** Explains a new pod that never serves. */
function explainNewPod(settings: Settings, diagnosis: Partial<PodDiagnosis>, story: Story = {}) {
  const { causes } = explain({
    changes: [[5, 2, "starting"]],
    status: "crash-looping",
    diagnosis: { pod: "web-2", ...app(settings), ...diagnosis },
    ...story,
  });
  return causes[0];
}

const stopped = (reason: string, exitCode: number) => ({
  stopped: { container: "app", reason, exitCode },
});
const KILLED = { killedBy: "liveness", killedAtMs: 12_000 } as const;

test.each<[string, Settings, Partial<PodDiagnosis>, object | undefined]>([
  [
    'Add a startupProbe to container "app": its livenessProbe gives it only 6 s',
    LIVE,
    KILLED,
    { startupProbe: { httpGet: { path: "/health", port: 8080 }, failureThreshold: 150 } },
  ],
  [
    "raise startupProbe.failureThreshold from 3 to 150",
    { ...LIVE, startupProbe: PROBE },
    { ...KILLED, killedBy: "startup" },
    { startupProbe: { failureThreshold: 150 } },
  ],
  [
    'Raise livenessProbe.timeoutSeconds of container "app" from 1 to 5',
    { ...LIVE, startupProbe: PROBE },
    { ...KILLED, probeFailures: [{ name: "livenessProbe", how: "timeout" }] },
    { livenessProbe: { timeoutSeconds: 5 } },
  ],
  [
    'livenessProbe.httpGet.path of container "app": GET /health on port 8080 answers 404',
    LIVE,
    { ...KILLED, probeFailures: [{ name: "livenessProbe", how: "status", status: 404 }] },
    undefined,
  ],
  [
    "readOnlyRootFilesystem: true",
    { hasReadOnlyRoot: true },
    { ...stopped("Error", 1), logSign: { kind: "read-only" } },
    undefined,
  ],
  [
    "Fix the error in its log",
    {},
    { ...stopped("Error", 1), logSign: { kind: "read-only" } },
    undefined,
  ],
  [
    'runAsUser of container "app" (now 1000)',
    { runAsUser: 1000 },
    { ...stopped("Error", 1), logSign: { kind: "denied" } },
    undefined,
  ],
  [
    "Add DB_URL to the env",
    {},
    { ...stopped("Error", 1), logSign: { kind: "unset", variable: "DB_URL" } },
    undefined,
  ],
  ["Correct the command and args", {}, stopped("StartError", 128), undefined],
])("a pod that keeps crashing is told: %s", (advice, settings, diagnosis, patch) => {
  const cause = explainNewPod(settings, diagnosis);
  expect(tell(cause)).toContain(advice);
  expect({ patch: patched(cause)?.containers[0] }).toMatchObject({ patch });
});

test.each<[Settings, string | undefined, string]>([
  [{ memoryLimit: "32Mi" }, "256Mi", "from 32Mi back to 256Mi"],
  [{ memoryLimit: "32Mi" }, "32Mi", "(now 32Mi)"],
  [{}, undefined, "it has no resources.limits.memory to raise"],
])("a container with %j, which had %s, is OOMKilled", (settings, memoryLimit, advice) => {
  const cause = explainNewPod(settings, stopped("OOMKilled", 137), {
    traits: app(memoryLimit === undefined ? {} : { memoryLimit }),
    changes: [[5, 2, "starting", { reason: "OOMKilled" }]],
  });
  expect(tell(cause)).toContain(advice);
});

test("a pod that never gets ready, or finds no node, is told which setting is in its way", () => {
  const failing = (diagnosis: Partial<PodDiagnosis>, more = {}) =>
    tell(
      explain({
        changes: [[5, 2, "starting", more]],
        diagnosis: { pod: "web-2", ...app({ ...LIVE, requests: { cpu: "64" } }), ...diagnosis },
      }).causes[0],
    );
  expect(failing({ probeFailures: [{ name: "readinessProbe", how: "refused" }] })).toMatch(
    /readinessProbe\.httpGet\.port .* port 8080 refuses/,
  );
  expect(failing({ lacks: "cpu" }, { reason: "Unschedulable" })).toContain(
    'resources.requests.cpu of container "app" (now 64)',
  );
});

const rollout = (goneS: number): Change[] => [
  [2, 2, "starting"],
  [10, 2, "ready"],
  [10, 0, "terminating"],
  [goneS, 0, "gone"],
];

type Traits = Partial<WorkloadTraits>;

const NO_HOOK = { hasPreStop: false, preStopS: 0 };

test.each<[string, Traits, Traits, number, Errors]>([
  ["a hook", NO_HOOK, {}, 11, [refused, 10, 11]],
  ["a longer hook", { preStopS: 1 }, { preStopS: 10 }, 12, [refused, 11, 12]],
  ["a hook that waits first", { preStopS: 0 }, {}, 20, [refused, 10, 11]],
  [
    "a hook without a program",
    app({ hook: "exec" }),
    app({ hook: "sleep" }),
    11,
    [refused, 10, 11],
  ],
  [
    "a longer grace period",
    { preStopS: 20, gracePeriodS: 10 },
    { preStopS: 20, gracePeriodS: 60 },
    21,
    [reset, 20, 20.2],
  ],
])("a release that brings %s is not asked for it", (_name, old, next, goneS, errors) => {
  const story = { traits: old, changes: rollout(goneS), errors };
  expect(explain({ ...story, events: upgradeTo(next) }).causes).toMatchObject([{ patch: "" }]);
  expect(tell(explain({ ...story, events: upgradeTo(next) }).causes[0])).toContain(FIXED);
  expect(tell(explain({ ...story, events: upgradeTo(old) }).causes[0])).toMatch(
    /^(?!.*already fixes)./,
  );
});

test("a patch for the old pods' hook doesn't lower the new release's grace period", () => {
  const events = upgradeTo({ ...NO_HOOK, gracePeriodS: 60 });
  const traits = { ...NO_HOOK, gracePeriodS: 2 };
  const { causes } = explain({ traits, changes: rollout(11), errors: [refused, 10, 11], events });
  expect(Object.keys(patched(causes[0]))).toEqual(["containers"]);
});

test.each<[Traits, number, Errors, RegExp]>([
  [{ preStopS: 1, ...app({ hook: "sleep" }) }, 12, [refused, 11, 12], /Let it wait 10 s\.$/],
  [{ preStopS: 1, gracePeriodS: 10 }, 12, [refused, 11, 12], /wait 10 s\. Raise .* from 10 to 40/],
  [app({ hook: "sleep" }), 11, [refused, 10, 11], /Find out what ended them early/],
  [
    { preStopS: 20, gracePeriodS: 10 },
    21,
    [reset, 20, 20.2],
    /20 s of the preStop .* from 10 to 40/,
  ],
  [app({ readinessProbe: TCP }), 16, [status5xx, 10, 14], /instead of tcpSocket on port 8080/],
])("a handover with %j names what to change", (traits, goneS, errors, advice) => {
  expect(tell(explain({ traits, changes: rollout(goneS), errors }).causes[0])).toMatch(advice);
});

const RULE: SpreadRule = {
  setting: "topologySpreadConstraints",
  topologyKey: "kubernetes.io/hostname",
  isRequired: true,
  selectsOwnPods: true,
  maxSkew: 1,
  isByVersion: true,
};

test.each<[Partial<SpreadRule>, string, boolean]>([
  [{ isRequired: false }, "from ScheduleAnyway to DoNotSchedule", true],
  [{ isRequired: false, setting: "podAntiAffinity" }, "only preferred", true],
  [{ topologyKey: "zone" }, "has topologyKey: zone", true],
  [{ maxSkew: 3 }, "lower maxSkew from 3 to 1", true],
  [{ isByVersion: false }, "Add matchLabelKeys", true],
  [{ selectsOwnPods: false }, "match its own pods", false],
  [{}, "only places new pods", false],
])("replicas that share a node despite %j are told: %s", (rule, advice, hasPatch) => {
  const [cause] = find({ ...TOGETHER, spread: { ...RULE, ...rule } }, "node");
  expect([tell(cause), cause?.patch !== ""]).toEqual([expect.stringContaining(advice), hasPatch]);
});

test.each([
  [
    true,
    0,
    "from Recreate to RollingUpdate",
    { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } },
  ],
  [false, 3, "maxUnavailable from 2 to 0", { rollingUpdate: { maxUnavailable: 0 } }],
  [false, 0, "maxSurge from 0 to 1", { rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } }],
])(
  "a rollout with Recreate: %s and maxSurge: %s is told: %s",
  (isRecreate, maxSurge, advice, patch) => {
    const strategy = { isRecreate, maxSurge, maxUnavailable: 2 };
    const [cause] = find({ rolloutStopsAll: true, strategy }, "restart");
    expect(tell(cause)).toContain(advice);
    expect(parse(cause?.patch ?? "").spec.strategy).toEqual(patch);
  },
);

test("an autoscaler that has a minimum of two is not asked for one", () => {
  const [cause] = find({ ...ONE, autoscaler: "web", minReplicas: 2 }, "node");
  expect([tell(cause), cause?.patch]).toEqual([expect.stringContaining("Remove replicas"), ""]);
});

test("a budget that protects nothing is changed, and not added", () => {
  const budgets = [
    { name: "web", setting: "minAvailable: 0", blocks: false, allowsAll: true as const },
  ];
  const changes: Change[] = [
    [2, 0, "gone"],
    [2, 1, "gone"],
    [9, 2, "ready"],
  ];
  const story: Story = { traits: { ...TOGETHER, budgets }, changes, errors: [refused, 2, 9] };
  const { causes } = explain(story, { disruption: { type: "eviction" } });
  expect(causes.map(tell)).toEqual([expect.stringMatching(/minAvailable: 0.*maxUnavailable: 1/)]);
});

test.each<[Errors, string]>([
  [[status5xx, 10, 25], "other-workload"],
  [[status5xx, 10, 45], "no-reconnect"],
  [[status5xx, 10, 60], "changed-dependency"],
])("errors %j around a database's restart in a release give %s", (errors, id) => {
  const story = { changes: rollout(16), errors, events: upgradeTo({}) };
  const { causes } = explain(story, {}, { ...DATABASE, traits: { isStore: true } });
  expect(causes.map((cause) => cause.id)).toEqual([id]);
});
