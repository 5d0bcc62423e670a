import { z } from "zod";
import { defineDrill, type ReadContext } from "../../core/drill.ts";
import { duration } from "../../core/fields.ts";
import { commandExit } from "../../core/operations/commands.ts";
import { recordField } from "../../core/records/recorded.ts";
import { inheritField, inheritKubeconfig } from "../../core/target/surroundings.ts";
import { say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { unproved } from "../shared/unproved.ts";

type Fingerprint = { readonly exitCode: number | null };
const argv = (): z.ZodArray<z.ZodString> => z.array(z.string()).min(1);

/** Runs a custom command, for faults that no drill covers. */
export const command = defineDrill({
  id: "command",
  title: "Run a command of your own",
  summary:
    "Runs your program, without a shell, and a second program to undo it. Add an effect check: without one, Firedrill can't confirm the fault and the run is inconclusive.",
  needs: ["command"],
  blastRadius: "minority",
  goal: "come-back",
  addsObjects: true,
  params: z.strictObject({
    argv: argv()
      .meta({ examples: [["./cause-fault.sh"]] })
      .describe("The program and its arguments, one list entry each."),
    undo: argv()
      .optional()
      .describe(
        "The program that undoes the fault. It must be safe to run at any time, more than once, and even if the command never ran.",
      ),
    effect: z
      .strictObject({
        argv: argv().describe("A program that changes nothing."),
        exitCode: z
          .int()
          .min(0)
          .max(255)
          .default(0)
          .describe(
            "Its exit code while the fault is in place. It must exit with a different code before the fault.",
          ),
        stays: z
          .boolean()
          .optional()
          .describe(
            "Set this if the check sees something that no undo takes back, such as a new process id. Otherwise it must return to its first exit code after the undo.",
          ),
      })
      .optional()
      .describe("The check that confirms the fault."),
    takesDown: z
      .array(z.string().min(1))
      .default([])
      .describe(
        "Names of the etcd members that the command takes down, so that guards can count them.",
      ),
    timeout: duration()
      .prefault("30s")
      .describe("Time limit for each of the command, its undo and its check."),
    inheritKubeconfig,
  }),
  effect:
    "The effect check exits with the declared code, and exited with a different one before the fault.",
  undoes:
    "Runs the declared undo command, if there is one, and waits until the effect check exits as it did before the fault.",
  proveAfter: "break",
  proves: "state",
  prepare: async () => ({}),
  plan: (_state, { argv, undo, takesDown, timeout, inheritKubeconfig: inherit }) => ({
    breaks: [{ op: "command.run", argv, timeoutMs: timeout, ...inheritField(inherit) }],
    recovers: [],
    undo:
      undo === undefined
        ? []
        : [{ op: "command.run", argv: undo, timeoutMs: timeout, ...inheritField(inherit) }],
    cleanup: [],
    membersDown: takesDown,
  }),
  fingerprint: async (
    context: ReadContext,
    _state,
    { effect, timeout, inheritKubeconfig: inherit },
  ): Promise<Fingerprint> => ({
    exitCode:
      effect === undefined
        ? null
        : await commandExit(
            context.target,
            { argv: effect.argv, timeoutMs: timeout, ...inheritField(inherit) },
            context.signal,
          ),
  }),
  // Any third exit code may be a check that could not look.
  findRemains: (before, now, _state, { effect }) => {
    const was = asFingerprint<Fingerprint>(before).exitCode;
    const is = asFingerprint<Fingerprint>(now).exitCode;
    const isBack = is === was || (was === null && is !== effect?.exitCode);
    if (isBack || effect?.stays === true || was === effect?.exitCode) return null;
    return say`the command that checks the fault exited with ${String(was ?? "?")} before the fault and now exits with ${String(is ?? "?")}`;
  },
  prove: (before, after, _state, _evidence, { effect }) => {
    if (effect === undefined)
      return unproved({
        what: say`the playbook doesn't say how to check that this command took effect`,
        advice: say`add the field "effect" under the step's "with": a command ("argv"), and its "exitCode" while the fault is in place`,
      });
    const was = asFingerprint<Fingerprint>(before).exitCode;
    const is = asFingerprint<Fingerprint>(after).exitCode;
    if (is !== effect.exitCode)
      return unproved(
        say`the command that checks the fault exited with ${is === null ? say`no exit code` : String(is)} instead of ${String(effect.exitCode)}`,
      );
    if (was === is)
      return unproved(
        say`the command that checks the fault exited with code ${String(is)} both before and after the fault was injected, so nothing changed`,
      );
    return {
      proved: true,
      ...recordField(
        "because",
        say`the command that checks the fault exited with ${String(was ?? "?")} before the fault and now exits with ${String(is)}`,
      ),
    };
  },
});
