// The guard that refuses a run if a scan of the target finds residue (what earlier runs left
// behind) or a stopped machine. After the run, anything that has stopped since counts against it.

import { joinClauses, recordReason } from "../../core/records/recorded.ts";
import { harmfulResidue, type Residue, type Target } from "../../core/target/target.ts";
import { joinTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import type { GuardFinding } from "./finding.ts";

const guard = "clean target";

/** Refuses a cluster that is set up so that any drill could harm it. Unlike leftovers, that lasts. */
export function checkSetUp(residue: readonly Residue[]): readonly GuardFinding[] {
  const found = harmfulResidue(residue).filter(({ isSetUp }) => isSetUp === true);
  return found.length === 0
    ? []
    : [{ guard, ok: false, ...recordReason("detail", listResidue(found)) }];
}

/** A worker that the team has stopped refuses no run. */
export function checkCleanTarget(
  { type, name }: Pick<Target, "type" | "name">,
  residue: readonly Residue[],
): GuardFinding {
  const [setUp] = checkSetUp(residue);
  if (setUp !== undefined) return setUp;
  const leftovers = harmfulResidue(residue).filter(({ untraced }) => untraced === undefined);
  if (leftovers.length > 0) {
    const what = say`leftovers from earlier runs: ${listResidue(leftovers)}`;
    const detail = leftovers.some(({ fix }) => fix.length > 0)
      ? { what, advice: say`run: firedrill recover --target ${`${type}:${name}`} --sweep` }
      : what;
    return { guard, ok: false, ...recordReason("detail", detail) };
  }
  const down = residue.filter(
    ({ untraced, harmless }) => untraced === "control-plane" || harmless !== true,
  );
  if (down.length > 0) {
    const detail = {
      what: listResidue(down),
      advice: say`find out why, and run the drill once that machine is back in service or has left the cluster`,
    };
    return { guard, ok: false, ...recordReason("detail", detail) };
  }
  const detail = joinClauses(
    say`earlier runs left nothing behind`,
    ...residue.map(({ message, what, untraced }) =>
      untraced === undefined ? say`except that ${message ?? what}` : (message ?? what),
    ),
  );
  return { guard, ok: true, ...recordReason("detail", detail) };
}

/** What stopped during a run counts against it: a runbook or a command leaves no trace. */
export function countNewStops(
  after: readonly Residue[],
  before: readonly Residue[],
): readonly Residue[] {
  return after.map((found) => {
    if (found.untraced === undefined || before.some(({ what }) => what === found.what))
      return found;
    const { harmless: _harmless, ...harmful } = found;
    return harmful;
  });
}

function listResidue(residue: readonly Residue[]): Text {
  return joinTexts(
    residue.map(({ message, what }) => message ?? what),
    ";",
  );
}
