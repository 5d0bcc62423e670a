// A result belongs to a playbook, its target and its subject: the backup, database or service that
// was drilled. A parameter names the subject unless it is known to be tuning, because merging two
// subjects would let one's pass hide the other's failure.

import { sha256 } from "../../util/digest.ts";
import { isObject } from "../../util/json.ts";
import { redactDeep } from "../../util/redact.ts";
import { withoutSecretNames } from "../../util/secrets/known.ts";
import { backupSubject } from "../backup/subject.ts";
import type { Playbook } from "../playbook.ts";
import type { RunRecord } from "./record.ts";

type Values = Readonly<Record<string, unknown>>;

/**
 * Settings that control intensity, duration, the member or node used, or how the result is checked.
 */
const TUNING: ReadonlySet<string> = new Set(
  [
    "hold within timeout deadline every delay jitter rate clients exempt force fence direction how afterwards controlplane workloads",
    "query prints expect expected rto rpo limit threshold availability ignore against comparewith",
    "pods image images mirror user kit fetch encryptionconfig prometheus receiver alertmanager",
  ].flatMap((names) => names.split(" ")),
);
/**
 * Settings that pick a drill's victim. A parameter with such a name could also be a database host,
 * so its usage decides.
 */
const VICTIMS: ReadonlySet<string> = new Set([
  "node",
  "nodes",
  "member",
  "members",
  "server",
  "version",
]);
/**
 * Settings whose value never identifies a subject, unlike a user or a Secret named after its
 * database.
 */
const NEUTRAL: ReadonlySet<string> = new Set([
  "query",
  "prints",
  "how",
  "image",
  "clients",
  "pods",
  "zones",
  "scheme",
  ...VICTIMS,
]);
const TUNING_NAME =
  /^(max|min)([A-Z_-]|$)|(Query|Timeout|Limit|Image)$|[-_](query|timeout|limit|image)$/;
const CREDENTIAL_NAME = /passw|secret|token|credential/i;
/** A duration, a share, a size or a number of writes. */
const QUANTITY =
  /^(?:(?:\d+(?:\.\d+)?(?:ms|s|m|h|d|w) ?)+|\d+(?:\.\d+)? ?(?:%|writes?|[KMGT]i?B))$/;
const BACKUP_ADDRESS = /^(?:\/|[a-z][a-z0-9+.-]*:\/\/)/;
/** Limited because a subject is used as a metric label. */
export const MAX_SUBJECT_LENGTH = 200;
const DIGEST_LENGTH = 12;

/** The subject field for a journal or ledger; absent if the playbook and target are enough. */
export function subjectField({ parameters = {}, method = [], probes = [] }: Partial<Playbook>): {
  readonly subject?: string;
} {
  const values = Object.fromEntries(
    Object.entries(parameters).map(([name, { value }]) => [name, value]),
  );
  const steps = method.flatMap((step) => (step.kind === "drill" ? [step.with] : []));
  const probeSettings = probes.map(({ params }) => params);
  // A subject stays the same however a secret was passed.
  const json = JSON.stringify(redactDeep({ parameters: values, steps, probeSettings }));
  const masked = JSON.parse(withoutSecretNames(json)) as {
    parameters: Values;
    steps: Values[];
    probeSettings: Values[];
  };
  const subject = describeSubject(masked.parameters, masked.steps, masked.probeSettings);
  return subject === "" ? {} : { subject };
}

/** The subject that a run recorded, or else the one that its parameters and plan name. */
export function runSubject(record: Pick<RunRecord, "run" | "plan">): string {
  return record.run.subject ?? describeSubject(record.run.parameters, plannedSettings(record), []);
}

/**
 * Whether a run was meant to restore a backup that it did not take itself, regardless of how far it
 * got.
 */
export function isRehearsal(record: Pick<RunRecord, "run" | "plan">): boolean {
  return backupAddresses(record.run.parameters, plannedSettings(record)).length > 0;
}

/** "TYPE:NAME" of a persistent target; empty for an unnamed or disposable one. */
export function lastingTarget(target: string): string {
  return /^(?:[^:]*:?|(?:local|kind|standalone):run-[0-9a-f]{6})$/.test(target) ? "" : target;
}

export function runTarget({ type, name, throwAway }: RunRecord["run"]["target"]): string {
  return throwAway ? "" : lastingTarget(`${type}:${name}`);
}

/**
 * The target in --target form. Disposable targets have random names, so only their type is used,
 * and standalone counts as local.
 */
export function targetArgument({ type, name, throwAway }: RunRecord["run"]["target"]): string {
  if (!throwAway) return `${type}:${name}`;
  return type === "standalone" ? "local" : type;
}

function plannedSettings({ plan }: Pick<RunRecord, "plan">): readonly Values[] {
  return (plan?.steps ?? []).flatMap((step) => (isObject(step.with) ? [step.with] : []));
}

function backupAddresses(parameters: Values, steps: readonly Values[]): readonly string[] {
  const addresses = (values: readonly unknown[]): readonly string[] =>
    values.filter(
      (value): value is string => typeof value === "string" && BACKUP_ADDRESS.test(value),
    );
  const restored = addresses(steps.map((step) => step["from"]));
  return restored.length > 0 ? restored : addresses([parameters["backup"]]);
}

function describeSubject(
  parameters: Values,
  steps: readonly Values[],
  probes: readonly Values[],
): string {
  const backups = backupAddresses(parameters, steps);
  // The same claim name means a different claim in each cluster.
  const contexts = steps.flatMap(({ volume }) =>
    isObject(volume) && typeof volume["context"] === "string" ? [volume["context"]] : [],
  );
  const named = Object.entries(parameters).flatMap(([name, value]) => {
    const text = typeof value === "string" || typeof value === "number" ? String(value).trim() : "";
    const isInAddress =
      backups.some((backup) => mentions(backup, text)) &&
      (name === "backup" || backupSubject(text) !== text || backups.includes(text));
    // A copy's storage class identifies the destination, not the subject.
    const isIrrelevant =
      text === "" ||
      text === name ||
      isInAddress ||
      (name === "storageClass" && backups.length > 0);
    return isIrrelevant ||
      isTuning(name) ||
      QUANTITY.test(text) ||
      isOnlyTuning(name, text, [...steps, ...probes])
      ? []
      : [`${name}=${sortList(text)}`];
  });
  const parts = [
    ...backups.map(backupSubject),
    ...contexts.map((context) => `context=${context}`),
    ...named.toSorted(),
  ];
  return shorten([...new Set(parts)].join(" ").replace(/\p{C}+/gu, " "));
}

function isTuning(name: string): boolean {
  return (
    TUNING.has(name.toLowerCase().replace(/[-_]/g, "")) ||
    TUNING_NAME.test(name) ||
    CREDENTIAL_NAME.test(name)
  );
}

/** Whether a parameter's value appears only in tuning settings, such as a row count in `prints`. */
function isOnlyTuning(name: string, text: string, settings: readonly Values[]): boolean {
  const uses = settings
    .flatMap(Object.entries)
    .filter(([, value]) => [value].flat().some((each) => mentions(String(each), text)));
  return (
    (uses.length > 0 || VICTIMS.has(name)) &&
    uses.every(([setting]) => NEUTRAL.has(setting) || TUNING_NAME.test(setting))
  );
}

function mentions(setting: string, text: string): boolean {
  return new RegExp(`(?<![A-Za-z0-9])${RegExp.escape(text)}(?![A-Za-z0-9])`).test(setting);
}

/** "b, a" and "a,b" are the same namespaces, or the same selector. */
function sortList(text: string): string {
  const items = text.split(",").map((item) => item.trim());
  return /[()]/.test(text) ? text : items.toSorted().join(",");
}

function shorten(subject: string): string {
  if (subject.length <= MAX_SUBJECT_LENGTH) return subject;
  return `${subject.slice(0, MAX_SUBJECT_LENGTH - DIGEST_LENGTH - 1).replace(/\p{Cs}$/u, "")}…${sha256(subject).slice(0, DIGEST_LENGTH)}`;
}

/**
 * The name that a target's attempts are filed under. Disposable clusters share one name per type.
 */
export function historyName(target: string): string {
  const [type = "", name = ""] = target.split(":");
  // Rehearsals on this machine share the history of disposable local targets.
  if (type === "standalone") return lastingTarget(target) === "" ? "local-targets" : name;
  return type === "cluster" && name !== "" ? name : `${type || "local"}-targets`;
}
