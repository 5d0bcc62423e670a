// A fault's default deadline leaves out the timeouts of later checks, because approved plans have that deadline in their digest.
import type { Playbook, Registry } from "../../core/playbook.ts";
import { formatDuration } from "../../util/duration.ts";
import { checkTimeMs } from "../check.ts";

/** The time that holds and checks may take while a step's fault is in. */
function timeUnderFault({ method }: Playbook, registry: Registry, index: number) {
  let [holdsMs, checksMs] = [0, 0];
  for (const step of method.slice(index)) {
    if (step.kind === "undo" && step.of === method[index]?.name) break;
    if ("holdMs" in step) holdsMs += step.holdMs;
    if (step.kind !== "check") continue;
    for (const each of step.expect) checksMs += each.withinMs + checkTimeMs(registry, each);
  }
  return { holdsMs, checksMs };
}

/** A plan's note if the auto-undo timer may fire during a check. */
export function warnOfSlowChecks(playbook: Playbook, registry: Registry, index: number, deadlineMs: number): readonly string[] {
  const { holdsMs, checksMs } = timeUnderFault(playbook, registry, index);
  if (checksMs === 0 || holdsMs + checksMs < deadlineMs) return [];
  const [needed, allowed] = [holdsMs + checksMs, deadlineMs].map((ms) => formatDuration(ms));
  return [`holds and checks may take ${needed}, but the auto-undo timer fires after ${allowed}: give this step a longer deadline`];
}
