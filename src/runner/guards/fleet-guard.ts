// Refuses a fault in a fleet if its undo would die with the fleet's pod.

import type { Plan } from "../../core/plan.ts";
import type { Registry } from "../../core/playbook.ts";
import { recordReason } from "../../core/records/recorded.ts";
import { say } from "../../text/say.ts";
import { requireDrill } from "../plan/bind-step.ts";
import type { Shell } from "../surroundings.ts";
import type { GuardFinding } from "./finding.ts";

/** The copy of a backup is no fault, so it may wait for the next pod. Returns only problems. */
export function checkFleetUndo(
  { steps }: Plan,
  registry: Registry,
  shell: Shell | undefined,
): readonly GuardFinding[] {
  if (shell?.isInFleet !== true) return [];
  return steps.flatMap(({ name, drill, autoUndo }) => {
    if (typeof autoUndo !== "object" || autoUndo.guardian.length === 0) return [];
    if (drill !== null && requireDrill(registry, drill).rehearsesBackup) return [];
    const why = {
      what: say`only the fleet's own pod could undo step "${name}", so the fault would stay if that pod died`,
      advice:
        autoUndo.lacks === undefined
          ? say`run this playbook outside the fleet`
          : say`to take over, the nodes need ${autoUndo.lacks}; see docs/reference/fleet.md`,
    };
    return [{ guard: "auto-undo", ok: false, ...recordReason("detail", why) }];
  });
}
