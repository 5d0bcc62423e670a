import { expect, test } from "vitest";
import { parseOptions } from "./command.ts";
import { help } from "./commands/run.ts";
import { describeInvocation } from "./invocation.ts";

test("a run records its flags in order, but no value that may be a secret", () => {
  const args = "--deploy chart --helm-set password=hunter2 --keep --json --plan old.json drill";
  expect(describeInvocation("run", parseOptions(help, args.split(" ")), {}).flags).toEqual([
    ["deploy", "chart"],
    ["helm-set", "password=…"],
    ["keep", ""],
  ]);
});

const record = (flag: string, value: string) =>
  describeInvocation("run", { inOrder: [{ flag, value }] }, {}).flags[0]?.[1];

test.each([
  ["helm-set", "replicaCount=3,image.tag=2.1-rc1,resources.limits.memory=512Mi"],
  ["helm-set", "auth.usePassword=false,service.type=NodePort"],
  ["from-helm-set", "image.repository=registry.example:5000/shop"],
  ["against", "postgres://app@db:5432/shop"],
  ["against", "cluster:prod"],
  ["mirror", "https://mirror.example:5000"],
  ["query", "SELECT max(id) FROM orders"],
])("--%s %s can be pasted", (flag, value) => {
  expect(record(flag, value)).toBe(value);
});

test.each([
  ["helm-set", "replicas=2,db.password=1234,tag=3", "replicas=2,db.password=…,tag=3"],
  ["helm-set", "licence=hunter2,pin=12345678", "licence=…,pin=…"],
  ["helm-set", "secrets.name=hunter2", "secrets.name=…"],
  ["helm-set", "db.host=postgres://app:hunter2@db", "db.host=…"],
  ["helm-set", "db.host=app:hunter2@db", "db.host=…"],
  ["helm-set", String.raw`apiToken=hunter\,tag=2`, "apiToken=…"],
  ["helm-set", "keys={hunter2,tag=2},tag=3", "keys=…,tag=3"],
  ["helm-set", "token=hunter,2", "token=…,…"],
  ["against", "postgres://app:hunter2@db/shop", "…"],
  ["against", "postgres://db/shop?sslpassword=hunter2", "…"],
  ["mirror", "https://hunter2@mirror.example", "…"],
  ["fetch", "curl -u me:hunter2 $1", "…"],
])("--%s %s is recorded as %s", (flag, value, recorded) => {
  expect(record(flag, value)).toBe(recorded);
});

test("--reports names the bucket, not the folder that stands in for it", () => {
  const options = { inOrder: [{ flag: "reports", value: "/tmp/outbox" }] };
  const { flags } = describeInvocation("run", options, { bucket: { url: "s3://drills/shop" } });
  expect(flags).toEqual([["reports", "s3://drills/shop"]]);
});
