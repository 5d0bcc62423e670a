// Standalone terms shared by all reports.

import type { RecoveryKind } from "../core/fields.ts";
import type { MeasuredSubject, Recoverer } from "../core/records/record.ts";
import { say, type Text } from "../text/say.ts";

export const OUTCOME_TEXT = {
  passed: say`passed`,
  failed: say`failed`,
  inconclusive: say`inconclusive`,
  refused: say`refused`,
  aborted: say`aborted`,
  error: say`error`,
};

export const SEVERITY_TEXT = {
  critical: say`critical`,
  high: say`high`,
  medium: say`medium`,
  low: say`low`,
};

export const ENVIRONMENT_TEXT = {
  staging: say`staging`,
  production: say`production`,
};

export const WHEN_TEXT = {
  before: say`before`,
  during: say`during`,
  after: say`after`,
};

const RECOVERY_TEXT = {
  serviceRestored: say`Service restored`,
  dataVerified: say`Data checked`,
  redundancyRestored: say`Redundancy restored`,
  normalRestored: say`Back to normal`,
};

const SUBJECT_TEXT = {
  replicas: say`Replicas ready`,
  api: say`API restored`,
  probes: say`Probes recovered`,
};

/** The name of a recovery, by what was measured. */
export function recoveryName({
  kind,
  subject,
}: {
  readonly kind: RecoveryKind;
  readonly subject?: MeasuredSubject | undefined;
}): Text {
  return subject === undefined ? RECOVERY_TEXT[kind] : SUBJECT_TEXT[subject];
}

export const VERDICT_TEXT = {
  met: say`met`,
  missed: say`missed`,
  inconclusive: say`inconclusive{@objective}`,
};

export const ACT_TEXT = {
  break: say`break`,
  recover: say`recover`,
  undo: say`undo`,
  cleanup: say`cleanup`,
  "dead-man": say`auto-undo timer`,
};

export const CHANGED_TEXT = {
  playbook: say`playbook`,
  parameters: say`parameters`,
  objective: say`objective`,
  environment: say`environment`,
};

export const RECOVERER_TEXT: Readonly<Record<Recoverer, Text>> = {
  system: say`the system itself`,
  runbook: say`the team's runbook`,
  procedure: say`Firedrill's procedure`,
  undo: say`Firedrill's undo`,
};
