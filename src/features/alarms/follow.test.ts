import { createServer, request, type Server } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { AlarmSeen, Alerting } from "../../core/records/alarm.ts";
import { type Alarms, followAlarms } from "./follow.ts";
import { alarmSightings } from "./sightings.ts";

const ALERT = 'EtcdDown{cluster="prod"}';
const LABELS = { alertname: "EtcdDown", cluster: "prod" };
const never = new AbortController().signal;

/** Mock Prometheus and Alertmanager responses by path; null means HTTP 503. */
const answers = new Map<string, unknown>();
const asked: string[] = [];
let server: Server;
let alerting: Alerting;
beforeEach(async () => {
  answers.clear();
  asked.length = 0;
  server = createServer((incoming, response) => {
    const { pathname } = new URL(incoming.url ?? "/", "http://x");
    asked.push(incoming.url ?? "");
    const answer = answers.get(pathname);
    response.writeHead(answer == null ? 503 : 200).end(JSON.stringify(answer ?? null));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  alerting = {
    prometheus: `${url}/prom/`,
    alertmanager: null,
    receiver: { host: "127.0.0.1", port: 0 },
    tokenFile: null,
    caFile: null,
  };
});
afterEach(() => void server.close());

function rule(
  name: string,
  ...alerts: readonly (readonly [state: string, labels: object])[]
): object {
  return {
    name,
    type: "alerting",
    alerts: alerts.map(([state, labels]) => ({ state, labels, activeAt: "2026-01-01T00:00:00Z" })),
  };
}

function mockRules(...rules: readonly object[]): void {
  answers.set("/prom/api/v1/rules", {
    status: "success",
    data: { groups: [{ name: "etcd", rules }] },
  });
}

async function follow(over: Partial<Alerting> = {}): Promise<Alarms> {
  let nowMs = 0;
  const options = {
    alerting: { ...alerting, ...over },
    alerts: [ALERT],
    everyMs: 5,
    nowMs: () => ++nowMs,
    onSeen: () => undefined,
  };
  return followAlarms(options, never);
}

const stages = (seen: readonly AlarmSeen[]): readonly string[] => seen.map(({ stage }) => stage);
const untilStages = (alarms: Alarms, wanted: readonly string[]): Promise<void> =>
  vi.waitFor(() => expect(stages(alarms.seen())).toEqual(wanted), { timeout: 60_000 });

function post(url: string, body: string): Promise<Response> {
  return fetch(url, { method: "POST", body, redirect: "manual" });
}

const webhook = (status: string, labels: object, version = "4"): string =>
  JSON.stringify({
    version,
    status,
    receiver: "drill",
    groupLabels: {},
    alerts: [{ status, labels, startsAt: "2026-01-01T00:00:00Z" }],
  });

test("follows an alarm from its rule to its acknowledgement", async () => {
  mockRules(
    rule("EtcdDown", ["firing", { ...LABELS, cluster: "lab" }]),
    rule("Other", ["firing", LABELS]),
  );
  const alarms = await follow();
  const url = alarms.url ?? "";
  expect(stages(alarms.seen())).toEqual(["quiet"]);
  expect(asked[0]).toContain("rule_name%5B%5D=EtcdDown");
  expect(
    (await post(`${url}acknowledge`, new URLSearchParams({ alert: ALERT, by: "ann" }).toString()))
      .status,
  ).toBe(404);

  mockRules(rule("EtcdDown", ["pending", LABELS]));
  await untilStages(alarms, ["quiet", "pending"]);
  mockRules(rule("EtcdDown", ["pending", LABELS], ["firing", LABELS]));
  await untilStages(alarms, ["quiet", "pending", "firing"]);
  expect(alarms.seen().at(-1)?.resolutionMs).toBeGreaterThan(0);

  expect((await post(url, webhook("firing", { ...LABELS, cluster: "lab" }))).status).toBe(200);
  expect((await post(url, webhook("resolved", LABELS))).status).toBe(200);
  expect(alarms.now(ALERT)).toBe("firing");
  expect((await post(url, webhook("firing", LABELS))).status).toBe(200);
  await post(url, webhook("firing", LABELS));
  expect(stages(alarms.seen())).toEqual(["quiet", "pending", "firing", "received"]);
  expect(await (await fetch(url)).text()).toContain('value="EtcdDown{cluster=&quot;prod&quot;}"');

  expect(
    (await post(`${url}acknowledge`, new URLSearchParams({ alert: ALERT, by: " " }).toString()))
      .status,
  ).toBe(400);
  expect(
    (
      await post(
        `${url}acknowledge`,
        new URLSearchParams({ alert: ALERT, by: "<b>ann" }).toString(),
      )
    ).status,
  ).toBe(303);
  expect(alarms.seen().at(-1)).toMatchObject({ stage: "acknowledged", by: "<b>ann" });
  expect(await (await fetch(url, { headers: { "Accept-Language": "zh-CN,en" } })).text()).toContain(
    "已由 &lt;b&gt;ann 确认",
  );
  await alarms[Symbol.asyncDispose]();
  expect(alarms.seen().at(-1)).toMatchObject({ stage: "acknowledged", isLast: true });
});

test("distinguishes a missing rule from an unreachable Prometheus", async () => {
  mockRules(rule("Other"));
  await using alarms = await follow({ receiver: null });
  expect(alarms.url).toBeNull();
  answers.set("/prom/api/v1/rules", null);
  await untilStages(alarms, ["noRule", "unread"]);
  expect(alarms.seen().at(-1)?.why).toBe("HTTP 503");
  answers.set("/prom/api/v1/rules", { hello: "world" });
  await expect.poll(() => alarms.now(ALERT)).toBe("unread");
  mockRules(rule("EtcdDown"));
  await untilStages(alarms, ["noRule", "unread", "quiet"]);
});

test("a silence newer than the alarm counts as an acknowledgement", async () => {
  mockRules(rule("EtcdDown", ["firing", LABELS]));
  const silenced = [
    {
      labels: LABELS,
      startsAt: "2026-01-01T10:00:00Z",
      status: { state: "suppressed", silencedBy: ["s1"] },
    },
  ];
  answers.set("/am/api/v2/alerts", silenced);
  answers.set("/am/api/v2/silence/s1", {
    id: "s1",
    createdBy: "bob",
    startsAt: "2026-01-01T09:00:00Z",
  });
  await using alarms = await follow({ alertmanager: alerting.prometheus.replace("/prom/", "/am") });
  const looked = asked.length;
  await expect.poll(() => asked.length).toBeGreaterThan(looked + 6);
  expect(stages(alarms.seen())).toEqual(["firing"]);
  answers.set("/am/api/v2/silence/s1", {
    id: "s1",
    createdBy: "bob",
    startsAt: "2026-01-01T10:01:00Z",
  });
  await untilStages(alarms, ["firing", "acknowledged"]);
  expect(alarms.seen().at(-1)?.by).toBe("bob");
});

test("the receiver rejects invalid webhooks and an address that is in use", async () => {
  mockRules(rule("EtcdDown"));
  await using alarms = await follow();
  const url = new URL(alarms.url ?? "");
  for (const body of ["", "{", "[]", webhook("firing", LABELS, "3")])
    expect((await post(url.href, body)).status).toBe(400);
  expect((await fetch(url, { method: "PUT" })).status).toBe(405);
  const large = await new Promise<number>((resolve, reject) => {
    const sent = request(
      url,
      { method: "POST", headers: { "Content-Length": 1024 ** 3 } },
      (response) => {
        resolve(response.statusCode ?? 0);
        sent.destroy();
      },
    ).on("error", reject);
    sent.flushHeaders();
  });
  expect(large).toBe(413);
  // An idle connection must not keep the run from ending.
  const silent = connect(Number(url.port), url.hostname);
  await new Promise<void>((resolve) => silent.once("connect", resolve));
  silent.on("error", () => undefined);
  expect(stages(alarms.seen())).toEqual(["quiet"]);
  await expect(
    follow({ receiver: { host: url.hostname, port: Number(url.port) } }),
  ).rejects.toMatchObject({ code: "PORT_TAKEN" });
});

test("a poll that began before the webhook does not clear the alarm, but a resolved alarm does", () => {
  const sightings = alarmSightings(["A"], () => undefined);
  sightings.record("A", { stage: "quiet" }, 0, 1);
  sightings.received("A", 5);
  sightings.record("A", { stage: "quiet" }, 4, 6);
  expect(sightings.now("A")).toBe("received");
  sightings.record("A", { stage: "firing" }, 8, 9);
  sightings.record("A", { stage: "quiet" }, 10, 11);
  expect(sightings.now("A")).toBe("quiet");
});

test("a late webhook for a resolved alarm does not count for the next one", () => {
  const seen: (readonly [stage: string, atMs: number])[] = [];
  const sightings = alarmSightings(["A"], ({ stage, atMs }) => void seen.push([stage, atMs]));
  sightings.record("A", { stage: "quiet" }, 0, 1);
  sightings.received("A", 5);
  sightings.record("A", { stage: "quiet" }, 8, 9);
  sightings.record("A", { stage: "firing" }, 18, 19);
  sightings.received("A", 25);
  expect(seen).toEqual([
    ["quiet", 1],
    ["received", 5],
    ["quiet", 9],
    ["firing", 19],
    ["received", 25],
  ]);
});

test.each([
  ["prod", "firing"],
  ["lab", "quiet"],
])("the external label cluster=%s counts as the alert's own", async (cluster, stage) => {
  answers.set("/prom/api/v1/status/config", {
    data: { yaml: `global:\n  external_labels:\n    cluster: ${cluster}\n` },
  });
  mockRules(rule("EtcdDown", ["firing", {}]));
  await using alarms = await follow();
  expect(alarms.now(ALERT)).toBe(stage);
});

test("a label that the rules API cannot show does not cancel a delivery", async () => {
  mockRules(rule("EtcdDown", ["firing", {}]));
  await using alarms = await follow();
  expect(alarms.seen()).toMatchObject([
    { stage: "unread", why: expect.stringContaining('"cluster"') as string },
  ]);
  await post(alarms.url ?? "", webhook("firing", LABELS));
  const looks = asked.length;
  await vi.waitFor(() => expect(asked.length).toBeGreaterThan(looks + 2), { timeout: 60_000 });
  expect(
    (
      await post(
        `${alarms.url}acknowledge`,
        new URLSearchParams({ alert: ALERT, by: "ada" }).toString(),
      )
    ).status,
  ).toBe(303);
});

test("a server with no rules is reported as the wrong server", async () => {
  answers.set("/prom/api/v1/rules", { status: "success", data: { groups: [] } });
  await using alarms = await follow();
  expect(alarms.seen()).toMatchObject([
    { stage: "unread", why: expect.stringContaining("vmalert") as string },
  ]);
});

test.each([
  [
    "alert_relabel_configs: [{ source_labels: [cluster], regex: '(.+)-eu', target_label: cluster }]",
    "firing",
  ],
  [
    "alertmanagers: [{ alert_relabel_configs: [{ action: lowercase, source_labels: [env], target_label: cluster }] }]",
    "firing",
  ],
  [
    "alert_relabel_configs: [{ action: labelmap, regex: 'k8s_(?P<rest>.+)', replacement: $rest }]",
    "firing",
  ],
  [
    "alert_relabel_configs: [{ source_labels: [cluster], regex: '(prod)', target_label: cluster }]",
    "quiet",
  ],
  ["alert_relabel_configs: [{ action: labeldrop, regex: replica }]", "quiet"],
  [
    "alert_relabel_configs: [{ source_labels: [cluster], regex: '([[:alpha:]]+)-eu', target_label: cluster }]",
    "unread",
  ],
])("labels are matched after alert relabelling: %s", async (rules, stage) => {
  answers.set("/prom/api/v1/status/config", {
    data: { yaml: `global: {}\nalerting: { ${rules} }` },
  });
  mockRules(rule("EtcdDown", ["firing", { cluster: "prod-eu", env: "PROD", k8s_cluster: "prod" }]));
  await using alarms = await follow();
  expect(alarms.now(ALERT)).toBe(stage);
});
