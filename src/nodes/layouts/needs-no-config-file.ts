// Checks that etcd would obey the flags and variables of a start with other settings.

import type { NeedCheck } from "../../operations/need-checks.ts";
import { say } from "../../text/say.ts";
import type { NodeMachine } from "../access/node-access.ts";
import { runReadOnly } from "../access/run-script.ts";

const ASK_MS = 60_000;

/** `script` prints something only if etcd has a config file, which makes it ignore all else. */
export function needsNoConfigFile(
  machine: NodeMachine,
  script: string,
  args: readonly string[],
): NeedCheck {
  return {
    on: machine.name,
    what: say`etcd's settings`,
    purpose: say`start etcd with temporary settings`,
    find: async (signal) => {
      const options = { timeoutMs: ASK_MS, what: say`reading how ${"etcd"} starts` };
      if ((await runReadOnly(machine, script, args, options, signal)) === "")
        return { ok: true, found: "found" };
      return {
        ok: false,
        found: say`${"etcd"} uses a configuration file, so Firedrill cannot override its settings`,
        advice: say`skip drills that replace a member or force a new cluster`,
      };
    },
  };
}
