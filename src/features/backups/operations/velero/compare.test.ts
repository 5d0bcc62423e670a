import { describe, expect, test } from "vitest";
import { fakeKube } from "../../../../../test/support/fake-kube.ts";
import { reports } from "../../../../../test/support/message-values.ts";
import type { KubeEvent, Pod } from "../../../../core/kube/objects.ts";
import type { VeleroJob } from "../../core/velero.ts";
import { type Copy, compareObjects, parseResourceList } from "./compare.ts";
import type { SavedObject } from "./contents.ts";
import type { SavedVolume } from "./files.ts";
import {
  countObjects,
  findMissingFromBackup,
  missingReferences,
  readOriginal,
} from "./missing-objects.ts";
import { type Outcome, outcomeFindings } from "./outcome.ts";
import { readSeries } from "./series.ts";
import {
  compareOtherTransfers,
  compareVolume,
  dataVolumes,
  unlistedVolumes,
  type VolumeFacts,
} from "./volumes.ts";
import { findObstacle, isWaitingToCopy } from "./wait.ts";

const { signal } = new AbortController();
const problems = (
  outcomes: readonly Outcome[],
  ignore: readonly string[] = [],
): readonly string[] =>
  outcomeFindings(outcomes, ignore).map(({ answer, note }) => `${answer} ${note}`);

describe("a copy's objects against its backup", () => {
  const whole: Copy = {
    listed: parseResourceList({
      "v1/Secret": ["shop/tls"],
      "v1/Event": ["shop/e"],
      "snapshot.storage.k8s.io/v1/VolumeSnapshot": ["shop/velero-data-x"],
    }),
    created: { "v1/Secret": ["firedrill-copy-shop/tls(created)"] },
    errors: [],
    pods: [],
    obstacles: new Map(),
    altered: new Set(),
    isIdle: false,
  };
  const denied = "error restoring secrets/firedrill-copy-shop/tls: the webhook timed out";
  const pods = [{ metadata: { name: "web", namespace: "firedrill-copy-shop" } }];
  test.each<[string, Partial<Copy>, readonly string[]]>([
    ["a snapshot that came back under another name", {}, []],
    [
      "an object that Velero dropped",
      { created: {} },
      ["no Secret shop/tls: Velero did not restore it"],
    ],
    [
      "an object that this cluster refused",
      { created: { "v1/Secret": ["firedrill-copy-shop/tls(failed)"] }, errors: [denied] },
      [`unknown Secret shop/tls: ${denied}`],
    ],
    [
      "an error about no object",
      { errors: ["a plugin failed"] },
      ["unknown Velero: a plugin failed"],
    ],
    [
      "an object that can't be decoded",
      { errors: ["error decoding x"] },
      ["no Velero: error decoding x"],
    ],
    ["a pod that isn't ready", { pods }, ["no Pod firedrill-copy-shop/web: not ready: Pending"]],
    [
      "the same without its host's files",
      { pods, altered: new Set(["firedrill-copy-shop/web"]) },
      ["unknown Pod firedrill-copy-shop/web: not ready: Pending"],
    ],
  ])("%s", (_what, change, expected) => {
    expect(problems(compareObjects({ ...whole, ...change }))).toEqual(expected);
  });

  test("objects that the playbook ignores produce no finding", () => {
    expect(problems(compareObjects({ ...whole, created: {} }), ["Secret shop/tls"])).toEqual([]);
  });
});

describe("a volume against its backup", () => {
  const files = { pvbInfo: { size: 1_000_000, snapshotHandle: "s" } };
  const moved = (phase: string, bytesDone: number, message = ""): Partial<VolumeFacts> => ({
    transfers: [
      {
        metadata: { name: "t" },
        spec: { snapshotID: "s" },
        status: { phase, message, progress: { bytesDone } },
      },
    ],
  });
  const snapshot = { backupMethod: "CSISnapshot" };
  const bound = (spec: object): Partial<VolumeFacts> => ({
    claims: [
      {
        metadata: { name: "data", namespace: "firedrill-copy-shop" },
        spec,
        status: { phase: "Bound" },
      },
    ],
  });
  const compare = (
    saved: SavedVolume | undefined,
    facts: Partial<VolumeFacts>,
  ): ReturnType<typeof compareVolume> =>
    compareVolume(
      { what: "Volume shop/data", namespace: "shop", claim: "data", saved },
      { transfers: [], claims: [], counts: new Map(), ...facts },
    );

  test.each<[string, SavedVolume | undefined, Partial<VolumeFacts>, RegExp]>([
    ["damaged", files, moved("Failed", 0, "invalid checksum"), /^no .*invalid checksum/],
    [
      "damaged, and listed without a size",
      { pvbInfo: { snapshotHandle: "s" } },
      moved("Failed", 0, "invalid checksum"),
      /^no /,
    ],
    [
      "short by our own count",
      files,
      { ...moved("Completed", 0), counts: new Map([["Volume shop/data", { files: 1, bytes: 2 }]]) },
      /^no .*2 B of /,
    ],
    ["short of bytes", files, moved("Completed", 900_000), /^no .* of .* restored/],
    [
      "with a part gone from the bucket",
      files,
      moved("Failed", 0, "copy file: error getting content: BLOB not found"),
      /^no /,
    ],
    [
      "whose node agent restarted",
      files,
      moved("Failed", 0, 'found a PVR with status "InProgress" during the start'),
      /^unknown /,
    ],
    [
      "that no pod has claimed",
      files,
      moved("Failed", 0, "error to wait for PVC: context deadline exceeded"),
      /^unknown /,
    ],
    [
      "whose bucket refuses the node",
      files,
      moved("Failed", 0, "error to connect to storage: Access Denied"),
      /^unknown /,
    ],
    [
      "from a snapshot whose files could not be counted",
      snapshot,
      {
        ...bound({ dataSource: { kind: "VolumeSnapshot" } }),
        counts: new Map([["Volume shop/data", null]]),
      },
      /^unknown .*files were not read/,
    ],
    [
      "from a snapshot that Velero didn't use",
      snapshot,
      bound({}),
      /^unknown .*did not use the volume's snapshot/,
    ],
    [
      "from a snapshot",
      snapshot,
      bound({ dataSource: { kind: "VolumeSnapshot" } }),
      /^warning .*restored from a snapshot/,
    ],
    ["on a full disk", files, moved("Failed", 0, "no space left on device"), /^unknown /],
    ["never filled", files, {}, /^unknown .*not restored/],
    ["unknown to the backup", undefined, {}, /^no .*no data for this volume/],
    ["from a snapshot that made no volume", {}, {}, /^unknown .*the restored claim was not bound/],
  ])("%s", (_what, saved, facts, expected) => {
    expect(problems([compare(saved, facts).outcome])).toEqual([expect.stringMatching(expected)]);
  });

  test("symbolic links counted in an incremental backup's size are not reported as missing", () => {
    expect(compare(files, moved("Completed", 999_900)).outcome.state).toBe("back");
  });

  const metadata = { name: "data", namespace: "shop" };
  const claim: SavedObject = { kind: "PersistentVolumeClaim", resource: "", metadata };
  const disk: SavedObject = {
    kind: "PersistentVolume",
    resource: "",
    metadata: { name: "pv" },
    spec: { claimRef: metadata },
  };
  const volumes = [
    { name: "files", persistentVolumeClaim: { claimName: "data" } },
    { name: "dump", emptyDir: {} },
  ];
  const pod: SavedObject = {
    kind: "Pod",
    resource: "",
    metadata: { name: "db", namespace: "shop" },
    spec: { volumes },
  };
  const transfer = (volume: string, phase: string): VolumeFacts["transfers"][number] => ({
    metadata: { name: volume },
    spec: { snapshotID: volume, volume, pod: { name: "db", namespace: "firedrill-copy-shop" } },
    status: { phase, message: "invalid checksum" },
  });
  const judge = (
    objects: readonly SavedObject[],
    transfers: VolumeFacts["transfers"],
  ): readonly string[] => {
    const data = dataVolumes(objects, unlistedVolumes(objects, [], transfers));
    const outcomes = data.map(
      (one) => compareVolume(one, { transfers, claims: [], counts: new Map() }).outcome,
    );
    return problems([...outcomes, ...compareOtherTransfers(objects, data, transfers)]).map(
      (line) => line.split(":")[0] ?? "",
    );
  };

  test("a damaged emptyDir fails, and a damaged claim is named once", () => {
    expect(judge([pod], [transfer("dump", "Failed")])).toEqual(["no Volume shop/db/dump"]);
    expect(judge([pod], [transfer("dump", "Completed")])).toEqual([]);
    expect(judge([pod, claim, disk], [transfer("files", "Failed")])).toEqual([
      "no Volume shop/data",
    ]);
  });

  test("a claim that Velero restores without listing it counts as restored if its PersistentVolume is in the backup", () => {
    expect(judge([pod, claim, disk], [transfer("files", "Completed")])).toEqual([]);
    expect(judge([pod, claim], [transfer("files", "Completed")])).toEqual(["no Volume shop/data"]);
  });

  test("a restore is waiting on this cluster if no transfer is running and one has not started", () => {
    const waits = (...phases: readonly string[]): boolean =>
      isWaitingToCopy(phases.map((phase) => transfer("files", phase)));
    expect([
      waits("Completed", "Accepted"),
      waits("InProgress", "New"),
      waits("Completed"),
    ]).toEqual([true, false, false]);
  });

  test("files are counted, regardless of the size that Velero lists", () => {
    const { amounts } = compare(files, {
      ...moved("Completed", 1_000_000),
      counts: new Map([["Volume shop/data", { files: 0, bytes: 0 }]]),
    });
    expect(amounts.map(({ count, unit }) => `${count} ${unit}`)).toEqual(["0 files", "0 bytes"]);
  });
});

describe("objects missing from a backup", () => {
  const backup: VeleroJob = {
    metadata: { name: "b" },
    status: { startTimestamp: "2026-03-02T00:00:00Z" },
  };
  const saved = (kind: string, name: string, rest: object): SavedObject => ({
    kind,
    resource: "",
    metadata: { name, namespace: "shop" },
    ...rest,
  });

  test("each replica needs its claim; old ReplicaSets and finished pods need nothing", () => {
    const spec = { serviceAccountName: "retired" };
    const objects = [
      saved("StatefulSet", "db", {
        spec: {
          replicas: 2,
          template: { spec: {} },
          volumeClaimTemplates: [{ metadata: { name: "data" } }],
        },
      }),
      saved("ReplicaSet", "old", { spec: { replicas: 0, template: { spec } } }),
      saved("Pod", "migration", { spec, phase: "Succeeded" }),
    ];
    expect(
      problems(
        missingReferences(
          objects,
          parseResourceList({ "v1/PersistentVolumeClaim": ["shop/data-db-0"] }),
        ),
      ),
    ).toEqual([reports("no Volume shop/data-db-1", "not in the backup", "StatefulSet db")]);
  });

  test("only live objects older than the backup count as missing, and a recreated namespace is not the original", async () => {
    const kube = fakeKube();
    const { metadata } = kube.put("namespaces", { metadata: { name: "shop" } });
    for (const [resource, name, day] of [
      ["persistentvolumeclaims", "uploads", 1],
      ["persistentvolumeclaims", "new", 3],
      ["services", "web", 1],
      ["serviceaccounts", "default", 1],
    ] as const)
      kube.put(resource, {
        metadata: { name, namespace: "shop", creationTimestamp: `2026-03-0${day}T00:00:00Z` },
      });
    const read = async (uid = "") =>
      readOriginal(
        "shop",
        [saved("Namespace", "shop", { metadata: { name: "shop", uid } })],
        backup,
        kube,
        signal,
      );
    const original = await read(metadata.uid);
    if (original === null) throw new Error("no original");
    const answers = (job: VeleroJob): readonly string[] =>
      problems(findMissingFromBackup(original, [], job)).map((line) => line.split(":")[0] ?? "");
    expect(answers(backup)).toEqual(["no Volume shop/uploads", "warning Service shop/web"]);
    expect(answers({ ...backup, spec: { labelSelector: { matchLabels: { app: "db" } } } })[0]).toBe(
      "warning Volume shop/uploads",
    );
    const automatic = parseResourceList({
      "v1/ServiceAccount": ["shop/default"],
      "v1/ConfigMap": ["shop/kube-root-ca.crt"],
    });
    expect(countObjects("shop", automatic, [], original, backup)[0]).toMatchObject({
      name: "",
      count: 0,
      live: 2,
    });
    const listLiveKinds = (spec: NonNullable<VeleroJob["spec"]>): readonly string[] =>
      countObjects("shop", [], [], original, { ...backup, spec }).flatMap(({ name }) => name || []);
    expect(listLiveKinds({ includedResources: ["*"] })).toEqual([
      "PersistentVolumeClaim",
      "Service",
    ]);
    expect(listLiveKinds({ includedResources: ["svc"] })).toEqual(["Service"]);
    expect(listLiveKinds({ excludedResources: ["services"] })).toEqual(["PersistentVolumeClaim"]);
    expect(listLiveKinds({ labelSelector: { matchLabels: { app: "none" } } })).toEqual([]);
    expect(await read("of-another-cluster")).toBeNull();
  });
});

test("a newer backup that is still running is named, and the schedule's weekend sets the interval", async () => {
  const kube = fakeKube();
  const put = (name: string, phase: string): VeleroJob =>
    kube.put("backups.velero.io", {
      metadata: { name, namespace: "velero", labels: { "velero.io/schedule-name": "nightly" } },
      status: { phase, startTimestamp: `2026-03-0${name}T00:00:00Z` },
    } as VeleroJob);
  put("3", "InProgress");
  kube.put("schedules.velero.io", {
    metadata: { name: "nightly", namespace: "velero" },
    spec: { schedule: "0 2 * * 1-5" },
  } as VeleroJob);
  const { schedule, findings } = await readSeries(
    "velero://schedule/nightly",
    put("2", "Completed"),
    kube,
    signal,
  );
  expect(schedule).toEqual({ name: "nightly", intervalMs: 3 * 86_400_000, paused: false });
  expect(findings.at(-1)).toMatchObject({
    answer: "warning",
    note: reports('"3"', "skipped", "InProgress"),
  });
});

describe("a pod that can't start", () => {
  const metadata = { name: "web", namespace: "copy" };
  const waiting = (reason: string): Pod => ({
    metadata,
    status: {
      containerStatuses: [
        { name: "web", ready: false, restartCount: 0, state: { waiting: { reason } } },
      ],
    },
  });
  const unscheduled: Pod = {
    metadata,
    status: { conditions: [{ type: "PodScheduled", status: "False", reason: "Unschedulable" }] },
  };
  const scaleUp = { metadata, reason: "TriggeredScaleUp", involvedObject: metadata };
  test.each<[string, Pod, readonly KubeEvent[], string]>([
    ["for its configuration", waiting("CreateContainerConfigError"), [], "pod ends"],
    ["for its image", waiting("ImagePullBackOff"), [], "cluster ends"],
    ["for want of a node", unscheduled, [], "cluster ends"],
    ["until the autoscaler's node comes", unscheduled, [scaleUp], "cluster waits"],
    ["just yet", waiting("PodInitializing"), [], "undefined waits"],
  ])("%s", (_why, pod, events, expected) => {
    const obstacle = findObstacle(pod, [], events, undefined);
    expect(`${obstacle?.by} ${Number.isFinite(obstacle?.patienceMs) ? "ends" : "waits"}`).toBe(
      expected,
    );
  });
});
