// Sends requests to a local target's supervisor, the background process that owns its etcd and
// Kubernetes processes and its auto-undo timers. Each request goes over a unix socket.

import { existsSync } from "node:fs";
import { connect } from "node:net";
import { createError, ERROR_CODES, type ErrorCode, FiredrillError } from "../../../core/errors.ts";
import type { UndoTimer } from "../../../core/target/target.ts";
import { isMessage, say, type Text } from "../../../text/say.ts";
import { deadline } from "../../../util/clock.ts";
import { isObject, type Json, parseJson } from "../../../util/json.ts";
import { ownProcess } from "../../../util/process-end.ts";
import type { Request, Supervision, SupervisorStatus } from "./control-protocol.ts";
import { requirePrivateFolder } from "./socket-path.ts";

/** Timeout for requests that are answered from memory. */
const QUICK_MS = 5_000;
/** Longer than the supervisor's slowest operation, which has its own deadline. */
const SLOW_MS = 60_000;

/** Client of a supervisor in another process. */
export interface Control extends Supervision {
  readonly arm: (undoTimer: UndoTimer, signal: AbortSignal) => Promise<void>;
  /** False when the supervisor can't watch this process for that timer. */
  readonly watch: (id: string, signal: AbortSignal) => Promise<boolean>;
  readonly disarm: (id: string, signal: AbortSignal) => Promise<boolean>;
  readonly down: (remove: boolean, signal: AbortSignal) => Promise<readonly string[]>;
}

/**
 * Connects to the supervisor at `socket`. Every call opens its own connection, so a slow one blocks
 * no other.
 */
export function connectControl(socket: string): Control {
  const call = (request: Request, budgetMs: number, signal: AbortSignal): Promise<Json> =>
    sendRequest(socket, request, budgetMs, signal);
  return {
    // Both ends have the same version, since the supervisor is started by the program that created
    // the target.
    status: async (signal) =>
      (await call({ method: "status" }, QUICK_MS, signal)) as unknown as SupervisorStatus,
    act: (op, initialCluster, signal) =>
      call({ method: "act", op, initialCluster }, SLOW_MS, signal),
    arm: async ({ id, afterMs, ops }, signal) => {
      await call(
        { method: "deadman.arm", deadMan: { id, afterMs, ops: [...ops] } },
        SLOW_MS,
        signal,
      );
    },
    watch: async (id, signal) =>
      (await call({ method: "deadman.watch", id, ...ownProcess() }, QUICK_MS, signal)) === true,
    disarm: async (id, signal) =>
      (await call({ method: "deadman.disarm", id }, SLOW_MS, signal)) === true,
    down: async (remove, signal) =>
      (await call({ method: "down", remove }, SLOW_MS, signal)) as readonly string[],
  };
}

async function sendRequest(
  socket: string,
  request: Request,
  budgetMs: number,
  signal: AbortSignal,
): Promise<Json> {
  using budget = deadline(say`the supervisor's answer to "${request.method}"`, budgetMs, signal);
  if (!existsSync(socket)) throw unreachableError(say`there is no control socket`);
  requirePrivateFolder(socket);
  const line = await exchange(socket, `${JSON.stringify(request)}\n`, budget.signal);
  const reply = parseJson(line);
  if (isObject(reply) && reply["ok"] === true) return (reply["result"] ?? null) as Json;
  if (!isObject(reply) || typeof reply["message"] !== "string")
    throw unreachableError(say`answered "${line.slice(0, 80)}"`);
  const code =
    typeof reply["code"] === "string" && reply["code"] in ERROR_CODES
      ? (reply["code"] as ErrorCode)
      : "TARGET_UNREACHABLE";
  const hint = typeof reply["hint"] === "string" ? reply["hint"] : undefined;
  // The reply to a bad request or to an unexpected error has only English text.
  throw createError(
    code,
    isMessage(reply["said"]) ? reply["said"] : say`${reply["message"]}`,
    isMessage(reply["cure"]) ? reply["cure"] : hint,
  );
}

function exchange(path: string, request: string, signal: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const socket = connect(path);
    let text = "";
    const settle = (act: () => void): void => {
      signal.removeEventListener("abort", onAbort);
      socket.destroy();
      act();
    };
    const onAbort = (): void =>
      settle(() =>
        reject(signal.reason instanceof Error ? signal.reason : new Error(String(signal.reason))),
      );
    signal.addEventListener("abort", onAbort, { once: true });
    socket.setEncoding("utf8");
    socket.on("connect", () => socket.write(request));
    socket.on("data", (part: string) => {
      text += part;
      if (text.includes("\n")) settle(() => resolve(text.slice(0, text.indexOf("\n"))));
    });
    socket.on("error", (error) => settle(() => reject(unreachableError(error.message, error))));
    socket.on("close", () =>
      settle(() => reject(unreachableError(say`the connection was closed before a reply arrived`))),
    );
  });
}

function unreachableError(why: Text, cause?: unknown): FiredrillError {
  return createError(
    "TARGET_UNREACHABLE",
    say`the target's supervisor does not answer: ${why}`,
    say`check firedrill status, or recreate the target with firedrill down and firedrill up`,
    cause,
  );
}
