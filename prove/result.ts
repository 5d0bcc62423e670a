// Shared by all proofs: the seed, and the result file that docs/explanation/trust.md is generated
// from.

import { mkdirSync, writeFileSync } from "node:fs";
import { arch, availableParallelism, platform } from "node:os";
import { parseArgs } from "node:util";
import { wallNow } from "../src/util/clock.ts";
import { freshSeed, seededRandom } from "../src/util/random.ts";
import { version } from "../src/util/version.ts";
import { withoutDefaults } from "../test/support/without-defaults.ts";

export interface Result {
  readonly figures: readonly string[];
  /** Empty when the claim holds. */
  readonly failures: readonly string[];
  /** Cells in Markdown. The first row is the header. */
  readonly table?: readonly (readonly string[])[];
}

export interface SavedProofResult extends Result {
  readonly command: string;
  readonly day: string;
  readonly version: string;
  readonly machine: string;
}

export interface Trial {
  readonly seed: number;
  readonly random: () => number;
  /** Number of cases, outages or drills. */
  readonly count: number;
  /** Only run cases whose name contains this. */
  readonly only: string;
  /** The kind of cluster; empty for local etcd. */
  readonly on: string;
  /** False once `--minutes` have elapsed. */
  readonly hasTime: () => boolean;
  /** The result will be written to prove/results. */
  readonly isKept: boolean;
}

const HELP = `  --count N      how many cases to run
  --seed N       repeat the run that printed this seed
  --only TEXT    only cases or files whose name contains this
  --on CLUSTER   the kind of cluster, for proofs that use one
  --minutes N    end early, for crashes and real pairs
  --keep         write the result to prove/results, for the manual`;

/** Exits with 1 when the claim doesn't hold. */
export async function prove(
  name: string,
  usualCount: number,
  run: (trial: Trial) => Promise<Result>,
): Promise<void> {
  const text = { type: "string" } as const;
  const flag = { type: "boolean" } as const;
  const { values } = parseArgs({
    options: {
      count: text,
      seed: text,
      only: text,
      on: text,
      minutes: text,
      keep: flag,
      help: flag,
    },
  });
  if (values.help === true) return console.log(`npm run prove:${name} -- [FLAGS]\n${HELP}`);
  const [seed, count, only] = [
    Number(values.seed ?? freshSeed()),
    Number(values.count ?? usualCount),
    values.only ?? "",
  ];
  const { on = "", minutes } = values;
  const hasTime = (): boolean => minutes === undefined || process.uptime() < Number(minutes) * 60;
  const flags = [
    ...(on === "" ? [] : [`--on ${on}`]),
    `--seed ${seed}`,
    ...(values.count === undefined ? [] : [`--count ${count}`]),
    ...(minutes === undefined ? [] : [`--minutes ${minutes}`]),
    ...(only === "" ? [] : [`--only "${only}"`]),
  ];
  const command = `npm run prove:${name} -- ${flags.join(" ")}`;
  console.log(command);
  const isKept = values.keep === true;
  const result = await run({ seed, random: seededRandom(seed), count, only, on, hasTime, isKept });
  for (const line of [...result.failures.map((failure) => `FAILED: ${failure}`), ...result.figures])
    console.log(line);
  process.exitCode = result.failures.length === 0 ? 0 : 1;
  if (!isKept) return;
  const machine = `${availableParallelism()} cores, ${platform()} ${arch()}, Node ${process.version}`;
  const kept: SavedProofResult = {
    command,
    day: wallNow().toISOString().slice(0, 10),
    version: version(),
    machine,
    ...result,
  };
  mkdirSync(new URL("results/", import.meta.url), { recursive: true });
  // A partial run must not overwrite the full result.
  const file = [name, on, ...only.toLowerCase().split(/\W+/)]
    .filter((word) => word !== "")
    .join("-");
  writeFileSync(
    new URL(`results/${file}.json`, import.meta.url),
    `${JSON.stringify(kept, null, 2)}\n`,
  );
}

export function playbook(name: string, steps: readonly string[], more = ""): string {
  return withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ${name}, title: ${name} }
spec:
  baseline: 500ms
  guards: { allowQuorumLoss: true, allowDataLoss: true, allowApiOutage: true, maxUnavailableMembers: 3 }
  after: { recoveredFor: 1s, soak: 0s }
${more}  method:
${steps.map((step) => `    - ${step}\n`).join("")}`);
}
