// A pair on real programs runs the CLI, once with its weakness and once without.
import type { Cli } from "../../test/e2e/support/cli.ts";
import type { Pair, Run } from "./pair.ts";

const TEMPORARY_FOLDER = /[^"\s]*\/fd-(e2e|pg)-\w+\//g;

export interface Turn {
  readonly isWeak: boolean;
  /** Runs the pair's playbook on a target, with the pair's values and `more`. */
  readonly drill: (cli: Cli, target: string, ...more: readonly string[]) => Promise<Run>;
}

export interface RealPair<Lab> extends Pair {
  /** The public report of this weakness: its path on GitHub. */
  readonly source: string;
  /** Limits and holds that differ from the shipped ones. The table shows them. */
  readonly set?: readonly string[];
  readonly run: (lab: Lab, turn: Turn) => Promise<Run>;
}

export async function runCli(cli: Cli, args: readonly string[]): Promise<Run> {
  const earlier = cli.newestRun();
  const { stdout, stderr } = await cli.run(args);
  if (cli.newestRun() === earlier)
    return {
      outcome: "refused",
      reasons: stdout.match(/(?<=REFUSES ).*/g) ?? [stderr || stdout],
      objectives: [],
    };
  const record = cli.record();
  return {
    ...record,
    reasons: [...record.reasons, record.verdict].map((reason) =>
      reason.replaceAll(TEMPORARY_FOLDER, ""),
    ),
  };
}
