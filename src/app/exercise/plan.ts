// `firedrill plan` for a suite, or for several playbooks.

import { type ParsedOptions, shellWords, wordsOf } from "../../cli/command.ts";
import { errorOf } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Registry } from "../../core/playbook.ts";
import type { ExercisePlan } from "../../core/records/exercise.ts";
import type { Target } from "../../core/target/target.ts";
import type { Suite } from "../../playbook/suite.ts";
import { renderExercisePlan } from "../../report/exercise/plan-text.ts";
import { oneLine } from "../../report/html/escape.ts";
import { resolveDrill } from "../../runner/exercise/plan.ts";
import { digestsOf, exerciseDigest } from "../../runner/exercise/rule.ts";
import { targetText } from "../../targets/index.ts";
import { messageJson, messageText, say, type Text } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import type { Io } from "../io.ts";
import { writeExercisePlan } from "../plan/plan-file.ts";
import { fitToTarget, type LoadedPlaybook } from "../playbooks/load-playbooks.ts";
import { noApproverNote } from "../run/approval.ts";
import { targetRequest, useTarget } from "../target/use-target.ts";

/** Far more than an evening holds; each takes seconds to plan. */
const MAX_DRILLS = 200;

export interface ExerciseRequest {
  readonly playbooks: readonly LoadedPlaybook[];
  readonly suite: Suite | undefined;
  readonly registry: Registry;
  readonly seed: number;
}

export async function planExercise(io: Io, options: ParsedOptions, { playbooks, suite, registry, seed }: ExerciseRequest): Promise<number> {
  const request = targetRequest(options);
  if (request.name === null)
    throw errorOf(
      "USAGE",
      say`an exercise is planned against a cluster that stays`,
      say`add --target cluster:NAME, or start one with firedrill up and add --target local:NAME`,
    );
  if (options.positionals.includes("-")) throw errorOf("USAGE", say`an exercise reads its playbooks again when it runs`, say`name a file`);
  if (playbooks.length > MAX_DRILLS) throw errorOf("USAGE", say`an exercise has at most ${MAX_DRILLS} playbooks`, say`split the suite`);
  const tell = (text: Text): void => io.stderr.write(`${messageText(oneLine(text))}\n`);
  await using target = (await useTarget(io, request, null, tell, io.interrupted)).target;
  const facts = await target.facts(io.interrupted);
  const resolved = [];
  for (const [index, loaded] of playbooks.entries()) {
    tell(`planning ${index + 1} of ${playbooks.length}: ${loaded.name}`);
    const playbook = await fitToTarget(loaded, target, tell, io.interrupted);
    resolved.push({ playbook, ...(await resolveDrill({ playbook, registry, target, seed, shell: io }, facts, io.interrupted)) });
  }
  const { type, name, environment, fingerprint } = target;
  const exercise: ExercisePlan = {
    name: suite?.name ?? "exercise",
    title: suite?.title ?? options.positionals.join(", "),
    named: options.positionals,
    brief: suite?.brief ?? null,
    target: { type, name, environment, fingerprint, versions: facts.versions },
    plannedBy: io.user,
    plannedAt: wallNow().toISOString(),
    drills: resolved.flatMap(({ drill }) => drill ?? []),
    leftOut: resolved.flatMap(({ drill, playbook, reasons }) =>
      drill === null ? [{ playbook: playbook.name, title: playbook.title, reasons }] : [],
    ),
  };
  const notNow = [...new Map(resolved.flatMap((each) => each.notNow).map(({ guard, detail }) => [guard, `${guard}: ${detail}`])).values()];
  const digest = exerciseDigest(digestsOf(exercise));
  const out = options.text("out");
  if (out !== undefined && exercise.drills.length > 0) writeExercisePlan(io, out, exercise, digest);
  if (options.on("json")) io.stdout.write(`${messageJson({ exercise, digest, notNow })}\n`);
  else {
    const lines = [
      ...notNow.map((why) => `REFUSES right now, and is checked again before each drill: ${oneLine(why)}`),
      ...nextSteps(exercise, target, options),
    ];
    io.stdout.write(`${renderExercisePlan(exercise, digest, options.on("verbose"))}\n${lines.join("\n")}\n`);
  }
  return exercise.leftOut.length + notNow.length === 0 ? EXIT.passed : EXIT.refused;
}

function nextSteps({ drills, leftOut, named }: ExercisePlan, target: Target, options: ParsedOptions): readonly string[] {
  const change = `To change a playbook that comes with Firedrill, copy it (firedrill init --from NAME), or start from: firedrill init --for ${targetText(target)}`;
  if (drills.length === 0) return ["No drill can run, so there is no plan. Fix what is listed above, then plan again.", change];
  const first = leftOut.length === 0 ? [] : ["The plan runs without what is left out. To include that, fix it and plan again.", change];
  const out = options.text("out");
  if (out === undefined) {
    const again = shellWords([...wordsOf(options, ["target", "context", "config-file", "set"]), "--out", "exercise.json", ...named]);
    return [...first, `Next: write it to a file: firedrill plan ${again}`];
  }
  const run = `firedrill run ${shellWords(["--plan", out, ...wordsOf(options, ["context", "config-file"])])}`;
  if (target.approvers !== undefined)
    return [...first, `Next: let somebody else approve it: firedrill approve ${shellWords([out])}`, `Then: ${run}`];
  return [...first, ...noApproverNote(target), `Next: ${run}`];
}
