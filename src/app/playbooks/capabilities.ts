// Lists what a playbook needs from its target, including what its steps' parameters add.
import type { Playbook, Registry } from "../../core/playbook.ts";
import { requiredCapabilities } from "../../core/target/playbook-needs.ts";
import type { Capability } from "../../core/target/target.ts";
import { bindStep } from "../../runner/plan/bind-step.ts";

export function listCapabilities(playbook: Playbook, registry: Registry): readonly Capability[] {
  const ofParts = requiredCapabilities(playbook, registry).flatMap(({ needs }) => needs);
  const ofParameters = playbook.method.flatMap((step) =>
    step.kind === "drill" ? bindStep(registry, step).alsoNeeds : [],
  );
  return [...new Set([...ofParts, ...ofParameters])];
}
