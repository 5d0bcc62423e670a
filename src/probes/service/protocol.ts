// Messages between the runner and the probing pod, one JSON line each. Every question gets one
// reply.
import type { Sample } from "../../core/records/event.ts";
import type { Answer, Login, Request } from "../request/attempt.ts";

/** On the pod's loopback address, which only port forwarding reaches. */
export const AGENT_PORT = 14_780;

export type Question =
  | { readonly op: "clock" }
  /** Hands the pod to another run: it ends and forgets all jobs. The reply has `isExpired`. */
  | { readonly op: "reset"; readonly silenceMs: number }
  | { readonly op: "try"; readonly request: Request; readonly deadlineMs: number }
  /** Starts the session that later requests with this login use. The reply has `hasSession`. */
  | { readonly op: "login"; readonly login: Login }
  /** The reply has `secrets`. */
  | { readonly op: "secrets" }
  /** Sends up to `count` requests at once, while the usual one still gets its answers. */
  | {
      readonly op: "crowd";
      readonly request: Request;
      readonly deadlineMs: number;
      readonly count: number;
      readonly usual: { readonly request: Request; readonly deadlineMs: number };
    }
  /** `t0Ms` is on the pod's clock. Idempotent. */
  | {
      readonly op: "start";
      readonly id: string;
      readonly request: Request;
      readonly deadlineMs: number;
      readonly t0Ms: number;
      readonly everyMs: number;
      readonly maxDelayMs?: number | undefined;
    }
  /** Samples are numbered in completion order. The pod discards those before `from`. */
  | { readonly op: "read"; readonly id: string; readonly from: number; readonly stop: boolean };

export interface Reply {
  /** The pod's monotonic clock. */
  readonly nowMs: number;
  readonly answer?: Answer;
  /** The login's answer had its cookie or token. */
  readonly hasSession?: boolean;
  /** The cookies and tokens that logins handed out, so that the runner can mask them in logs. */
  readonly secrets?: readonly string[];
  /** The time of a try, or of each success in a crowd. */
  readonly timesMs?: readonly number[];
  readonly shots?: readonly Sample[];
  /** The `from` of the next read. */
  readonly next?: number;
  /** Stopped, and nothing is in flight or left to read. */
  readonly isDone?: boolean;
  /** It is done because it had stopped by itself, after a long silence of the runner. */
  readonly isExpired?: boolean;
  readonly lastFailure?: Answer | undefined;
  /** The different failures since the last read, and how often each came. */
  readonly failures?: readonly (readonly [Answer, count: number])[];
}

/** A probe's pod, as the runner passes it to the probe worker. */
export interface AgentPod {
  readonly namespace: string;
  readonly name: string;
  /** The pod holds this token's digest and rejects other callers. */
  readonly token: string;
}
