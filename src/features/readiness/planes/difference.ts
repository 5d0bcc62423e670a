// Words a finding of `firedrill check` about a setting that differs between control plane machines.

import type { SettingsRole } from "../../../core/target/process-settings.ts";
import { joinNames, joinTexts } from "../../../text/lists.ts";
import { type Message, say, type Text } from "../../../text/say.ts";
import type { RuleFinding } from "../rule.ts";
import { PROGRAMS } from "./processes.ts";

interface MachineValue {
  readonly machine: string;
  /** Empty if unset. */
  readonly value: string;
}

export function describeDifference(role: SettingsRole, flag: string): RuleFinding {
  return {
    subject: `${role}/${flag}`,
    what: say`${`--${flag}`} of ${PROGRAMS[role]} differs between the control planes.`,
  };
}

/** Says which machines agree, without their values, which may be digests of secrets. */
export function describeGroups(all: readonly MachineValue[]): Text {
  const [most, ...others] = listGroups(all);
  const unset = all.filter(({ value }) => value === "");
  return joinTexts(
    [
      ...others
        .filter(({ value }) => value !== "" && most?.value !== "")
        .map(({ names }) => say`it differs on ${names}, compared with ${most?.names ?? ""}`),
      ...(unset.length > 0 ? [say`it is not set on ${joinMachines(unset)}`] : []),
    ],
    ";",
  );
}

export function describeValues(all: readonly MachineValue[]): readonly Message[] {
  return listGroups(all).map(({ value, names }) =>
    value === "" ? say`it is not set on ${names}` : say`${names}: ${value}`,
  );
}

export function joinMachines(some: readonly { readonly machine: string }[]): Text {
  return joinNames(some.map(({ machine }) => machine));
}

/** The largest group first. */
function listGroups(all: readonly MachineValue[]): readonly { value: string; names: Text }[] {
  return [...Map.groupBy(all, ({ value }) => value)]
    .toSorted(([, one], [, other]) => other.length - one.length)
    .map(([value, same]) => ({ value, names: joinMachines(same) }));
}
