// Records the processes that a supervisor started, so that they can be cleaned up if it is killed.
import { existsSync, readFileSync } from "node:fs";
import { z } from "zod";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { parseJson } from "../../util/json.ts";

const processSchema = z.strictObject({ pid: z.number().int(), startTime: z.string() });

const ownedSchema = z.strictObject({
  name: z.string(),
  /** The last requested state. A crashed member stays "up" here. */
  desired: z.enum(["up", "down"]),
  process: processSchema.nullable(),
});

const stateSchema = z.strictObject({
  bootId: z.string(),
  supervisor: processSchema,
  members: z.array(ownedSchema),
  /** Kubernetes processes. */
  components: z.array(ownedSchema).default([]),
});

export type SupervisorState = z.output<typeof stateSchema>;
export type OwnedProcess = z.output<typeof ownedSchema>;

/** The supervisor's last saved state; null if it is missing or unreadable. */
export function readState(file: string): SupervisorState | null {
  if (!existsSync(file)) return null;
  const parsed = stateSchema.safeParse(parseJson(readFileSync(file, "utf8")));
  return parsed.success ? parsed.data : null;
}

export function writeState(file: string, state: SupervisorState): void {
  writeFileAtomic(file, `${JSON.stringify(state)}\n`);
}
