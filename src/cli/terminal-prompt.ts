// The terminal's prompt. Output that arrives while it is open goes above it, and what was typed so
// far stays.
import { createInterface, type Interface } from "node:readline/promises";
import { type Io, noTerminalError, type Sink } from "../app/io.ts";
import { wrapOutput } from "../report/wrap-output.ts";
import { inertText } from "../util/terminal-text.ts";

type Streams = Pick<NodeJS.Process, "stdin" | "stdout" | "stderr">;

export function terminalPrompt(
  streams: Streams,
  canRedraw: boolean,
  onCtrlC: () => void,
): Pick<Io, "ask"> & Pick<Sink, "write"> {
  const { stdout, stderr } = streams;
  let open: Interface | null = null;
  return {
    write: (text) => {
      if (open === null || !open.terminal || !canRedraw) return void stdout.write(text);
      const { rows } = open.getCursorPos();
      // readline moves up by the prompt's height before it redraws.
      stdout.write(`${"\u001b[A".repeat(rows)}\r\u001b[J${text}${"\n".repeat(rows)}`);
      open.prompt(true);
    },
    ask: async (question, signal) => {
      // Node opens standard input on first use.
      const { stdin } = streams;
      if (!stdin.isTTY) throw noTerminalError();
      const reader = createInterface({ input: stdin, output: stderr });
      const forget = (): void => {
        if (open === reader) open = null;
      };
      open = reader;
      // readline intercepts Ctrl-C.
      reader.on("SIGINT", onCtrlC).on("close", forget);
      signal.addEventListener("abort", forget);
      try {
        return await new Promise((resolve, reject) => {
          reader
            .question(`${inertText(wrapOutput(question, stderr.columns || Infinity))}\n> `, {
              signal,
            })
            .then(resolve, reject);
          // readline leaves the question open when its input ends.
          reader.once("close", () =>
            setImmediate(reject, new Error("the input ended before an answer")),
          );
        });
      } finally {
        signal.removeEventListener("abort", forget);
        reader.close();
      }
    },
  };
}
