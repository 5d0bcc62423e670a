// Reads the control plane's settings on its machines. Without access to those, it takes the flags
// that the API shows, and no file.

import type { Node } from "../../../core/kube/objects.ts";
import type {
  MachineSettings,
  ProcessSettings,
  SettingsRole,
  WantedSetting,
} from "../../../core/target/process-settings.ts";
import type { Target } from "../../../core/target/target.ts";
import type { ClusterView } from "../../../core/target/view.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { parseJson } from "../../../util/json.ts";
import { flagValues } from "../../../util/os/flags.ts";
import { randomHex } from "../../../util/random.ts";
import type { Read } from "../../predictions/read/missing.ts";
import { missing } from "../../predictions/read/read-list.ts";
import { isControlPlane } from "../collect-machines.ts";
import type { PodSummary } from "../seen.ts";
import { CLIENT_SETTINGS } from "./clients.ts";
import { ENCRYPTION, RELOAD_SETTINGS } from "./encryption.ts";
import type { PlaneProcess } from "./facts.ts";
import { PROGRAMS } from "./processes.ts";
import { SHARED_SETTINGS } from "./shared-settings.ts";
import { TRUST_SETTINGS } from "./trust.ts";

export const WANTED_SETTINGS: readonly WantedSetting[] = [
  ...SHARED_SETTINGS,
  ...TRUST_SETTINGS,
  ENCRYPTION,
  ...RELOAD_SETTINGS,
  ...CLIENT_SETTINGS,
];

const KUBE_ROLES = ["apiserver", "controller-manager", "scheduler"] as const;
const SALT_BYTES = 16;

interface Shown {
  readonly nodes: readonly Node[];
  readonly pods: readonly PodSummary[];
}

export async function collectPlaneProcesses(
  target: Pick<Target, "machines">,
  view: ClusterView,
  shown: Shown,
  signal: AbortSignal,
): Promise<Read<readonly PlaneProcess[]>> {
  if (view.machines === undefined) return missing("oneMachine");
  const planes = [
    ...new Set([
      ...view.machines.filter(({ controlPlane }) => controlPlane).map(({ name }) => name),
      ...shown.nodes.filter(isControlPlane).map(({ metadata }) => metadata.name),
    ]),
  ];
  const etcdHosts =
    view.members.length > 0
      ? view.members.map(({ machine, name }) => machine ?? name)
      : planes.filter((name) => findPod(shown, "etcd", name) !== undefined);
  const running = view.machines
    .filter(({ name, power }) => power === "running" && [...planes, ...etcdHosts].includes(name))
    .map(({ name }) => name);
  const read = await readMachineSettings(target, running, WANTED_SETTINGS, signal);
  const collectRole = (role: SettingsRole, names: readonly string[]): readonly PlaneProcess[] => {
    const from = (find: (machine: string) => ProcessSettings | null | undefined) =>
      names.map((machine) => ({ role, machine, flags: find(machine) ?? null }));
    const onNodes = from((machine) => read.get(machine)?.get(role));
    const inApi = from((machine) => readShown(shown, role, machine));
    // The sources are never mixed, because k3s shows only the flags that its user has added.
    return countRead(onNodes) >= Math.min(2, countRead(inApi)) ? onNodes : inApi;
  };
  const servers = collectRole("server", planes);
  return {
    value: [
      ...KUBE_ROLES.flatMap((role) => collectRole(role, planes)),
      ...collectRole("etcd", etcdHosts),
      ...(countRead(servers) > 0 ? servers : []),
      ...collectRole("admin", planes).filter(({ flags }) => flags !== null),
    ],
  };
}

/** Reads the wanted settings, by machine. Null for a machine that can't be read. */
export async function readMachineSettings(
  { machines }: Pick<Target, "machines">,
  names: readonly string[],
  wanted: readonly WantedSetting[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, MachineSettings | null>> {
  const salt = randomHex(SALT_BYTES);
  const reads = names.map(async (name) => {
    const reading = machines?.settings?.(name, wanted, salt, signal);
    return [name, reading === undefined ? null : await orUnknown(reading)] as const;
  });
  const read = new Map(await Promise.all(reads));
  signal.throwIfAborted();
  return read;
}

function countRead(processes: readonly PlaneProcess[]): number {
  return processes.filter(({ flags }) => flags !== null).length;
}

function findPod({ pods }: Shown, role: SettingsRole, machine: string): PodSummary | undefined {
  return pods.find(
    ({ isStatic, node, labels }) =>
      isStatic && node === machine && (labels["component"] ?? labels["k8s-app"]) === PROGRAMS[role],
  );
}

/** A static pod's arguments, or those that k3s and RKE2 record on their node. */
function readShown(shown: Shown, role: SettingsRole, machine: string): ProcessSettings | null {
  const args = findPod(shown, role, machine)?.args.flatMap((arg) => arg.split(/\s+(?=--)/));
  if (args !== undefined)
    return flagValues(args, "config-file").length > 0 ? null : keepWanted(role, args);
  const { annotations = {} } =
    shown.nodes.find(({ metadata }) => metadata.name === machine)?.metadata ?? {};
  const recorded = parseJson(
    annotations["k3s.io/node-args"] ?? annotations["rke2.io/node-args"] ?? "null",
  );
  if (!Array.isArray(recorded) || role === "admin" || role === "etcd") return null;
  const own = recorded.map(String);
  if (role === "server") return new Map([...keepWanted(role, own), ["token", [null]]]);
  const added = flagValues(own, `${PROGRAMS[role]}-arg`).map((arg) => arg.replace(/^-*/, "--"));
  // The files are k3s's own, and can't be read from here.
  const files = WANTED_SETTINGS.filter((each) => each.role === role && each.reading === "keys");
  return new Map([...keepWanted(role, added), ...files.map(({ flag }) => [flag, [null]] as const)]);
}

function keepWanted(role: SettingsRole, args: readonly string[]): ProcessSettings {
  return new Map(
    WANTED_SETTINGS.filter((each) => each.role === role).map(({ flag, reading }) => [
      flag,
      flagValues(args, flag).map((value) => {
        if (reading === "presence") return "set";
        return reading === "value" ? value : null;
      }),
    ]),
  );
}
