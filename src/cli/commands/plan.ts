import { errorOf } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import { messageText, say } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { SHIPPED_PREFIX } from "../../util/package-files.ts";
import { freshSeed } from "../../util/random.ts";
import { type CommandHelp, parseOptions } from "../command.ts";
import type { Io } from "../io.ts";
import { fitToTarget, loadPlaybooks } from "../load-playbooks.ts";
import { expectPositionals, numberFlag, setFlags } from "../parse-flags.ts";
import { loadRegistry } from "../registry.ts";
import { specFor, targetWishes, WHERE_OPTIONS, WISH_OPTIONS } from "../target-spec.ts";
import { targetRequest, useTarget } from "../use-target.ts";

export const help: CommandHelp = {
  name: "plan",
  usage: "[options] PLAYBOOK",
  details:
    "PLAYBOOK is a name from `firedrill list` or a file.\n" +
    "Resolves every role to members of the live target and prints each command or API call, its inverse, and the quorum arithmetic.\n" +
    "Nothing is touched. With --out the plan is written to a file; `firedrill run --plan FILE` refuses to run when the live target differs.\n" +
    "Without --target a disposable cluster is started to plan against, and deleted.",
  options: [
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description: "local or kind (a disposable cluster), local:NAME, kind:NAME or cluster:NAME",
      default: "what the playbook says, else local",
    },
    ...WHERE_OPTIONS,
    ...WISH_OPTIONS,
    { flag: "set", value: "NAME=VALUE", multiple: true, description: "set a parameter of the playbook" },
    { flag: "seed", value: "N", description: "seed of the picks", default: "random" },
    { flag: "out", short: "o", value: "FILE", description: "write the plan to a file for: firedrill run --plan" },
    { flag: "json", description: "print the plan as JSON" },
    { flag: "verbose", description: "print whole commands" },
  ],
  examples: [
    { line: "firedrill plan leader-crash", what: "see what would happen" },
    { line: "firedrill plan --target local:lab --out plan.json leader-crash", what: "save a plan to run later" },
  ],
  exitCodes: [
    [0, "planned, and no guard would refuse it"],
    [2, "a bad playbook or command line"],
    [5, "a guard would refuse it"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const registry = await loadRegistry();
  const json = options.on("json");
  const playbooks = await loadPlaybooks(io, options.positionals, registry, setFlags(options), json);
  if (playbooks === null) return EXIT.usage;
  const [loaded] = playbooks;
  if (loaded === undefined || playbooks.length !== 1) throw errorOf("USAGE", say`firedrill plan takes one playbook`, say`name a file`);
  const print = (line: string): void => io.stderr.write(`${line}\n`);
  const request = targetRequest(options);
  const spec = specFor(loaded, registry, targetWishes(options), request.type);
  const used = await useTarget(io, request, spec, (what) => print(messageText(what)), io.interrupted);
  try {
    const [
      { makePlan, planDigest },
      guards,
      { checkTarget },
      { checkPrecautions },
      { countNodes },
      { renderPlan },
      { surroundCommands, surroundingsOf, withCommands },
      { lookAtCluster },
      { checkFreeze },
      { nextAfterPlan },
      { checkPermissions },
      { checkMeasurable },
      { gentlePace },
      { withCanaries },
      { quote },
    ] = await Promise.all([
      import("../../runner/plan.ts"),
      import("../../runner/guards.ts"),
      import("../../runner/target-guards.ts"),
      import("../../runner/claim.ts"),
      import("../../runner/prepare.ts"),
      import("../../report/plan-text.ts"),
      import("../../runner/surroundings.ts"),
      import("../../runner/look-again.ts"),
      import("../../runner/freeze-guards.ts"),
      import("../approval-options.ts"),
      import("../../runner/permissions.ts"),
      import("../../runner/measurable.ts"),
      import("../../runner/pace.ts"),
      import("../../runner/with-canaries.ts"),
      import("../../targets/tools/shell-session.ts"),
    ]);
    const playbook = await fitToTarget(loaded, used.target, (what) => print(messageText(what)), io.interrupted);
    const facts = await used.target.facts(io.interrupted);
    const view = await lookAtCluster(used.target, io.interrupted);
    const capabilities = guards.checkCapabilities(playbook, registry, used.target);
    const permissions = await checkPermissions(playbook, registry, used.target, io.interrupted);
    guards.refuse([capabilities, ...permissions]);
    const drilled = { playbook, registry, target: used.target, shell: io };
    const surrounded = surroundCommands(drilled, surroundingsOf(drilled, "plan"));
    const planned = await makePlan(
      playbook,
      surrounded.registry,
      surrounded.target,
      numberFlag(options, "seed", 0, 4_294_967_295) ?? freshSeed(),
      io.interrupted,
    );
    const plan = withCommands(planned, drilled);
    const findings = [
      capabilities,
      ...permissions,
      ...checkTarget(playbook, used.target),
      ...guards.checkRequires(playbook, view, facts.versions["etcd"], await countNodes(playbook, used.target, io.interrupted)),
      ...guards.checkBlastRadius(playbook, registry, plan, view),
      guards.checkNeeds(plan),
      ...checkFreeze(used.target, wallNow(), plan.longestMs ?? 0),
      ...(await checkPrecautions(used.target, plan, view, io.interrupted)),
      ...(await checkMeasurable(
        gentlePace(playbook, registry, used.target).playbook,
        registry,
        withCanaries(used.target, playbook.canaries, facts),
        io.interrupted,
      )),
    ];
    const isAllowed = findings.every(({ ok }) => ok);
    const digest = planDigest(plan);
    const out = options.text("out");
    if (out !== undefined) (await import("../plan-file.ts")).writePlanFile(io, out, plan, digest, used.target);
    if (json) io.stdout.write(`${JSON.stringify({ plan, digest, guards: findings })}\n`);
    else {
      const named = options.positionals[0] ?? "";
      const words = [...Object.entries(setFlags(options)).flatMap(([name, value]) => ["--set", `${name}=${value}`]), named];
      const again = words.map((word) => (/^[\w=./,:-]+$/.test(word) ? word : quote(word))).join(" ");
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
