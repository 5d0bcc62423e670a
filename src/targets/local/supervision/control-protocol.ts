// The supervisor's socket protocol: one request per connection, one line of JSON each way.

import { z } from "zod";
import { type Op, type OpOf, opSchema } from "../../../core/operations/index.ts";
import type { UndoTimerState } from "../../../core/target/target.ts";
import type { LinkView } from "../../../core/target/view.ts";
import type { Message, Text } from "../../../text/say.ts";
import type { Json } from "../../../util/json.ts";
import type { ProcessState } from "./supervised-process.ts";
import { undoTimerSchema } from "./undo-timers.ts";

export type MemberOp = OpOf<"member.start" | "member.stop" | "member.pause" | "member.resume">;
export type ComponentOp = OpOf<
  "component.start" | "component.stop" | "component.pause" | "component.resume"
>;
/** Operations that only the owner of the processes can run. */
export type ProcessOp = MemberOp | ComponentOp | OpOf<"links.set">;

export const requestSchema = z.discriminatedUnion("method", [
  z.strictObject({ method: z.literal("status") }),
  z.strictObject({ method: z.literal("act"), op: opSchema, initialCluster: z.string().nullable() }),
  z.strictObject({ method: z.literal("deadman.arm"), deadMan: undoTimerSchema }),
  z.strictObject({
    method: z.literal("deadman.watch"),
    id: z.string(),
    pid: z.number().int().positive(),
    startTime: z.string(),
  }),
  z.strictObject({ method: z.literal("deadman.disarm"), id: z.string() }),
  /** Stops members, relays and the supervisor. `remove` also deletes the target's folder. */
  z.strictObject({ method: z.literal("down"), remove: z.boolean() }),
]);

export type Request = z.output<typeof requestSchema>;

export interface SupervisorStatus {
  readonly pid: number;
  readonly startTime: string;
  readonly members: readonly ProcessState[];
  /** Kubernetes processes; empty without Kubernetes. */
  readonly components: readonly ProcessState[];
  readonly links: readonly LinkView[];
  /** Undo timers. The key keeps its spelling, because a supervisor outlives an update. */
  readonly deadMen: readonly UndoTimerState[];
}

export type Reply =
  | { readonly ok: true; readonly result: Json }
  | {
      readonly ok: false;
      readonly code: string;
      readonly message: string;
      readonly hint: string | null;
      /** Structured forms of message and hint. */
      readonly said?: Message | undefined;
      readonly cure?: Text | undefined;
    };

/** The supervisor's API, called directly in its own process and over the socket from others. */
export interface Supervision {
  readonly status: (signal: AbortSignal) => Promise<SupervisorStatus>;
  /** `initialCluster` is for a joining member's start. */
  readonly act: (
    op: ProcessOp,
    initialCluster: string | null,
    signal: AbortSignal,
  ) => Promise<Json>;
}

/** Whether the supervisor runs this operation. */
export function isProcessOp(op: Op): op is ProcessOp {
  return isMemberOp(op) || isComponentOp(op) || op.op === "links.set";
}

function isMemberOp(op: Op): op is MemberOp {
  return (
    op.op === "member.start" ||
    op.op === "member.stop" ||
    op.op === "member.pause" ||
    op.op === "member.resume"
  );
}

/** Whether an operation acts on a Kubernetes process. */
export function isComponentOp(op: Op): op is ComponentOp {
  return (
    op.op === "component.start" ||
    op.op === "component.stop" ||
    op.op === "component.pause" ||
    op.op === "component.resume"
  );
}
