// Lists, for the plan, the defaults that Firedrill supplied to a playbook.
import type { Plan } from "../../core/plan.ts";
import { describeSuppliedPart } from "../../core/planning/supplied-part.ts";
import type { Playbook } from "../../core/playbook.ts";
import { confirmMs } from "./goal.ts";

/** All that the author didn't write. */
export function listSupplied(playbook: Playbook): Pick<Plan, "suppliedParts" | "supplied"> {
  const { supplied, method, guards } = playbook;
  const isStretched = method.some(
    (step) => step.kind === "drill" && step.holdUntil === "until-recovered",
  );
  const isConfirmed = method.some(
    (step) => step.kind === "drill" && step.holdUntil === "confirmed",
  );
  const parts = [...supplied.parts];
  if (isConfirmed) parts.push({ kind: "confirmation", upToMs: confirmMs(playbook) });
  for (const { probe, downForMs } of isStretched ? guards.stopWhen : [])
    parts.push({ kind: "guard", probe, downForMs });
  for (const { watcher } of supplied.unwatched) parts.push({ kind: "unwatched", ...watcher });
  if (parts.length === 0) return {};
  return {
    suppliedParts: parts,
    supplied: parts.map((part) => describeSuppliedPart(part, method)),
  };
}
