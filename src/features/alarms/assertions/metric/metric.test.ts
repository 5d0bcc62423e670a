import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { memoryTarget } from "../../../../../test/support/memory-target.ts";
import type { CheckContext, Finding } from "../../../../core/assertion.ts";
import type { MetricsPage } from "../../../../core/target/metrics.ts";
import { metric } from "./metric.ts";

const pages = new Map<string, { readonly status: number; readonly text: string }>();
const asked: string[] = [];
let server: Server;
let url = "";
beforeAll(async () => {
  server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "/", "http://x");
    asked.push(searchParams.get("query") ?? pathname);
    if (pathname === "/cut") return response.destroy();
    const { status, text } = pages.get(pathname) ?? { status: 404, text: "" };
    return response.writeHead(status).end(text);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => server.close());

type Processes = Record<string, string | null>;

function contextFor(processes: Processes): CheckContext {
  const target = {
    ...memoryTarget(),
    metrics: async (): Promise<readonly MetricsPage[]> =>
      Object.entries(processes).map(([process, text]) =>
        text === null ? { process, text, why: "connection refused" } : { process, text, why: null },
      ),
  };
  return {
    target,
    signal: new AbortController().signal,
    runId: "r",
    baseline: null,
    output: () => undefined,
  };
}

/** Returns the finding after `processes` have changed to `later`. */
async function checkAfterChange(
  params: Record<string, unknown>,
  processes: Processes,
  later: Processes,
  more: Partial<CheckContext> = {},
): Promise<Finding> {
  const context = contextFor(processes);
  await using following = await metric.follow?.(params)(context);
  for (const name of Object.keys(processes)) delete processes[name];
  Object.assign(processes, later);
  return await metric.bind(params)({ ...context, ...more, followed: following?.seen() ?? null });
}

const fsync = (startedAt: number, quick: number, all: number): string =>
  [
    `process_start_time_seconds ${startedAt}`,
    `etcd_disk_wal_fsync_duration_seconds_bucket{le="0.008"} ${quick}`,
    `etcd_disk_wal_fsync_duration_seconds_bucket{le="0.016"} ${all}`,
    `etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} ${all}`,
  ].join("\n");
const FSYNC = { use: "etcd-wal-fsync" };

test("metric evaluates the increase during the drill, not the total", async () => {
  // All slow observations predate the drill.
  const good = await checkAfterChange(FSYNC, { m1: fsync(1, 0, 900) }, { m1: fsync(1, 100, 1000) });
  expect(good).toMatchObject({ ok: true, title: "etcd's log reaches the disk in time" });
  expect(good.observed).toBe(
    "p99 of etcd_disk_wal_fsync_duration_seconds: 7.92 ms on m1 (100 counted); limit: below 10 ms",
  );
  expect(good.evidence).toMatchObject({
    m1: [
      {
        from: { values: { "0.008": 0, "0.016": 900, "+Inf": 900 } },
        to: { values: { "0.008": 100, "0.016": 1000, "+Inf": 1000 } },
      },
    ],
  });
  const bad = await checkAfterChange(
    FSYNC,
    { m1: fsync(1, 900, 900), m2: fsync(1, 9, 9) },
    { m1: fsync(1, 1000, 1000), m2: fsync(1, 59, 109) },
  );
  expect(bad).toMatchObject({
    ok: false,
    observed: expect.stringContaining("15.8 ms on m2 (100 counted)") as string,
  });
  expect(bad.unclear).toBeUndefined();
});

test("metric is inconclusive, never passed, without observations during the drill", async () => {
  expect(
    await checkAfterChange(FSYNC, { m1: fsync(1, 900, 900) }, { m1: fsync(1, 900, 900) }),
  ).toMatchObject({ ok: false, unclear: true });
});

test("a restarted process counts from 0, and a stopped one keeps its last reading", async () => {
  const { evidence, observed } = await checkAfterChange(
    FSYNC,
    { m1: fsync(1, 900, 900) },
    { m1: fsync(2, 950, 950) },
  );
  expect(observed).toContain("(950 counted)");
  expect(evidence).toMatchObject({ m1: [{ from: null, to: { startedAt: 2 } }] });
  const down = await checkAfterChange(
    FSYNC,
    { m1: fsync(1, 9, 9), m2: fsync(1, 9, 9) },
    { m1: null, m2: fsync(1, 19, 19) },
  );
  expect(down).toMatchObject({
    ok: true,
    observed: expect.stringMatching(
      /on m2 .*the final read failed: m1: connection refused/,
    ) as string,
  });
});

test("before the drill, metric only checks that it can be read", async () => {
  const before = (params: Record<string, unknown>, processes: Processes) =>
    metric.bind(params)(contextFor(processes));
  expect(await before(FSYNC, { m1: fsync(1, 0, 900) })).toMatchObject({ ok: true });
  expect(await before(FSYNC, { m1: fsync(1, 0, 900), m2: null })).toMatchObject({
    ok: false,
    unclear: true,
  });
  expect((await before(FSYNC, {})).observed).toContain("this cluster has no etcd");
  expect((await before(FSYNC, { m1: "<html>Sign in</html>" })).observed).toContain(
    "m1: it is a web page, not metrics",
  );
  const renamed = fsync(1, 0, 9).replaceAll("_wal_fsync_", "_wal_log_fsync_");
  expect((await before(FSYNC, { m1: renamed })).observed).toContain(
    "etcd_disk_wal_log_fsync_duration_seconds has a similar name",
  );
  const typo = { component: "apiserver", metric: 'apiserver_request_total{cod="500"}', below: 1 };
  expect((await before(typo, { a: 'apiserver_request_total{code="200"} 5' })).observed).toContain(
    'has no label "cod"; its labels are code',
  );
});

test("metric accepts names from other versions and evaluates a gauge at its current value", async () => {
  const params = { component: "apiserver", metric: "apiserver_storage_size_bytes", below: "2GiB" };
  const old = await metric.bind(params)(contextFor({ a: "etcd_db_total_size_in_bytes 3e9" }));
  expect(old).toMatchObject({
    ok: false,
    observed: "apiserver_storage_size_bytes: 2.8 GiB on a; limit: below 2 GiB",
  });
  expect(
    await metric.bind(params)(contextFor({ a: "apiserver_storage_size_bytes NaN" })),
  ).toMatchObject({ ok: false, unclear: true });
});

test("an absent failure counter is 0 if another process has it or absentIsZero is set", async () => {
  const params = { component: "etcd", metric: "lost_total", above: 1 };
  const none = { m1: "up 1", m2: "up 1" };
  expect((await metric.bind(params)(contextFor(none))).observed).toContain(
    'set "absentIsZero" to true',
  );
  const later = { m1: "up 1", m2: 'lost_total{to="m1"} 1e9' };
  const asked = { ...params, absentIsZero: true };
  // An assertion must hold for every process, while one is enough to stop a run.
  expect(await checkAfterChange(asked, { ...none }, later)).toMatchObject({
    ok: false,
    observed: expect.stringContaining("0 on m1") as string,
  });
  const found = await checkAfterChange(asked, { ...none }, later, { stopping: true });
  expect(found).toMatchObject({
    ok: true,
    observed: expect.stringContaining("on m2 (1000000000 counted)") as string,
  });
  expect(await metric.bind(params)(contextFor({ m1: "up 1", m2: "lost_total 1" }))).toMatchObject({
    ok: true,
  });
});

test("metric evaluates ratios and is inconclusive without calls", async () => {
  const calls = (ok: number, failed: number): string =>
    `apiserver_request_total{code="200"} ${ok}\napiserver_request_total{code="503"} ${failed}`;
  const share = (from: string, to: string) =>
    checkAfterChange({ use: "api-errors" }, { a: from }, { a: to });
  expect(await share(calls(100, 50), calls(1099, 51))).toMatchObject({
    ok: true,
    observed: expect.stringContaining("0.1 %") as string,
  });
  expect(await share(calls(100, 0), calls(190, 10))).toMatchObject({
    ok: false,
    observed: expect.stringContaining("10 %") as string,
  });
  expect(await share(calls(100, 50), calls(100, 50))).toMatchObject({ unclear: true });
});

test("a quantile above the highest bucket is treated as a lower bound", async () => {
  const slow = (count: number): string =>
    `x_seconds_bucket{le="1"} 0\nx_seconds_bucket{le="+Inf"} ${count}`;
  const judged = (limit: object) =>
    checkAfterChange(
      { component: "etcd", metric: "x_seconds", quantile: 0.5, ...limit },
      { m: slow(0) },
      { m: slow(9) },
    );
  expect(await judged({ below: "1s" })).toMatchObject({
    ok: false,
    observed: expect.stringContaining("more than 1 s") as string,
  });
  expect(await judged({ below: "5s" })).toMatchObject({ ok: false, unclear: true });
  expect(await judged({ above: "1s" })).toMatchObject({ ok: true });
});

test("metric reads any page by URL and explains read failures", async () => {
  const page = (path: string) =>
    metric.bind({ url: `${url}${path}`, metric: "up", above: 0 })(contextFor({}));
  pages.set("/metrics", { status: 200, text: "up 1" });
  pages.set("/login", { status: 302, text: "" });
  expect(await page("/metrics")).toMatchObject({ ok: true });
  expect((await page("/login")).observed).toContain("a redirect, perhaps to a login");
  expect(await page("/cut")).toMatchObject({ ok: false, unclear: true });
});

test("Prometheus queries cover the duration of the drill", async () => {
  const answer = (result: unknown, resultType = "vector"): void => {
    pages.set("/api/v1/query", {
      status: 200,
      text: JSON.stringify({ status: "success", data: { resultType, result } }),
    });
  };
  const params = { prometheus: url, promql: "rate(x_total[$window])", below: "1%" };
  answer([{ metric: { job: "a" }, value: [1, "0.005"] }]);
  expect(await checkAfterChange(params, {}, {})).toMatchObject({
    ok: true,
    observed: expect.stringContaining('0.005 on {job="a"}') as string,
  });
  expect(asked.at(-1)).toMatch(/^rate\(x_total\[\d+s\]\)$/);
  answer([
    { metric: {}, value: [1, "0.005"] },
    { metric: { job: "b" }, value: [1, "NaN"] },
  ]);
  expect(await checkAfterChange(params, {}, {})).toMatchObject({ ok: false, unclear: true });
  answer([]);
  expect(await checkAfterChange(params, {}, {})).toMatchObject({
    unclear: true,
    observed: expect.stringContaining("returned no data") as string,
  });
  pages.set("/api/v1/query", {
    status: 400,
    text: '{"status":"error","errorType":"bad_data","error":"parse error"}',
  });
  expect((await checkAfterChange(params, {}, {})).observed).toContain(
    "Prometheus rejected the query: parse error",
  );
  pages.set("/api/v1/query", { status: 200, text: "<html>" });
  expect((await checkAfterChange(params, {}, {})).observed).toContain(
    "the server at that address is not Prometheus",
  );
});

test.each([
  [{ use: "etcd-wal-fsync", below: "10MiB" }, "below", /"10MiB" is not a time such as "10ms"/],
  [{ use: "etcd-wal-fsync", below: 10 }, "below", /"10" is not a time/],
  [{ use: "api-errors", below: 5 }, "below", /not a share such as "1%"/],
  [
    { component: "etcd", metric: "etcd_mvcc_db_total_size_in_bytes", below: "10ms" },
    "below",
    /not a size/,
  ],
  [{ component: "etcd", metric: "a_total", above: "5s" }, "above", /not a plain number/],
  [{ component: "etcd", metric: "a_total" }, "below", /give one limit/],
  [{ metric: "a_total", below: 1 }, "component", /give one of component, url and prometheus/],
  [{ component: "etcd", metric: "rate(a[5m])", below: 1 }, "metric", /not a metric name/],
  [{ promql: "up", below: 1 }, "promql", /needs a server/],
  [{ url: "http://me:secret@host/", metric: "up", below: 1 }, "url", /use tokenFile/],
])("metric rejects the parameters %j", (params, key, message) => {
  const { error } = metric.params.safeParse(params);
  expect(error?.issues.map(({ path, message }) => [path[0], message])).toContainEqual([
    key,
    expect.stringMatching(message),
  ]);
});
