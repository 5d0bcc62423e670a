// Flags of the regression gate, shared by `run` and `report diff`.

import { BASELINE_RUNS } from "../../../app/baseline-runs.ts";
import type { Io } from "../../../app/io.ts";
import type { OptionHelp, ParsedOptions } from "../../../cli/command.ts";
import { numberFlag } from "../../../cli/parse-flags.ts";
import { createError } from "../../../core/errors.ts";
import { say } from "../../../text/say.ts";
import type { Gate } from "../app/compare.ts";

export const COMPARE_OPTION: OptionHelp = {
  flag: "compare",
  value: "REPORTS",
  description:
    "exit 1 if the runs are worse than those of the main branch in this folder or bucket, and 3 if they are too few; see docs/guides/slower-recovery.md",
};

export const GATE_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "min-change",
    value: "AMOUNT",
    multiple: true,
    description:
      "the smallest change that matters: 30% of the baseline, 500ms, 3 requests or writes as a bare number, or 0.5pp of a share",
    default: "20%,10ms",
  },
  {
    flag: "baseline-branch",
    value: "NAME",
    description: "the branch whose runs are the baseline",
    default: "the pull request's base, else main or master",
  },
  {
    flag: "baseline-runs",
    value: "N",
    description: "how many of its newest runs to use for each drill",
    default: "20",
  },
];

export const GATE_FLAGS: readonly string[] = GATE_OPTIONS.map(({ flag }) => flag);

/** Throws USAGE if one of the flags is given, since it would have no effect. */
export function refuseGateFlags(
  options: ParsedOptions,
  flags: readonly string[],
  needed: string,
): void {
  const stray = flags.find(options.on);
  if (stray !== undefined)
    throw createError(
      "USAGE",
      say`${`--${stray}`} only applies with ${needed}`,
      say`add ${needed}`,
    );
}

export async function gateFlags(io: Io, options: ParsedOptions, place: string): Promise<Gate> {
  const { prepareGate } = await import("../app/compare.ts");
  return prepareGate(io, place, {
    minChange: options.list("min-change"),
    baselineBranch: options.text("baseline-branch"),
    baselineRuns: numberFlag(options, "baseline-runs", BASELINE_RUNS.min, BASELINE_RUNS.max),
  });
}

/** The gate that `run --compare` asks for; null without that flag. */
export async function compareFlag(io: Io, options: ParsedOptions): Promise<Gate | null> {
  const place = options.text("compare");
  if (place !== undefined) return gateFlags(io, options, place);
  refuseGateFlags(options, GATE_FLAGS, "--compare");
  return null;
}
