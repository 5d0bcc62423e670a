// End-to-end tests, from kubeconfig to bytes, against an API server whose pods are local processes.
import { spawn } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { WebSocketServer } from "ws";
import {
  type FakeApiServer,
  fakeApiServer,
  reply,
  type TestPki,
  testPki,
} from "../../../test/support/fake-apiserver.ts";
import { volumeAccess, volumePermissions, volumePlace } from "../../core/backup/volume-access.ts";
import { fetchFromVolume } from "./volume.ts";
import { removeReader } from "./volume-pod.ts";

const never = new AbortController().signal;
let pki: TestPki;
let server: FakeApiServer;
let dir = "";
/** Bytes sent before the connection breaks; null for no break. */
let breaksAfter: number | null = null;
let onBreak: (() => void) | null = null;
/** The API server's objects. */
let claim: object | null = null;
let pods: object[] = [];
let created: Record<string, unknown>[] = [];

beforeAll(async () => {
  pki = await testPki();
});
afterAll(() => pki[Symbol.dispose]());

beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), "fd-volume-"));
  mkdirSync(join(dir, "volume/daily"), { recursive: true });
  mkdirSync(join(dir, "here"));
  [breaksAfter, onBreak, pods, created] = [null, null, [], []];
  claim = {
    metadata: { name: "etcd" },
    spec: { accessModes: ["ReadWriteOnce"] },
    status: { phase: "Bound" },
  };
  server = await fakeApiServer(pki);
  server.answer = ({ method, path, body }, response) => {
    const missing = { kind: "Status", status: "Failure", code: 404, reason: "NotFound" };
    if (path.includes("persistentvolumeclaims"))
      return reply(response, claim === null ? 404 : 200, claim ?? missing);
    if (path.startsWith("/api/v1/nodes"))
      return reply(response, 200, {
        metadata: {},
        items: [
          {
            metadata: { name: "w-2" },
            status: { images: [{ names: ["k3s/mirrored-library-busybox:1.36"] }] },
          },
        ],
      });
    if (method === "POST") created.push(JSON.parse(body) as Record<string, unknown>);
    if (method === "GET" && /pods(\?|$)/.test(path))
      return reply(response, 200, { metadata: {}, items: pods });
    return reply(response, 200, { metadata: { name: "p" }, status: { phase: "Running" } });
  };
  const sockets = new WebSocketServer({
    server: server.server,
    handleProtocols: () => "v4.channel.k8s.io",
  });
  sockets.on("connection", (socket, request) => {
    const [program = "", ...args] = new URL(request.url ?? "", "https://pod").searchParams.getAll(
      "command",
    );
    const child = spawn(
      program,
      args.map((arg) => arg.replace(/^\/backups/, join(dir, "volume"))),
    );
    const pieces: Buffer[] = [];
    child.stdout.on("data", (piece: Buffer) => pieces.push(piece));
    child.on("close", (code) => {
      const output = Buffer.from(
        Buffer.concat(pieces).toString("latin1").replaceAll(join(dir, "volume"), "/backups"),
        "latin1",
      );
      const sent =
        breaksAfter !== null && output.length > breaksAfter
          ? output.subarray(0, breaksAfter)
          : output;
      breaksAfter = sent === output ? breaksAfter : null;
      socket.send(Buffer.concat([Buffer.of(1), sent]));
      if (sent !== output) {
        onBreak?.();
        return socket.terminate();
      }
      const status =
        code === 0
          ? { status: "Success" }
          : {
              status: "Failure",
              details: { causes: [{ reason: "ExitCode", message: `${code}` }] },
            };
      return socket.send(Buffer.concat([Buffer.of(3), Buffer.from(JSON.stringify(status))]));
    });
  });
});
afterEach(async () => {
  await server[Symbol.asyncDispose]();
  rmSync(dir, { recursive: true, force: true });
});

function put(name: string, content: string, day: number): void {
  const file = join(dir, "volume", name);
  writeFileSync(file, content);
  utimesSync(file, new Date(2026, 10, day), new Date(2026, 10, day));
}

async function fetchFrom(from: string, access: object = {}) {
  const env = { KUBECONFIG: pki.connection([server]).kubeconfig };
  const options = {
    access: volumeAccess.parse(access),
    env,
    run: "fd-a-1",
    folder: join(dir, "here"),
    note: join(dir, "note.json"),
  };
  const { choice, file } = await fetchFromVolume(from, options, never);
  return { found: choice.chosen.backup, file };
}

test("the newest snapshot is fetched completely despite a broken connection, and the pod is deleted", async () => {
  const content = "snapshot ".repeat(5000);
  put("daily/old.db", "old", 1);
  put("daily/new.db", content, 3);
  put("daily/new.db.sha256", "beside", 4);
  breaksAfter = 20_000;
  const { found, file } = await fetchFrom("pvc://backups/etcd/daily/");
  expect(found).toMatchObject({
    file: "pvc://backups/etcd/daily/new.db",
    sizeBytes: content.length,
  });
  expect(readFileSync(file, "utf8")).toBe(content);
  expect(server.asked.filter(({ method }) => method === "DELETE")).toHaveLength(1);
  expect(existsSync(join(dir, "note.json"))).toBe(false);
});

test("the reader pod runs on the volume's node, is labelled, and meets the restricted Pod Security level", async () => {
  put("a.db", "a", 1);
  pods = [
    {
      metadata: { name: "job" },
      spec: {
        nodeName: "w-2",
        volumes: [{ name: "b", persistentVolumeClaim: { claimName: "etcd" } }],
      },
    },
  ];
  await fetchFrom("pvc://backups/etcd/a.db");
  expect(created).toMatchObject([
    {
      metadata: {
        labels: { "app.kubernetes.io/managed-by": "firedrill", "firedrill.dev/run": "fd-a-1" },
      },
      spec: {
        nodeName: "w-2",
        activeDeadlineSeconds: 3600,
        restartPolicy: "Never",
        securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
        containers: [
          {
            image: "k3s/mirrored-library-busybox:1.36",
            volumeMounts: [{ readOnly: true }],
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
          },
        ],
      },
    },
  ]);
});

test("a snapshot that changes while it is read is refused", async () => {
  put("a.db", "first".repeat(2000), 1);
  breaksAfter = 5000;
  onBreak = () => put("a.db", "other".repeat(2000), 1);
  await expect(fetchFrom("pvc://backups/etcd/a.db")).rejects.toMatchObject({
    code: "BACKUP_UNREACHABLE",
    message: expect.stringMatching(/changed/) as string,
  });
});

test.each([
  ["a claim that is not there", () => (claim = null), "BACKUP_UNREACHABLE", /does not exist/],
  [
    "a claim without a volume",
    () => (claim = { metadata: {}, status: { phase: "Pending" } }),
    "BACKUP_UNREACHABLE",
    /it is Pending/,
  ],
  [
    "a claim without a snapshot",
    () => chmodSync(dir, 0o755),
    "SNAPSHOT_INVALID",
    /there is no snapshot/,
  ],
])("%s is reported with a hint, and no pod is left", async (_what, prepare, code, message) => {
  prepare();
  const error = await fetchFrom("pvc://backups/etcd/").then(
    () => null,
    (thrown: unknown) => thrown,
  );
  expect(error).toMatchObject({
    code,
    message: expect.stringMatching(message) as string,
    hint: expect.any(String) as string,
  });
  expect(server.asked.filter(({ method }) => method === "DELETE")).toHaveLength(created.length);
});

test("a pod that a killed rehearsal left is deleted by its note, once", async () => {
  const { kubeconfig, front } = pki.connection([server]);
  const note = join(dir, "note.json");
  writeFileSync(
    note,
    JSON.stringify({
      cluster: { kubeconfig, context: "test", front },
      namespace: "backups",
      name: "firedrill-backup-1",
    }),
  );
  expect([await removeReader(note), await removeReader(note)]).toEqual([true, false]);
  expect(server.asked.map(({ method, path }) => `${method} ${path}`)).toEqual([
    "DELETE /api/v1/namespaces/backups/pods/firedrill-backup-1",
  ]);
});

test("volumePlace parses claim addresses", () => {
  expect(
    ["pvc://a/b", "pvc://a/b/", "pvc://a/b/c/d.db", "pvc://a", "/a/b", "pvc://A/b"].map(
      volumePlace,
    ),
  ).toEqual([
    { namespace: "a", claim: "b", path: "" },
    { namespace: "a", claim: "b", path: "" },
    { namespace: "a", claim: "b", path: "c/d.db" },
    null,
    null,
    null,
  ]);
  expect(
    volumePermissions({ namespace: "a", claim: "b", path: "" }).every(
      ({ namespace, optional }) => optional === true || namespace === "a",
    ),
  ).toBe(true);
});
