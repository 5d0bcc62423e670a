import type { Io } from "../../app/io.ts";
import { fitToTarget, loadPlaybooks, readNamedPlaybooks } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import { OVERRIDE_OPTIONS, specFor, targetOverrides, WHERE_OPTIONS } from "../../app/target/target-spec.ts";
import { targetRequest, useTarget } from "../../app/target/use-target.ts";
import { EXIT } from "../../core/outcome.ts";
import { relevantFacts } from "../../core/target/playbook-needs.ts";
import { messageText } from "../../text/say.ts";
import { SHIPPED_PREFIX } from "../../util/files/package-files.ts";
import { freshSeed } from "../../util/random.ts";
import { type CommandHelp, parseOptions, SET_OPTION, shellWords, wordsOf } from "../command.ts";
import { expectPositionals, numberFlag, setFlags } from "../parse-flags.ts";

export const help: CommandHelp = {
  name: "plan",
  usage: "[options] PLAYBOOK…",
  details:
    "PLAYBOOK is a name from `firedrill list` or a file.\n" +
    "Resolves every role to members of the live target and prints each command or API call, its inverse, and the quorum arithmetic.\n" +
    "Nothing is touched. With --out the plan is written to a file; `firedrill run --plan FILE` refuses to run when the live target differs.\n" +
    "A suite, or several playbooks, become an exercise: one plan, one approval, one report. See docs/exercise.md.\n" +
    "Without --target a disposable cluster is started to plan against, and deleted.",
  options: [
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description: "local or kind (a disposable cluster), local:NAME, kind:NAME, cluster:NAME or standalone:NAME",
      default: "what the playbook says, else local",
    },
    ...WHERE_OPTIONS,
    ...OVERRIDE_OPTIONS,
    SET_OPTION,
    { flag: "seed", value: "N", description: "seed of the picks", default: "random" },
    { flag: "out", short: "o", value: "FILE", description: "write the plan to a file for: firedrill run --plan" },
    { flag: "json", description: "print the plan as JSON" },
    { flag: "verbose", description: "print whole commands" },
  ],
  examples: [
    { line: "firedrill plan leader-crash", what: "see what would happen" },
    { line: "firedrill plan --target local:lab --out plan.json leader-crash", what: "save a plan to run later" },
    { line: "firedrill plan --target cluster:staging --out exercise.json suites/weekly", what: "plan an exercise" },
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
  const read = await readNamedPlaybooks(io, options.positionals);
  const playbooks = await loadPlaybooks(io, read, registry, setFlags(options), json);
  if (playbooks === null) return EXIT.usage;
  const [loaded] = playbooks;
  const seed = numberFlag(options, "seed", 0, 4_294_967_295) ?? freshSeed();
  const suite = read.suites.find(({ brief }) => brief !== null) ?? read.suites[0];
  if (loaded === undefined || playbooks.length > 1 || suite?.brief != null)
    return (await import("../../app/exercise/plan.ts")).planExercise(io, options, { playbooks, suite, registry, seed });
  const print = (line: string): void => io.stderr.write(`${line}\n`);
  const request = targetRequest(options);
  const spec = specFor(loaded, registry, targetOverrides(options), request.type);
  const used = await useTarget(io, request, spec, (what) => print(messageText(what)), io.interrupted);
  try {
    const [{ planDigest }, { refuse }, { previewRun }, { renderPlan }, { nextAfterPlan }] = await Promise.all([
      import("../../runner/plan/plan.ts"),
      import("../../runner/guards/guards.ts"),
      import("../../runner/plan/preview.ts"),
      import("../../report/plan-text.ts"),
      import("../../app/run/approval.ts"),
    ]);
    const playbook = await fitToTarget(loaded, used.target, (what) => print(messageText(what)), io.interrupted);
    const facts = relevantFacts(await used.target.facts(io.interrupted), playbook, registry);
    const { plan, findings } = await previewRun({ playbook, registry, target: used.target, seed, shell: io }, facts, io.interrupted);
    if (plan === null) {
      refuse(findings);
      return EXIT.refused;
    }
    const isAllowed = findings.every(({ ok }) => ok);
    const digest = planDigest(plan);
    const out = options.text("out");
    if (out !== undefined) (await import("../../app/plan/plan-file.ts")).writePlanFile(io, out, plan, digest, used.target);
    if (json) io.stdout.write(`${JSON.stringify({ plan, digest, guards: findings })}\n`);
    else {
      const again = shellWords([...wordsOf(options, ["set"]), ...options.positionals]);
      const next = isAllowed ? nextAfterPlan(used.target, out, again) : nextAfterRefusal(playbook.file);
      io.stdout.write(renderPlan(plan, digest, findings, facts, options.on("verbose")) + next.map((line) => `${line}\n`).join(""));
    }
    return isAllowed ? EXIT.passed : EXIT.refused;
  } finally {
    await used.release(false);
  }
}

function nextAfterRefusal(file: string): readonly string[] {
  const next = "Next: fix what is refused above, then plan again.";
  if (!file.startsWith(SHIPPED_PREFIX)) return [next];
  const shipped = file.slice(SHIPPED_PREFIX.length).replace(/\.yaml$/, "");
  return [next, `To change the playbook, copy it: firedrill init --from ${shipped}`];
}
