// The process that does the work of one API call.

import { setMaxListeners } from "node:events";
import { FiredrillError } from "../core/errors.ts";
import { RunAborted } from "../runner/abort.ts";
import { messageText } from "../text/say.ts";
import { redact, redactMessage } from "../util/redact.ts";
import { withSecrets } from "../util/secrets/known.ts";
import { calls } from "./calls.ts";
import { createIo } from "./io.ts";
import type { Call, Failure, Reply } from "./protocol.ts";

setMaxListeners(0);
const io = createIo((event) => void send({ event }));
// A caller that dies stops the run, as Ctrl-C would.
process.once("disconnect", () => process.kill(process.pid, "SIGTERM"));
process.once("message", (call: Call) => void withSecrets(io.env, () => answer(call)));

async function answer({ name, options }: Call): Promise<void> {
  try {
    await send({ result: await calls[name](io, options) });
  } catch (error) {
    await send({ failure: describeFailure(error) });
  }
  process.exit(0);
}

/** Never rejects, because the undo goes on without a caller. */
function send(reply: Reply): Promise<unknown> {
  return new Promise((resolve) => process.send?.(reply, undefined, {}, resolve));
}

function describeFailure(error: unknown): Failure {
  if (error instanceof FiredrillError)
    return {
      code: error.code,
      message: messageText(redactMessage(error.said)),
      hint: error.advice && messageText(redactMessage(error.advice)),
    };
  if (error instanceof RunAborted) return { code: "INTERRUPTED", message: error.message };
  return {
    message: redact(error instanceof Error ? (error.stack ?? error.message) : String(error)),
  };
}
