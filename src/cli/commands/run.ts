// The command `firedrill run`: run playbooks and write a report of each.

import type { Io } from "../../app/io.ts";
import type { SavedPlan } from "../../app/plan/plan-file.ts";
import { loadPlaybooks, readNamedPlaybooks } from "../../app/playbooks/load-playbooks.ts";
import { defaultRepeat } from "../../app/playbooks/runs-once.ts";
import { loadRegistry } from "../../app/registry.ts";
import { loadApproval } from "../../app/run/approval.ts";
import { runsExit, worstExit } from "../../app/run/exit-code.ts";
import { resolveReportsDir } from "../../app/run/resolve-reports-dir.ts";
import { runMany } from "../../app/run/run-many.ts";
import { loadSigner } from "../../app/signing.ts";
import type { SavedSuite } from "../../app/suite-reader.ts";
import { isSetUpError, UPGRADE_FLAGS } from "../../core/application/deploy.ts";
import { createError } from "../../core/errors.ts";
import { requireBuiltIn } from "../../core/missing-feature.ts";
import { EXIT } from "../../core/outcome.ts";
import { historyName } from "../../core/records/subject.ts";
import { featureSuiteRunners } from "../../features/joined/suite-runners.ts";
import { say } from "../../text/say.ts";
import { reportsOption } from "../bucket/options.ts";
import { type BucketUser, type CommandHelp, type ParsedOptions, parseOptions } from "../command.ts";
import { DEPLOY_GROUPS, DEPLOY_OPTIONS, UPGRADE_OPTIONS } from "../deploy-flags.ts";
import { describeInvocation } from "../invocation.ts";
import { LANG_OPTION, languageFor } from "../lang.ts";
import { numberFlag, setFlags } from "../parse-flags.ts";
import { followRuns, printGithubSummary, printRuns } from "../print/runs.ts";
import {
  checkAddedFlags,
  extendHelp,
  JUDGE_FLAGS,
  openWatcher,
  prepareJudges,
} from "../run/extensions.ts";
import { addPlanned } from "../run/planned-options.ts";
import { APPROVAL_OPTIONS, approvalFiles, displayFlags, KEY_OPTION } from "../run-flags.ts";
import {
  OVERRIDE_OPTIONS,
  SITE_OPTION,
  targetOverrides,
  targetRequest,
  WHERE_OPTIONS,
} from "../target-flags.ts";

export const help: CommandHelp = extendHelp({
  name: "run",
  usage: "[options] PLAYBOOK… | --plan FILE",
  intro:
    "Runs playbooks against a target and writes a report for each. Ctrl-C stops the run and " +
    "undoes its faults.",
  details:
    "PLAYBOOK is a name from `firedrill list`, a file, a folder, a glob, or - for standard " +
    "input. Your own file takes precedence over a built-in playbook.\n\n" +
    "Without --target, each playbook gets a disposable cluster that is deleted afterwards. " +
    "With --target kind, playbooks with the same requirements share one.\n\n" +
    "Each attempt is recorded in reports/ledger.jsonl, and gets a folder with its journal, " +
    "run.json, report.html, report.md, junit.xml and ctrf.json. In GitHub Actions, the step " +
    "gets a summary and annotations. If the runner is killed, run `firedrill recover`.\n\n" +
    "With --plan, it takes the playbook, the target and the --set values from that plan. " +
    "With the plan of a suite, it runs that exercise. Repeat the command to resume after a " +
    "stop or a crash. See docs/start/exercise.md.",
  groups: {
    "Disposable cluster": ["members", "with", "config", "image", "keep"],
    ...DEPLOY_GROUPS,
    "Its upgrade": UPGRADE_FLAGS,
    "Plan and approval": ["plan", "approval", "operator-key"],
  },
  options: [
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description:
        "local or kind (a disposable cluster), local:NAME or kind:NAME (see: firedrill up), or cluster:NAME or standalone:NAME (see: firedrill target add)",
      default: "the playbook's setting, else local",
    },
    SITE_OPTION,
    ...WHERE_OPTIONS,
    ...OVERRIDE_OPTIONS,
    ...DEPLOY_OPTIONS,
    ...UPGRADE_OPTIONS,
    {
      flag: "set",
      value: "NAME=VALUE",
      multiple: true,
      description: "set a parameter of the playbook",
    },
    reportsOption("where reports go"),
    {
      flag: "repeat",
      value: "N",
      description: "run each playbook N times on the same target; prints min, median and max",
      default: "1, or 5 with --compare",
    },
    {
      flag: "retry",
      description:
        "run an inconclusive playbook once more, unless it saw harm; both runs are kept, and the second counts",
    },
    {
      flag: "seed",
      value: "N",
      description: "seed of every random choice; printed and recorded",
      default: "random",
    },
    {
      flag: "plan",
      value: "FILE",
      description:
        "run this plan (from: firedrill plan --out), or refuse if the live target no longer matches it",
    },
    { flag: "blind", description: "hide the fault from the people who follow a runbook" },
    ...APPROVAL_OPTIONS,
    KEY_OPTION,
    LANG_OPTION,
    {
      flag: "operator",
      value: "NAME",
      description: "who runs this, for the report",
      default: "the login name",
    },
    { flag: "keep", description: "keep the disposable cluster" },
    { flag: "json", description: "print events as JSON, one per line" },
    { flag: "quiet", short: "q", description: "print phases and problems only" },
    { flag: "verbose", description: "print every command and check, and the whole result" },
  ],
  examples: [
    { line: "firedrill run etcd/leader-crash", what: "crash the leader of a disposable cluster" },
    {
      line: "firedrill up --name lab && firedrill run --target local:lab --set hold=5s etcd/leader-crash",
      what: "the same on a cluster that keeps running",
    },
    {
      line: "firedrill run --target kind playbooks/",
      what: "a folder of playbooks on one kind cluster",
    },
    {
      line: "firedrill run --target kind --deploy ./chart suites/application",
      what: "deploy a chart, and see whether its requests survive restarts and lost nodes",
    },
    {
      line: "firedrill run --target kind --upgrade-from ./old --deploy ./chart suites/application",
      what: "the same, after measuring the upgrade from an old release",
    },
    { line: "firedrill run --repeat 5 --seed 7 etcd/leader-crash", what: "five measured runs" },
    {
      line: "firedrill run --compare s3://drills/shop etcd/leader-crash",
      what: "fail if five runs are worse than those of the main branch",
    },
    { line: "firedrill run --plan plan.json", what: "exactly what was planned" },
    { line: "firedrill run --plan exercise.json --step", what: "an exercise, drill by drill" },
  ],
  exitCodes: [
    [0, "passed"],
    [1, "failed: an objective was missed or got worse, or the steady state did not come back"],
    [2, "a bad playbook, chart or command line"],
    [
      3,
      "inconclusive: an effect was not proved or not measured, the baseline is unreadable, too few runs were compared, the deployment failed, or the report did not reach its bucket",
    ],
    [4, "something is left broken; takes precedence over all other codes"],
    [5, "refused or stopped by a guard"],
    [70, "a bug in firedrill"],
    [130, "interrupted, and undone"],
  ],
});

export const bucket: BucketUser = async (options, io) => {
  const saved = await readPlanFlag(io, options);
  const suite = saved !== null && "plans" in saved ? saved : null;
  const { type, name } = suite?.plannedFor ?? targetRequest(addPlanned(help, options, saved));
  return {
    writes: {
      cluster: name === null ? null : historyName(`${type ?? ""}:${name}`),
      exercise: suite?.digest,
    },
  };
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const given = parseOptions(help, args);
  const approved = await readPlanFlag(io, given);
  const options = addPlanned(help, given, approved);
  if (approved !== null && "plans" in approved) {
    const runner = requireBuiltIn(featureSuiteRunners, "--plan");
    return runner.run(
      io,
      options,
      approved,
      displayFlags(options, await languageFor(io, help, options)),
    );
  }
  checkAddedFlags(options);
  if (options.positionals.length === 0) {
    throw createError(
      "USAGE",
      say`no playbook was specified`,
      say`for example: firedrill run etcd/leader-crash; see: firedrill list`,
    );
  }
  const registry = await loadRegistry();
  const json = options.on("json");
  const [target, overrides] = [targetRequest(options), targetOverrides(options)];
  const read = await readNamedPlaybooks(
    io,
    options.positionals,
    setFlags(options),
    approved?.plan,
    { deploy: overrides.deploy, isNamed: target.name !== null },
  );
  if (read.suites.some(({ brief }) => brief !== null))
    io.stderr.write(
      "note: spec.exercise is recorded only when the suite runs from a plan (firedrill plan --out exercise.json)\n",
    );
  const playbooks = await loadPlaybooks(io, read, registry, setFlags(options), json);
  if (playbooks === null) return EXIT.usage;
  const judges = await prepareJudges(io, options);
  const repeat =
    numberFlag(options, "repeat", 1, 1000) ??
    defaultRepeat(
      { playbooks, registry },
      { isCompared: judges.length > 0, hasPlan: approved !== null },
    );
  const reportsDir = resolveReportsDir(io, options.text("reports"));
  const display = displayFlags(options, await languageFor(io, help, options));
  await using watcher = await openWatcher(io, options, display.language);
  const { onRunDone, printed } = followRuns(io, display);
  const done = await runMany(watcher?.io ?? io, {
    ...display,
    playbooks,
    registry,
    target,
    overrides,
    seed: approved === null ? numberFlag(options, "seed", 0, 4_294_967_295) : undefined,
    repeat,
    retry: options.on("retry"),
    reportsDir,
    operator: options.text("operator"),
    saved: approved ?? undefined,
    approval: await loadApproval(io, approvalFiles(options)),
    signer: loadSigner(io, options.text("key")),
    keep: options.on("keep"),
    onRunDone,
    invocation: describeInvocation("run", options, io, JUDGE_FLAGS),
  }).catch(async (error: unknown) => {
    if (isSetUpError(error))
      (await import("../github-summary.ts")).reportSetUpToGithub(io, error, display.language);
    throw error;
  });
  watcher?.show(done);
  await printRuns(io, done, {
    ...display,
    playbooks,
    printed,
    repeat,
    hasJudge: judges.length > 0,
  });
  const exitCodes = [runsExit(done)];
  for (const judge of judges) exitCodes.push(await judge(done, display, reportsDir));
  await printGithubSummary(io, done, { ...display, playbooks });
  return worstExit(exitCodes);
}

async function readPlanFlag(
  io: Io,
  options: ParsedOptions,
): Promise<SavedPlan | SavedSuite | null> {
  const file = options.text("plan");
  if (file === undefined) return null;
  return (await import("../../app/plan/plan-file.ts")).readPlanFile(io, file);
}
