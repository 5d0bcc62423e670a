// Reads a run's parameter `workloads`, and words the flag that leaves more workloads out.

import type { Collected } from "../../../measure/fold/collect.ts";

export function readChosen({ run }: Collected): string {
  const chosen = run.parameters["workloads"];
  return typeof chosen === "string" && chosen !== "" ? chosen : "all";
}

export function leaveOut(collected: Collected, names: readonly string[]): string {
  return `--set workloads=${[readChosen(collected), ...names].join(",-")}`;
}
