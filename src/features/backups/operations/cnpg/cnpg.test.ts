import { describe, expect, test } from "vitest";
import { fakeKube } from "../../../../../test/support/fake-kube.ts";
import type { KubeObject } from "../../../../core/kube/objects.ts";
import { copySpec, refuseWideServices } from "../../core/cnpg-copy.ts";
import { findCnpgBackup, findCnpgSchedule } from "../../core/data/cloudnative-pg.ts";
import { judgeChoice, judgeRecovery, type Recovery, withLiveCounts } from "./findings.ts";
import { waitForCopy } from "./wait.ts";

const { signal } = new AbortController();
const named = (name: string, rest: object = {}): KubeObject => ({
  metadata: { name, namespace: "shop" },
  ...rest,
});

describe("the copy", () => {
  test("reads the named backup from its plugin's archive, and writes to none", () => {
    const plugins = [
      { name: "barman", isWALArchiver: true, parameters: { barmanObjectName: "store" } },
    ];
    const backup = named("b", {
      spec: { pluginConfiguration: { name: "barman" } },
      status: { backupId: "20260301T020000" },
    });
    const spec = copySpec(
      named("db", { spec: { plugins, backup: { barmanObjectStore: {} } } }),
      backup,
    );
    expect(spec).toMatchObject({
      bootstrap: { recovery: { recoveryTarget: { backupID: "20260301T020000" } } },
      externalClusters: [
        { plugin: { parameters: { serverName: "db", barmanObjectName: "store" } } },
      ],
    });
    expect(Object.keys(spec).filter((key) => key === "plugins" || key === "backup")).toEqual([]);
  });

  test("has what it needs to start, and nothing that ties it to the original", () => {
    const storage = {
      size: "1Gi",
      pvcTemplate: { storageClassName: "fast", volumeName: "LIVE", dataSource: { name: "LIVE" } },
    };
    const needed = {
      serviceAccountName: "db",
      podSecurityContext: { fsGroup: 26 },
      projectedVolumeTemplate: { sources: [] },
    };
    const spec = {
      ...needed,
      storage,
      tablespaces: [{ name: "big", storage }],
      priorityClassName: "LIVE",
      managed: { services: "LIVE" },
      affinity: { tolerations: [], additionalPodAntiAffinity: "LIVE" },
      inheritedMetadata: {
        labels: { app: "LIVE", "azure.workload.identity/use": "true" },
        annotations: { backup: "LIVE" },
      },
      postgresql: {
        extensions: [{ name: "timescaledb" }],
        shared_preload_libraries: ["timescaledb", "pglogical"],
        parameters: {
          max_connections: "500",
          "pg_failover_slots.primary_dsn": "LIVE",
          "timescaledb.max_background_workers": "8",
        },
      },
    };
    const copy = copySpec(named("db", { spec }), named("b"));
    expect(JSON.stringify(copy)).not.toContain("LIVE");
    expect(copy).toMatchObject({
      ...needed,
      tablespaces: [
        { name: "big", storage: { size: "1Gi", pvcTemplate: { storageClassName: "fast" } } },
      ],
      inheritedMetadata: { labels: { "azure.workload.identity/use": "true" } },
      postgresql: {
        extensions: [{ name: "timescaledb" }],
        shared_preload_libraries: ["timescaledb"],
        parameters: { max_connections: "500", "timescaledb.max_background_workers": "0" },
      },
    });
  });

  test.each([
    [{ "cnpg.io/instanceRole": "primary" }, 5432, "would send clients to the restored copy"],
    [{ "cnpg.io/instanceRole": "primary", "cnpg.io/cluster": "db" }, 5432, "fine"],
    [{ "app.kubernetes.io/name": "postgresql" }, 9187, "fine"],
  ])("a Service that selects %j on port %i yields: %s", async (selector, port, said) => {
    const kube = fakeKube();
    kube.put("services", named("front", { spec: { selector, ports: [{ port }] } }));
    expect(
      await refuseWideServices(kube, named("db"), signal).then(() => "fine", String),
    ).toContain(said);
  });

  test("an image that can never be pulled ends the wait without failing the backup", async () => {
    const kube = fakeKube();
    const status = {
      phase: "Pending",
      initContainerStatuses: [{ state: { waiting: { reason: "InvalidImageName" } } }],
    };
    kube.put("clusters.postgresql.cnpg.io", named("copy"));
    kube.put("pods", {
      metadata: { name: "copy-1", namespace: "shop", labels: { "cnpg.io/cluster": "copy" } },
      status,
    } as KubeObject);
    expect(
      await waitForCopy({ name: "copy", namespace: "shop" }, 3_600_000, kube, signal),
    ).toMatchObject({
      problem: { answer: "unknown" },
    });
  });
});

test("newer failed backups are named, and the schedule counts as paused only if all schedules are", async () => {
  const kube = fakeKube();
  const [cluster, spec] = [named("db"), { cluster: { name: "db" } }];
  kube.put("clusters.postgresql.cnpg.io", cluster);
  for (const [day, phase] of ["failed", "completed", "failed"].entries())
    kube.put(
      "backups.postgresql.cnpg.io",
      named(`day-${day}`, { spec, status: { phase, startedAt: `2026-03-0${day + 1}T00:00:00Z` } }),
    );
  const { backup, newer } = await findCnpgBackup(kube, "cnpg://shop/db", signal);
  expect(judgeChoice(backup, newer)).toMatchObject([
    { answer: "yes" },
    { answer: "warning", note: "newer Backups failed: day-2" },
  ]);
  kube.put(
    "scheduledbackups.postgresql.cnpg.io",
    named("hourly", { spec: { ...spec, schedule: "0 0 * * *", suspend: true } }),
  );
  expect(await findCnpgSchedule(kube, cluster, signal)).toEqual({
    name: "hourly",
    intervalMs: 3_600_000,
    paused: true,
  });
  kube.put(
    "scheduledbackups.postgresql.cnpg.io",
    named("daily", { spec: { ...spec, schedule: "0 0 2 * * *" } }),
  );
  expect(await findCnpgSchedule(kube, cluster, signal)).toEqual({
    name: "daily",
    intervalMs: 86_400_000,
    paused: false,
  });
});

describe("a recovery", () => {
  const nowS = Date.parse("2026-03-09T00:05:00Z") / 1000;
  const live = {
    system: "1",
    lsn: "1/1000060",
    segmentBytes: 2 ** 24,
    timeoutS: 300,
    waiting: null,
    isFailing: false,
    archived: "a",
    nowS,
  };
  const stuck = { ...live, lsn: "1/9000000", waiting: "000000010000000100000001", isFailing: true };
  const backup = named("b", { status: { stoppedAt: "2026-03-01T00:00:00Z" } });
  const good: Recovery = {
    backup,
    before: live,
    after: live,
    end: { system: "1", lsn: "1/1000000" },
    replayedAt: "2026-03-02T00:00:00Z",
  };

  test.each<[string, Partial<Recovery>, string, string]>([
    ["of an idle database is current", {}, "whole yes", "03-09"],
    [
      "that lacks only the last segment has a hole",
      { end: { system: "1", lsn: "1/0" } },
      "whole no",
      "03-02",
    ],
    [
      "of another database is the wrong one",
      { end: { system: "2", lsn: "9/0" } },
      "right no",
      "03-02",
    ],
    [
      "beside a stuck archiver is stale",
      { before: stuck, after: stuck },
      "whole yes, recent no",
      "03-02",
    ],
    [
      "beside an archiver that caught up is flagged",
      { before: stuck },
      "whole yes, recent warning",
      "03-02",
    ],
    ["without the primary proves nothing", { before: null, after: null }, "whole unknown", "03-02"],
  ])("%s", (_name, change, answers, day) => {
    const { findings, dataAt } = judgeRecovery({ ...good, ...change });
    expect([
      findings.map(({ question, answer }) => `${question} ${answer}`).join(", "),
      dataAt,
    ]).toEqual([answers, `2026-${day}T00:00:00.000Z`]);
  });

  test("newer live rows are not missing if recovery reached the archive's end", () => {
    const table = { part: "Database app", name: "public.orders" };
    const counts = (isAtEnd: boolean) =>
      withLiveCounts(
        [{ ...table, unit: "rows", count: 5, live: null }],
        [{ ...table, rows: 900, isUnlogged: false }],
        isAtEnd,
      );
    expect([counts(true), counts(false)]).toMatchObject([[{ live: null }], [{ live: 900 }]]);
  });
});
