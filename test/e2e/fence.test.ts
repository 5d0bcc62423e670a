// The fence of test writes on a real etcd, through both clients that send them.
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { connectEtcd, type EtcdClients } from "../../src/clients/etcd/client.ts";
import { type EtcdCalls, openEtcdCalls } from "../../src/probes/etcd-calls.ts";
import { createFence } from "../../src/probes/fence.ts";
import { type PlainEtcd, startPlainEtcd } from "./support/plain-etcd.ts";

const CALL_MS = 10_000;
let etcd: PlainEtcd;
let clients: EtcdClients;
let calls: EtcdCalls;
beforeAll(async () => {
  etcd = await startPlainEtcd(1);
  [clients, calls] = [connectEtcd(etcd.connection), openEtcdCalls(etcd.connection, "m1")];
  // Revisions above 127 take more than one byte on the wire.
  await Promise.all(Array.from({ length: 130 }, () => calls.put("/other", "", CALL_MS)));
});
afterAll(async () => {
  for (const each of [clients, calls]) each[Symbol.dispose]();
  await etcd[Symbol.asyncDispose]();
});
const read = (key: string) => clients.of("m1").get(key, { serializable: false }, CALL_MS);

describe.each(["gRPC", "frames"])("%s", (run) => {
  const member = () => (run === "gRPC" ? clients.of("m1") : calls);

  test("a write lands while the fence is open, and one that arrives after it closed does not", async () => {
    await using fence = createFence(etcd.connection, run);
    await fence.open();
    const { revision } = await fence.put(member(), `/${run}/early`, "1", CALL_MS);
    expect(await read(`/${run}/early`)).toMatchObject({ value: "1", modRevision: revision });

    const network = Promise.withResolvers<void>();
    const delayed: Pick<EtcdCalls, "put" | "putIf"> = {
      put: (...args) => network.promise.then(() => member().put(...args)),
      putIf: (...args) => network.promise.then(() => member().putIf(...args)),
    };
    const late = fence.put(delayed, `/${run}/late`, "2", CALL_MS);
    expect(await fence.close()).toBe(true);
    network.resolve();
    await expect(late).rejects.toThrow("closed");
    expect([await read(`/${run}/late`), await read(`/firedrill/${run}/fence`)]).toEqual([
      null,
      null,
    ]);
  });

  test("after a restore removed its key, writes still land and closing proves nothing", async () => {
    await using fence = createFence(etcd.connection, run);
    await fence.open();
    await clients.of("m1").deletePrefix("/firedrill/", CALL_MS);
    await fence.put(member(), `/${run}/restored`, "3", CALL_MS);
    expect(await read(`/${run}/restored`)).toMatchObject({ value: "3" });
    expect(await fence.close()).toBe(false);
  });
});

test("closing proves nothing if no member confirms it", async () => {
  await using fence = createFence(etcd.connection, "silent");
  await fence.open();
  await etcd.kill("m1");
  expect(await fence.close()).toBe(false);
});
