// Simulates every failing situation in one disguise, and prints what was decided about each as JSON.

import { registerHooks } from "node:module";
import type { Attempt } from "../../simulator/results.ts";
import { DISGUISES } from "./disguises.ts";

const { rewrite } = DISGUISES[process.argv[2] as keyof typeof DISGUISES];
registerHooks({
  load: (url, context, nextLoad) => {
    const loaded = nextLoad(url, context);
    return url.endsWith(".ts")
      ? { ...loaded, source: rewrite(url, Buffer.from(loaded.source as Uint8Array).toString()) }
      : loaded;
  },
});

// Only what is imported from here on passes through the hook.
const { SIMULATED_PAIRS } = await import("../../../prove/detects/simulated-pairs.ts");
const { asStarted, ATTEMPTS } = await import("../../simulator/results.ts");
const { simulate } = await import("../../simulator/simulate.ts");
const { printedRun } = await import("../../support/printed-run.ts");

const attempts: readonly (readonly [string, Attempt])[] = [
  ...Object.entries(ATTEMPTS).filter(([name]) => !name.startsWith("passed")),
  ...SIMULATED_PAIRS.map(
    ({ playbook, weak }, index) => [`${playbook} (pair ${index})`, [playbook, weak]] as const,
  ),
];
const decided = [];
for (const [name, attempt] of attempts) {
  using run = await simulate(attempt[0], asStarted(...attempt));
  const { findings } = printedRun(run.events, { head: "", problem: null });
  decided.push({
    name,
    outcome: run.outcome,
    exitCode: run.exitCode,
    findings: findings.map(({ kind, verdict, causedBy, cause, next }) => ({
      kind,
      verdict,
      causedBy,
      cause,
      next,
    })),
  });
}
console.log(JSON.stringify(decided));
