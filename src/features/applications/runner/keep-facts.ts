// Reading a cluster's versions and settings enters every node, which takes over half a second.
import type { Playbook } from "../../../core/playbook.ts";
import type { Target, TargetFacts } from "../../../core/target/target.ts";

/** These change no version, setting or deployment. */
const SUITE_DRILLS = new Set(["rolling-restart", "container-kill", "node-offline", "node-drain"]);

/** Reads the facts once for all these playbooks, unless one of their steps may change them. */
export function keepFacts(target: Target, playbooks: readonly Pick<Playbook, "method">[]): Target {
  const changesNone = playbooks
    .flatMap(({ method }) => method)
    .every(
      (step) => step.kind === "undo" || (step.kind === "drill" && SUITE_DRILLS.has(step.drill)),
    );
  if (!changesNone) return target;
  let facts: TargetFacts | undefined;
  return { ...target, facts: async (signal) => (facts ??= await target.facts(signal)) };
}
