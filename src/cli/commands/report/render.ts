import { relative } from "node:path";
import { errorOf } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import { printLines } from "../../../text/layout.ts";
import { say } from "../../../text/say.ts";
import { type CommandHelp, parseOptions } from "../../command.ts";
import type { Io } from "../../io.ts";
import { LANG_OPTION, languageFor } from "../../lang.ts";
import { runFolder } from "../../run-folder.ts";
import { reportsDirOf } from "../../run-many.ts";
import { KEY_OPTION, sealFolder, signerOf } from "../../signing.ts";

export const help: CommandHelp = {
  name: "report render",
  usage: "[options] RUN…",
  details:
    "Writes run.json, report.html, report.md, junit.xml, ctrf.json and events.digests of a run's folder again from its events.jsonl; the same journal\n" +
    "gives the same bytes. FORMAT is html, md, github (a job's summary), junit, ctrf, oscal, json, or csv (every sample, a line each).\n" +
    "In another language than English, report.LANG.html and report.LANG.md are written as well.\n" +
    "Works for a run that was killed too: its report is marked incomplete. RUN is a folder, a run's id, or the end of one.",
  options: [
    { flag: "reports", value: "DIR", description: "where reports are", default: "reports, or FIREDRILL_REPORTS" },
    KEY_OPTION,
    LANG_OPTION,
    { flag: "format", value: "FORMAT", description: "of one run: print it in this format instead of writing files" },
  ],
  examples: [
    { line: "firedrill report render reports/20261121T090000Z-leader-crash-7f3a9c", what: "regenerate one run's reports" },
    { line: "firedrill report render --format csv 7f3a9c > samples.csv", what: "every sample of a run" },
  ],
  exitCodes: [
    [0, "written"],
    [2, "no such run"],
    [3, "not written: the journal gives no report, or a file cannot be written; it is named, and nothing half-written is left"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const runs = options.positionals;
  const reportsDir = reportsDirOf(io, options.text("reports"));
  const format = options.text("format");
  if (runs.length === 0) throw errorOf("USAGE", say`which run?`, say`name its folder`);
  const language = await languageFor(io, help, options);
  const { renderRun, reportPage, samplesCsv, writeReports, writeTranslated } = await import("../../../evidence/reports.ts");
  if (format !== undefined) {
    if (runs.length !== 1) throw errorOf("USAGE", say`--format prints one run`, say`name one folder`);
    const dir = runFolder(io, runs[0] ?? "", reportsDir);
    if (format === "csv") printAll(io, samplesCsv(dir));
    else io.stdout.write(renderRun(dir, format, language));
    return EXIT.passed;
  }
  const signer = signerOf(io, options.text("key"));
  for (const run of runs) {
    const dir = runFolder(io, run, reportsDir);
    const record = writeReports(dir);
    sealFolder(io, dir, signer, (warning) => io.stderr.write(`${warning}\n`));
    io.stdout.write(
      printLines(
        [say`${`${relative(io.cwd, dir) || "."}/${reportPage(language)}`}: ${(writeTranslated(dir, language) ?? record).verdict}`],
        language,
      ),
    );
  }
  return EXIT.passed;
}

/** In pieces of some size: a line at a time would be a system call for each sample. */
function printAll(io: Io, lines: Iterable<string>): void {
  let piece = "";
  for (const line of lines) {
    piece += line;
    if (piece.length < 1 << 16) continue;
    io.stdout.write(piece);
    piece = "";
  }
  io.stdout.write(piece);
}
