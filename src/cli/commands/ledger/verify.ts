// The command `firedrill ledger verify`: check that no attempt is missing from a ledger, and that
// no line was changed.
import { existsSync, statSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import type { Io } from "../../../app/io.ts";
import { resolveReportsDir } from "../../../app/run/resolve-reports-dir.ts";
import { createError } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import { isMessage, messageJson, say } from "../../../text/say.ts";
import { parseDays } from "../../../util/period.ts";
import { CLUSTER_OPTION, selectedClusters } from "../../bucket/options.ts";
import { type BucketUser, type CommandHelp, parseOptions, usage } from "../../command.ts";
import { LANG_OPTION, languageFor } from "../../lang.ts";
import { expectPositionals } from "../../parse-flags.ts";

export const help: CommandHelp = {
  name: "ledger verify",
  usage: "[options] [DIR | FILE]",
  firstArgument: "reports",
  intro:
    "Checks that no line of a ledger was changed or removed. It lists each problem, and " +
    "anything that it could not check.",
  details:
    "It verifies the hash chain, then compares the ledger with the runs beside it. Each " +
    "journal refers to its ledger line, so a truncated ledger is detected too. An attempt " +
    "that is still open is reported, but isn't an error. A finished attempt without its folder " +
    "is inconclusive, unless it lies outside a pack's period or before --since.\n\n" +
    "In a copy of a bucket, the files in ledgers/ are read as one. In a redacted pack, each " +
    "redacted line is checked by its stated digest. See docs/verify.md.",
  options: [
    {
      flag: "reports",
      value: "DIR",
      description: "where the runs are: a folder, or s3://BUCKET/PREFIX",
      default: "the ledger's folder, else reports, or FIREDRILL_REPORTS",
    },
    {
      flag: "head",
      value: "SHA256",
      description: "a digest that you saved earlier; one of the ledger's lines must match it",
    },
    {
      flag: "since",
      value: "DATE",
      description: "the first day (UTC) whose runs you keep; earlier ones may lack their folders",
    },
    CLUSTER_OPTION,
    { flag: "json", description: "print JSON instead" },
    LANG_OPTION,
  ],
  examples: [
    {
      line: "firedrill ledger verify",
      what: "check reports/ledger.jsonl against the runs in reports/",
    },
    {
      line: "firedrill ledger verify fleet.jsonl",
      what: "check a merged ledger and the chain of each of its sources",
    },
  ],
  exitCodes: [
    [0, "all checks passed"],
    [1, "a check failed"],
    [2, "no such ledger, or an empty one"],
    [3, "could not check: a run's folder is missing, or the line endings were changed to CRLF"],
  ],
};

export const bucket: BucketUser = (options) => ({ reads: { clusters: selectedClusters(options) } });

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const [name] = options.positionals;
  const reports = options.text("reports");
  const since = options.text("since");
  const day = since === undefined ? null : parseDays(since, since);
  if (day !== null && isMessage(day)) throw usage(help, day);
  const place = name === undefined ? resolveReportsDir(io, reports) : resolve(io.cwd, name);
  const { ledgerToRead } = await import("../../../evidence/ledger/read.ts");
  const isDownloaded = ledgerToRead(dirname(place)) === place;
  const isFolder = existsSync(place) && statSync(place).isDirectory() && !isDownloaded;
  const file = isFolder ? ledgerToRead(place) : place;
  const missing = createError(
    "RUN_UNKNOWN",
    say`there is no ledger at "${relative(io.cwd, file)}"`,
    say`give the path of a reports folder or a ledger file; the ledger is created by the first run`,
  );
  if (!existsSync(file)) throw missing;
  const language = await languageFor(io, help, options);
  const { checkLedger } = await import("../../../evidence/ledger/check.ts");
  const checked = checkLedger(
    file,
    reports === undefined ? dirname(file) : resolve(io.cwd, reports),
    { head: options.text("head"), since, mayStandAlone: !isFolder && reports === undefined },
  );
  // An empty file proves nothing.
  if (checked.ok && checked.lines === 0) throw missing;
  if (options.on("json")) io.stdout.write(`${messageJson(checked)}\n`);
  else {
    const { renderLedgerCheck } = await import("../../../report/history/ledger-text.ts");
    io.stdout.write(renderLedgerCheck(relative(io.cwd, file), checked, language));
  }
  if (checked.unreadable === true) return EXIT.inconclusive;
  if (checked.problems.length > 0) return EXIT.failed;
  return checked.ok ? EXIT.passed : EXIT.inconclusive;
}
