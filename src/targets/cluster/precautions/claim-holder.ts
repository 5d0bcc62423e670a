// Who has a cluster, as it is written down there, and whether that runner still lives.
import { readlinkSync } from "node:fs";
import { hostname } from "node:os";
import { z } from "zod";
import type { Claimant } from "../../../core/precautions.ts";
import { errorOf } from "../../../core/recorded.ts";
import { parseJson } from "../../../util/json.ts";
import { bootId, isAlive, processStartTime } from "../../../util/process-identity.ts";

const holderSchema = z.object({
  run: z.string(),
  operator: z.string(),
  host: z.string(),
  /** Boot and pid namespace in which `pid` counts. */
  place: z.string(),
  pid: z.number(),
  startTime: z.string(),
});
export type Holder = z.infer<typeof holderSchema>;

export function ownHolder({ run, operator }: Claimant): Holder {
  return { run, operator, host: hostname(), place: ownPlace(), pid: process.pid, startTime: processStartTime(process.pid) ?? "" };
}

function ownPlace(): string {
  try {
    return `${bootId()} ${readlinkSync("/proc/self/ns/pid")}`;
  } catch {
    return `${bootId()} ${hostname()}`;
  }
}

/** Whether the holder lives, as this machine itself knows; null when it is on another. */
export function ownView({ place, pid, startTime }: Holder): boolean | null {
  return place === ownPlace() ? isAlive(pid, startTime) : null;
}

export function holderOf(text: string): Holder | null {
  const read = holderSchema.safeParse(parseJson(text));
  return read.success ? read.data : null;
}

export function whoHolds({ run, operator, host }: Holder) {
  return { code: "guard.claimHolder", run, operator, host } as const;
}

export function refuseOther(holder: Holder, lives: boolean, { takeOver }: Claimant): void {
  if (lives) throw errorOf("LOCKED", { code: "guard.claimInUse", holder: whoHolds(holder) }, { code: "guard.claimWait", run: holder.run });
  if (takeOver) return;
  throw errorOf("LOCKED", { code: "guard.claimAbandoned", holder: whoHolds(holder) }, { code: "guard.claimRecover" });
}
