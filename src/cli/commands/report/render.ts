// The command `firedrill report render`: regenerate reports from their journals.
import { basename, join, relative } from "node:path";
import type { Io } from "../../../app/io.ts";
import { writeRunReports } from "../../../app/run/reports.ts";
import { resolveReportsDir } from "../../../app/run/resolve-reports-dir.ts";
import { findSuiteReader, runFolder } from "../../../app/run/run-folder.ts";
import { loadSigner } from "../../../app/signing.ts";
import { createError } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import { printLines } from "../../../text/layout.ts";
import { say } from "../../../text/say.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { reportsOption } from "../../bucket/options.ts";
import { type BucketUser, type CommandHelp, parseOptions } from "../../command.ts";
import { LANG_OPTION, languageFor } from "../../lang.ts";
import { KEY_OPTION } from "../../run-flags.ts";

export const help: CommandHelp = {
  name: "report render",
  printsData: true,
  usage: "[options] RUN…",
  intro:
    "Regenerates the reports of a run or an exercise from its journal. The same journal " +
    "always produces identical files.",
  details:
    "RUN is a folder, a run id or the end of one. The files are run.json, report.html, " +
    "report.md, junit.xml, ctrf.json and events.digests. For a language other than English, " +
    "it also writes report.LANG.html and report.LANG.md. A killed run's report is marked " +
    "incomplete.\n\n" +
    "A folder that another version of Firedrill sealed is left as it is. Its reports go to " +
    "rendered/ in Firedrill's home, and the command prints their path.\n\n" +
    "FORMAT is html, md, github (a job summary), junit, ctrf, oscal, json or csv (one sample " +
    "per line). An exercise supports html, md, junit and json.",
  options: [
    reportsOption("where to read reports"),
    KEY_OPTION,
    LANG_OPTION,
    {
      flag: "format",
      value: "FORMAT",
      description: "print one run in this format instead of writing files",
    },
  ],
  examples: [
    {
      line: "firedrill report render reports/20261121T090000Z-leader-crash-7f3a9c",
      what: "regenerate one run's reports",
    },
    {
      line: "firedrill report render --format csv 7f3a9c > samples.csv",
      what: "every sample of a run",
    },
  ],
  exitCodes: [
    [0, "written"],
    [2, "no such run"],
    [3, "not written: the journal is unusable, or a file is not writable; no partial files remain"],
  ],
};

export const bucket: BucketUser = ({ positionals }) => ({ reads: { runs: positionals } });

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const runs = options.positionals;
  const reportsDir = resolveReportsDir(io, options.text("reports"));
  const format = options.text("format");
  if (runs.length === 0)
    throw createError("USAGE", say`no run was specified`, say`name its folder`);
  const language = await languageFor(io, help, options);
  const { renderRun, reportPage, rerenderStoredRun, samplesCsv } = await import(
    "../../../evidence/reports.ts"
  );
  if (format !== undefined) {
    if (runs.length !== 1)
      throw createError("USAGE", say`--format takes only one run`, say`name one folder`);
    const dir = runFolder(io, runs[0] ?? "", reportsDir);
    const suite = findSuiteReader(dir);
    if (suite !== undefined) io.stdout.write(await suite.render(dir, format, language));
    else if (format === "csv") printAll(io, samplesCsv(dir));
    else io.stdout.write(renderRun(dir, format, language));
    return EXIT.passed;
  }
  const signer = loadSigner(io, options.text("key"));
  const warn = (warning: string): void => io.stderr.write(`${warning}\n`);
  const writeRun = async (dir: string): Promise<string> => {
    const written = await writeRunReports(io, dir, { signer, language }, warn);
    if ("error" in written) throw written.error;
    return written.shown.verdict;
  };
  for (const run of runs) {
    const dir = runFolder(io, run, reportsDir);
    const suite = findSuiteReader(dir);
    const stored = await (suite?.rerenderStored ?? rerenderStoredRun)(dir, language);
    const out = stored === null ? dir : writeElsewhere(io, dir, stored.files);
    const verdict =
      stored?.verdict ?? (await (suite?.write(dir, signer, language, warn) ?? writeRun(dir)));
    io.stdout.write(
      printLines(
        [say`${`${relative(io.cwd, out) || "."}/${reportPage(language)}`}: ${verdict}`],
        language,
      ),
    );
  }
  return EXIT.passed;
}

/** Returns the folder. It lies outside the reports, where nothing takes it for evidence. */
function writeElsewhere(io: Io, dir: string, files: ReadonlyMap<string, string>): string {
  const out = join(io.home, "rendered", basename(dir));
  for (const [name, text] of files) writeFileAtomic(join(out, name), text);
  io.stderr.write(
    `note: another version of Firedrill sealed ${basename(dir)}, so its folder and signature stay as they are\n`,
  );
  return out;
}

/** Writes in chunks, to avoid one system call per sample. */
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
