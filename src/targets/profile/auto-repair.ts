// Applies a profile's `autoRepairAfter`: how long the platform waits before it replaces a silent
// node. The stated delay stands in for those that Firedrill can't read from the cluster.

import type { Healer, Precautions } from "../../core/target/precautions.ts";
import { say } from "../../text/say.ts";
import { parseDuration } from "../../util/duration.ts";

export function withStatedRepair(precautions: Precautions, after: string | undefined): Precautions {
  if (after === undefined) return precautions;
  return {
    ...precautions,
    findings: async (signal, namespaces) => {
      const found = await precautions.findings(signal, namespaces);
      return { ...found, healers: applyStatement(found.healers, after) };
    },
  };
}

/** A delay that was read from the cluster always stands. */
function applyStatement(healers: readonly Healer[], after: string): readonly Healer[] {
  const known = healers.filter(({ deletes, actsAfterMs }) => !deletes || actsAfterMs !== null);
  if (after === "never") return known.filter(({ isAssumed }) => isAssumed !== true);
  const mayTakeDrained = healers.some(
    (each) =>
      !known.includes(each) && each.actsOn !== "silent-node" && each.actsOn !== "failed-machine",
  );
  const stated: Healer = {
    name: say`the auto-repair that the target's profile states`,
    actsOn: mayTakeDrained ? "anything" : "silent-node",
    actsAfterMs: parseDuration(after) ?? null,
    deletes: true,
    isAssumed: true,
    pause: say`pause that auto-repair`,
  };
  return [...known, stated];
}
