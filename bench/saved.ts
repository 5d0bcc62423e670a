// The stored benchmark results, with every raw point.
import { readFileSync, writeFileSync } from "node:fs";
import type { Result } from "./compare.ts";

export interface SavedResult extends Result {
  readonly at: string;
  readonly machine: string;
}

const FILE = new URL("results/latest.json", import.meta.url);

export function readResults(): readonly SavedResult[] {
  return (JSON.parse(readFileSync(FILE, "utf8")) as { readonly results: readonly SavedResult[] })
    .results;
}

export function writeResults(results: readonly SavedResult[]): void {
  writeFileSync(FILE, `${JSON.stringify({ results }, null, 1)}\n`);
}
