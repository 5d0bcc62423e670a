// Detects a machine's etcd from its process or, if none is running, from the manifest or unit that
// would start it.

import { posix } from "node:path";
import { DAMAGE_COPIES } from "../../../core/etcd/damage-copies.ts";
import { readScript } from "../../../system/read-script.ts";
import type { NodeMachine } from "../../access/node-access.ts";
import { askMachine } from "../ask-machine.ts";
import { FLAG_FUNCTIONS } from "../flags.ts";
import { ETCD_SETTINGS, type EtcdSetting, type FoundEtcd } from "../layout.ts";
import { dropInDir, HELD_FILE } from "../systemd/unit-scripts.ts";
import { findHostFolder } from "./host-folder.ts";
import { HELD, MANIFESTS, ORIGINAL } from "./paths.ts";

/**
 * Prints `== process UNIT PATH`, `== manifest` or `== unit UNIT PATH STATE` for each etcd that runs
 * or could start on the machine. Below each come `a NAME=VALUE` for its settings and `w FOLDER`
 * for the working directory. UNIT is
 * "pod" for a kubelet container, and "none" if neither the kubelet nor a dedicated unit
 * supervises it. A manifest adds its lines as `y LINE`, and `d FILE` for other files with its pod.
 */
export const FIND_ETCD: string =
  FLAG_FUNCTIONS +
  readScript(import.meta.url, "scripts/find-etcd.sh", {
    SETTINGS: ETCD_SETTINGS.join("|"),
    ORIGINAL,
    HELD,
    MANIFESTS,
    DAMAGE_COPIES,
    ALL_DROP_INS: dropInDir("*"),
    HELD_FILE,
    UNIT_DROP_INS: dropInDir("$unit"),
  });

/** Finds a machine's etcd; null if it has none. Throws TARGET_UNREACHABLE if it is unreachable. */
export async function findEtcd(
  machine: NodeMachine,
  signal: AbortSignal,
): Promise<FoundEtcd | null> {
  return chooseEtcd(parseEtcds(await askMachine(machine, FIND_ETCD, signal)));
}

interface Candidate extends FoundEtcd {
  readonly from: "process" | "manifest" | "unit";
  /** A unit that would never start, such as one installed by a package. */
  readonly idle: boolean;
  readonly manifest: string;
}

/** Parses the output of FIND_ETCD. */
export function parseEtcds(text: string): readonly Candidate[] {
  return text
    .split(/^== /m)
    .slice(1)
    .map((part): Candidate => {
      const [head = "", ...lines] = part.split("\n");
      const [from = "", unit = "pod", program = "", state = ""] = head.split(" ");
      const settings = parseSettings(lines);
      const folder = /^w [!-]?(\/.*)$/m.exec(part)?.[1];
      if (folder !== undefined && settings.size > 0)
        settings.set(
          "data-dir",
          posix.resolve(
            folder,
            settings.get("data-dir") || `${settings.get("name") ?? "default"}.etcd`,
          ),
        );
      const marked = (mark: string) =>
        lines.filter((line) => line.startsWith(`${mark} `)).map((line) => line.slice(2));
      return {
        manifest: marked("y").join("\n"),
        otherManifests: marked("d"),
        from: from === "process" || from === "unit" ? from : "manifest",
        partial: from === "unit" && posix.basename(program) !== "etcd",
        idle: from === "unit" && !["enabled", "held"].includes(state),
        service: parseService(unit, program),
        settings,
      };
    });
}

function parseSettings(lines: readonly string[]): Map<EtcdSetting, string> {
  return new Map(
    lines.flatMap((line) => {
      const name = ETCD_SETTINGS.find((each) => line.startsWith(`a ${each}=`));
      return name === undefined ? [] : [[name, line.slice(line.indexOf("=") + 1).trim()] as const];
    }),
  );
}

function parseService(unit: string, program: string): FoundEtcd["service"] {
  if (unit === "none") return null;
  if (unit === "pod") return { kind: "static-pod", manifest: "etcd.yaml" };
  return { kind: "unit", unit, program };
}

/**
 * Picks the etcd that Kubernetes would use. Some clusters keep events in a second one on other
 * ports.
 */
export function chooseEtcd(found: readonly Candidate[]): FoundEtcd | null {
  const usual = found.filter(
    ({ settings }) => !/events/.test(`${settings.get("name")} ${settings.get("data-dir")}`),
  );
  const ranked = (["process", "manifest", "unit"] as const).flatMap((from) =>
    usual.filter((each) => each.from === from && !each.idle),
  );
  const chosen = ranked.find(({ service }) => service !== null) ?? ranked[0];
  if (chosen === undefined) return null;
  // An edited start has all settings, but a pod's process doesn't reveal which file it came from.
  const etcd = { service: chosen.service, settings: chosen.settings, partial: chosen.partial };
  const pod = ranked.find(({ from }) => from === "manifest");
  return chosen.service?.kind === "static-pod" && pod !== undefined ? onHost(etcd, pod) : etcd;
}

/** Replaces the container's folders with the machine's. */
function onHost(etcd: FoundEtcd, pod: Candidate): FoundEtcd {
  const settings = new Map(etcd.settings);
  for (const name of ["data-dir", "wal-dir"] as const) {
    const folder = settings.get(name);
    if (folder) settings.set(name, findHostFolder(pod.manifest, folder) ?? folder);
  }
  const dataDir = pod.settings.get("data-dir");
  return {
    ...etcd,
    settings,
    isEphemeral: dataDir !== undefined && findHostFolder(pod.manifest, dataDir) === null,
    otherManifests: pod.otherManifests ?? [],
  };
}
