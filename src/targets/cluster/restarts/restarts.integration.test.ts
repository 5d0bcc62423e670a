// The real scripts put a k3s server's data and keys back, and the decision reads what they left.
import { readdirSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { shellNode } from "../../../../test/support/shell-node.ts";
import { createError } from "../../../core/errors.ts";
import type { Op } from "../../../core/operations/index.ts";
import { areStopsNeedless } from "../../../core/target/needless-stops.ts";
import { k3s } from "../../../nodes/layouts/k3s/index.ts";
import { say } from "../../../text/say.ts";
import type { ClusterContext } from "../context.ts";
import { nodeSetup, scanNode } from "../inspect/scan.ts";
import { clusterOperations } from "../operations/index.ts";
import { defaultMember, machineLookup, memberLookup } from "../places.ts";
import { clusterRestarts } from "./index.ts";

const { signal } = new AbortController();
const [member, node, tag] = ["node-1", "node-1", "fd-ab12-2"];
const UNDO: readonly Op[] = [
  { op: "member.stop", member, how: "kill" },
  { op: "data.bringBack", member, tag },
  { op: "pki.bringBack", node, tag },
  { op: "member.start", member },
];
const LIVE_LOG = "data/server/db/etcd/member/wal/0.wal";
const NOW_TICKS = 900_000;

/** A server that is held down, after it has run on restored data until a minute ago. */
function restoredServer({ keys = "new" } = {}) {
  const host = shellNode("k3s.service");
  const { machine, root, write } = host;
  const aside = `data/server/db/.${tag}/member/member/wal/0.wal`;
  write({
    [LIVE_LOG]: "new",
    // k3s writes this at each start, also without a quorum.
    "data/server/db/etcd/config": "",
    [aside]: "old",
    "data/server/token": keys,
    [`var/lib/firedrill/pki/${tag}/token`]: "old",
    "etc/systemd/system/k3s.service.d/firedrill-held.conf": "",
    "proc/self/stat": `1 (cut) S${" 0".repeat(18)} ${NOW_TICKS}\n`,
  });
  const backdate = (path: string, agoS: number): void =>
    utimesSync(join(root, path), Date.now() / 1000 - agoS, Date.now() / 1000 - agoS);
  backdate(aside, 300);
  backdate(LIVE_LOG, 60);
  const layout = k3s(join(root, "data"));
  const [machines, members] = [[machine], [defaultMember(machine, layout)]];
  const context = {
    layout,
    machines,
    members,
    machineOf: machineLookup({ machines, type: "cluster", name: "prod" }),
    memberOf: memberLookup({ layout, machines, members }),
    scan: () => scanNode(machine, nodeSetup(machine, layout, members), signal),
  } as unknown as ClusterContext;
  const restarts = clusterRestarts(context);
  const readState = () => Promise.reject(new Error("no view"));
  return {
    ...host,
    restarts,
    bringDataBack: () => clusterOperations(context).perform(UNDO[1] as Op, signal),
    bringKeysBack: () =>
      machine.access.script(`${layout.shell.undoTimer}\nbring_back_pki ${tag}`, [], {}, signal),
    runSince: (agoS: number) => {
      host.addProcess(100, "k3s-server", { cgroup: "/system.slice/k3s.service" });
      write({ "proc/100/stat": `100 (k3s) S${" 0".repeat(18)} ${NOW_TICKS - agoS * 100}\n` });
    },
    isNeedless: () => areStopsNeedless({ restarts, readState }, UNDO, {}, signal),
  };
}

async function repairedServer(options?: { keys: string }) {
  const server = restoredServer(options);
  await server.bringDataBack();
  await server.bringKeysBack();
  return server;
}

test.each([
  { keys: "old", startedAgoS: 30, isNeedless: true },
  { keys: "old", startedAgoS: 90, isNeedless: false },
  { keys: "new", startedAgoS: -30, isNeedless: true },
  { keys: "new", startedAgoS: 30, isNeedless: false },
])(
  "a server that started $startedAgoS s ago, with $keys keys until now: $isNeedless",
  async ({ keys, startedAgoS, isNeedless }) => {
    const server = await repairedServer({ keys });
    expect(server.read(LIVE_LOG)).toBe("old");
    server.runSince(startedAgoS);
    expect(await server.isNeedless()).toBe(isNeedless);
  },
);

test("data or keys that are still aside need the stops", async () => {
  const server = restoredServer();
  await server.bringDataBack();
  expect(await server.isNeedless()).toBe(false);
  const other = restoredServer();
  await other.bringKeysBack();
  expect(await other.isNeedless()).toBe(false);
});

test("a copy that is gone without a receipt proves nothing", async () => {
  const server = restoredServer();
  await server.bringKeysBack();
  rmSync(join(server.root, `data/server/db/.${tag}`), { recursive: true });
  expect(await server.isNeedless()).toBe(false);
});

test("a node that can't be read proves nothing", async () => {
  const server = await repairedServer();
  expect(await server.isNeedless()).toBe(true);
  server.machine.onScript = () => {
    throw createError("TOOL_FAILED", say`no answer`);
  };
  expect(await server.isNeedless()).toBe(false);
});

test.each([tag, null])("the receipts of %s are removed, and the data stays", async (which) => {
  const server = await repairedServer();
  await server.restarts.removeReceipts("fd-other-1", signal);
  expect(await server.isNeedless()).toBe(true);
  await server.restarts.removeReceipts(which, signal);
  expect(readdirSync(join(server.root, "data/server/db/etcd"))).toEqual(["member"]);
  expect(readdirSync(join(server.root, "var/lib/firedrill"))).toEqual([]);
});
