// Differences between the current plan and a saved one, in the parts that their digests cover.

import type { Plan, PlannedStep } from "../../core/plan.ts";
import {
  formatOperation,
  OPERATION_PHASES,
  type OperationPhase,
} from "../../core/planning/operations.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { stableStringify } from "../../util/json.ts";
import { withoutSecretNames } from "../../util/secrets/known.ts";

/**
 * Words each difference. A changed playbook, parameter or cluster is reported alone, because the
 * steps follow from it and the saved ones may quote a secret that this run can't redact.
 */
export function findPlanChanges(saved: Plan, now: Plan): readonly Message[] {
  const parameters = Object.keys({ ...saved.parameters, ...now.parameters });
  const causes = [
    ...(differ(saved.playbook, now.playbook) ? [say`the playbook's text has changed`] : []),
    ...findRunbookChanges(saved, now),
    ...parameters
      .filter((name) => differ(saved.parameters[name], now.parameters[name]))
      .map((name) => say`${say`parameter "${name}" has changed`} (repeat the plan's --set)`),
    ...(differ(saved.target.fingerprint, now.target.fingerprint)
      ? [say`the plan was made for another cluster`]
      : []),
  ];
  if (causes.length > 0) return causes;
  if (saved.secretsDigest !== now.secretsDigest && saved.seed === now.seed)
    return [say`a secret in the parameters differs from the planned one`];
  const members = ({ target }: Plan): readonly string[] =>
    target.members.map(({ name, id }) => (id === null ? name : `${name} (${id})`));
  return [
    ...compareLists(say`etcd members`, members(saved), members(now)),
    ...compareLists(
      say`Kubernetes components`,
      saved.target.components ?? [],
      now.target.components ?? [],
    ),
    ...(isSameData(saved.suppliedParts, now.suppliedParts)
      ? []
      : compareLists(say`supplied defaults`, saved.supplied ?? [], now.supplied ?? [])),
    ...now.steps.flatMap((step, index) => compareSteps(saved.steps[index] ?? step, step)),
  ];
}

export function findRunbookChanges(saved: Plan, now: Plan): readonly Message[] {
  return now.steps.flatMap(({ runbook }, index) =>
    runbook === undefined || runbook.sha256 === saved.steps[index]?.runbook?.sha256
      ? []
      : [say`the runbook "${runbook.file}" has changed`],
  );
}

/** Different victims change every command, so they are reported alone. */
function compareSteps(saved: PlannedStep, now: PlannedStep): readonly Message[] {
  const compare = (
    field: "victims" | "breaks" | "recovers" | "undo" | "blastRadius" | "deadlineMs",
  ): readonly Message[] =>
    compareLists(
      say`${field} of step "${now.name}"`,
      [saved[field]].flat().map(String),
      [now[field]].flat().map(String),
    );
  const comparePhase = (phase: OperationPhase): readonly Message[] => {
    const [before, after = []] = [saved.operations?.[phase], now.operations?.[phase]];
    if (isSameData(before, after)) return [];
    const inWords = phase === "cleanup" || phase === "finish" ? [] : compare(phase);
    if (inWords.length > 0 || before === undefined) return inWords;
    return compareLists(
      say`${phase} of step "${now.name}"`,
      before.map(formatOperation),
      after.map(formatOperation),
    );
  };
  if (
    differ(saved.runbook?.leftOut, now.runbook?.leftOut) ||
    saved.runbook?.steps.length !== now.runbook?.steps.length
  )
    return [say`this version finds other steps or commands in the runbook of step "${now.name}"`];
  if (now.kind !== "drill") return [];
  const victims = compare("victims");
  if (victims.length > 0) return victims;
  return [
    ...OPERATION_PHASES.flatMap(comparePhase),
    ...(isSameData(saved.impact, now.impact) ? [] : compare("blastRadius")),
    ...compare("deadlineMs"),
  ];
}

/** Other words for the same data don't count as a change. A saved plan may have only the words. */
function isSameData(saved: unknown, now: unknown): boolean {
  return saved !== undefined && !differ(saved, now);
}

function compareLists(
  what: Text,
  saved: readonly string[],
  now: readonly string[],
): readonly Message[] {
  if (!differ(saved, now)) return [];
  const [gone, added] = [
    saved.filter((each) => !now.includes(each)),
    now.filter((each) => !saved.includes(each)),
  ];
  const [before, after] = [gone.join(", "), added.join(", ")];
  if (gone.length === 0)
    return [
      added.length === 0 ? say`${what}: the order has changed` : say`${what}: "${after}" is new`,
    ];
  return [
    added.length === 0
      ? say`${what}: "${before}" is gone`
      : say`${what}: was "${before}", is now "${after}"`,
  ];
}

function differ(one: unknown, other: unknown): boolean {
  const print = (value: unknown): string => withoutSecretNames(stableStringify(value ?? null));
  return print(one) !== print(other);
}
