// The command `firedrill report verify`: check that a run's files are unchanged, and who signed
// them.
import { existsSync } from "node:fs";
import { basename, relative, resolve } from "node:path";
import type { Io } from "../../../app/io.ts";
import { resolveReportsDir } from "../../../app/run/resolve-reports-dir.ts";
import { EXIT } from "../../../core/outcome.ts";
import type { VerifyResult } from "../../../evidence/verify/result.ts";
import { displayWidth, padColumns } from "../../../report/columns.ts";
import { concat, printLines } from "../../../text/layout.ts";
import { type Language, messageJson, messageText, say, type Text } from "../../../text/say.ts";
import { reportsOption } from "../../bucket/options.ts";
import { type BucketUser, type CommandHelp, parseOptions, usage } from "../../command.ts";
import { LANG_OPTION, languageFor } from "../../lang.ts";
import { keyFiles } from "../../run-flags.ts";

const CHECKS_TEXT = {
  complete: say`complete`,
  "files present": say`files present`,
  "files unchanged": say`files unchanged`,
  "nothing added": say`nothing added`,
  journal: say`journal`,
  sealed: say`sealed`,
  "run.json": say`run.json`,
  reports: say`reports`,
  identity: say`identity{@run}`,
  plan: say`plan`,
  run: say`run{@noun}`,
  ledger: say`ledger`,
  signature: say`signature`,
  key: say`key`,
  envelope: say`envelope`,
  attestation: say`attestation`,
  approval: say`approval`,
  approver: say`approver`,
  operator: say`operator`,
  review: say`review`,
  "reviewed run": say`reviewed run`,
  "review signature": say`review signature`,
  "review key": say`review key`,
  original: say`original`,
};

export const help: CommandHelp = {
  name: "report verify",
  usage: "[options] RUN…",
  intro:
    "Checks that a run's files are unchanged, and who signed them. It prints the first " +
    "failure, and anything that it did not check.",
  details:
    "It checks file digests, the journal's chain and seal, ledger entries, signature, " +
    "attestation, approval and review, and that the reports match the journal. For an " +
    "exercise, it also checks every run.\n\n" +
    "RUN is a folder, a run id or the end of one. Get public keys from their owners, never " +
    "from the run's folder. To verify without Firedrill, see docs/verify.md.",
  options: [
    reportsOption("where to read reports"),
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
      flag: "allowed-signers",
      value: "FILE",
      description:
        "an SSH allowed signers file of approvers and operators; see docs/guides/approvals.md",
      default: "the approver's identity is not checked",
    },
    {
      flag: "ledger",
      value: "FILE",
      description: "the ledger of attempts",
      default: "ledger.jsonl beside the run's folder",
    },
    { flag: "json", description: "print one JSON object for each run" },
    LANG_OPTION,
  ],
  examples: [
    {
      line: "firedrill report verify --key run.pub reports/20261121T090000Z-leader-crash-7f3a9c",
      what: "one run, with the key that you were given",
    },
    { line: "firedrill report verify --keys keys.json reports/2026*/", what: "many runs" },
  ],
  exitCodes: [
    [0, "all checks passed"],
    [1, "a check failed"],
    [2, "no such run, or a key that cannot be used"],
    [
      3,
      "could not check: another version wrote the reports and no signature was checked, or the line endings were changed to CRLF",
    ],
  ],
};

export const bucket: BucketUser = ({ positionals }) => ({ reads: { runs: positionals } });

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  if (options.positionals.length === 0) throw usage(help, say`no run was specified`);
  const ledger = options.text("ledger");
  if (ledger !== undefined && !existsSync(resolve(io.cwd, ledger)))
    throw usage(help, say`there is no ledger "${ledger}"`);
  const allowedSigners = options.text("allowed-signers") ?? null;
  if (allowedSigners !== null && !existsSync(resolve(io.cwd, allowedSigners)))
    throw usage(help, say`file "${allowedSigners}" does not exist`);
  const { loadVerifyKeys } = await import("../../../app/verify/keys.ts");
  const { resolveRunFolder, verifyEvidence } = await import("../../../app/verify/verify.ts");
  const keys = loadVerifyKeys(io, keyFiles(options));
  const dirs = options.positionals.map((name) =>
    resolveRunFolder(io, name, resolveReportsDir(io, options.text("reports"))),
  );
  const language = await languageFor(io, help, options);
  const { oneLine } = await import("../../../report/html/escape.ts");
  let failed = 0;
  let unchecked = 0;
  for (const dir of dirs) {
    const result = await verifyEvidence(io, dir, { keys, ledger: ledger ?? null, allowedSigners });
    const shown = relative(io.cwd, dir) || basename(dir);
    if (isUnchecked(result)) unchecked += 1;
    else if (!result.ok) failed += 1;
    if (options.on("json"))
      io.stdout.write(
        `${messageJson({ schema: "firedrill.dev/verify/v1", dir: shown, ...result })}\n`,
      );
    else
      for (const line of renderVerifyResult(shown, result, language))
        io.stdout.write(
          `${line.replace(/^( *)(.*)$/s, (_all, indent: string, rest: string) => indent + oneLine(rest))}\n`,
        );
  }
  if (failed === 0 && unchecked > 0) return EXIT.inconclusive;
  if (dirs.length > 1 && !options.on("json"))
    io.stdout.write(
      printLines(
        [
          "",
          failed === 0
            ? say`${dirs.length} runs: all verified`
            : say`${dirs.length} runs: ${failed} failed verification`,
        ],
        language,
      ),
    );
  return failed === 0 ? EXIT.passed : EXIT.failed;
}

function isUnchecked({ unreadable, unconfirmed }: VerifyResult): boolean {
  return unreadable === true || unconfirmed === true;
}

function renderVerifyResult(
  shown: string,
  { checks, firstProblem, notChecked, unreadable, unconfirmed }: VerifyResult,
  language: Language,
): readonly string[] {
  const print = (text: Text): string => messageText(text, language);
  if (unreadable === true) return [shown, print(say`could not check: ${firstProblem ?? ""}`)];
  const width = Math.max(...checks.map(({ name }) => displayWidth(print(CHECKS_TEXT[name]))));
  const mark = Math.max(displayWidth(print(say`ok`)), displayWidth(print(say`FAIL`)));
  return [
    shown,
    ...checks.map(
      ({ name, ok, detail }) =>
        `  ${padColumns(print(ok ? say`ok` : say`FAIL`), mark)}  ${padColumns(print(CHECKS_TEXT[name]), width)}  ${print(detail)}`,
    ),
    ...notChecked.map((what) => concat`  ${say`not checked: ${what}`}`),
    firstProblem === null ? describeVerified(checks) : describeProblem(firstProblem, unconfirmed),
  ].map(print);
}

function describeProblem(problem: Text, unconfirmed?: true): Text {
  return unconfirmed === true ? say`could not check: ${problem}` : say`NOT VERIFIED: ${problem}`;
}

/** Only a key that the reader supplied shows who signed. */
function describeVerified(checks: VerifyResult["checks"]): Text {
  const names = new Set(checks.map(({ name }) => name));
  if (names.has("signature")) return say`Verified (signed)`;
  return names.has("attestation") || names.has("original")
    ? say`Verified (signature not checked)`
    : say`Verified (unsigned)`;
}
