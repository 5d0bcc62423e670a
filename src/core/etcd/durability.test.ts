import { expect, test } from "vitest";
import { durabilityFromCommand } from "./durability.ts";

const UNSAFE = ["unsafe-no-fsync"];

test.each([
  ["etcd --unsafe-no-fsync --name=a", {}, UNSAFE],
  ["exec etcd --unsafe-no-fsync \\\n --name a", {}, UNSAFE],
  ["etcd -unsafe-no-fsync=T", {}, UNSAFE],
  ["etcd --unsafe-no-fsync --unsafe-no-fsync=false", {}, []],
  ["etcd", { ETCD_UNSAFE_NO_FSYNC: "1" }, UNSAFE],
  ["etcd", { ETCD_UNSAFE_NO_FSYNC: null }, undefined],
  ["etcd --unsafe-no-fsync=$(FAST)", {}, undefined],
  ["etcd --unsafe-no-fsync --config-file e.yml", {}, undefined],
])("%s with %j has the unsafe switches %j", (command, env, switches) => {
  const variables = new Map(Object.entries<string | null>(env));
  expect(durabilityFromCommand([command], variables)?.switches).toEqual(switches);
});
