import { relative } from "node:path";
import type { Io } from "../../app/io.ts";
import { loadPlaybooks, readNamedPlaybooks } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import { APPROVAL_OPTIONS, approvalOf } from "../../app/run/approval.ts";
import { type RunDone, reportsDirOf, runMany, worstExit } from "../../app/run/run-many.ts";
import { KEY_OPTION, signerOf } from "../../app/signing.ts";
import { OVERRIDE_OPTIONS, targetOverrides, WHERE_OPTIONS } from "../../app/target/target-spec.ts";
import { targetRequest } from "../../app/target/use-target.ts";
import { errorOf } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import { filedUnder } from "../../core/records/bucket-records.ts";
import { OUTCOME_TEXT } from "../../report/terms.ts";
import { printLines } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { counted, type Language, say } from "../../text/say.ts";
import { groupBy } from "../../util/group-by.ts";
import { reportsOption } from "../bucket/options.ts";
import { type BucketUser, type CommandHelp, parseOptions } from "../command.ts";
import { LANG_OPTION, languageFor } from "../lang.ts";
import { numberFlag, setFlags } from "../parse-flags.ts";

export const help: CommandHelp = {
  name: "run",
  usage: "[options] PLAYBOOK… | --plan EXERCISE",
  details:
    "A PLAYBOOK is a name from `firedrill list`, a file, a folder, a glob or - for standard input; a file of yours comes before a shipped one.\n" +
    "Without --target a disposable cluster is started for each playbook and\n" +
    "taken down after it; with --target kind, one for all that ask for the same. Every attempt leaves a line in reports/ledger.jsonl and a folder with the journal, run.json, report.html, report.md,\n" +
    "junit.xml and ctrf.json. In a GitHub Actions job the step gets a summary and annotations. Ctrl-C ends the run and undoes what is in; after a kill -9, run: firedrill recover\n" +
    "With the plan of a suite it runs that exercise, and the same command continues it after a stop or a crash. See docs/exercise.md.",
  options: [
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description:
        "local or kind (a disposable cluster), local:NAME or kind:NAME (see: firedrill up), or cluster:NAME or standalone:NAME (see: firedrill target add)",
      default: "what the playbook says, else local",
    },
    ...WHERE_OPTIONS,
    ...OVERRIDE_OPTIONS,
    { flag: "set", value: "NAME=VALUE", multiple: true, description: "set a parameter of the playbook" },
    reportsOption("where reports go"),
    { flag: "repeat", value: "N", description: "run each playbook N times on the same target; prints min, median and max", default: "1" },
    { flag: "retry", description: "run an inconclusive playbook once more; both runs are kept, and the second counts" },
    { flag: "seed", value: "N", description: "seed of every random choice; printed and recorded", default: "random" },
    {
      flag: "plan",
      value: "FILE",
      description: "refuse to run unless the live target still matches this plan (from: firedrill plan --out)",
    },
    { flag: "step", description: "of an exercise: ask go, skip or stop before each drill" },
    {
      flag: "until",
      value: "TIME",
      description: "of an exercise: have every fault undone by then, such as 22:00",
      default: "the end of the approval",
    },
    { flag: "restart", description: "of an exercise: start from the first drill, with a new report" },
    ...APPROVAL_OPTIONS,
    KEY_OPTION,
    LANG_OPTION,
    { flag: "operator", value: "NAME", description: "who runs this, for the report", default: "the login name" },
    { flag: "keep", description: "keep the disposable cluster" },
    { flag: "json", description: "print one event a line as JSON" },
    { flag: "quiet", short: "q", description: "print phases and problems only" },
    { flag: "verbose", description: "print whole commands and lines" },
  ],
  examples: [
    { line: "firedrill run leader-crash", what: "crash the leader of a disposable cluster" },
    {
      line: "firedrill up --name lab && firedrill run --target local:lab --set hold=5s leader-crash",
      what: "the same on a cluster that stays",
    },
    { line: "firedrill run --target kind playbooks/", what: "a folder of playbooks on one kind cluster" },
    { line: "firedrill run --repeat 5 --seed 7 leader-crash", what: "five measured runs" },
    { line: "firedrill run --plan exercise.json --step", what: "an exercise, drill by drill" },
  ],
  exitCodes: [
    [0, "passed"],
    [1, "failed: an objective was missed or the steady state did not come back"],
    [2, "a bad playbook or command line"],
    [3, "inconclusive: an effect was not proved, or could not be measured"],
    [4, "something is left broken (beats all others)"],
    [5, "refused or stopped by a guard"],
    [70, "a bug in firedrill"],
    [130, "interrupted, and undone"],
  ],
};

export const bucket: BucketUser = async (options, io) => {
  const planFile = options.text("plan");
  const saved = planFile === undefined ? null : (await import("../../app/plan/plan-file.ts")).readPlanFile(io, planFile);
  const exercise = saved !== null && "exercise" in saved ? saved : null;
  const { type, name } = exercise?.exercise.target ?? targetRequest(options);
  return { writes: { cluster: name === null ? null : filedUnder(`${type ?? ""}:${name}`), exercise: exercise?.digest } };
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const planFile = options.text("plan");
  const approved = planFile === undefined ? null : (await import("../../app/plan/plan-file.ts")).readPlanFile(io, planFile);
  if (approved !== null && "exercise" in approved)
    return (await import("../../app/exercise/run.ts")).runExercise(io, options, approved, await languageFor(io, help, options));
  const stray = ["step", "until", "restart"].find(options.on);
  if (stray !== undefined)
    throw errorOf(
      "USAGE",
      say`--${stray} is for an exercise`,
      say`plan one with: firedrill plan --target TARGET --out exercise.json SUITE`,
    );
  if (options.positionals.length === 0) {
    throw errorOf("USAGE", say`no playbook is named`, say`for example: firedrill run leader-crash; see: firedrill list`);
  }
  const registry = await loadRegistry();
  const json = options.on("json");
  const read = await readNamedPlaybooks(io, options.positionals);
  if (read.suites.some(({ brief }) => brief !== null))
    io.stderr.write("note: spec.exercise is recorded only when the suite runs from a plan (firedrill plan --out exercise.json)\n");
  const playbooks = await loadPlaybooks(io, read, registry, setFlags(options), json);
  if (playbooks === null) return EXIT.usage;
  const repeat = numberFlag(options, "repeat", 1, 1000) ?? 1;
  const language = await languageFor(io, help, options);
  const done = await runMany(io, {
    playbooks,
    registry,
    target: targetRequest(options),
    overrides: targetOverrides(options),
    seed: approved?.plan.seed ?? numberFlag(options, "seed", 0, 4_294_967_295),
    repeat,
    retry: options.on("retry"),
    reportsDir: reportsDirOf(io, options.text("reports")),
    operator: options.text("operator"),
    approvedPlan: approved?.digest ?? null,
    savedPlan: approved?.plan,
    approval: await approvalOf(io, options),
    signer: signerOf(io, options.text("key")),
    keep: options.on("keep"),
    json,
    quiet: options.on("quiet"),
    verbose: options.on("verbose"),
    language,
  });
  await conclude(io, done, { json, repeat, language });
  const { tellGithub } = await import("../github-summary.ts");
  const counting = done.filter(({ isRetried }) => isRetried !== true);
  const records = counting.flatMap(({ record }) => record ?? []);
  tellGithub(io, records, json, { records: counting.flatMap(({ shown }) => shown ?? []), language });
  return worstExit(counting.map(({ exitCode }) => exitCode));
}

/** Prints how runs ended: the summary of each, repetitions, totals. */
export async function conclude(
  io: Io,
  done: readonly RunDone[],
  options: { readonly json: boolean; readonly repeat: number; readonly language: Language },
): Promise<void> {
  const { language } = options;
  if (options.json) {
    for (const { playbook, exitCode, dir, record, seed, error } of done) {
      io.stdout.write(
        `${JSON.stringify({ type: "result", playbook: playbook.name, outcome: record?.outcome ?? (error === undefined ? "refused" : "error"), exitCode, dir, seed, verdict: record?.verdict ?? null })}\n`,
      );
    }
    return;
  }
  const { renderSummary } = await import("../../report/run/terminal-summary.ts");
  const { reportPage } = await import("../../evidence/reports.ts");
  const { withPreviousRun } = await import("../../evidence/previous-run.ts");
  const { renderSinceLastRun } = await import("../../report/history/since-last-run.ts");
  for (const { shown, dir, error } of done) {
    if (error !== undefined) io.stdout.write(printLines(["", say`The drill ended with an error: ${error}`], language));
    if (shown === null || dir === null) continue;
    io.stdout.write(`\n${renderSummary(shown, { color: io.color, width: io.stdout.columns, language })}`);
    const runs = options.repeat === 1 ? withPreviousRun(dir) : null;
    if (runs !== null) io.stdout.write(`\n${renderSinceLastRun(runs, io.stdout.columns, language)}`);
    io.stdout.write(printLines(["", say`Report: ${`${relative(io.cwd, dir) || "."}/${reportPage(language)}`}`], language));
  }
  if (options.repeat > 1) {
    const { renderRepeats, summarizeRepeats } = await import("../../report/run/repeat.ts");
    for (const records of groupBy(
      done.flatMap(({ record }) => (record === null ? [] : [record])),
      (record) => record.run.playbook.name,
    ).values()) {
      io.stdout.write(`\n${renderRepeats(summarizeRepeats(records), language)}`);
    }
  }
  const counting = done.filter(({ isRetried }) => isRetried !== true);
  if (counting.length > 1 && options.repeat === 1) {
    const counts = groupBy(counting, ({ record }) => record?.outcome ?? "refused");
    const outcomes = [...counts].map(([outcome, runs]) => say`${runs.length} ${OUTCOME_TEXT[outcome]}{@runs}`);
    io.stdout.write(printLines(["", say`${counted(counting.length, "playbook")}: ${listNames(outcomes)}`], language));
  }
}
