// What a playbook adds to a runbook, so that the file itself needs no edits.

export const MACHINE_GROUPS = [
  "runner",
  "victims",
  "survivor",
  "members",
  "control-planes",
  "named",
] as const;
export type Machines = (typeof MACHINE_GROUPS)[number] | readonly string[];
export const RUNNER = "runner";

export const VALUE_SOURCES = [
  "victim",
  "victimAddress",
  "survivor",
  "survivorAddress",
  "machine",
  "machineAddress",
  "initialCluster",
  "snapshot",
] as const;
export type ValueSource = (typeof VALUE_SOURCES)[number];
export type Values = Readonly<Record<string, string | { readonly from: ValueSource }>>;

/**
 * Values are pasted into commands, inside or outside quotes, so they must mean nothing to a shell.
 */
export const PLAIN_VALUE: RegExp = /^[\p{L}\p{N}_@%+=:,./[\]-]+$/u;
