// Fits a finding's remedy to how the run was started: a flag for a shipped playbook, a line for the
// user's own, and a new plan for a real cluster.

import { copyPath, shippedName } from "../../core/playbook-names.ts";
import type { NextStep, Remedy } from "../../core/records/finding.ts";
import type { Invocation } from "../../core/records/invocation.ts";
import { openIntents } from "../../core/records/open-intents.ts";
import type { RunStarted } from "../../core/records/run-started.ts";
import { say, type Text } from "../../text/say.ts";
import { shellWords } from "../../util/shell-words.ts";
import type { Collected } from "../fold/collect.ts";
import { joinSentences } from "../fold/words.ts";
import { adviseOnChanges } from "./changes.ts";
import type { Draft } from "./draft.ts";

const PLAN_FILE = "plan.json";
/** `plan` doesn't take these. */
const RUN_ONLY_FLAGS = new Set([
  "reports",
  "key",
  "operator-key",
  "operator",
  "lang",
  "keep",
  "web",
  "blind",
]);

interface Rerun extends Invocation {
  readonly playbook: string;
}

export function fitNextStep(draft: Draft, collected: Collected): NextStep<Text> | null {
  const { verdict, causedBy, advice } = draft;
  const onChanges = adviseOnChanges(collected);
  const isProblem = verdict === "missed" || verdict === "inconclusive";
  if (onChanges !== null && isProblem && openIntents(collected.entries).length === 0)
    return {
      // Only advice on a known cause is worth reading before that on the change.
      text: causedBy && advice ? joinSentences(advice, onChanges) : onChanges,
      commands: [],
    };
  return fitRemedy(draft, collected);
}

function fitRemedy(draft: Draft, collected: Collected): NextStep<Text> | null {
  const { run } = collected;
  const { kind, verdict, advice, remedy } = draft;
  if (kind === "broken")
    return {
      text: adviseRepair(collected),
      commands: [shellWords(["firedrill", "recover", run.run])],
    };
  if (kind === "down" && !run.target.throwAway) {
    const fix = say`Fix the cause now: Firedrill can't undo it. Then check the cluster:`;
    return {
      text: advice === undefined ? fix : joinSentences(advice, fix),
      commands: [shellWords(["firedrill", "status", targetName(run)])],
    };
  }
  if (verdict === "met" && draft.isPartial !== true) return null;
  if (verdict === "met" || (verdict === null && remedy === undefined))
    return advice === undefined ? null : { text: advice, commands: [] };
  const same: Rerun = {
    command: "run",
    flags: [],
    set: {},
    ...run.invocation,
    playbook: shippedName(run.playbook.file) ?? run.playbook.file,
  };
  const { rerun, ...step } = applyRemedy(
    remedy ?? { change: "nothing" },
    chooseAdvice(draft),
    same,
    run,
  );
  // A run may not say how it was started, and only the user knows another target.
  const isKnown = run.invocation !== undefined && remedy?.change !== "target";
  return { ...step, commands: isKnown ? listCommands(rerun, collected) : [] };
}

function chooseAdvice({ verdict, advice, remedy }: Draft): Text {
  // The record's own advice names both a flag and a line, because it can't know which applies.
  if (remedy?.change === "hold")
    return verdict === null
      ? (advice ?? say`To test heartbeats too, keep the fault in place longer.`)
      : say`The fault ended too soon for a verdict. Keep it in place longer.`;
  if (advice !== undefined) return advice;
  return verdict === "missed"
    ? say`Fix what is named above. The report has the details.`
    : say`This run has no verdict. Remove the cause if you can.`;
}

function adviseRepair({ steps, sealed }: Collected): Text {
  if (steps.some(({ undone }) => undone?.verified === false))
    return say`Fix what made the undo fail, and repair the cluster now:`;
  return sealed
    ? say`Repair the cluster now:`
    : say`Repair the cluster now. This command leaves a running drill alone:`;
}

interface Fitted extends Omit<NextStep<Text>, "commands"> {
  readonly rerun: Rerun;
}

function applyRemedy(remedy: Remedy, advice: Text, same: Rerun, run: RunStarted): Fitted {
  const setting = (name: string, value: string): Rerun =>
    Object.hasOwn(run.parameters, name)
      ? { ...same, command: "run", set: { ...same.set, [name]: value } }
      : same;
  switch (remedy.change) {
    case "nothing":
    case "target":
      return { text: advice, rerun: same };
    case "parameter":
      return { text: advice, rerun: setting(remedy.name, remedy.value) };
    case "omit":
      return {
        text: advice,
        rerun: { ...same, flags: same.flags.filter(([name]) => name !== remedy.flag) },
      };
    case "hold":
      return Object.hasOwn(
        shippedName(run.playbook.file) === null ? same.set : run.parameters,
        "hold",
      )
        ? { text: advice, rerun: setting("hold", remedy.value) }
        : editPlaybook(
            advice,
            say`step "${remedy.step}"{@fault}`,
            `hold: ${remedy.value}`,
            same,
            run,
          );
    case "playbook":
      return editPlaybook(advice, remedy.under, remedy.line, same, run);
  }
}

/** A shipped playbook has to be copied first. */
function editPlaybook(
  advice: Text,
  place: Text,
  line: string,
  same: Rerun,
  run: RunStarted,
): Fitted {
  const shipped = shippedName(run.playbook.file);
  if (shipped === null)
    return {
      text: joinSentences(advice, say`Put the line below into ${place}.`),
      line,
      rerun: same,
    };
  return {
    text: joinSentences(
      advice,
      say`Copy the playbook with "firedrill init --from ${shipped}", and put the line below into ${place}.`,
    ),
    line,
    rerun: { ...same, command: "run", playbook: copyPath(shipped) },
  };
}

function targetName({ target: { type, name, throwAway } }: RunStarted): string {
  return throwAway ? type : `${type}:${name}`;
}

function listCommands(
  { command, flags, set, playbook, targetFrom, suite }: Rerun,
  { run, guards }: Collected,
): readonly string[] {
  const line = (verb: string, own: Invocation["flags"], ...last: readonly string[]): string =>
    shellWords([
      "firedrill",
      verb,
      ...own.flatMap(([name, value]) => (value === "" ? `--${name}` : [`--${name}`, value])),
      ...last,
    ]);
  if (command === "demo") return [line(command, flags)];
  if (command === "rehearse-backup") {
    const { backup } = run.parameters;
    // That command itself prints how to plan a rehearsal on production.
    const needsPlan = guards.some(({ guard, ok }) => guard === "consent" && !ok);
    return typeof backup === "string" && !needsPlan ? [line(command, flags, backup)] : [];
  }
  const { disposable, throwAway, type } = run.target;
  const isImplied =
    suite !== undefined ||
    targetFrom !== undefined ||
    (throwAway && type !== "kind") ||
    flags.some(([name]) => name === "target" || name === "site");
  const all: Invocation["flags"] = [
    ...(isImplied ? [] : [["target", targetName(run)] as const]),
    ...flags,
    ...Object.entries(set).map(([name, value]) => ["set", `${name}=${value}`] as const),
  ];
  if (suite === undefined && targetFrom !== undefined)
    return [line("run", all, playbook, targetFrom)];
  const file = suite ?? playbook;
  if (disposable || throwAway) return [line("run", all, file)];
  const needsApproval = guards.some(({ guard }) => guard === "approval");
  return [
    line("plan", [...all.filter(([name]) => !RUN_ONLY_FLAGS.has(name)), ["out", PLAN_FILE]], file),
    ...(needsApproval ? [line("approve", [], PLAN_FILE)] : []),
    line("run", [...all, ["plan", PLAN_FILE]], file),
  ];
}
