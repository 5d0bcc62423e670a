// Checks cross-references, which a schema can't. Works on raw values, so that it also runs when the
// shape has problems.

import { isDataLedgerProbe } from "../core/data/data-ledger.ts";
import { ETCD_STORE } from "../core/harm.ts";
import { CLIENT_PATHS } from "../core/records/client-paths.ts";
import { LEADER_LEASES, NODE_LEASES } from "../core/records/nodes/node-leases.ts";
import { didYouMean } from "../util/did-you-mean.ts";
import { isObject, ownField } from "../util/json.ts";
import { stepKind } from "./method.ts";
import type { Finding, Path, Report } from "./problem.ts";

const REQUEST_KEYS = ["availability", "failedRequests", "latency"];

interface RawStep {
  readonly path: Path;
  readonly name: string | undefined;
  readonly kind: ReturnType<typeof stepKind>;
  readonly undo: string | undefined;
}

/** Reports dangling references and duplicate names in a playbook. */
export function checkReferences(root: unknown, report: Report): void {
  const spec = ownField(root, "spec");
  const steps = asList(ownField(spec, "method")).map((raw, index): RawStep => {
    const step = isObject(raw) ? raw : {};
    return {
      path: ["spec", "method", index],
      name: asText(step["name"]),
      kind: stepKind(step),
      undo: asText(step["undo"]),
    };
  });
  checkUnique(steps, "step", report);
  checkUndos(steps, report);
  checkObjectives(spec, steps, report);
  checkRises(spec, steps, report);
  checkAcceptances(spec, steps, report);
  asList(ownField(ownField(spec, "guards"), "stopWhen")).forEach((raw, index) => {
    checkProbe(
      asText(ownField(raw, "probe")),
      ["spec", "guards", "stopWhen", index, "probe"],
      spec,
      report,
    );
  });
}

function checkUnique(
  entries: readonly { readonly path: Path; readonly name: string | undefined }[],
  what: string,
  report: Report,
): void {
  const seen = new Set<string>();
  for (const { path, name } of entries) {
    if (name === undefined) continue;
    if (seen.has(name)) {
      const key = what === "step" ? "name" : "id";
      report({
        code: "duplicate-name",
        message: `two ${what}s are called "${name}"`,
        hint: "rename one of them",
        path: [...path, key],
      });
    }
    seen.add(name);
  }
}

function checkUndos(steps: readonly RawStep[], report: Report): void {
  const undone = new Set<string>();
  steps.forEach((step, index) => {
    if (step.kind !== "undo" || step.undo === undefined) return;
    const path = [...step.path, "undo"];
    const wrong = (message: string, hint: string, code: Finding["code"] = "undo-order"): void =>
      report({ code, message, hint, path });
    const named = steps.filter((other) => other.name === step.undo);
    const earlier = steps.slice(0, index).filter((other) => other.name === step.undo);
    if (named.length === 0)
      wrong(
        `no step called "${step.undo}"`,
        stepHint(step.undo, steps.slice(0, index)),
        "unknown-step",
      );
    else if (earlier.length === 0)
      wrong(
        `"${step.undo}" does not come before its undo`,
        "move the undo after the step it undoes",
      );
    else if (earlier.every((other) => other.kind !== "drill"))
      wrong(`"${step.undo}" is not a drill step, so there is nothing to undo`, "name a drill step");
    else if (undone.has(step.undo))
      wrong(`"${step.undo}" is undone twice`, "remove one of the two undo steps");
    else undone.add(step.undo);
  });
}

function checkObjectives(spec: unknown, steps: readonly RawStep[], report: Report): void {
  const objectives = asList(ownField(spec, "objectives"));
  const hasProbes =
    isObject(ownField(spec, "probes")) && Object.keys(ownField(spec, "probes") ?? {}).length > 0;
  const hasDataLedger = Object.values(ownField(spec, "probes") ?? {}).some((probe) =>
    isDataLedgerProbe(asText(ownField(probe, "type")) ?? ""),
  );
  checkUnique(
    objectives.map((raw, index) => ({
      path: ["spec", "objectives", index],
      name: asText(ownField(raw, "id")),
    })),
    "objective",
    report,
  );
  objectives.forEach((raw, index) => {
    const path: Path = ["spec", "objectives", index];
    asList(ownField(raw, "probes")).forEach((probe, at) =>
      checkProbe(asText(probe), [...path, "probes", at], spec, report),
    );
    const bound = asText(ownField(raw, "step"));
    const step = steps.find((candidate) => candidate.name === bound);
    if (bound !== undefined && step?.kind !== "drill") {
      const message =
        step === undefined
          ? `no step called "${bound}"`
          : `"${bound}" is not a drill step, so there is no recovery to measure`;
      report({
        code: "unknown-step",
        message,
        hint: stepHint(bound, steps),
        path: [...path, "step"],
      });
    }
    const nothing = (key: string, message: string, hint: string): void =>
      report({ code: "nothing-measures", message, hint, path: [...path, key], at: "key" });
    const serviceRto =
      ownField(raw, "rto") !== undefined &&
      (ownField(raw, "of") ?? "serviceRestored") === "serviceRestored";
    if (serviceRto && !hasProbes)
      nothing("rto", "no probe measures this", "add one under spec.probes, for example etcd-write");
    for (const key of REQUEST_KEYS)
      if (ownField(raw, key) !== undefined && !hasProbes)
        nothing(key, "no probe measures this", "add one under spec.probes");
    if (
      ownField(raw, "rpo") !== undefined &&
      ownField(spec, "sentinel") === false &&
      !hasDataLedger
    ) {
      nothing(
        "rpo",
        "lost writes are counted by the sentinel, which is off",
        "remove sentinel: false",
      );
    }
    if (ownField(raw, "detection") !== undefined)
      checkAlerting(ownField(raw, "of") ?? "received", ownField(spec, "alerting"), nothing);
    if (
      steps.length > 0 &&
      steps.every((candidate) => candidate.kind !== "drill" && candidate.kind !== undefined)
    ) {
      nothing(
        "id",
        "the method has no drill, so there is nothing to recover from",
        "add a drill step",
      );
    }
  });
}

function checkAcceptances(spec: unknown, steps: readonly RawStep[], report: Report): void {
  asList(ownField(spec, "accept")).forEach((raw, index) => {
    const path: Path = ["spec", "accept", index];
    const [probe, store, step] = ["probe", "lostWrites", "step"].map((key) =>
      asText(ownField(raw, key)),
    );
    if (probe !== NODE_LEASES && probe !== LEADER_LEASES && probe !== CLIENT_PATHS)
      checkProbe(probe, [...path, "probe"], spec, report);
    if (store !== ETCD_STORE) checkProbe(store, [...path, "lostWrites"], spec, report);
    if (step !== undefined && !steps.some(({ name, kind }) => name === step && kind === "drill"))
      report({
        code: "unknown-step",
        message: `no drill step called "${step}"`,
        hint: stepHint(step, steps),
        path: [...path, "step"],
      });
  });
}

function checkRises(spec: unknown, steps: readonly RawStep[], report: Report): void {
  const counting = asList(ownField(spec, "objectives")).filter((raw) =>
    REQUEST_KEYS.some((key) => ownField(raw, key) !== undefined),
  );
  const [only, ...others] = steps.filter(({ kind }) => kind === "drill");
  steps.forEach(({ name, path }, index) => {
    if (ownField(asList(ownField(spec, "method"))[index], "rise") === undefined) return;
    for (const step of steps
      .slice(index)
      .filter((each, after) => each.undo === name || (after === 1 && each.kind === "runbook")))
      report({
        code: "undo-order",
        message: `"${name}" uses "rise", so it undoes itself`,
        hint: "remove this step",
        path: step.path,
      });
    if (
      counting.some(
        (raw) => (ownField(raw, "step") ?? (others.length === 0 && only?.name)) === name,
      )
    )
      return;
    const hint = `add an objective with latency, availability or failedRequests, and step: ${name}`;
    report({
      code: "nothing-measures",
      message: '"rise" needs an objective that tells it when to stop',
      hint,
      path: [...path, "rise"],
      at: "key",
    });
  });
}

/** Checks that `spec.alerting` can observe the stage that an alarm must reach. */
function checkAlerting(
  of: unknown,
  alerting: unknown,
  nothing: (key: string, message: string, hint: string) => void,
): void {
  const has = (key: string): boolean => ownField(alerting, key) !== undefined;
  const receive =
    "add receiver: 127.0.0.1:9099 under spec.alerting, and let Alertmanager send its webhook there";
  if (alerting === undefined) {
    nothing(
      "detection",
      "no alerting source is configured for this alarm",
      "add prometheus: http://… under spec.alerting",
    );
  } else if (of === "received" && !has("receiver")) {
    nothing("detection", "no receiver is configured for this alarm", receive);
  } else if (of === "acknowledged" && !has("receiver") && !has("alertmanager")) {
    nothing(
      "detection",
      "there is no way to acknowledge this alarm",
      `${receive}; or add alertmanager: http://… to acknowledge with a silence`,
    );
  }
}

function checkProbe(id: string | undefined, path: Path, spec: unknown, report: Report): void {
  if (id === undefined) return;
  const probes = ownField(spec, "probes");
  const known = isObject(probes) ? Object.keys(probes) : [];
  if (known.includes(id)) return;
  const near = didYouMean(id, known);
  const general =
    known.length === 0 ? "define it under spec.probes" : `spec.probes has ${known.join(", ")}`;
  const hint = near === undefined ? general : `did you mean "${near}"?`;
  report({ code: "unknown-probe", message: `no probe "${id}"`, hint, path });
}

function stepHint(name: string, steps: readonly RawStep[]): string {
  const named = steps
    .filter((step) => step.kind === "drill")
    .flatMap((step) => (step.name === undefined ? [] : [step.name]));
  const drills = [...new Set(named)];
  const near = didYouMean(name, drills);
  if (near !== undefined) return `did you mean "${near}"?`;
  return drills.length === 0
    ? "there is no drill step before it"
    : `drill steps are ${drills.map((drill) => `"${drill}"`).join(", ")}`;
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function asText(value: unknown): string | undefined {
  return typeof value === "string" && value !== "" ? value : undefined;
}
