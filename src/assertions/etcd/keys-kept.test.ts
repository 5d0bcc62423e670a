import { expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { rememberAll } from "../../core/assertion.ts";
import type { ReadKey, Target } from "../../core/target/target.ts";
import { keysKept } from "./keys-kept.ts";

const SECRET = "/registry/secrets/shop/db";
const OWNED = '{"f:ownerReferences":{}}';
const AUTO_UPDATED = "apf.kubernetes.io/autoupdate-spec\x12\x04true";
const at = (key: string, value = "hunter2", modRevision = 5): ReadKey => ({
  key,
  value,
  modRevision,
});

/** Null stands for an etcd that can't be read. The run begins at revision 10. */
type Keys = readonly ReadKey[] | null;

async function compare(
  before: Keys,
  after: Keys,
  environment: Target["environment"] = "disposable",
) {
  const context = (keys: Keys) => {
    async function* pages() {
      if (keys === null) throw new Error("no leader");
      for (const key of keys) yield { revision: 10, kvs: [key] };
    }
    const plain = memoryTarget();
    const target = { ...plain, environment, etcd: { ...plain.etcd, pages } };
    return {
      target,
      signal: new AbortController().signal,
      runId: "r",
      baseline: null,
      output: () => undefined,
    };
  };
  const params = { ignore: ["/cache/"] };
  const remembered = await rememberAll(
    [keysKept],
    [{ assertion: "keys-kept", params }],
    context(before),
  );
  const finding = await keysKept.bind(params)({ ...context(after), baseline: { remembered } });
  expect(JSON.stringify([remembered, finding])).not.toContain("hunter");
  return { result: finding.unclear === true ? "unclear" : finding.ok, observed: finding.observed };
}

test.each<[string, Keys, Keys, boolean | "unclear"]>([
  ["a new key", [at("/a")], [at("/a"), at("/b")], true],
  ["the same value, imported again", [at("/a")], [at("/a", "hunter2", 2)], true],
  ["a Secret that was encrypted again", [at(SECRET)], [at(SECRET, "k8s:enc:", 11)], true],
  ["an older value", [at(SECRET)], [at(SECRET, "hunter1", 4)], false],
  ["a damaged value", [at("/a", "x", 10)], [at("/a", "y", 10)], false],
  ["swapped values", [at("/a", "x"), at("/b", "y")], [at("/a", "y"), at("/b", "x")], false],
  ["a lost Secret that has an owner", [at(SECRET, OWNED)], [], false],
  [
    "a lost FlowSchema that its owners took over",
    [at("/registry/flowschemas/a", "apf.kubernetes.io/autoupdate-spec\x12\x05false")],
    [],
    false,
  ],
  ["a lost Secret that quotes a built-in object", [at(SECRET, AUTO_UPDATED)], [], false],
  ["an overwritten key", [at("/a")], [at("/a", "x", 11)], "unclear"],
  ["an overwritten Secret", [at(SECRET)], [at(SECRET, "x", 11)], "unclear"],
  [
    "an overwritten ConfigMap",
    [at("/registry/configmaps/shop/a")],
    [at("/registry/configmaps/shop/a", "x", 11)],
    "unclear",
  ],
  [
    "kubeadm's own ConfigMap",
    [at("/registry/configmaps/kube-system/a")],
    [at("/registry/configmaps/kube-system/a", "x", 11)],
    true,
  ],
  ["no first read", null, [], "unclear"],
  ["no last read", [at("/a")], null, "unclear"],
])("keys-kept judges %s", async (_name, before, after, result) => {
  expect(await compare(before, after)).toMatchObject({ result });
});

test("a lost key is named although the count is the same", async () => {
  expect(await compare([at(SECRET)], [at("/b")])).toEqual({
    result: false,
    observed: expect.stringContaining(`1 missing: "${SECRET}"`),
  });
});

test.each([
  at("/cache/a"),
  at("/firedrill/r/1"),
  at("/registry/pods/shop/web-1"),
  at("/registry/secrets/firedrill-nodes/a"),
  at("/registry/configmaps/shop/canary", '{"f:firedrill.dev/run":{}}'),
  at("/registry/acme.cert-manager.io/orders/shop/a", OWNED),
  at("/registry/flowschemas/endpoint-controller", AUTO_UPDATED),
  at(
    "/registry/apiregistration.k8s.io/apiservices/v1beta3.flowcontrol.apiserver.k8s.io",
    '{"kube-aggregator.kubernetes.io/automanaged":"onstart"}',
  ),
  { ...at("/lock"), isLeased: true },
])("$key may go", async (key) => {
  expect(await compare([key], [])).toMatchObject({ result: true });
});

test("on a live cluster, writes pass, a few deletions are unclear, and many fail", async () => {
  const keys = Array.from({ length: 100 }, (_, n) => at(`/app/${n}`));
  expect((await compare([at("/a")], [at("/a", "x", 11)], "production")).result).toBe(true);
  expect((await compare([at(SECRET)], [at(SECRET, "x", 11)], "production")).result).toBe("unclear");
  expect((await compare(keys, keys.slice(2), "production")).result).toBe("unclear");
  expect((await compare(keys, keys.slice(3), "production")).result).toBe(false);
  expect((await compare(keys, keys.slice(1))).result).toBe(false);
});
