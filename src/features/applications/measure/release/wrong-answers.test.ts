import { expect, test } from "vitest";
import {
  type Change,
  explain,
  listIds,
  ONE,
  type Story,
} from "../../../../../test/support/failure-stories.ts";
import { SAMPLE } from "../../../../core/probe.ts";
import { messageText } from "../../../../text/say.ts";
import { joinExplanation } from "../causes/cause.ts";

const RECREATED: Change[] = [
  [2, 0, "terminating"],
  [4, 0, "gone"],
  [5, 1, "starting"],
  [10, 1, "ready"],
];
const EDIT = {
  workload: "shop/web",
  hasNewImage: true,
  hasNewCommand: false,
  variables: ["HOME"],
  configMaps: ["shop/settings"],
  mounts: [],
};

/** An upgrade that recreates the only pod, whose successor answers with `status` to the end. */
function upgrade(status: 404 | 500, more: Story = {}, compared: object = {}): Story {
  const workloads = { added: [], removed: [], replaced: ["shop/web"], stuck: [] };
  const evidence = { to: "new", status: "done", jobs: [], workloads };
  const op = { op: "release.change", to: "new" };
  return {
    changes: RECREATED,
    errors: [status === 404 ? SAMPLE.status4xx : SAMPLE.status5xx, 10, 60],
    events: [
      { type: "act", data: { op, ok: true, phase: "break", startedAtMs: 1000, evidence } },
      { type: "release.compared", data: { claims: [], secrets: [], edited: [EDIT], ...compared } },
      { type: "probe.error", data: { probe: "shop/web", code: `HTTP ${status}` } },
    ],
    ...more,
    traits: { ...ONE, rolloutStopsAll: true, ...more.traits },
  };
}

const tell = (story: Story) =>
  explain(story)
    .causes.map((cause) => messageText(joinExplanation(cause)))
    .join("\n");

test("a lasting 404 is blamed on the release's changes and its data, not on its handover", () => {
  const story = upgrade(404, { traits: { stateSign: "volume" } });
  expect(listIds(story)).toBe("new-release-fails");
  expect(tell(story)).toMatch(
    /HTTP 404.*data may be gone.*image; env HOME; ConfigMap shop\/settings/,
  );
  expect(tell(story)).not.toContain("downFor");
  expect(tell(upgrade(404))).not.toContain("data");
});

test("an outage that ended is still the handover's", () => {
  expect(listIds(upgrade(404, { errors: [SAMPLE.refused, 3, 10] }))).toBe("rollout-stops-all");
});

test("no handover explains a failure that outlasts a plain restart", () => {
  expect(listIds(upgrade(404, { events: [] }))).toBe("");
});

test("a missing column points to the migration, even if a Secret changed too", () => {
  const diagnosis = { pod: "web-1", errorKind: "schema" } as const;
  const secrets = [{ secret: "shop/tls", keys: ["key"], workloads: ["shop/web"] }];
  expect(tell(upgrade(500, { diagnosis }))).toMatch(/HTTP 500.*schema.*migration/);
  expect(listIds(upgrade(500, { diagnosis }, { secrets }))).toBe("schema-mismatch");
  expect(listIds(upgrade(500, {}, { secrets }))).toBe("secret-changed");
});

test.each<[string, Story]>([
  ["the old pods gave too", { errors: [SAMPLE.status5xx, 1, 60] }],
  [
    "a route's controller may give",
    { placed: { route: { name: "Ingress a", controller: "b/c" } } },
  ],
])("the new pods are not blamed for an answer that %s", (_name, story) => {
  expect(listIds(upgrade(500, story))).not.toContain("new-release-fails");
});

test("a pod that waits for a Secret names it", () => {
  const diagnosis = { pod: "web-1", missing: { kind: "Secret", name: "hook" } } as const;
  const story = upgrade(500, { changes: [[2, 1, "starting"]], errors: [0, 0, 0], diagnosis });
  expect(tell(story)).toMatch(/Secret shop\/hook doesn't exist. Create/);
});

test.each([
  ["ImagePullBackOff", "no-image"],
  ["ContainerCreating", ""],
])("a new pod that stays in %s gives %j", (reason, ids) => {
  const changes: Change[] = [[2, 1, "starting", { reason }]];
  expect(listIds(upgrade(500, { changes, errors: [0, 0, 0] }))).toBe(ids);
});

test("ready pods that refuse every connection are asked about their port", () => {
  expect(listIds(upgrade(500, { errors: [SAMPLE.refused, 3, 60] }))).toBe("not-listening");
});

test.each([
  [["shop/web"], /^network-policy.+new-release-fails$/],
  [["bank/web"], /^new-release-fails$/],
])("a new NetworkPolicy that selects %j gives %s", (workloads, ids) => {
  const policies = [{ policy: "shop/deny", workloads }];
  expect(listIds(upgrade(500, {}, { policies }))).toMatch(ids);
});

test.each([
  [0.95, "short-of-cpu"],
  [0.7, ""],
])("timeouts without another cause, at a CPU pressure of %f, give %j", (share, ids) => {
  const events = [{ type: "cpu.pressure", data: { fromMs: 0, toMs: 60_000, share } }];
  expect(listIds({ changes: [], errors: [SAMPLE.deadline, 20, 22, 2], events })).toBe(ids);
});

test.each([
  ["512m", "out-of-memory"],
  ["512Mi", ""],
])("a successor that never starts, with a limit of %s, gives %j", (memoryLimit, ids) => {
  const [, ...others] = upgrade(500).events ?? [];
  const act = { op: { op: "release.change", to: "new" }, phase: "break", startedAtMs: 1000 };
  const workloads = { added: [], removed: [], replaced: [], stuck: ["shop/web"] };
  const evidence = { to: "new", status: "stuck", jobs: [], workloads };
  const story = upgrade(500, {
    changes: RECREATED.slice(0, 3),
    errors: [SAMPLE.refused, 3, 60],
    events: [{ type: "act", data: { ...act, ok: true, evidence } }, ...others],
    diagnosis: { pod: "web-1", containers: [{ name: "app", memoryLimit }] },
  });
  expect(listIds(story, { isStuck: true })).toBe(ids);
});
