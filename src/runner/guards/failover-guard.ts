// Refuses a drill that can cost a real database its rows, unless the playbook allows that.

import type { Playbook, Registry } from "../../core/playbook.ts";
import { recordReason } from "../../core/records/recorded.ts";
import type { Target } from "../../core/target/target.ts";
import { say } from "../../text/say.ts";
import { requireDrill } from "../plan/bind-step.ts";
import type { GuardFinding } from "./finding.ts";

/**
 * A server's settings never lift this guard: any client may commit asynchronously, and an operator
 * may promote a replica that lags.
 */
export function checkFailover(
  playbook: Playbook,
  registry: Registry,
  { environment }: Pick<Target, "environment">,
): readonly GuardFinding[] {
  const step = environment === "disposable" ? undefined : findLossyStep(playbook, registry);
  if (step === undefined) return [];
  const what = say`after step "${step}", the store can lose your application's latest writes, and no undo brings them back`;
  if (playbook.guards.allowDataLoss) {
    const allowed = say`a step can lose your application's latest writes, which the playbook allows`;
    return [{ guard: "dataLoss", ok: true, ...recordReason("detail", allowed) }];
  }
  const advice =
    "allowDataLoss" in playbook.parameters
      ? say`to allow this data loss, add --set allowDataLoss=true`
      : say`to allow this data loss, set spec.guards.allowDataLoss: true`;
  const detail = recordReason("detail", { what, advice });
  return [{ guard: "dataLoss", ok: false, allowedBy: "allowDataLoss", ...detail }];
}

/**
 * Names the step that fails a database over. Where the playbook counts a store's lost writes or
 * fences a site, any fault may do that, such as the team's command that stops the primary.
 */
function findLossyStep({ method, probes }: Playbook, registry: Registry): string | undefined {
  const steps = method
    .filter((step) => step.kind === "drill")
    .map((step) => {
      const drill = requireDrill(registry, step.drill);
      return { name: step.name, drill, ...drill.bind(step.with).siteEffect };
    });
  const hasStore =
    steps.some(({ fence }) => fence !== undefined) ||
    probes.some(({ type }) =>
      registry.probes.some(({ id, traits }) => id === type && traits.measures === "data"),
    );
  return steps.find(({ drill, fence, becomes, cuts }) => {
    // A planned switch or change lets the writer hand over first.
    const isPlanned = drill.runsOnce || fence !== undefined || becomes !== undefined;
    const sparesStore = drill.rehearsesBackup || drill.takesSnapshot || cuts?.replication === false;
    return drill.failsOver || (hasStore && !isPlanned && !sparesStore);
  })?.name;
}
