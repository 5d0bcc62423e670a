// Writes and reads a data ledger (numbered test rows that reveal lost writes) through the user's
// own programs, for the `command-ledger` probe.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createError } from "../../../../core/errors.ts";
import type { SampleContext } from "../../../../probes/probers/prober.ts";
import { commandPlace } from "../../../../system/command-surroundings.ts";
import { runTool } from "../../../../system/exec.ts";
import { say } from "../../../../text/say.ts";
import { resourceStack } from "../../../../util/resource-stack.ts";
import { unlessAborted } from "../../../../util/unless-aborted.ts";
import { type CommandLedgerParams, commandLedgerParams } from "../kinds/ledgers.ts";
import type { Store } from "./prober.ts";

/** A fallback; the caller's deadline normally expires first. */
const TIMEOUT_MS = 60_000;

export async function commandStore(
  { params, connection, shell }: SampleContext,
  signal: AbortSignal,
): Promise<Store> {
  await using opening = resourceStack();
  const dir = mkdtempSync(join(tmpdir(), "firedrill-ledger-"));
  opening.use({ [Symbol.dispose]: () => rmSync(dir, { recursive: true, force: true }) });
  const run = async (argv: readonly string[], within: AbortSignal): Promise<string> => {
    using place = commandPlace(shell?.surroundings, argv, { connection: () => connection, dir });
    const running = runTool(
      argv[0] ?? "",
      argv.slice(1),
      { ...place?.options, timeoutMs: TIMEOUT_MS, ownGroup: true },
      within,
    );
    return (await unlessAborted(running, within)).stdout;
  };
  const store = await programStore(commandLedgerParams.parse(params), run, signal);
  return { ...store, [Symbol.asyncDispose]: opening.keep() };
}

/**
 * Builds a store from the programs `write`, `list` and `clean`. `run` returns a program's whole
 * output, and throws unless it exits with 0.
 */
export async function programStore(
  { write, list: listing, clean, ordered }: CommandLedgerParams,
  run: (
    argv: readonly string[],
    signal: AbortSignal,
    name: "write" | "list" | "clean",
  ) => Promise<string>,
  signal: AbortSignal,
): Promise<Store> {
  const list: Store["list"] = async (within) => {
    const lines = (await run(listing, within, "list")).split("\n").map((line) => line.trim());
    const odd = lines.findIndex((line) => !/^\d{0,15}$/.test(line));
    // Don't quote the line, which may contain user data.
    if (odd >= 0)
      throw createError(
        "TOOL_FAILED",
        say`line ${odd + 1} of the "list" command's output is not a number`,
        say`make the "list" command print one number per line, with no header`,
      );
    return lines.filter((line) => line !== "").map(Number);
  };
  const earlier = await list(signal);
  return {
    replication: null,
    isOrdered: ordered,
    last: earlier.reduce((a, b) => Math.max(a, b), 0),
    earlier,
    write: async (n, within) => void (await run([...write, String(n)], within, "write")),
    list,
    clean: async (within) => void (clean !== undefined && (await run(clean, within, "clean"))),
    [Symbol.asyncDispose]: async () => undefined,
  };
}
