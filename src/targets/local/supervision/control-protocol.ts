// What is said over a supervisor's socket: one request a connection, one line of JSON each way.

import { z } from "zod";
import { type Op, type OpOf, opSchema } from "../../../core/operations/index.ts";
import type { UndoTimerState } from "../../../core/target/target.ts";
import type { LinkView } from "../../../core/target/view.ts";
import type { Message, Text } from "../../../text/say.ts";
import type { Json } from "../../../util/json.ts";
import type { ProcessState } from "./supervised-process.ts";
import { undoTimerSchema } from "./undo-timers.ts";

export type MemberOp = OpOf<"member.start" | "member.stop" | "member.pause" | "member.resume">;
export type ComponentOp = OpOf<"component.start" | "component.stop" | "component.pause" | "component.resume">;
/** Operations only the owner of the processes can carry out. */
export type ProcessOp = MemberOp | ComponentOp | OpOf<"links.set">;

export const requestSchema = z.discriminatedUnion("method", [
  z.strictObject({ method: z.literal("status") }),
  z.strictObject({ method: z.literal("act"), op: opSchema, initialCluster: z.string().nullable() }),
  z.strictObject({ method: z.literal("deadman.arm"), deadMan: undoTimerSchema }),
  z.strictObject({ method: z.literal("deadman.watch"), id: z.string(), pid: z.number().int().positive(), startTime: z.string() }),
  z.strictObject({ method: z.literal("deadman.disarm"), id: z.string() }),
  /** Ends members, relays and the supervisor; `remove` takes the target's folder away, too. */
  z.strictObject({ method: z.literal("down"), remove: z.boolean() }),
]);

export type Request = z.output<typeof requestSchema>;

export interface SupervisorStatus {
  readonly pid: number;
  readonly startTime: string;
  readonly members: readonly ProcessState[];
  /** Processes of the Kubernetes layer; empty where there is none. */
  readonly components: readonly ProcessState[];
  readonly links: readonly LinkView[];
  /** Undo timers. The key keeps its spelling, since a supervisor of an earlier release may answer. */
  readonly deadMen: readonly UndoTimerState[];
}

export type Reply =
  | { readonly ok: true; readonly result: Json }
  | {
      readonly ok: false;
      readonly code: string;
      readonly message: string;
      readonly hint: string | null;
      /** What message and hint were made from. */
      readonly said?: Message | undefined;
      readonly cure?: Text | undefined;
    };

/** What a supervisor does for others: directly within its own process, over the socket from elsewhere. */
export interface Supervision {
  readonly status: (signal: AbortSignal) => Promise<SupervisorStatus>;
  /** `initialCluster` is for a joining member's start. */
  readonly act: (op: ProcessOp, initialCluster: string | null, signal: AbortSignal) => Promise<Json>;
}

/** Whether an operation is the supervisor's to carry out. */
export function isProcessOp(op: Op): op is ProcessOp {
  return isMemberOp(op) || isComponentOp(op) || op.op === "links.set";
}

function isMemberOp(op: Op): op is MemberOp {
  return op.op === "member.start" || op.op === "member.stop" || op.op === "member.pause" || op.op === "member.resume";
}

/** Whether an operation is one on a process of the Kubernetes layer. */
export function isComponentOp(op: Op): op is ComponentOp {
  return op.op === "component.start" || op.op === "component.stop" || op.op === "component.pause" || op.op === "component.resume";
}
