// Compares saving and hashing a snapshot with etcdctl, which only saves it.
import { randomBytes } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { connectEtcd } from "../src/clients/etcd/client.ts";
import { errorLine } from "../src/core/errors.ts";
import { performSnapshotOp } from "../src/operations/etcd/snapshot/snapshot.ts";
import { runTool } from "../src/system/exec.ts";
import { etcdToolEnv } from "../src/system/tool-env.ts";
import { monoMs } from "../src/util/clock.ts";
import { startOneEtcd, toolsOnPath } from "../test/support/one-etcd.ts";
import { compare, type Group, type Point } from "./compare.ts";

const ROUNDS = { warmUp: 1, kept: 7 };
const VALUES = 500;
const VALUE_BYTES = 400_000;
const MAX_MS = 120_000;
const never = new AbortController().signal;

/** One member with 200 MB in it. */
export const snapshotGroup: Group = {
  name: "snapshot",
  unable: () =>
    toolsOnPath().then(
      () => null,
      (error: unknown) => errorLine(error),
    ),
  run: async (progress) => {
    const tools = await toolsOnPath();
    await using etcd = await startOneEtcd(tools);
    using clients = connectEtcd(etcd.connection);
    const member = clients.of("m1");
    for (let key = 0; key < VALUES; key++)
      await member.put(`/bench/${key}`, randomBytes(VALUE_BYTES), MAX_MS);
    const context = {
      tools,
      connection: etcd.connection,
      clients,
      scratchDir: join(etcd.dir, "scratch"),
    };
    const file = join(etcd.dir, "saved.db");
    const { tls } = etcd.connection;
    const url = etcd.connection.members[0]?.clientUrl ?? "";
    const args = [
      `--endpoints=${url}`,
      `--cacert=${tls?.caFile}`,
      `--cert=${tls?.certFile}`,
      `--key=${tls?.keyFile}`,
      "snapshot",
      "save",
    ];
    const measureSave = async (save: () => Promise<unknown>): Promise<Point> => {
      const rssBytes = process.memoryUsage().rss;
      const startedMs = monoMs();
      await save();
      const ms = monoMs() - startedMs;
      const grown = Math.max(0, process.memoryUsage().rss - rssBytes) / 1024 ** 2;
      await rm(file);
      return { ms, also: { "RSS grown MiB": grown } };
    };
    return [
      await compare(
        {
          group: "snapshot",
          name: `save ${(VALUES * VALUE_BYTES) / 1e6} MB`,
          ours: "snapshot.save, hashed and synced",
          peer: "etcdctl snapshot save",
          notes: [`etcd ${tools.version}, one member with TLS that does nothing else`],
        },
        ROUNDS,
        () =>
          measureSave(() =>
            performSnapshotOp({ op: "snapshot.save", member: "m1", file }, context, never),
          ),
        () =>
          measureSave(() =>
            runTool(
              tools.etcdctl,
              [...args, file],
              { timeoutMs: MAX_MS, env: etcdToolEnv(), ownGroup: true },
              never,
            ),
          ),
        progress,
      ),
    ];
  },
};
