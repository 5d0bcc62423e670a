// A check before a drill stops a k3s or RKE2 server: its files must not have changed since it last
// started, or it may not start again.

import type { NeedCheck } from "../../../operations/need-checks.ts";
import { readScript } from "../../../system/read-script.ts";
import { say } from "../../../text/say.ts";
import type { NodeMachine } from "../../access/node-access.ts";
import { queryNode } from "../../access/run-script.ts";
import { FLAG_FUNCTIONS } from "../flags.ts";
import { describeNewer } from "../newer-files.ts";
import type { Flavour } from "./flavour.ts";

const LIST_CHANGED = FLAG_FUNCTIONS + readScript(import.meta.url, "list-changed-files.sh");

/**
 * Requires the program, settings and shared keys that the server last started with. An undo would
 * otherwise be the first start with the new ones, and could not bring the old ones back.
 */
export function needsUnchangedFiles(flavour: Flavour, machine: NodeMachine): NeedCheck {
  const { title, program, dataDir, serverUnit } = flavour;
  const folder = `${dataDir}/server`;
  return {
    on: machine.name,
    what: say`the program, settings and keys that ${title} started with`,
    purpose: say`start it again`,
    find: async (signal) => {
      const args = [folder, serverUnit, `/etc/rancher/${program}/config.yaml`];
      const { stdout } = await queryNode(machine, LIST_CHANGED, args, {}, signal);
      const newer = stdout.split("\n").filter((line) => line !== "");
      return describeNewer(newer, title, ["-r", `${folder}/token`]);
    },
  };
}
