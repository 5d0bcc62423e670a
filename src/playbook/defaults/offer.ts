// Completes a parsed playbook with its undo steps, and with the default probes and checks that
// the runner adds if they fit the target.

import { findEndingStep, isHandedOver } from "../../core/ending-step.ts";
import { snapshotSources } from "../../core/fields.ts";
import type { Expectation, MethodStep, Playbook, Registry } from "../../core/playbook.ts";
import { type ProbeSpec, suppliedProbe } from "../../core/probe.ts";
import { CLIENT_PATHS } from "../../core/records/client-paths.ts";
import { ownField, stableStringify } from "../../util/json.ts";
import { type Filled, STEP_NAMES, takeName, watchesCluster } from "./fill.ts";
import { KEYS_KEPT, standardChecks } from "./standard.ts";

type Parts = Omit<Playbook, "file" | "sha256" | "supplied">;

export function offerDefaults<P extends Parts>(
  playbook: P,
  { root, probes: added, required, turnedOff }: Filled,
  registry: Registry,
): P & Pick<Playbook, "supplied"> {
  const spec = ownField(root, "spec");
  const drills = registry.drills.filter(({ id }) =>
    playbook.method.some((step) => step.kind === "drill" && step.drill === id),
  );
  const watches = watchesCluster(playbook.sites !== undefined, drills);
  const hasRunbook = playbook.method.some(({ kind }) => kind === "runbook");
  const steadyState =
    watches && ownField(spec, "steadyState") === undefined
      ? standardChecks(drills, hasRunbook)
      : [];
  const written = ownField(ownField(spec, "after"), "expect");
  const restores =
    (drills.some(({ blastRadius }) => blastRadius === "cluster") || hasRunbook) &&
    !restoresOlderBackup(playbook, registry);
  const isOff = Array.isArray(written) && written.length === 0;
  const final = isOff ? [] : [...steadyState, ...(watches && restores ? [KEYS_KEPT] : [])];
  const isOffered = ({ id }: ProbeSpec): boolean => added.includes(id) && !required.includes(id);
  const probes = playbook.probes.filter((probe) => !isOffered(probe));
  const hasNoPaths = ownField(spec, "clientPaths") !== undefined && !playbook.clientPaths;
  const method = addUndos(playbook, registry);
  const undos = method
    .filter((step) => step.kind === "undo")
    .filter((step) => !playbook.method.includes(step));
  return {
    ...playbook,
    method,
    probes,
    after: watches && !isOff ? recheckSteadyState(playbook) : playbook.after,
    offered: {
      probes: playbook.probes.filter(isOffered),
      steadyState,
      expect: final.filter(
        ({ assertion }) => !playbook.after.expect.some((own) => own.assertion === assertion),
      ),
    },
    supplied: {
      parts: [
        ...undos.map(({ of }) => ({
          kind: "undo" as const,
          stepIndex: method.findIndex(({ name }) => name === of),
        })),
        ...probes.filter(({ id }) => added.includes(id)).map(suppliedProbe),
      ],
      unwatched: [],
      turnedOff: [...turnedOff, ...(hasNoPaths ? [CLIENT_PATHS] : [])],
    },
  };
}

/** Adds the steady state to the final checks that the author wrote. */
function recheckSteadyState({ steadyState, after }: Parts): Parts["after"] {
  const identify = ({ assertion, params }: Expectation): string =>
    stableStringify([assertion, params]);
  const written = new Set(after.expect.map(identify));
  const others = steadyState.filter((check) => !written.has(identify(check)));
  return {
    ...after,
    expect: [
      ...after.expect,
      ...others.map((check) => ({ ...check, withinMs: after.recoverWithinMs })),
    ],
  };
}

/** A backup from before the run rightly lacks newer keys, and the RPO judges its age. */
function restoresOlderBackup({ method }: Parts, { drills }: Registry): boolean {
  return method.some((step) => {
    if (step.kind !== "drill") return false;
    const fields = Object.entries(drills.find(({ id }) => id === step.drill)?.params.shape ?? {});
    const sources = fields.flatMap(([name, schema]) =>
      snapshotSources.has(schema) ? (step.with[name] ?? []) : [],
    );
    return sources.some((source) => !method.some(({ name }) => name === source));
  });
}

/**
 * A fault that nothing ends is undone before the next drill. Faults overlap only if the author
 * undoes them later.
 */
function addUndos({ method, sites }: Parts, registry: Registry): readonly MethodStep[] {
  const names = new Set(method.map(({ name }) => name));
  const steps: MethodStep[] = [];
  const open: string[] = [];
  const undoOpen = (): number =>
    steps.push(
      ...open
        .splice(0)
        .map((of) => ({ kind: "undo" as const, name: takeName(STEP_NAMES.undo, names), of })),
    );
  for (const [index, step] of method.entries()) {
    // Undos run last fault first. The steps of a switch between sites belong together.
    if (sites === undefined && (step.kind === "drill" || step.kind === "undo")) undoOpen();
    if (step.kind !== "drill") {
      steps.push(step);
      continue;
    }
    const { holdUntil, ...unheld } = step;
    // The team's time runs from the fault, so nothing may delay its runbook or switch.
    steps.push(
      holdUntil === "auto" && (sites !== undefined || isHandedOver(method, index))
        ? { ...unheld, holdMs: 0 }
        : step,
    );
    const lasts =
      registry.drills.find(({ id }) => id === step.drill)?.bind(step.with).goal !== undefined;
    if (
      lasts &&
      sites === undefined &&
      step.rise === undefined &&
      findEndingStep(method, index) < 0
    )
      open.push(step.name);
  }
  undoOpen();
  return steps;
}
