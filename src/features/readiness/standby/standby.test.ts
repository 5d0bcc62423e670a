import { expect, test } from "vitest";
import type { KubeClient } from "../../../core/kube/client.ts";
import { ENGLISH } from "../../../text/say.ts";
import { parseQuantity } from "../../../util/parse-quantity.ts";
import { judge } from "../judge.ts";
import { collectBoth } from "./collect.ts";
import type { DatabaseServer } from "./facts.ts";
import { standbyRules } from "./rules.ts";

const USUAL = {
  app: "web",
  ready: 1,
  replicas: 1,
  image: "eu.test/web:2",
  key: "password",
  fast: "fast",
  size: "2Gi",
  cpu: "2",
  nodes: 1,
  taint: "",
  forbidden: "",
};
const WRITER = {
  key: "shop/db",
  system: "7",
  isWritable: true,
  isStreaming: false,
  position: 900,
  replayedAgoMs: null,
};

function cluster({
  app,
  ready,
  replicas,
  image,
  key,
  fast,
  size,
  cpu,
  nodes,
  taint,
  forbidden,
}: typeof USUAL): KubeClient {
  const named = (name: string, rest: object = {}) => ({
    metadata: { name, namespace: "shop" },
    ...rest,
  });
  const spec = {
    containers: [
      {
        name: "main",
        image,
        envFrom: [{ secretRef: { name: "login" } }],
        resources: { requests: { cpu: "1500m", memory: "1Gi" } },
      },
    ],
  };
  const lists: Record<string, readonly object[]> = {
    deployments: [
      named(app, { spec: { replicas, template: { spec } }, status: { readyReplicas: ready } }),
    ],
    secrets: [named("login", { data: { [key]: "c2VjcmV0" } })],
    persistentvolumeclaims: [
      named("data", {
        spec: { storageClassName: "fast", resources: { requests: { storage: size } } },
      }),
    ],
    storageclasses: [named(fast)],
    nodes: Array.from({ length: nodes }, () =>
      named("n", {
        spec: { taints: [{ key: taint }] },
        status: { allocatable: { cpu, memory: "4Gi" } },
      }),
    ),
    pods: [named("web-1", { spec, status: { phase: "Running" } })],
  };
  const raw = async (path: string) => {
    const resource = /(\w+)\?/.exec(path)?.[1] ?? "";
    return {
      status: resource === forbidden ? 403 : 200,
      body: JSON.stringify({ items: lists[resource] }),
    };
  };
  return { raw } as unknown as KubeClient;
}

test.each<[Partial<typeof USUAL>, Partial<DatabaseServer>, string]>([
  [{ image: "us.test:5000/web:2" }, { replayedAgoMs: 3_600_000 }, ""],
  [{ app: "other" }, {}, "high workloads/shop/deployment/web"],
  [{ ready: 0 }, {}, "medium workloads/shop/deployment/web"],
  [{ replicas: 0 }, {}, "low workloads/shop/deployment/web"],
  [{ image: "eu.test/web:1" }, {}, "medium images/shop/deployment/web/main"],
  [{ key: "pass" }, {}, "high secrets/shop/login"],
  [{ forbidden: "secrets" }, {}, "unchecked secrets"],
  [{ fast: "gp3" }, {}, "high storage/shop/data"],
  [{ size: "2G" }, {}, "medium storage/shop/data"],
  [{ cpu: "1" }, {}, "medium capacity/cpu"],
  [{ cpu: "1", nodes: 4 }, {}, "medium capacity/cpu"],
  [{ taint: "node.kubernetes.io/unschedulable" }, {}, "medium capacity/cpu,medium capacity/memory"],
  [{}, { position: 800, replayedAgoMs: 9000 }, ""],
  [{}, { position: 800, replayedAgoMs: 11_000 }, "high replication/shop/db"],
  [{}, { isWritable: true }, "high replication/shop/db"],
  [{}, { system: "8" }, "high replication/shop/db"],
  [{}, { isStreaming: false }, "medium replication/shop/db"],
])("a standby with %j %j", async (changes, replica, found) => {
  const read = await collectBoth(
    cluster(USUAL),
    cluster({ ...USUAL, ...changes }),
    new AbortController().signal,
  );
  expect(JSON.stringify(read)).not.toContain("c2VjcmV0");
  const bothDatabases = {
    value: {
      own: [WRITER],
      standby: [{ ...WRITER, isWritable: false, isStreaming: true, ...replica }],
    },
  };
  const target = {
    type: "kind",
    name: "eu",
    environment: "staging",
    fingerprint: "",
    kubernetes: null,
  } as const;
  const { findings, notChecked } = judge(
    {
      cluster: { ...read, bothDatabases },
      rules: standbyRules,
      accepted: [],
      target,
      at: new Date(0),
    },
    ENGLISH,
  );
  const lines = [
    ...findings.map(({ severity, id }) => `${severity} ${id}`),
    ...notChecked.map(({ rule }) => `unchecked ${rule}`),
  ];
  expect(lines.join().replaceAll("standby-", "")).toBe(found);
});

test("quantities", () => {
  expect(["250m", "2", "1.5Ki", "3k", "129e6", "1E", "", "1K"].map(parseQuantity)).toEqual([
    0.25,
    2,
    1536,
    3000,
    129e6,
    1e18,
    null,
    null,
  ]);
});
