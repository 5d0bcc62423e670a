// Combines what the features add to `firedrill run`.

import type { Io } from "../../app/io.ts";
import type { CommandWatcher } from "../../app/run/command-watcher.ts";
import { featureRunExtensions } from "../../features/joined/run-extensions.ts";
import type { Language } from "../../text/say.ts";
import type { CommandHelp, ParsedOptions } from "../command.ts";
import type { RunsJudge } from "./run-extension.ts";

export const JUDGE_FLAGS: readonly string[] = featureRunExtensions.flatMap(
  ({ judge }) => judge?.flags ?? [],
);

/** The added headings follow the command's own, in the order of their options. */
export function extendHelp(own: CommandHelp): CommandHelp {
  const options = own.options.flatMap((option) => [
    option,
    ...featureRunExtensions.flatMap(({ optionsAfter }) => optionsAfter[option.flag] ?? []),
  ]);
  const position = (flags: readonly string[]): number =>
    options.findIndex(({ flag }) => flags.includes(flag));
  const added = featureRunExtensions
    .flatMap((each) => Object.entries(each.groups))
    .toSorted(([, a], [, b]) => position(a) - position(b));
  const groups = { ...own.groups };
  for (const [title, flags] of added) groups[title] = [...(groups[title] ?? []), ...flags];
  return { ...own, options, groups };
}

export function checkAddedFlags(options: ParsedOptions): void {
  for (const { checkFlags } of featureRunExtensions) checkFlags?.(options);
}

export async function prepareJudges(io: Io, options: ParsedOptions): Promise<readonly RunsJudge[]> {
  const judges = await Promise.all(
    featureRunExtensions.flatMap(({ judge }) => judge?.prepare(io, options) ?? []),
  );
  return judges.filter((judge) => judge !== null);
}

/** The first watcher that the flags ask for, if any. */
export async function openWatcher(
  io: Io,
  options: ParsedOptions,
  language: Language,
): Promise<CommandWatcher | null> {
  for (const { watch } of featureRunExtensions) {
    const watcher = await watch?.(io, options, language);
    if (watcher != null) return watcher;
  }
  return null;
}
