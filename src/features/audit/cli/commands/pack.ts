import { relative, resolve } from "node:path";
import type { Io } from "../../../../app/io.ts";
import { loadRegistry } from "../../../../app/registry.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { CLUSTER_OPTION, reportsOption, selectedClusters } from "../../../../cli/bucket/options.ts";
import {
  type BucketUser,
  type CommandHelp,
  type ParsedOptions,
  parseOptions,
  usage,
} from "../../../../cli/command.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { keyFiles } from "../../../../cli/run-flags.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { printLines } from "../../../../text/layout.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import type { RedactField } from "../../evidence/redact/rules.ts";
import { checkNestedReports } from "../nested-reports.ts";
import { PERIOD_OPTIONS, periodFromFlags } from "../period.ts";

export const help: CommandHelp = {
  name: "report pack",
  usage: "[options] (--quarter QUARTER | --from DATE --to DATE)",
  intro:
    "Packs the runs and exercises of a period for an auditor. The same runs always produce " +
    "an identical pack, and nothing is overwritten.",
  details:
    "A pack also has an index, the full ledger, verification results, OSCAL assessment " +
    "results, a mapping to clauses and controls, and SHA256SUMS. Runs are selected by their " +
    "start date in UTC. Only you may read the new file or folder.\n\n" +
    "--redact leaves out commands, their output and the answers of queries. It replaces these " +
    "fields with salted digests: operator, host, target, address, path, ticket and key. The redacted journals can still be verified against the original " +
    "signature. See docs/verify.md.",
  groups: {
    Period: ["quarter", "from", "to"],
    Redaction: ["redact", "redact-field", "redact-word", "salts"],
  },
  options: [
    ...PERIOD_OPTIONS,
    {
      flag: "out",
      short: "o",
      value: "PATH",
      description: "a folder, or a file ending in .tar.gz or .tgz",
      default: "firedrill-PERIOD.tar.gz",
    },
    reportsOption("where to read reports"),
    CLUSTER_OPTION,
    {
      flag: "key",
      value: "FILE",
      description: "the public key that runs are signed with",
      default: "the signer is not checked",
    },
    {
      flag: "review-key",
      value: "FILE",
      description: "the public key that reviews are signed with",
    },
    {
      flag: "keys",
      value: "FILE",
      description:
        "a JSON list of keys with names, times and what they may sign; see docs/verify.md",
    },
    {
      flag: "redact",
      description: "leave out output, and the names of people, machines and locations",
    },
    {
      flag: "redact-field",
      value: "FIELD",
      multiple: true,
      description: "replace only this kind of name; may be repeated",
      default: "all fields",
    },
    {
      flag: "redact-word",
      value: "TEXT",
      multiple: true,
      description: "also redact this text wherever it appears",
    },
    {
      flag: "salts",
      value: "FILE",
      description: "where to save the removed values and their salts; keep this file private",
      default: "PATH.salts.json",
    },
    LANG_OPTION,
  ],
  examples: [
    {
      line: "firedrill report pack --quarter 2026Q4 --key run.pub",
      what: "write firedrill-2026Q4.tar.gz",
    },
    {
      line: "firedrill report pack --from 2026-04-01 --to 2027-03-31 --key run.pub",
      what: "an audit year that begins in April",
    },
    {
      line: "firedrill report pack --quarter 2026Q4 --redact --redact-word acme -o for-customers.tar.gz",
      what: "the same without names",
    },
  ],
  exitCodes: [
    [0, "packed, and all checks passed"],
    [1, "packed, but a run failed verification or was left out"],
    [2, "the period has no runs, or the path already exists"],
    [
      3,
      "packed, but another version's reports could not be checked; or the pack could not be written, and no partial files remain",
    ],
  ],
};

export const bucket: BucketUser = (options) => {
  const period = periodFromFlags(help, options);
  return period === null ? null : { reads: { clusters: selectedClusters(options), period } };
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const period = periodFromFlags(help, options);
  if (period === null)
    throw usage(help, say`specify a period with --quarter, or with --from and --to`);
  if (options.positionals.length > 0)
    throw usage(help, say`"${options.positionals[0] ?? ""}" is not expected`);
  const { loadVerifyKeys } = await import("../../../../app/verify/keys.ts");
  const { writePack } = await import("../../evidence/pack/write.ts");
  const fields = await fieldsToRedact(options);
  const language = await languageFor(io, help, options);
  const reportsDir = resolveReportsDir(io, options.text("reports"));
  checkNestedReports(io, reportsDir, language);
  const packed = writePack({
    reportsDir,
    period,
    out: resolve(
      io.cwd,
      options.text("out") ??
        `firedrill-${period.fileName}${fields === null ? "" : "-redacted"}.tar.gz`,
    ),
    keys: loadVerifyKeys(io, keyFiles(options)),
    drills: (await loadRegistry()).drills,
    redact:
      fields === null
        ? null
        : {
            fields,
            words: options.list("redact-word"),
            salts: resolveOptionalPath(io, options.text("salts")),
          },
  });
  const { oneLine } = await import("../../../../report/html/escape.ts");
  const print = (line: Text): void => io.stdout.write(printLines([oneLine(line)], language));
  const failed = packed.runs.filter(({ verified }) => !verified.ok);
  const verifiedCount = packed.runs.length - failed.length;
  const path = relative(io.cwd, packed.out) || ".";
  print(
    say`${path}: ${counted(packed.runs.length, "run")} from ${period.name}; ${verifiedCount} passed the verification checks that could be run`,
  );
  const { exercises, withheld } = packed;
  const unverified = exercises.filter(({ verified }) => !verified.ok);
  if (exercises.length > 0)
    print(
      say`${exercises.length - unverified.length} of ${counted(exercises.length, "exercise")} verified`,
    );
  if (withheld > 0)
    print(
      say`left out the records of ${counted(withheld, "exercise")}, because free text can't be redacted reliably; the individual runs are still included`,
    );
  const problems = [...failed, ...unverified];
  for (const { folder, verified } of problems)
    print(
      verified.unconfirmed === true
        ? say`could not check ${folder}: ${verified.firstProblem ?? ""}`
        : say`verification failed: ${folder}: ${verified.firstProblem ?? ""}`,
    );
  for (const { folder, why } of packed.leftOut) print(say`left out: ${folder}: ${why}`);
  if (packed.salts !== null)
    print(
      say`${relative(io.cwd, packed.salts)}: contains the redacted values and their salts; keep this file private`,
    );
  if (packed.leftOut.length > 0 || problems.some(({ verified }) => verified.unconfirmed !== true))
    return EXIT.failed;
  return problems.length === 0 ? EXIT.passed : EXIT.inconclusive;
}

function resolveOptionalPath(io: Io, path: string | undefined): string | null {
  return path === undefined ? null : resolve(io.cwd, path);
}

/** The fields to redact, or null without --redact. */
async function fieldsToRedact(options: ParsedOptions): Promise<ReadonlySet<RedactField> | null> {
  const { REDACT_FIELDS } = await import("../../evidence/redact/rules.ts");
  const all = Object.keys(REDACT_FIELDS) as RedactField[];
  const named = options.list("redact-field");
  if (!options.on("redact")) {
    const given = ["redact-field", "redact-word", "salts"].find((flag) => options.on(flag));
    if (given !== undefined) throw usage(help, say`--${given} needs --redact`);
    return null;
  }
  const fields = named.map((name) => {
    const field = all.find((each) => each === name);
    if (field === undefined)
      throw usage(help, say`"${name}" is not a field; choose from ${all.join(", ")}`);
    return field;
  });
  return new Set(fields.length === 0 ? all : fields);
}
