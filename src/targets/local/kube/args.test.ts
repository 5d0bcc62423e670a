import { expect, test } from "vitest";
import { flagValue } from "../../../util/os/flags.ts";
import { pkiPaths } from "../pki.ts";
import { type TargetFile, targetPaths } from "../target-file.ts";
import { componentSpecs, type TargetKubernetes } from "../target-kubernetes.ts";
import { componentArgs, type KubeFiles } from "./args.ts";
import { kubePkiPaths } from "./pki.ts";

const DIR = "/h/targets/lab";
// Only the fields that arguments are built from.
const target = {
  name: "lab",
  members: ["m1", "m2"].map((name, index) => ({
    name,
    clientPort: 100 + index,
    peerPort: 200,
    relayPort: 300,
  })),
} as unknown as TargetFile;
function buildArgs(component: string, change: Partial<TargetKubernetes> = {}): readonly string[] {
  const kubernetes = {
    apiServers: [
      { name: "apiserver-1", port: 11, etcd: ["m1"] },
      { name: "apiserver-2", port: 12, etcd: ["m1", "m2"] },
    ],
    controllerManagers: [{ name: "controller-manager-1", port: 21, apiServer: "apiserver-1" }],
    schedulers: [{ name: "scheduler-2", port: 32, apiServer: "apiserver-2" }],
    frontPort: 40,
    nodes: 6,
    apiServerArgs: [],
    controllerManagerArgs: [],
    schedulerArgs: [],
    ...change,
  } as unknown as TargetKubernetes;
  const files: KubeFiles = {
    target,
    kubernetes,
    paths: targetPaths(DIR),
    pki: pkiPaths(`${DIR}/pki`),
    kubePki: kubePkiPaths(`${DIR}/pki`),
  };
  const spec = componentSpecs(kubernetes).find(({ name }) => name === component);
  return spec === undefined ? [] : componentArgs(spec, files);
}

test("an API server connects to its own member or to all, using a member's certificate", () => {
  expect(flagValue(buildArgs("apiserver-1"), "etcd-servers")).toBe("https://127.0.0.1:100");
  expect(flagValue(buildArgs("apiserver-2"), "etcd-servers")).toBe(
    "https://127.0.0.1:100,https://127.0.0.1:101",
  );
  expect(flagValue(buildArgs("apiserver-1"), "etcd-certfile")).toBe(`${DIR}/pki/member-m1.crt`);
});

test("the user's arguments override the defaults", () => {
  const args = buildArgs("apiserver-1", { apiServerArgs: ["--authorization-mode=AlwaysAllow"] });
  expect(flagValue(args, "authorization-mode")).toBe("AlwaysAllow");
  expect(
    flagValue(
      buildArgs("controller-manager-1", {
        controllerManagerArgs: ["--node-monitor-grace-period=20s"],
      }),
      "node-monitor-grace-period",
    ),
  ).toBe("20s");
  expect(
    flagValue(
      buildArgs("scheduler-2", { schedulerArgs: ["--leader-elect=false"] }),
      "leader-elect",
    ),
  ).toBe("false");
});

test("everything is bound to loopback, and nothing is written outside the target", () => {
  for (const name of ["apiserver-1", "controller-manager-1", "scheduler-2"]) {
    const args = buildArgs(name);
    expect(flagValue(args, "bind-address")).toBe("127.0.0.1");
    expect(flagValue(args, "cert-dir")).toBe(`${DIR}/kube/run/${name}`);
  }
  expect(flagValue(buildArgs("controller-manager-1"), "kubeconfig")).toBe(
    `${DIR}/kube/controller-manager-1.kubeconfig`,
  );
});

test("each kubelet manages one node, the last manages all labelled nodes, and address ranges don't overlap", () => {
  expect(flagValue(buildArgs("kubelet-3"), "manage-single-node")).toBe("node-3");
  expect(flagValue(buildArgs("kubelet-rest"), "manage-nodes-with-label-selector")).toBe(
    "firedrill.dev/kubelet=rest",
  );
  const ranges = ["kubelet-1", "kubelet-2", "kubelet-rest"].map((name) =>
    flagValue(buildArgs(name), "cidr"),
  );
  expect(new Set(ranges).size).toBe(3);
});
