// The team's own checks of its application: `helm test`, or a shell command. A playbook asks for
// them through its parameters, and they run before the first drill and after each.

import type { Findable } from "../../../core/findable.ts";
import type { Verdict } from "../../../core/outcome.ts";
import type { Playbook } from "../../../core/playbook.ts";
import type { Message, Text } from "../../../text/say.ts";
import { parseDuration } from "../../../util/duration.ts";
import { redactOutput } from "../../../util/redact.ts";

const DEFAULT_WITHIN_MS = 120_000;

export type TeamCheck = { readonly withinMs: number } & (
  | { readonly id: "helm-test" }
  | { readonly id: "command"; readonly line: string }
);

export interface TeamCheckResult {
  /** Inconclusive if the check could not run. */
  readonly verdict: Verdict;
  readonly what: Message;
  /** Its last output, masked. */
  readonly details?: readonly Text[];
  readonly advice?: Text;
}

/**
 * Lists the checks that a playbook asks for: `helm test`, a command, or both. Parameters are
 * recognized by their `find`, so that another one of the same name runs nothing.
 */
export function listTeamChecks({ lookups = [] }: Playbook): readonly TeamCheck[] {
  const read = (wanted: Findable): string =>
    lookups.find(({ find }) => find === wanted)?.value ?? "";
  const withinMs = parseDuration(read("application.check-within")) ?? DEFAULT_WITHIN_MS;
  const line = read("application.check").trim();
  return [
    ...(read("application.helm-test") === "true" ? [{ id: "helm-test", withinMs } as const] : []),
    ...(line === "" ? [] : [{ id: "command", line, withinMs } as const]),
  ];
}

/** The check's name in reports: "helm test", or its command with secrets masked. */
export function teamCheckName(check: TeamCheck): string {
  return check.id === "command" ? redactOutput(check.line) : "helm test";
}
