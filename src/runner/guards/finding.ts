import type { FromMessage } from "../../core/records/recorded.ts";

export interface GuardFinding extends FromMessage {
  readonly guard: string;
  readonly ok: boolean;
  readonly detail: string;
}
