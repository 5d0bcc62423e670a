import type { Io } from "../app/io.ts";
import { styled } from "../util/terminal-text.ts";

const STYLES = { bold: 1, dim: 2, red: 31, green: 32, yellow: 33, blue: 34, cyan: 36 } as const;

/** Applies a terminal style if `io.color` is set. */
export function paint(io: Pick<Io, "color">, style: keyof typeof STYLES, text: string): string {
  return io.color ? styled(STYLES[style], text) : text;
}
