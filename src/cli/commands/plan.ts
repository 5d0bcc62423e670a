// The command `firedrill plan`: show what a playbook or a suite would do, without doing it.
import type { Io } from "../../app/io.ts";
import { loadPlaybooks, readNamedPlaybooks } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import { requireBuiltIn } from "../../core/missing-feature.ts";
import { EXIT } from "../../core/outcome.ts";
import { featureSuiteRunners } from "../../features/joined/suite-runners.ts";
import { freshSeed } from "../../util/random.ts";
import { type CommandHelp, optionsToArgs, parseOptions, SET_OPTION } from "../command.ts";
import { expectPositionals, numberFlag, setFlags } from "../parse-flags.ts";
import {
  OVERRIDE_OPTIONS,
  SITE_OPTION,
  targetOverrides,
  targetRequest,
  WHERE_OPTIONS,
} from "../target-flags.ts";

export const help: CommandHelp = {
  name: "plan",
  usage: "[options] PLAYBOOK…",
  intro:
    "Shows what a playbook would do to a target, without changing anything. It prints each " +
    "command or API call, its undo, and the effect on quorum.",
  details:
    "PLAYBOOK is a file, or a name from `firedrill list`. Without --target, Firedrill plans " +
    "against a disposable cluster and then deletes it.\n\n" +
    "Save the plan with --out. `firedrill run --plan FILE` refuses to run if the target no " +
    "longer matches it.\n\n" +
    "A suite, or several playbooks, becomes an exercise with one plan, one approval and one " +
    "report. See docs/start/exercise.md.",
  groups: { "Disposable cluster": ["members", "with", "config", "image"] },
  options: [
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description:
        "local or kind (a disposable cluster), local:NAME, kind:NAME, cluster:NAME or standalone:NAME",
      default: "the playbook's setting, else local",
    },
    SITE_OPTION,
    ...WHERE_OPTIONS,
    ...OVERRIDE_OPTIONS,
    SET_OPTION,
    { flag: "seed", value: "N", description: "seed of every random choice", default: "random" },
    {
      flag: "out",
      short: "o",
      value: "FILE",
      description: "save the plan for `firedrill run --plan`",
    },
    {
      flag: "predict",
      description:
        "say what a lost or drained node is expected to take down; the report then compares",
    },
    { flag: "json", description: "print the plan as JSON" },
    { flag: "verbose", description: "print commands in full" },
  ],
  examples: [
    { line: "firedrill plan etcd/leader-crash", what: "see what would happen" },
    {
      line: "firedrill plan --target local:lab --out plan.json etcd/leader-crash",
      what: "save a plan to run later",
    },
    {
      line: "firedrill plan --target cluster:staging --out exercise.json suites/weekly",
      what: "plan an exercise",
    },
  ],
  exitCodes: [
    [0, "planned, and no guard would refuse it"],
    [2, "a bad playbook or command line"],
    [5, "a guard would refuse it; an exercise is still planned, without the drills that can't run"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, Number.POSITIVE_INFINITY);
  const registry = await loadRegistry();
  const json = options.on("json");
  const read = await readNamedPlaybooks(io, options.positionals, setFlags(options));
  const playbooks = await loadPlaybooks(io, read, registry, setFlags(options), json);
  if (playbooks === null) return EXIT.usage;
  const [loaded] = playbooks;
  const seed = numberFlag(options, "seed", 0, 4_294_967_295) ?? freshSeed();
  const suite = read.suites.find(({ brief }) => brief !== null) ?? read.suites[0];
  const [named, out] = [options.positionals, options.text("out")];
  const asked = {
    registry,
    seed,
    out,
    target: targetRequest(options),
    predict: options.on("predict"),
  };
  const printing = {
    json,
    out,
    verbose: options.on("verbose"),
    words: (flags: readonly string[]) => optionsToArgs(options, flags),
  };
  if (loaded === undefined || playbooks.length > 1 || suite?.brief != null) {
    const runner = requireBuiltIn(featureSuiteRunners, "plan SUITE");
    return runner.plan(io, { ...asked, playbooks, suite, named }, printing);
  }
  const { printPlan } = await import("../print/plan.ts");
  const { planPlaybook } = await import("../../app/plan/plan.ts");
  const planned = await planPlaybook(io, {
    ...asked,
    playbook: loaded,
    named: { playbooks: named, set: setFlags(options) },
    overrides: targetOverrides(options),
  });
  printPlan(io, planned, { ...printing, named, file: loaded.file });
  return planned.exitCode;
}
