// A check before a drill stops a control plane process: the files that it needs to start again,
// such as certificates, must still exist, and its settings must be those that it started with.

import { queryNode } from "../../../../nodes/access/run-script.ts";
import { FLAG_FUNCTIONS } from "../../../../nodes/layouts/flags.ts";
import type { Keeper } from "../../../../nodes/layouts/keeper.ts";
import { describeNewer } from "../../../../nodes/layouts/newer-files.ts";
import { type Component, filterByRole } from "../../../../nodes/layouts/processes.ts";
import type { NeedCheck } from "../../../../operations/need-checks.ts";
import { readScript } from "../../../../system/read-script.ts";
import { joinNames } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { ClusterContext } from "../../context.ts";

const PRINT_MISSING = FLAG_FUNCTIONS + readScript(import.meta.url, "missing-files.sh");
const PRINT_CHANGED = FLAG_FUNCTIONS + readScript(import.meta.url, "changed-files.sh");

/**
 * Requires the files that a running process's settings name. It read them when it started, so it runs
 * on without them, or with their old content, but no undo could start it like that again.
 */
export function needsStartFiles(
  component: Component & Pick<Keeper, "logUnit" | "hashedManifest">,
  context: Pick<ClusterContext, "scan">,
): NeedCheck {
  const { machine, role, logUnit = "", hashedManifest = "" } = component;
  return {
    on: machine.name,
    what: say`the files that ${role}'s flags name`,
    purpose: say`start it again`,
    find: async (signal) => {
      const newest = filterByRole(component, await context.scan(machine, signal)).at(-1);
      if (newest === undefined) return { ok: true, found: say`none` };
      const listFiles = async (script: string): Promise<readonly string[]> => {
        const args = [String(newest.pid), logUnit, hashedManifest];
        const { stdout } = await queryNode(machine, script, args, {}, signal);
        return stdout.split("\n").filter((line) => line !== "");
      };
      const [missing, changed] = await Promise.all([
        listFiles(PRINT_MISSING),
        listFiles(PRINT_CHANGED),
      ]);
      if (missing.length > 0)
        return {
          ok: false,
          found: say`missing ${joinNames(missing)}`,
          advice: say`add the missing files, or correct the flags`,
        };
      const pick = (word: string): readonly string[] =>
        changed.flatMap((line) => (line.startsWith(`${word} `) ? line.slice(word.length + 1) : []));
      if (pick("differs").length > 0)
        return {
          ok: false,
          found: say`the content of ${joinNames(pick("differs"))} changed after its last start, so it may not start again`,
          advice: say`check the change, and restart ${role} yourself`,
        };
      return describeNewer(pick("newer"), role, ["-d", `@${pick("old")[0] ?? 0}`]);
    },
  };
}
