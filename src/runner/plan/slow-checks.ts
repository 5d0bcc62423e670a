// Warns of checks that could outlast a fault's deadline.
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
    for (const each of step.expect) {
      holdsMs += each.withinMs;
      checksMs += checkTimeMs(registry, each);
    }
  }
  return { holdsMs, checksMs };
}

/** The time that checks add to a fault's default deadline. A check that fails is polled twice. */
export function slowChecksMs(playbook: Playbook, registry: Registry, index: number): number {
  const step = playbook.method[index];
  if (step?.kind !== "drill" || step.deadlineMs !== null) return 0;
  return 2 * timeUnderFault(playbook, registry, index).checksMs;
}

/** A plan's note if the auto-undo timer may fire during a check. */
export function warnOfSlowChecks(
  playbook: Playbook,
  registry: Registry,
  index: number,
  deadlineMs: number,
): readonly string[] {
  const { holdsMs, checksMs } = timeUnderFault(playbook, registry, index);
  if (checksMs === 0 || holdsMs + checksMs < deadlineMs) return [];
  const [needed, allowed] = [holdsMs + checksMs, deadlineMs].map((ms) => formatDuration(ms));
  return [
    `holds and checks may take ${needed}, but the auto-undo timer fires after ${allowed}: give this step a longer deadline`,
  ];
}
