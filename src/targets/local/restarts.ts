// Reads whether an undo's data is back on a local target, and when its processes started.

import { existsSync, statSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { findComponent } from "../../core/kube/client.ts";
import { opSubject } from "../../core/operations/index.ts";
import { DATA_RECEIPT, type PutBack, type RestartReader } from "../../core/target/restarts.ts";
import type { Target } from "../../core/target/target.ts";
import { findMember } from "../../core/target/view.ts";
import { ifMissing } from "../../util/attempt.ts";
import { monoMs, wallNow } from "../../util/clock.ts";
import { processStartTime } from "../../util/process-identity.ts";
import { receiptPath } from "./operations/receipts.ts";
import type { TargetFile } from "./target-file.ts";

/** A process's start time counts hundredths of a second on Linux, and seconds on macOS. */
const MS_PER_TICK = process.platform === "linux" ? 10 : 1000;
/** Allows for the ticks, and for the time that Node took to start its own clock. */
const TOLERANCE_MS = 2 * MS_PER_TICK;

export function localRestarts(
  { members }: Pick<TargetFile, "members">,
  { dataDir }: { readonly dataDir: (member: string) => string },
  readState: Target["readState"],
): RestartReader {
  return {
    read: async (putBacks, stops, signal) => {
      const view = await readState(signal);
      const processes = stops.flatMap((op) => {
        const node = opSubject(op);
        const found = findMember(view, node) ?? findComponent(view.kube, node);
        return found?.running === true ? [{ node, startedAtMs: toMonoMs(found.startTime) }] : [];
      });
      return {
        putBacks: putBacks.map((op) =>
          readPutBack(dataDir(opSubject(op)), "tag" in op ? (op.tag ?? "") : ""),
        ),
        processes,
      };
    },
    removeReceipts: async (tag) => {
      for (const { name } of members) {
        const folder = join(dataDir(name), "member");
        for (const file of await readdir(folder).catch(ifMissing([])))
          if (tag === null ? file.startsWith(DATA_RECEIPT) : file === DATA_RECEIPT + tag)
            await rm(join(folder, file), { force: true });
      }
    },
  };
}

function readPutBack(data: string, tag: string): PutBack {
  const isAside = ["", ".part", ".discarded"].some((end) => existsSync(`${data}.${tag}${end}`));
  if (isAside || !existsSync(data)) return { status: "pending" };
  const receipt = statSync(receiptPath(data, tag), { throwIfNoEntry: false });
  if (receipt === undefined) return { status: "unknown" };
  const ageMs = wallNow().getTime() - receipt.mtimeMs;
  return { status: "back", sinceMs: monoMs() - ageMs - TOLERANCE_MS };
}

/** Places a start time relative to this process's own. One that can't be read counts as long ago. */
function toMonoMs(startTime: string | null): number {
  const ticks = Number(startTime ?? NaN) - Number(processStartTime(process.pid) ?? NaN);
  return Number.isNaN(ticks) ? -Infinity : monoMs() - process.uptime() * 1000 + ticks * MS_PER_TICK;
}
