import type { ProbeKind } from "../src/core/probe.ts";

/** Plain data, so that a bundle that asks for no trait leaves it out. */
export function probeTraitsTable(kinds: readonly ProbeKind[]): string {
  const table = Object.fromEntries(kinds.map(({ id, traits }) => [id, traits]));
  return [
    "// Generated from the probe kinds by `npm run generate`. Don't edit.",
    'import type { ProbeTraits } from "./probe.ts";',
    "",
    `export const PROBE_TRAITS: Readonly<Record<string, ProbeTraits>> = ${JSON.stringify(table, null, 2)};`,
    "",
  ].join("\n");
}
