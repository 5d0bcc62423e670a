// The context of an API call: no terminal and no input, and a run's events go to the caller.

import { describeEvent } from "../app/events.ts";
import { type Io, noTerminalError } from "../app/io.ts";
import { processContext } from "../app/process-context.ts";
import { isRawMeasurement } from "../core/records/event.ts";
import { type Progress, progressLine } from "../report/progress/progress.ts";
import { ENGLISH, messageText } from "../text/say.ts";
import { redactMessage, redactValues } from "../util/redact.ts";
import { inertText } from "../util/terminal-text.ts";
import type { RunEvent } from "./types.ts";

export function createIo(send: (event: RunEvent) => void): Io {
  // A closed pipe must not end a run before its faults are undone.
  process.stderr.on("error", () => undefined);
  const write = (text: string): void => void process.stderr.write(inertText(redactValues(text)));
  return {
    ...processContext(write),
    reporter: {
      onEvent: ({ stderr }, event) => {
        // Calls return a playbook's problems, or throw them.
        if (event.type !== "problems") stderr.write(`${describeEvent(event)}\n`);
      },
      openProgress: async (io) => forwardEvents(io, send),
    },
    stdout: { write: () => undefined, columns: 80 },
    stderr: { write, columns: 80 },
    stdin: async () => new Uint8Array(),
    ask: () => Promise.reject(noTerminalError()),
    isUnattended: true,
    isTTY: false,
    color: false,
  };
}

/** Problems that belong to no event go to standard error, because no report repeats them. */
function forwardEvents(io: Io, send: (event: RunEvent) => void): Progress {
  return {
    event: (event) => {
      if (!isRawMeasurement(event))
        send({
          type: event.type,
          atMs: event.atMs,
          text: progressLine(event, ENGLISH, false)?.text ?? null,
        });
    },
    line: ({ kind, text }) => {
      if (kind === "bad" || kind === "warn")
        io.stderr.write(`firedrill: ${messageText(redactMessage(text))}\n`);
    },
    end: async () => undefined,
  };
}
