import { expect, test } from "vitest";
import { findStateSign } from "./state-sign.ts";
import type { AppWorkload } from "./workloads.ts";

test.each<[string, object, object?]>([
  ["none", { image: "registry:5432/redis/web:postgres", args: ["--db=redis", "index.js"] }],
  ["none", { image: "redis_exporter" }, { configMap: {} }],
  ["store", { image: "bitnami/postgresql-repmgr:16" }],
  ["store", { command: ["sh", "-c", "exec /usr/bin/redis-server"] }],
  ["store", { ports: [{ containerPort: 5432 }] }],
  ["emptyDir", {}, { emptyDir: {} }],
  ["volume", {}, { hostPath: {} }],
  ["volume", {}, { persistentVolumeClaim: {} }],
])("the sign of state is %s for %j", (sign, container, volume = { projected: {} }) => {
  const workload = {
    controller: { kind: "deployments", object: { metadata: {} } },
    pods: [{ spec: { containers: [container], volumes: [volume] } }],
    services: [],
  };
  expect(findStateSign(workload as unknown as AppWorkload)).toBe(sign);
});
