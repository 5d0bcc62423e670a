import { existsSync, mkdirSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import type { Op } from "../../core/operations/index.ts";
import { areStopsNeedless } from "../../core/target/needless-stops.ts";
import { processStartTime } from "../../util/process-identity.ts";
import { performDataOp } from "./operations/data-ops.ts";
import type { DataContext } from "./operations/data-restore.ts";
import { receiptPath } from "./operations/receipts.ts";
import { localRestarts } from "./restarts.ts";
import type { TargetFile } from "./target-file.ts";

const { signal } = new AbortController();
const BRING_BACK = { op: "data.bringBack", member: "m1", tag: "fd-a-1" } as const;
const UNDO: Op[] = [{ op: "member.stop", member: "m1", how: "kill" }, BRING_BACK];

// This process stands in for the member.
test.each([
  ["before", new Date(0), true],
  ["after", new Date(Date.now() + 60_000), false],
])("the discarded data was last written %s the member started", async (_when, at, isNeedless) => {
  const data = join(scratchFolder(), "data");
  for (const folder of [data, `${data}.fd-a-1`]) {
    mkdirSync(join(folder, "member"), { recursive: true });
    writeFileSync(join(folder, "member", "0.wal"), "");
    utimesSync(join(folder, "member", "0.wal"), at, at);
  }
  const view = await memoryTarget().readState(signal);
  const startTime = processStartTime(process.pid);
  const readState = async () => ({
    ...view,
    members: view.members.map((member) => ({ ...member, startTime })),
  });
  const paths = { dataDir: () => data };
  const restarts = localRestarts({ members: [{ name: "m1" }] } as TargetFile, paths, readState);
  const decide = () => areStopsNeedless({ restarts, readState }, UNDO, {}, signal);
  expect(await decide()).toBe(false);
  const context = { ...paths, isRunning: async () => false } as unknown as DataContext;
  await performDataOp(BRING_BACK, context, signal);
  expect(await decide()).toBe(isNeedless);
  mkdirSync(`${data}.fd-a-1.discarded`);
  expect(await decide()).toBe(false);
  await restarts.removeReceipts(null, signal);
  expect(existsSync(receiptPath(data, "fd-a-1"))).toBe(false);
});
