import { join } from "node:path";
import type { Io } from "../../../../app/io.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { expectFolder } from "../../../../app/run/run-folder.ts";
import { reportsOption } from "../../../../cli/bucket/options.ts";
import { type BucketUser, type CommandHelp, parseOptions, usage } from "../../../../cli/command.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { createError } from "../../../../core/errors.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { printLines } from "../../../../text/layout.ts";
import { say } from "../../../../text/say.ts";
import { wallNow } from "../../../../util/clock.ts";

export const help: CommandHelp = {
  name: "report retire",
  usage: "[options] RUN",
  intro:
    "Marks a backup, database or service as decommissioned. Its playbook is no longer due, " +
    "and its last failure raises no alarm.",
  details:
    "RUN is the id of any run that drilled it, or the end of that id. The runs stay in the " +
    "index, with your name and reason. Drilling it again resumes tracking.",
  options: [
    { flag: "why", value: "TEXT", description: "the reason, for the index; required" },
    reportsOption("where to read reports"),
    {
      flag: "operator",
      value: "NAME",
      description: "your name, for the index",
      default: "the login name",
    },
    LANG_OPTION,
  ],
  examples: [
    {
      line: "firedrill report retire --why 'billing was shut down' 7f3a9c",
      what: "stop expecting rehearsals of a database",
    },
  ],
  exitCodes: [
    [0, "retired"],
    [2, "no such run, or no reason"],
    [3, "the folder or the bucket cannot be written to"],
  ],
};

/** Readers of the index run as other users. */
const FILE_MODE = 0o644;

export const bucket: BucketUser = ({ positionals }) => ({
  reads: { runs: positionals.slice(0, 1), summariesOnly: true },
});

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const [name = ""] = options.positionals;
  const why = options.text("why")?.trim() ?? "";
  if (why === "") throw usage(help, say`give the reason with --why`);
  const reportsDir = resolveReportsDir(io, options.text("reports"));
  expectFolder(io, reportsDir);
  const language = await languageFor(io, help, options);
  const [
    { buildIndex },
    { retirementFile },
    { groupRuns },
    { subjectName },
    { oneLine },
    { writeFileAtomic },
  ] = await Promise.all([
    import("../../evidence/reports-index.ts"),
    import("../../evidence/retirements.ts"),
    import("../../report/history/attempts.ts"),
    import("../../report/history/subjects.ts"),
    import("../../../../report/html/escape.ts"),
    import("../../../../util/files/atomic-file.ts"),
  ]);
  const { runs, attempts } = buildIndex(reportsDir, {
    asOf: "",
    summariesOnly: io.bucket?.summariesOnly === true,
  });
  const [found, other] = groupRuns(runs, attempts).flatMap((group) =>
    group.rows
      .filter(({ run: id }) => /^[\w-]+$/.test(id) && (id === name || id.endsWith(`-${name}`)))
      .map((row) => ({ group, row })),
  );
  if (found === undefined || other !== undefined)
    throw createError(
      "RUN_UNKNOWN",
      say`no run "${name}"`,
      say`copy a run's id from firedrill overdue, or from index.json`,
    );
  const retirement = {
    run: found.row.run,
    at: wallNow().toISOString(),
    by: options.text("operator") ?? io.user,
    why,
  };
  writeFileAtomic(
    join(reportsDir, retirementFile(retirement.run)),
    `${JSON.stringify(retirement)}\n`,
    FILE_MODE,
  );
  io.stdout.write(
    printLines(
      [
        say`Retired: ${oneLine(subjectName(found.group))}. Tracking resumes if you run this drill again.`,
      ],
      language,
    ),
  );
  return EXIT.passed;
}
