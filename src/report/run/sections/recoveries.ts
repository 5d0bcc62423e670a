// The four recovery times of each fault.

import type { Recovery, RunRecord, StepResult } from "../../../core/records/record.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import {
  type Block,
  type Inline,
  paragraph,
  type Section,
  table,
  withNote,
} from "../../document/model.ts";
import { formatRecovery, NO_VALUE, stepLabel } from "../../format.ts";
import { RECOVERER_TEXT, recoveryName } from "../../terms.ts";

const RECOVERY_MEANING_TEXT = {
  serviceRestored: say`clients get answers again`,
  replicas: say`Kubernetes reports every watched pod as ready`,
  api: say`the Kubernetes API answers again`,
  probes: say`the probes named here succeed again`,
  dataVerified: say`lost writes have been counted, and all members hold the same data`,
  redundancyRestored: say`every etcd member is a voting member and has caught up`,
  normalRestored: say`all checks pass again after the settling time`,
};

export function recoveriesPart(record: RunRecord): Section | null {
  const faults = record.steps.filter(
    (step) => step.kind === "drill" && step.faultAtMs !== null && step.recoveries.length > 0,
  );
  if (faults.length === 0) return null;
  const { rules } = record.run;
  return {
    id: "recoveries",
    title: say`Recovery times`,
    summary: say`${counted(faults.length, "fault")}`,
    body: [
      ...faults.map(stepTable),
      paragraph(
        say`A service counts as recovered once it has worked for ${formatDuration(rules.recoveredForMs)} without a break; the recovery time ends when that period begins. Firedrill waits up to ${formatDuration(rules.recoverWithinMs)} for recovery. Limits are compared with the measured time plus its margin of error.`,
      ),
    ],
  };
}

function stepTable(step: StepResult): Block {
  return table({
    caption: stepLabel(step),
    columns: [
      { title: say`Recovery` },
      { title: say`After the fault`, numeric: true },
      { title: say`After the repair began`, numeric: true },
      { title: say`Recovered by` },
      { title: say`How it was measured` },
    ],
    rows: step.recoveries.map(recoveryRow),
  });
}

function recoveryRow(recovery: Recovery): readonly Inline[] {
  return [
    withNote(recoveryName(recovery), RECOVERY_MEANING_TEXT[recovery.subject ?? recovery.kind]),
    formatRecovery(recovery),
    sinceRepair(recovery),
    recovery.by === undefined ? NO_VALUE : RECOVERER_TEXT[recovery.by],
    recovery.why,
  ];
}

function sinceRepair(recovery: Recovery): Text {
  if (recovery.sinceRepairMs !== null) return formatDuration(recovery.sinceRepairMs);
  return recovery.measured === null || recovery.neverLost ? NO_VALUE : say`before the repair`;
}
