// Reads chosen settings of a machine's control plane. The node hashes whatever may be secret.

import { parseDocument } from "yaml";
import type {
  MachineSettings,
  SettingsRole,
  WantedSetting,
} from "../../../core/target/process-settings.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { runReadOnly } from "../../../nodes/access/run-script.ts";
import { FLAG_FUNCTIONS } from "../../../nodes/layouts/flags.ts";
import type { Layout } from "../../../nodes/layouts/layout.ts";
import type { NodeProcess } from "../../../nodes/layouts/processes.ts";
import { readScript } from "../../../system/read-script.ts";
import { say } from "../../../text/say.ts";

const READ_MS = 60_000;
const PRINT_SETTINGS = readScript(import.meta.url, "settings.sh");

interface Request {
  readonly wanted: readonly WantedSetting[];
  readonly salt: string;
  /** Oldest first. */
  readonly processes: readonly Pick<NodeProcess, "role" | "pid">[];
}

export async function readMachineSettings(
  machine: NodeMachine,
  { shell, paths }: Pick<Layout, "shell" | "paths">,
  { wanted, salt, processes }: Request,
  signal: AbortSignal,
): Promise<MachineSettings> {
  const [admin] = paths.adminKubeconfigs;
  const script = `${FLAG_FUNCTIONS}print_arguments() {
${shell.arguments}
${shell.serverSettings ?? ""}
[ ! -e ${admin} ] || printf '%s\\n' "== args admin" "--kubeconfig=${admin}"
}${PRINT_SETTINGS}`;
  const newest = new Map(processes.map(({ role, pid }) => [role, String(pid)]));
  newest.delete("kubelet");
  const words = wanted.map(({ role, flag, reading }) => `${role}:${flag}:${reading}`);
  const printed = await runReadOnly(
    machine,
    script,
    [salt, words.join(" "), ...[...newest].flat()],
    { timeoutMs: READ_MS, what: say`reading the control plane's settings` },
    signal,
  );
  return parseSettings(printed, wanted);
}

/**
 * The lines are `+ ROLE` for a process, `! ROLE` if its config file can't be read,
 * `= ROLE FLAG VALUE`, and `? ROLE FLAG` for a value that can't be read.
 */
function parseSettings(printed: string, wanted: readonly WantedSetting[]): MachineSettings {
  const found = new Map<SettingsRole, Map<string, readonly (string | null)[]>>();
  for (const line of printed.split("\n")) {
    const [kind, name, flag = "", ...words] = line.split(" ");
    const role = wanted.find((each) => each.role === name)?.role;
    if (role === undefined) continue;
    if (kind === "+") found.set(role, new Map());
    if (kind === "!") found.delete(role);
    const reading = wanted.find((each) => each.role === role && each.flag === flag)?.reading;
    const flags = found.get(role);
    if (reading === undefined || flags === undefined) continue;
    const text = words.join(" ");
    const value = reading === "encryption" ? toJson(text) : text;
    flags.set(flag, [...(flags.get(flag) ?? []), kind === "?" ? null : value]);
  }
  return found;
}

function toJson(base64: string): string | null {
  const document = parseDocument(Buffer.from(base64, "base64").toString());
  return document.errors.length > 0 ? null : JSON.stringify(document);
}
