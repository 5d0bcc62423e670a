// `report diff --fail-on regression`: the regression gate on stored runs.
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type { Io } from "../../../../app/io.ts";
import { expectFolder } from "../../../../app/run/run-folder.ts";
import type { CommandHelp, ParsedOptions } from "../../../../cli/command.ts";
import { languageFor } from "../../../../cli/lang.ts";
import { createError } from "../../../../core/errors.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { distinctTexts } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import { compareWithBaseline } from "../../app/compare.ts";
import { writeComparisonPage } from "../../app/gate-runs.ts";
import { readNewRuns } from "../../app/new-runs.ts";
import { gateFlags } from "../gate-flags.ts";
import { printComparison } from "../print/comparison.ts";

const RUN_ID = /^[0-9a-f]{6}$|\d{8}T\d{6}Z-[\w-]+$/;

export async function run(help: CommandHelp, options: ParsedOptions, io: Io): Promise<number> {
  const [baseline, named, ...more] = options.positionals;
  if (options.on("quarter"))
    throw createError(
      "USAGE",
      say`"--${"quarter"}" and "--${"fail-on regression"}" can't be used together`,
    );
  // A run's id would otherwise pass as a baseline that doesn't exist yet.
  const isRun = RUN_ID.test(baseline ?? "") && !existsSync(resolve(io.cwd, baseline ?? ""));
  if (baseline === undefined || named === undefined || more.length > 0 || isRun)
    throw createError(
      "USAGE",
      say`name the folder or bucket with the baseline, and then the new runs`,
      say`for example: firedrill report diff --fail-on regression main-reports reports`,
    );
  const out = options.text("out");
  const file = out === undefined ? null : resolve(io.cwd, out);
  if (file !== null) expectFolder(io, dirname(file));
  const gate = await gateFlags(io, options, baseline);
  const language = await languageFor(io, help, options);
  const reports = options.text("reports") ?? io.env["FIREDRILL_REPORTS"] ?? "reports";
  const { runs, problems } = await readNewRuns(io, named, { reports, baseline });
  const result = await compareWithBaseline(io, runs, gate);
  const comparison = {
    ...result.comparison,
    problems: distinctTexts([...problems, ...result.comparison.problems]),
  };
  const page = file && (await writeComparisonPage(file, comparison, language));
  await printComparison(io, { comparison, page }, { json: options.on("json"), language });
  return result.exitCode === EXIT.passed && problems.length > 0
    ? EXIT.inconclusive
    : result.exitCode;
}
