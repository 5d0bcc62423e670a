// Reads command lines as Apple's ps prints them: joined by spaces, and passed through strvis(3)
// (adv_cmds, ps/print.c).
import { isUtf8 } from "node:buffer";
import type { RunningCommand } from "./types.ts";

/** In the C locale, a byte from 0x80 on is M-x, M^X, or \240. */
const HIGH_BYTE = /M-[!-~]|M\^[?-_]|\\240/g;
const HIGH_BYTES = new RegExp(`(?:${HIGH_BYTE.source}){2,}`, "g");

/**
 * Parses `ps -o pid= -o args=`. Only a space before "--" starts a new argument, so that paths with
 * spaces stay whole.
 */
export function parseCommands(text: string): readonly RunningCommand[] {
  return [...text.matchAll(/^ *(\d+) +(.*)$/gm)].map(([, pid, line = ""]) => ({
    pid: Number(pid),
    args: line.replaceAll(HIGH_BYTES, decode).split(/ (?=--)/),
  }));
}

/** A name such as TOM-X is printed as it is, and is no UTF-8 when decoded. */
function decode(shown: string): string {
  const bytes = Buffer.from(
    (shown.match(HIGH_BYTE) ?? []).map((each) => {
      if (each === "\\240") return 0xa0;
      return 0x80 | (each.charCodeAt(2) ^ (each[1] === "^" ? 0x40 : 0));
    }),
  );
  return isUtf8(bytes) ? bytes.toString() : shown;
}
