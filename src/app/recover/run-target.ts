// Finds the target of an unfinished run. A missing target doesn't prove that its machines are gone:
// they may be on another Docker daemon or host.
import { errorSummary, errorText, FiredrillError } from "../../core/errors.ts";
import type { Target } from "../../core/target/target.ts";
import type { TargetExistence } from "../../core/target/target-type.ts";
import { salvageJournal } from "../../journal/salvage.ts";
import type { ActiveRun } from "../../runner/state.ts";
import { requireType, targetText } from "../../targets/index.ts";
import { say } from "../../text/say.ts";
import type { Io } from "../io.ts";
import { createTargetHost, isOutOfReach, openTarget } from "../target/open-target.ts";

/**
 * Opens the target, or returns whether it still exists. Throws TARGET_UNKNOWN for a type unknown to
 * this version, and MACHINES_UNREACHABLE.
 */
export async function openRunTarget(
  io: Io,
  run: ActiveRun,
  repair: (repaired: string) => void,
): Promise<Target | TargetExistence> {
  const { type, name, fingerprint } = run.target;
  requireType(run.target);
  const { findApiPorts, needsMachines } = await import("../../runner/undo/recover.ts");
  try {
    const target = await openTarget(
      io,
      {
        type,
        name,
        repair,
        fingerprint,
        inAnyState: true,
        needsMachines: needsMachines(run),
        apiPorts: findApiPorts(run),
      },
      io.interrupted,
    );
    if (target.fingerprint === fingerprint) return target;
    await target[Symbol.asyncDispose]();
    const existence = await checkTargetExistence(io, run);
    return existence.gone
      ? existence
      : {
          gone: false,
          why: say`${targetText(run.target)} now points to a different cluster than this run used, and ${existence.why}`,
        };
  } catch (error) {
    io.interrupted.throwIfAborted();
    if (isOutOfReach(error)) throw error;
    if (!(error instanceof FiredrillError) || error.code !== "TARGET_UNKNOWN")
      return { gone: false, why: errorText(error) };
    const existence = await checkTargetExistence(io, run);
    return existence.gone
      ? existence
      : { gone: false, why: say`${errorSummary(error)}, and ${existence.why}` };
  }
}

/** Determines, where possible, whether a run's target still exists. */
export async function checkTargetExistence(io: Io, run: ActiveRun): Promise<TargetExistence> {
  const { name, fingerprint } = run.target;
  const [first] = salvageJournal(run).events;
  const hostname = first?.type === "run.started" ? first.data.host.name : null;
  return requireType(run.target).fate(
    createTargetHost(io),
    { name, fingerprint, bootId: run.bootId, hostname },
    io.interrupted,
  );
}
