import { join, relative } from "node:path";
import type { Io } from "../../../../app/io.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { runFolder } from "../../../../app/run/run-folder.ts";
import { reportsOption } from "../../../../cli/bucket/options.ts";
import {
  type BucketUser,
  type CommandHelp,
  type ParsedOptions,
  parseOptions,
  usage,
} from "../../../../cli/command.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { printLines } from "../../../../text/layout.ts";
import { type Language, type Message, say } from "../../../../text/say.ts";
import type { Review } from "../../core/records/review.ts";
import type { ReviewSubject } from "../../evidence/review/subject.ts";
import { isExercise } from "../../journal/exercise-journal.ts";
import type { ReviewFile } from "../../playbook/review.ts";

export const help: CommandHelp = {
  name: "report review",
  usage: "[options] RUN",
  intro:
    "Records a reviewer's findings and decision for a run or an exercise. Without a change, " +
    "it prints the review and the age of each finding.",
  details:
    "It writes review.json and review.json.sig, and leaves the run's own files unchanged. " +
    "Each change adds a revision, and earlier ones are kept. A reviewed exercise can no " +
    "longer be resumed, and its report.reviewed.html shows owners and dates.\n\n" +
    "The key comes from --key, FIREDRILL_REVIEW_KEY_FILE or FIREDRILL_REVIEW_KEY, in that " +
    "order. It must differ from the key that signed the run.",
  groups: {
    Review: ["file", "reviewer", "decision", "reported-to", "retest-of"],
    Findings: ["adopt", "owner", "due", "close", "accept", "reopen", "note", "retested-by"],
    Signatures: ["unsigned", "same-key"],
  },
  options: [
    {
      flag: "file",
      value: "FILE",
      description:
        "a YAML file with findings, reviewer, decision and reportedTo; - for standard input",
    },
    { flag: "reviewer", value: "NAME", description: "the reviewer's name" },
    {
      flag: "decision",
      value: "DECISION",
      description: "accepted, accepted-with-findings or rejected",
      default: "as decided before",
    },
    { flag: "reported-to", value: "NAME", description: "who the result was reported to" },
    {
      flag: "adopt",
      value: "ID",
      multiple: true,
      description: "turn a report's proposal into a finding; use with --owner and --due",
    },
    {
      flag: "owner",
      value: "NAME",
      description: "with --adopt: the finding's owner",
      default: "the proposed owner",
    },
    { flag: "due", value: "DATE", description: "with --adopt: the due date, such as 2027-01-31" },
    {
      flag: "close",
      value: "ID",
      multiple: true,
      description: "mark a finding as fixed; needs --note or --retested-by",
    },
    {
      flag: "accept",
      value: "ID",
      multiple: true,
      description: "accept a finding without fixing it; needs --note",
    },
    {
      flag: "reopen",
      value: "ID",
      multiple: true,
      description: "reopen a finding; needs --note",
    },
    { flag: "note", value: "TEXT", description: "the reason for --close, --accept or --reopen" },
    {
      flag: "retested-by",
      value: "RUN",
      description: "with --close: the passing run that confirms the fix",
    },
    {
      flag: "retest-of",
      value: "RUN",
      description: "the earlier run whose findings this run retested",
    },
    { flag: "key", value: "FILE", description: "private key of the reviewer" },
    { flag: "unsigned", description: "write a review that is marked as unsigned" },
    {
      flag: "same-key",
      description: "allow the key that signed the run, on a disposable target; the review says so",
    },
    reportsOption("where to read reports"),
    { flag: "json", description: "print one JSON document" },
    LANG_OPTION,
  ],
  examples: [
    {
      line: "firedrill report review 2b00fa --file review.yaml --key reviewer.pem",
      what: "record findings and a decision",
    },
    {
      line: "firedrill report review 2b00fa --close F1 --retested-by 14b6f6 --reviewer Bo --key reviewer.pem",
      what: "close a finding",
    },
    {
      line: "firedrill report review 2b00fa",
      what: "show the review, with the age of each finding",
    },
  ],
  exitCodes: [
    [0, "shown or recorded"],
    [1, "shown, but review.json was modified"],
    [2, "the file or the options have problems, or no such run"],
    [3, "review.json cannot be written"],
    [5, "refused: the key also signed the run, or the review belongs to a different run"],
  ],
};

interface LoadedReview {
  readonly review: Review | null;
  readonly problem: Message | null;
}

export const bucket: BucketUser = ({ positionals, list }) => ({
  reads: { runs: [...positionals, ...list("retested-by")] },
});

/** Shows a review, or adds a revision and shows it. */
export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const language = await languageFor(io, help, options);
  const dir = runFolder(
    io,
    options.positionals[0] ?? "",
    resolveReportsDir(io, options.text("reports")),
  );
  const { hasChangeFlags } = await import("../review-flags.ts");
  if (hasChangeFlags(options)) return await change(io, options, dir, language);
  for (const flag of ["key", "unsigned", "same-key"])
    if (options.on(flag)) throw usage(help, say`--${flag} only applies when you change the review`);
  const [{ reviewedRun }, { readReview }] = await Promise.all([
    import("../../evidence/review/run.ts"),
    import("../../evidence/review/file.ts"),
  ]);
  const { record } = reviewedRun(dir);
  const { review, problem } = readReview(dir);
  return await show(io, options, record, { review, problem }, language);
}

async function change(
  io: Io,
  options: ParsedOptions,
  dir: string,
  language: Language,
): Promise<number> {
  const [
    { parseReviewChange },
    { recordReview, reviewedRun, retestProblem },
    { findSigner },
    { oneLine },
    { wallNow },
  ] = await Promise.all([
    import("../review-flags.ts"),
    import("../../evidence/review/run.ts"),
    import("../../../../evidence/find-signer.ts"),
    import("../../../../report/html/escape.ts"),
    import("../../../../util/clock.ts"),
  ]);
  const file = await readFile(io, options);
  if (file === "problems") return EXIT.usage;
  const reviewed = reviewedRun(dir);
  const runId = (name: string, isRetest: boolean): string => {
    const other = reviewedRun(
      runFolder(io, name, resolveReportsDir(io, options.text("reports"))),
    ).record;
    const problem = retestProblem(reviewed.record, other, isRetest);
    if (problem !== null) throw usage(help, problem);
    const [mine, theirs] = [reviewed.record, other].map(({ playbooks }) => playbooks.join(", "));
    if (!other.playbooks.some((each) => reviewed.record.playbooks.includes(each)))
      io.stderr.write(
        `note: run ${oneLine(other.id)} is of playbook ${oneLine(theirs ?? "")}, not of ${oneLine(mine ?? "")}: check that it tested the same thing\n`,
      );
    return other.id;
  };
  const wanted = parseReviewChange(options, file, runId, reviewed.record.proposals);
  if (options.on("unsigned") && options.on("key"))
    throw usage(help, say`--key and --unsigned can't be used together`);
  const found = options.on("unsigned")
    ? null
    : findSigner({
        flag: options.text("key"),
        cwd: io.cwd,
        env: io.env,
        variable: "FIREDRILL_REVIEW_KEY",
      });
  if (found === null && !options.on("unsigned"))
    throw usage(help, say`there is no key to sign the review with: pass --key FILE or --unsigned`);
  if (found !== null && found.warning !== null) io.stderr.write(`${found.warning}\n`);
  const review = recordReview(dir, reviewed, wanted, {
    signer: found?.signer ?? null,
    allowSameKey: options.on("same-key"),
    now: wallNow(),
  });
  if (isExercise(dir)) {
    (await import("../../evidence/files.ts")).writeReviewedPages(dir, language);
    const page =
      language.lang === "en" ? "report.reviewed.html" : `report.reviewed.${language.lang}.html`;
    io.stderr.write(printLines([say`Report: ${join(relative(io.cwd, dir), page)}`], language));
  }
  return await show(io, options, reviewed.record, { review, problem: null }, language);
}

async function readFile(io: Io, options: ParsedOptions): Promise<ReviewFile | "problems" | null> {
  const name = options.text("file");
  if (name === undefined) return null;
  const [{ readPlaybooks }, { parseReviewFile }, { renderProblems }] = await Promise.all([
    import("../../../../playbook/read.ts"),
    import("../../playbook/review.ts"),
    import("../../../../playbook/render-problem.ts"),
  ]);
  const { files, problems } = await readPlaybooks(
    [name],
    { cwd: io.cwd, stdin: io.stdin },
    io.interrupted,
  );
  const [read] = files;
  if (problems.length === 0 && (read === undefined || files.length > 1))
    throw usage(help, say`--file takes one file`);
  const parsed = read === undefined ? { problems } : parseReviewFile(read.text, read.file);
  if ("review" in parsed) return parsed.review;
  io.stderr.write(
    renderProblems(
      parsed.problems,
      new Map(read === undefined ? [] : [[read.file, read.text]]),
      io.color,
    ),
  );
  return "problems";
}

async function show(
  io: Io,
  options: ParsedOptions,
  run: ReviewSubject,
  { review, problem }: LoadedReview,
  language: Language,
): Promise<number> {
  const [
    { ageDays, openFindings, overdueDays },
    { reviewText },
    { oneLine },
    { messageJson, messageText },
    { wallNow },
  ] = await Promise.all([
    import("../../core/records/review.ts"),
    import("../../report/review-text.ts"),
    import("../../../../report/html/escape.ts"),
    import("../../../../text/say.ts"),
    import("../../../../util/clock.ts"),
  ]);
  const now = wallNow();
  if (options.on("json")) {
    const findings = (review?.findings ?? []).map((finding) => ({
      id: finding.id,
      ageDays: ageDays(finding, now),
      overdueDays: overdueDays(finding, now),
    }));
    const open = review === null ? 0 : openFindings(review).length;
    io.stdout.write(
      `${messageJson({ schema: "firedrill.dev/review-status/v1", run: run.id, problem, open, findings, review }, 2)}\n`,
    );
  } else {
    if (problem !== null) io.stdout.write(`${oneLine(messageText(problem, language))}\n`);
    io.stdout.write(
      review === null
        ? printLines([say`${oneLine(run.id)}: not reviewed`], language)
        : reviewText(review, run.operator, now, language),
    );
  }
  return problem === null ? EXIT.passed : EXIT.failed;
}
