// Completes `run --plan FILE` with the playbook, parameters and target that the plan was made for.

import { resolvePlannedSet, type SavedPlan } from "../../app/plan/plan-file.ts";
import { TARGET_FLAGS } from "../../app/plan/plan-request.ts";
import type { SavedSuite } from "../../app/suite-reader.ts";
import { type CommandHelp, type ParsedOptions, parseOptions } from "../command.ts";
import { setFlags } from "../parse-flags.ts";

/** Adds what the command leaves out. Its own arguments win, and a guard then refuses a mismatch. */
export function addPlanned(
  help: CommandHelp,
  given: ParsedOptions,
  saved: SavedPlan | SavedSuite | null,
): ParsedOptions {
  if (saved === null || "plans" in saved || saved.request === undefined) return given;
  const { playbooks, set, where } = saved.request;
  const hasTarget = ["target", "site", "context"].some(given.on);
  const targetArgs = TARGET_FLAGS.filter((flag) => !hasTarget && !given.on(flag)).flatMap((flag) =>
    where[flag] === undefined ? [] : `--${flag}=${where[flag]}`,
  );
  // Another playbook may not have these parameters.
  const isSamePlaybook = given.positionals.every((name) => playbooks.includes(name));
  const ownSet = setFlags(given);
  const missing = Object.entries(set).filter(([name]) => isSamePlaybook && !(name in ownSet));
  const setArgs = Object.entries(resolvePlannedSet(Object.fromEntries(missing))).map(
    (pair) => `--set=${pair.join("=")}`,
  );
  const ownArgs = given.inOrder.map(({ flag, value }) =>
    help.options.some((each) => each.flag === flag && each.value !== undefined)
      ? `--${flag}=${value}`
      : `--${flag}`,
  );
  const named = given.positionals.length > 0 ? given.positionals : playbooks;
  return parseOptions(help, [...targetArgs, ...setArgs, ...ownArgs, "--", ...named]);
}
