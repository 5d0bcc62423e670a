// The settings of each control plane process, by role and machine.

import type { ProcessSettings, SettingsRole } from "../../../core/target/process-settings.ts";
import { joinNames } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import type { Unchecked } from "../rule.ts";
import type { PlaneProcess } from "./facts.ts";

export const PROGRAMS: Readonly<Record<SettingsRole, string>> = {
  apiserver: "kube-apiserver",
  "controller-manager": "kube-controller-manager",
  scheduler: "kube-scheduler",
  etcd: "etcd",
  server: "k3s/RKE2",
  admin: "kubectl",
};

/** One flag of one process. */
export interface FlagValues {
  readonly machine: string;
  /** Empty if the flag is unset. */
  readonly values: readonly string[];
}

/** The flag's values on each process where they could be read. */
export function readFlag(
  processes: readonly PlaneProcess[],
  role: SettingsRole,
  flag: string,
): readonly (FlagValues & { readonly flags: ProcessSettings })[] {
  return processes.flatMap(({ role: own, machine, flags }) => {
    const values = flags?.get(flag) ?? [];
    return own === role && flags !== null && values.every((value) => value !== null)
      ? [{ machine, values, flags }]
      : [];
  });
}

/** Names the processes of these settings, and the files, that could not be read. */
export function listUnread(
  processes: readonly PlaneProcess[],
  settings: readonly { readonly role: SettingsRole; readonly flag: string }[],
): readonly Unchecked[] {
  return [...new Set(settings.map(({ role }) => role))].flatMap((role) => {
    const own = processes.filter((each) => each.role === role);
    const silent = own.filter(({ flags }) => flags === null);
    const isUnread = ({ flags }: PlaneProcess, flag: string): boolean =>
      flags?.get(flag)?.includes(null) === true;
    const unread = settings
      .filter((each) => each.role === role && own.some((one) => isUnread(one, each.flag)))
      .map(({ flag }) => flag);
    const partial = own.filter((one) => unread.some((flag) => isUnread(one, flag)));
    const names = (some: readonly PlaneProcess[]) => joinNames(some.map(({ machine }) => machine));
    const flags = joinNames(unread.map((flag) => `--${flag}`));
    return [
      ...(silent.length > 0
        ? [say`could not read the settings of ${PROGRAMS[role]} on ${names(silent)}`]
        : []),
      ...(partial.length > 0
        ? [
            say`could not read the files or secrets behind ${flags} of ${PROGRAMS[role]} on ${names(partial)}`,
          ]
        : []),
    ].map((unchecked) => ({ unchecked }));
  });
}

export const NO_TWINS: Unchecked = {
  unchecked: say`the cluster has fewer than two control plane nodes`,
};

/** Whether any program runs on several machines. */
export function hasTwins(processes: readonly PlaneProcess[]): boolean {
  return new Set(processes.map(({ role }) => role)).size < processes.length;
}
