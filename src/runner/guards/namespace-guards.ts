// Refuses a playbook with `namespaces` that names none, or whose steps could act outside them.

import type { Playbook, Registry } from "../../core/playbook.ts";
import { recordReason } from "../../core/records/recorded.ts";
import { type Message, say } from "../../text/say.ts";
import type { GuardFinding } from "./finding.ts";

export function checkNamespaces(
  { namespaces, method, canaries }: Playbook,
  { drills }: Registry,
): readonly GuardFinding[] {
  if (namespaces === undefined) return [];
  const refusal = (what: Message, advice: Message): readonly GuardFinding[] => [
    { guard: "namespaces", ok: false, ...recordReason("detail", { what, advice }) },
  ];
  if (namespaces.length === 0)
    return refusal(
      say`the playbook names no namespace`,
      say`name those of your application, for example with --set namespaces=shop`,
    );
  if (!namespaces.includes(canaries.namespace ?? ""))
    return refusal(
      say`the canaries' namespace "${canaries.namespace ?? ""}" is not among the playbook's namespaces`,
      say`add it to "namespaces", or remove it from "canaries"`,
    );
  const outside = method.find(
    (step) =>
      step.kind === "runbook" ||
      (step.kind === "drill" &&
        drills.find(({ id }) => id === step.drill)?.bind(step.with).staysInNamespaces !== true),
  );
  if (outside !== undefined)
    return refusal(
      say`step "${outside.name}" can reach pods outside the playbook's namespaces`,
      say`run that step from a playbook without "namespaces", whose plan shows all that it hits`,
    );
  const detail = say`the run reads and disrupts workloads only in ${namespaces.join(", ")}`;
  return [{ guard: "namespaces", ok: true, ...recordReason("detail", detail) }];
}
