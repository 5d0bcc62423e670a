// The runner's connection to a probing pod. It redials after any failure, since the drill may break
// the API in between.
import { createInterface } from "node:readline";
import type { Duplex } from "node:stream";
import { createError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { deadline } from "../../util/clock.ts";
import { unlessAborted } from "../../util/unless-aborted.ts";
import type { Question, Reply } from "./protocol.ts";

export type Dial = (signal: AbortSignal) => Promise<Duplex>;

export type AgentLink = Link<Question, Reply>;

export interface Link<Asked, Answered> extends Disposable {
  /** Allows only one request at a time. */
  readonly ask: (question: Asked, signal: AbortSignal) => Promise<Answered>;
}

const REPLY_WITHIN_MS = 5000;

/** A crowd grows until its first request ends, and then waits for its last. */
function workMs(question: Question): number {
  if (question.op === "crowd") return 2 * question.deadlineMs;
  if (question.op === "login") return question.login.deadlineMs;
  return question.op === "try" ? question.deadlineMs : 0;
}

export function openLink(dial: Dial, token: string): AgentLink {
  return openLineLink(dial, token, workMs);
}

export function openLineLink<Asked extends object, Answered>(
  dial: Dial,
  token: string,
  takesMs: (question: Asked) => number,
): Link<Asked, Answered> {
  let open: { readonly stream: Duplex; readonly lines: AsyncIterator<string, undefined> } | null =
    null;
  const close = (): void => {
    open?.stream.destroy();
    open = null;
  };
  return {
    ask: async (question, signal) => {
      const withinMs = REPLY_WITHIN_MS + takesMs(question);
      using limit = deadline(say`querying the probing pod`, withinMs, signal);
      try {
        if (open === null) {
          const stream = await dial(limit.signal);
          const lines = createInterface({ input: stream }).on("error", () => undefined);
          stream.on("error", () => undefined).on("close", () => lines.close());
          open = { stream, lines: lines[Symbol.asyncIterator]() };
        }
        open.stream.write(`${JSON.stringify({ ...question, token })}\n`);
        const { value } = await unlessAborted(open.lines.next(), limit.signal);
        if (value === undefined)
          throw createError("KUBE_UNREACHABLE", say`the connection to the pod ended early`);
        return JSON.parse(value) as Answered;
      } catch (error) {
        close();
        throw error;
      }
    },
    [Symbol.dispose]: close,
  };
}
