import { expect, test } from "vitest";
import { flagValue } from "../../util/os/flags.ts";
import { kubeFacts } from "./kube/facts.ts";
import type { TargetKubernetes } from "./target-kubernetes.ts";

test("a flag's value is read in either form, and the last one wins", () => {
  expect(flagValue(["etcd", "--election-timeout=500", "--name", "m1"], "election-timeout")).toBe(
    "500",
  );
  expect(
    flagValue(["--election-timeout", "700", "--election-timeout=900"], "election-timeout"),
  ).toBe("900");
  expect(flagValue(["--quota-backend-bytes=5"], "election-timeout")).toBeUndefined();
  expect(flagValue(["--listen=a=b"], "listen")).toBe("a=b");
});

test("Kubernetes constants come from the arguments, or else from that version's defaults", () => {
  const kubernetes = (version: string, controllerManagerArgs: readonly string[]) =>
    ({
      tools: { version, kwokVersion: null, limits: [], source: "test" },
      apiServers: [{ name: "apiserver-1", port: 1, etcd: ["m1", "m2"] }],
      controllerManagers: [],
      schedulers: [],
      nodes: 0,
      apiServerArgs: ["--default-not-ready-toleration-seconds=20"],
      controllerManagerArgs,
      schedulerArgs: [],
    }) as unknown as TargetKubernetes;
  expect(
    kubeFacts(kubernetes("1.34.4", ["--leader-elect-lease-duration=1m0s"]), []).constants,
  ).toMatchObject({
    "API server binding": "each to every etcd member",
    "controller manager lease duration": "60 s",
    "scheduler lease duration": "15 s",
    "node monitor grace period": "50 s",
    "default not-ready toleration": "20 s",
    "default unreachable toleration": "300 s",
  });
  expect(kubeFacts(kubernetes("1.31.9", []), []).constants["node monitor grace period"]).toBe(
    "40 s",
  );
  expect(
    kubeFacts(kubernetes("1.31.9", ["--node-monitor-grace-period=16s"]), []).constants[
      "node monitor grace period"
    ],
  ).toBe("16 s");
});
