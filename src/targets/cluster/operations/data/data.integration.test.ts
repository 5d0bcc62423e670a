// The real scripts run in a real shell, on a temporary etcd folder.

import { spawnSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, test } from "vitest";
import { kubeadmPlaces, operationsOn } from "../../../../../test/support/cluster-places.ts";
import { fakeNode } from "../../../../../test/support/fake-node.ts";
import { readRevisions } from "../../../../clients/etcd/database.ts";
import type { Op, OpOf } from "../../../../core/operations/index.ts";
import type { NodeMachine, NodeResult } from "../../../../nodes/access/node-access.ts";
import type { Json } from "../../../../util/json.ts";
import type { ClusterContext, NodeScan } from "../../context.ts";
import { clusterOperations } from "../index.ts";
import { dataFamily } from "./index.ts";
import { DATA_FUNCTIONS } from "./scripts.ts";

const signal = new AbortController().signal;
const TAG = "fd-ab12-1";
let root = "";
let scan: Pick<NodeScan, "processes" | "manifests">;
let machine: NodeMachine;
/** Replaces the program unless it returns null. */
let program: (argv: readonly string[]) => NodeResult | null;

const result = (exitCode: number, stdout = "", stderr = ""): NodeResult => ({
  exitCode,
  stdout,
  stderr,
  tookMs: 1,
});
const here = (text: string): string =>
  text.replaceAll("/var/lib", root).replaceAll("/etc/kubernetes", join(root, "kubernetes"));
const data = (): string => join(root, "etcd");
const aside = (): string => join(data(), `.${TAG}`);
const db = (): string => join(data(), "member", "snap", "db");
const perform = (op: Op): Promise<Json> => clusterOperations(context()).perform(op, signal);
const tagged = (
  op: "data.setAside" | "data.copyAside" | "data.bringBack" | "data.discardAside",
): Promise<Json> => perform({ op, member: "cp-1", tag: TAG });

function context(): ClusterContext {
  const tools = {
    version: "3.6.16",
    etcd: "",
    etcdctl: "",
    etcdutl: join(root, "etcdutl"),
    source: "PATH",
    limits: [],
    can: { bumpRevision: true },
  };
  // Only what data operations use.
  return {
    ...kubeadmPlaces([machine]),
    dir: root,
    scan: async () => scan,
    tools: async () => tools,
  } as unknown as ClusterContext;
}

function shell(text: string, args: readonly string[]): NodeResult {
  const { status, stdout, stderr } = spawnSync("sh", ["-c", here(text), "sh", ...args.map(here)], {
    encoding: "utf8",
  });
  return result(status ?? -1, stdout, stderr);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "fd-data-ops-"));
  mkdirSync(dirname(db()), { recursive: true, mode: 0o700 });
  writeFileSync(db(), "the database");
  scan = { processes: [], manifests: [] };
  program = () => null;
  const node = fakeNode("cp-1", { address: "10.0.0.1" });
  node.onScript = (text, args) =>
    (text.startsWith('"$@"') ? program([...args, ...text.split(" ").slice(1)]) : null) ??
    shell(text, args);
  machine = {
    ...node,
    access: { ...node.access, sendFile: async (from, to) => copyFileSync(from, here(to)) },
  };
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

test("setAside keeps the data folder, which may be a mount, and is idempotent", async () => {
  const { mode, ino } = statSync(data());
  expect(await tagged("data.setAside")).toMatchObject({ did: "renamed" });
  expect(await tagged("data.setAside")).toMatchObject({ did: "already aside" });
  expect(readdirSync(data())).toEqual([`.${TAG}`]);
  expect(statSync(data())).toMatchObject({ mode, ino });
  expect(readFileSync(join(aside(), "member", "snap", "db"), "utf8")).toBe("the database");
});

test("set aside refuses to guess when both folders hold data", async () => {
  await tagged("data.setAside");
  mkdirSync(join(data(), "member"));
  await expect(tagged("data.setAside")).rejects.toMatchObject({ code: "DATA_DIR_UNUSABLE" });
  expect(existsSync(aside())).toBe(true);
});

test("bringBack replaces the current data with the old data, once", async () => {
  await tagged("data.setAside");
  mkdirSync(join(data(), "member"));
  writeFileSync(join(data(), "member", "new"), "new");
  expect(await tagged("data.bringBack")).toMatchObject({ did: "brought back" });
  expect(readFileSync(db(), "utf8")).toBe("the database");
  expect(await tagged("data.bringBack")).toMatchObject({ did: "nothing: nothing was aside" });
  expect([readdirSync(root), readdirSync(data())]).toEqual([["etcd"], ["member"]]);
});

test("an interrupted bringBack resumes", async () => {
  await tagged("data.setAside");
  // Interrupted after its first rename.
  mkdirSync(join(aside(), "discarded"));
  expect(await tagged("data.bringBack")).toMatchObject({ did: "brought back" });
  expect(readFileSync(db(), "utf8")).toBe("the database");
  expect(readdirSync(data())).toEqual(["member"]);
});

test("data set aside by earlier versions can be restored, even half-way, or discarded", async () => {
  const old = `${data()}.${TAG}`;
  const setAsideAsBefore = (): void => {
    renameSync(data(), old);
    mkdirSync(data());
  };
  setAsideAsBefore();
  mkdirSync(join(data(), "member"));
  expect(await tagged("data.bringBack")).toMatchObject({ did: "brought back" });
  expect([readFileSync(db(), "utf8"), readdirSync(root)]).toEqual(["the database", ["etcd"]]);
  setAsideAsBefore();
  // Interrupted after its first rename.
  renameSync(data(), `${old}.discarded`);
  expect(await tagged("data.bringBack")).toMatchObject({ did: "brought back" });
  expect([readFileSync(db(), "utf8"), readdirSync(root)]).toEqual(["the database", ["etcd"]]);
  setAsideAsBefore();
  expect(await tagged("data.discardAside")).toMatchObject({ did: "removed" });
  expect(readdirSync(root)).toEqual(["etcd"]);
});

test("copyAside copies everything and keeps the original, and discard removes only the copy", async () => {
  expect(await tagged("data.copyAside")).toMatchObject({ did: "copied" });
  expect(readFileSync(join(aside(), "member", "snap", "db"), "utf8")).toBe("the database");
  expect(await tagged("data.discardAside")).toMatchObject({ did: "removed" });
  expect(await tagged("data.discardAside")).toMatchObject({ did: "nothing: nothing was aside" });
  expect(readdirSync(data())).toEqual(["member"]);
  expect(readFileSync(db(), "utf8")).toBe("the database");
});

test("copyAside refuses without enough space and reports the sizes", async () => {
  // A fake df that reports a full disk.
  const full = "df() { echo head; echo 'disk 100 90 10 90% /'; }\n";
  machine = {
    ...machine,
    access: { ...machine.access, script: async (text, args) => shell(full + text, args) },
  };
  await expect(tagged("data.copyAside")).rejects.toThrow(
    /etcd's disk on node "cp-1" has 10 KiB free, but needs \d/,
  );
  expect(readdirSync(data())).toEqual(["member"]);
});

test("copyAside needs space for the layout's own data folder", async () => {
  const size = 1024 ** 2;
  mkdirSync(join(data(), "etcd"));
  writeFileSync(join(data(), "etcd", "db"), Buffer.alloc(size, 1));
  const { layout } = context();
  const { operations } = dataFamily({
    ...context(),
    layout: { ...layout, etcd: { ...layout.etcd, liveFolder: "etcd" } },
  });
  const [need] = operations["data.copyAside"].needs(
    { op: "data.copyAside", member: "cp-1", tag: TAG },
    [],
  );
  const space = need !== undefined && "measure" in need ? await need.measure(signal) : null;
  expect(space?.neededBytes).toBeGreaterThanOrEqual(65 * size);
});

test("a disk that fills up mid-copy is reported as full", async () => {
  machine = {
    ...machine,
    access: {
      ...machine.access,
      script: async () => result(1, "", "cp: error writing 'x': No space left on device"),
    },
  };
  await expect(tagged("data.copyAside")).rejects.toThrow(
    /node "cp-1" failed because its disk is full/,
  );
});

test("data is not touched while etcd runs, or may be started by its manifest", async () => {
  scan = { processes: [{ role: "etcd", pid: 5, startTime: "6", stopped: false }], manifests: [] };
  await expect(tagged("data.setAside")).rejects.toThrow(/etcd is still running/);
  scan = { processes: [], manifests: ["etcd"] };
  await expect(tagged("data.bringBack")).rejects.toThrow(/etcd's static pod manifest is in place/);
  expect(await tagged("data.discardAside")).toMatchObject({ did: "nothing: nothing was aside" });
  expect(readdirSync(root)).toEqual(["etcd"]);
});

test("flip changes exactly one bit of every marker, even after megabytes of zeros", async () => {
  const marker = "firedrill-marker-1-A";
  const zeros = Buffer.alloc(3_000_000);
  const before = Buffer.concat([zeros, Buffer.from(`x${marker}\n`), zeros, Buffer.from(marker)]);
  writeFileSync(db(), before);
  const first = zeros.length + 1;
  const second = 2 * zeros.length + marker.length + 2;
  expect(await perform({ op: "data.flip", member: "cp-1", marker })).toMatchObject({
    flipped: 2,
    offsets: [first, second],
  });
  const wrong = Buffer.from(before);
  for (const at of [first, second]) wrong[at + marker.length - 1] = "@".charCodeAt(0);
  expect(readFileSync(db()).equals(wrong)).toBe(true);
  await expect(perform({ op: "data.flip", member: "cp-1", marker })).rejects.toThrow(
    /does not contain the marker/,
  );
});

function restoreOp(change: Partial<OpOf<"data.restore">> = {}): Op {
  const snapshot = join(root, "snapshot.db");
  if (!existsSync(snapshot)) writeFileSync(snapshot, "a snapshot");
  return {
    op: "data.restore",
    member: "cp-1",
    members: ["cp-1"],
    snapshot,
    token: TAG,
    bumpRevision: 5,
    markCompacted: true,
    ...change,
  };
}

/** A fake etcdutl at one location; records its arguments. */
function etcdutl(at: string, version = "3.6.16"): (readonly string[])[] {
  const ran: (readonly string[])[] = [];
  program = (argv) => {
    const index = argv.findIndex((word) => word === at || word.endsWith(`/${at}`));
    if (index === -1) return result(127, "", "not found");
    if (argv.at(-1) === "version")
      return result(0, `${at === "ctr" ? argv.at(-2) : "etcdutl"} version: ${version}\n`);
    ran.push(argv);
    mkdirSync(
      join(here(argv.find((word) => word.startsWith("--data-dir="))?.slice(11) ?? ""), "member"),
      { recursive: true },
    );
    return result(0);
  };
  return ran;
}

function manifest(image: string): void {
  mkdirSync(join(root, "kubernetes", "firedrill", "held"), { recursive: true });
  writeFileSync(
    join(root, "kubernetes", "firedrill", "held", "etcd.yaml"),
    `spec:\n  containers:\n  - command: [etcd]\n    image: ${image}\n`,
  );
}

test("a restore uses the etcdutl in the node's image, moves the data into place and removes the snapshot", async () => {
  await tagged("data.setAside");
  manifest("registry.k8s.io/etcd:3.6.5-0");
  const ran = etcdutl("ctr");
  const told = await perform(restoreOp());
  expect(told).toMatchObject({
    revisionBumpedBy: 5,
    tool: expect.stringContaining("image registry.k8s.io/etcd:3.6.5-0"),
  });
  expect(ran).toHaveLength(1);
  expect(ran[0]).toContain("--initial-cluster=cp-1=https://10.0.0.1:2380");
  expect(ran[0]?.slice(-2)).toEqual(["--bump-revision=5", "--mark-compacted"]);
  expect(readdirSync(data())).toEqual([`.${TAG}`, "member"]);
  expect(readdirSync(root).toSorted()).toEqual(["etcd", "firedrill", "kubernetes", "snapshot.db"]);
  expect(readdirSync(join(root, "firedrill"))).toEqual([]);
});

test("an etcdutl of another minor release is skipped, and the runner's is copied if there is no image", async () => {
  await tagged("data.setAside");
  writeFileSync(join(root, "etcdutl"), "a program");
  program = (argv) => (argv[0] === "etcdutl" ? result(0, "etcdutl version: 3.5.9\n") : result(127));
  manifest("registry.k8s.io/etcd:3.6.5-0");
  await expect(perform(restoreOp())).rejects.toMatchObject({ code: "TOOL_MISSING" });
  const ran = etcdutl("restore/etcdutl");
  expect(await perform(restoreOp())).toMatchObject({
    tool: "etcdutl 3.6.16 of the runner (PATH), copied to the node",
  });
  expect(ran).toHaveLength(1);
});

test("a program without --bump-revision is given a raised copy of the snapshot", async () => {
  await tagged("data.setAside");
  manifest("registry.k8s.io/etcd:3.5.9-0");
  const ran = etcdutl("ctr", "3.5.9");
  const real = program;
  program = (argv) =>
    argv.includes("--mark-compacted")
      ? result(1, "", "Error: unknown flag: --bump-revision")
      : real(argv);
  const snapshot = join(root, "compacted.db");
  writeFileSync(
    snapshot,
    gunzipSync(
      readFileSync(
        new URL("../../../../../test/fixtures/etcd/compacted-at-4.db.gz", import.meta.url),
      ),
    ),
  );
  let given = 0;
  const { access } = machine;
  const sendFile: typeof access.sendFile = async (from, to) => {
    given = (await readRevisions(from)).revision;
    copyFileSync(from, here(to));
  };
  machine = { ...machine, access: { ...access, sendFile } };
  expect(await perform(restoreOp({ snapshot }))).toMatchObject({
    revisionBumpedBy: 5,
    tool: expect.stringContaining("etcdctl"),
  });
  expect(ran).toHaveLength(1);
  expect(given).toBe(9);
  expect(readdirSync(root).filter((name) => name.startsWith("raised"))).toEqual([]);
});

test("a restore is refused without changes for existing data, no space or a broken snapshot", async () => {
  await expect(perform(restoreOp())).rejects.toThrow(/holds data/);
  await tagged("data.setAside");
  await expect(perform(restoreOp({ snapshot: join(root, "none.db") }))).rejects.toMatchObject({
    code: "SNAPSHOT_INVALID",
  });
  await expect(perform(restoreOp({ markCompacted: false }))).rejects.toMatchObject({
    code: "USAGE",
  });
  manifest("registry.k8s.io/etcd:3.6.5-0");
  etcdutl("ctr");
  const real = program;
  program = (argv) =>
    argv.includes("restore")
      ? result(1, "", "info\nError: expected sha256 [1], got [2]")
      : real(argv);
  await expect(perform(restoreOp())).rejects.toMatchObject({ code: "SNAPSHOT_INVALID" });
  expect(readdirSync(data())).toEqual([`.${TAG}`]);
  expect(readdirSync(join(root, "firedrill"))).toEqual([]);
});

test("a plan shows the command lines", () => {
  const on = (op: Op): string => operationsOn([machine]).describe(op);
  expect(on({ op: "data.setAside", member: "cp-1", tag: TAG })).toBe(
    `fake exec cp-1 mv /var/lib/etcd/member /var/lib/etcd/.${TAG}/member`,
  );
  expect(on({ op: "data.bringBack", member: "cp-1", tag: TAG })).toBe(
    `fake exec cp-1 rm -rf /var/lib/etcd/member && fake exec cp-1 mv /var/lib/etcd/.${TAG}/member /var/lib/etcd/member`,
  );
  expect(on(restoreOp())).toContain(
    "etcdutl snapshot restore /var/lib/firedrill/restore/snapshot.db --name=cp-1",
  );
});

test("kept data and keys are out of an undo's reach, until they are released", async () => {
  const keys = join(root, "firedrill", "pki");
  mkdirSync(join(keys, TAG), { recursive: true });
  await tagged("data.setAside");
  mkdirSync(dirname(db()), { recursive: true });
  writeFileSync(db(), "restored");
  const [member, tag] = ["cp-1", TAG];
  for (const _time of [1, 2]) await perform({ op: "data.keep", member, tag });
  await tagged("data.bringBack");
  await tagged("data.discardAside");
  expect([readFileSync(db(), "utf8"), readdirSync(keys)]).toEqual(["restored", [`${TAG}-kept`]]);

  for (const _time of [1, 2]) {
    await perform({ op: "data.release", member, tag, keepsRestored: true });
    await tagged("data.bringBack");
  }
  expect([readFileSync(db(), "utf8"), readdirSync(keys)]).toEqual(["the database", [TAG]]);
  expect(readFileSync(`${aside()}-restored/member/snap/db`, "utf8")).toBe("restored");
});

test("a member whose data is aside isn't started, because it would found an empty cluster", async () => {
  await tagged("data.setAside");
  await expect(perform({ op: "member.start", member: "cp-1" })).rejects.toMatchObject({
    code: "DATA_DIR_UNUSABLE",
  });
});

test("a k3s server that has only begun to join has no data", () => {
  const findData = () =>
    shell(`fd_moves=etcd fd_data=$1\n${DATA_FUNCTIONS}\nfind_data`, [root]).stdout;
  rmSync(join(data(), "member"), { recursive: true });
  mkdirSync(join(root, `.${TAG}-kept`));
  writeFileSync(join(data(), "name"), "server-1");
  expect(findData()).toBe("aside\n");
  mkdirSync(join(data(), "member", "wal"), { recursive: true });
  expect(findData()).toBe("fine\n");
});
