import { join } from "node:path";
import { expect, test } from "vitest";
import { memoryTarget } from "../../../../test/support/memory-target.ts";
import { needsPrograms } from "../../../../test/support/needs.ts";
import { scratchFolder } from "../../../../test/support/scratch-folder.ts";
import type { Op } from "../../../core/operations/index.ts";
import type { PutBack } from "../../../core/target/restarts.ts";
import type { Target } from "../../../core/target/target.ts";
import { writeGuardian } from "./guardian.ts";
import { runGuardian } from "./guardian-run.ts";

const ops: Op[] = [
  { op: "member.stop", member: "m1", how: "kill" },
  { op: "data.bringBack", member: "m1", tag: "fd-a-1" },
  { op: "member.start", member: "m1" },
];

test.for<[PutBack, string[]]>([
  [{ status: "back", sinceMs: 0 }, ["member.start"]],
  [{ status: "unknown" }, ["member.stop", "data.bringBack", "member.start"]],
])("a guardian that finds the data %j", needsPrograms("flock"), async ([putBack, expected]) => {
  const file = join(scratchFolder(), "dead-men", "a.json");
  const unfired = { state: "armed", detail: "", armedAt: "", firedAt: null, holder: null } as const;
  writeGuardian(file, { id: "a", afterMs: 1, ops, ...unfired });
  const performed: string[] = [];
  const target: Target = {
    ...memoryTarget(),
    restarts: {
      read: async () => ({ putBacks: [putBack], processes: [] }),
      removeReceipts: async () => undefined,
    },
    perform: async ({ op }) => performed.push(op),
  };
  await runGuardian(file, async () => target, new AbortController().signal);
  expect(performed).toEqual(expected);
});
