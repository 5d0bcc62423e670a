// Which etcd a machine runs, and how: read off its process, and where none runs off the manifest or the unit that would start one.

import { posix } from "node:path";
import { readScript } from "../../../system/read-script.ts";
import type { NodeMachine } from "../../access/node-access.ts";
import { askMachine } from "../ask-machine.ts";
import { ETCD_SETTINGS, type EtcdSetting, type FoundEtcd } from "../layout.ts";
import { additionsOf, HELD_FILE } from "../systemd/unit-scripts.ts";
import { HELD, MANIFESTS, ORIGINAL } from "./paths.ts";

const VARIABLES = ETCD_SETTINGS.map((name) => `ETCD_${name.toUpperCase().replaceAll("-", "_")}`).join("\\|");
const LINES = `sed -n -e 's/^ *\\(- \\)\\{0,1\\}--*\\([a-z-]*[=: ]\\)/a \\2/p' -e 's/^"\\{0,1\\}\\(${VARIABLES}\\)=/e \\1=/p'`;

/**
 * Prints a line \`== process UNIT PATH\`, \`== manifest\` or \`== unit UNIT PATH STATE\` for each way in which an etcd of this machine's runs or would be
 * started, and below it \`a NAME=VALUE\` for arguments and settings in a file, \`e VARIABLE=VALUE\` for its environment. \`w FOLDER\` is its working folder.
 * UNIT is "pod" for a container of the kubelet's, and "none" for what neither it nor a unit of its own keeps up.
 */
export const FIND_ETCD: string = readScript(import.meta.url, "scripts/find-etcd.sh", {
  LINES,
  ORIGINAL,
  HELD,
  MANIFESTS,
  ALL_DROP_INS: additionsOf("*"),
  HELD_FILE,
  UNIT_DROP_INS: additionsOf("$unit"),
});

/** The etcd of a machine; null for none. Throws TARGET_UNREACHABLE when it cannot be asked. */
export async function findEtcd(machine: NodeMachine, signal: AbortSignal): Promise<FoundEtcd | null> {
  return chooseEtcd(parseEtcds(await askMachine(machine, FIND_ETCD, signal)));
}

interface Candidate extends FoundEtcd {
  readonly from: "process" | "manifest" | "unit";
  /** Nobody would start it: a unit that a package brought. */
  readonly idle: boolean;
}

/** Pure: what the script printed. */
export function parseEtcds(text: string): readonly Candidate[] {
  return text
    .split(/^== /m)
    .slice(1)
    .map((part): Candidate => {
      const [head = "", ...lines] = part.split("\n");
      const [from = "", unit = "pod", program = "", state = ""] = head.split(" ");
      const settings = new Map<EtcdSetting, string>();
      for (const line of lines) {
        const [, kind, key = "", value = ""] = /^([ae]) ([A-Za-z_-]+)[=: ]\s*(.*)$/.exec(line) ?? [];
        const name = kind === "e" ? key.slice("ETCD_".length).toLowerCase().replaceAll("_", "-") : key;
        const known = ETCD_SETTINGS.find((each) => each === name);
        if (known !== undefined)
          settings.set(
            known,
            value
              .trim()
              .replace(/^(["'])(.*)\1$/, "$2")
              .replace(/"$/, ""),
          );
      }
      const folder = /^w [!-]?(\/.*)$/m.exec(part)?.[1];
      if (folder !== undefined && settings.size > 0)
        settings.set("data-dir", posix.resolve(folder, settings.get("data-dir") || `${settings.get("name") ?? "default"}.etcd`));
      return {
        from: from === "process" || from === "unit" ? from : "manifest",
        partial: from === "unit" && posix.basename(program) !== "etcd",
        idle: from === "unit" && !["enabled", "held"].includes(state),
        service: unit === "none" ? null : unit === "pod" ? { kind: "static-pod", manifest: "etcd.yaml" } : { kind: "unit", unit, program },
        settings,
      };
    });
}

/** Pure: the one that Kubernetes would use. Some keep their events in a second one, on other ports. */
export function chooseEtcd(found: readonly Candidate[]): FoundEtcd | null {
  const usual = found.filter(({ settings }) => !/events/.test(`${settings.get("name")} ${settings.get("data-dir")}`));
  const ranked = (["process", "manifest", "unit"] as const).flatMap((from) => usual.filter((each) => each.from === from && !each.idle));
  const chosen = ranked.find(({ service }) => service !== null) ?? ranked[0];
  if (chosen === undefined) return null;
  // An edited start lacks nothing, but a process of a pod's does not say which file it is from.
  return { service: chosen.service, settings: chosen.settings, partial: chosen.partial };
}
