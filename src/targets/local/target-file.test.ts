import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { readState } from "./state-file.ts";
import { readTargetFile } from "./target-file.ts";
import { componentSpecs, kubernetesSchema } from "./target-kubernetes.ts";

// Stored files that lack the optional fields.
const OLD_TARGET = {
  format: 1,
  name: "lab",
  createdAt: "2026-10-01T00:00:00.000Z",
  throwAway: false,
  graceMs: 600000,
  owner: { pid: 1, startTime: "1" },
  quotaBytes: null,
  etcdArgs: [],
  clusterToken: "lab-1",
  socket: "/tmp/x.sock",
  tools: {
    version: "3.6.16",
    etcd: "/e",
    etcdctl: "/c",
    etcdutl: null,
    source: "PATH",
    limits: [],
    can: { bumpRevision: true },
  },
  members: [{ name: "m1", clientPort: 1, peerPort: 2, relayPort: 3 }],
};
const OLD_STATE = {
  bootId: "b",
  supervisor: { pid: 1, startTime: "1" },
  members: [{ name: "m1", desired: "up", process: null }],
};
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "firedrill-test-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

function writeJson(value: unknown): string {
  const file = join(folder, "file.json");
  writeFileSync(file, JSON.stringify(value));
  return file;
}

test("target and state files from before Kubernetes support can be read", () => {
  expect(readTargetFile(writeJson(OLD_TARGET))).toEqual({ ...OLD_TARGET, kubernetes: null });
  expect(readState(writeJson(OLD_STATE))).toEqual({ ...OLD_STATE, components: [] });
});

test("a target file from another version is rejected", () => {
  expect(() => readTargetFile(writeJson({ ...OLD_TARGET, kubernetes: { nodes: 3 } }))).toThrow(
    "cannot read the target file",
  );
  expect(readFileSync(join(folder, "file.json"), "utf8")).toContain("lab");
});

const kubernetes = kubernetesSchema.parse({
  tools: {
    version: "1.34.4",
    apiServer: "/a",
    controllerManager: "/c",
    scheduler: "/s",
    kubectl: null,
    kwok: "/k",
    kwokVersion: "0.7.0",
    source: "PATH",
    limits: [],
  },
  apiServers: [{ name: "apiserver-1", port: 1, etcd: ["m1"] }],
  controllerManagers: [{ name: "controller-manager-1", port: 2, apiServer: "apiserver-1" }],
  schedulers: [{ name: "scheduler-1", port: 3, apiServer: "apiserver-1" }],
  frontPort: 4,
  nodes: 7,
  sample: true,
  apiServerArgs: [],
  controllerManagerArgs: [],
  schedulerArgs: [],
});

test("the first five nodes have their own kubelet, and the others share one", () => {
  const kubelets = (nodes: number) =>
    componentSpecs({ ...kubernetes, nodes }).flatMap(({ name, role, nodes: own }) =>
      role === "kubelet" ? [[name, ...own]] : [],
    );
  expect(kubelets(7)).toEqual([
    ["kubelet-1", "node-1"],
    ["kubelet-2", "node-2"],
    ["kubelet-3", "node-3"],
    ["kubelet-4", "node-4"],
    ["kubelet-5", "node-5"],
    ["kubelet-rest", "node-6", "node-7"],
  ]);
  expect(kubelets(2)).toHaveLength(2);
  expect(kubelets(0)).toEqual([]);
});
