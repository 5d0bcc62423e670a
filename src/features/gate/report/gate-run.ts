// What the regression gate needs of a run: what it drilled, where, and one reading an objective.

import { countsRequests } from "../../../core/objective.ts";
import { displayName } from "../../../core/playbook-names.ts";
import { declaredProbe, isApplicationProbe } from "../../../core/records/customers.ts";
import type { ObjectiveResult, RunRecord } from "../../../core/records/record.ts";
import type { Source } from "../../../core/records/source.ts";
import { runTarget } from "../../../core/records/subject.ts";
import { stableStringify } from "../../../util/json.ts";
import {
  definitionDigest,
  type ObjectiveSummary,
  summarizeRecord,
} from "../../audit/report/history/summary.ts";
import { allObjectives } from "../../backups/measure/restore-time.ts";

export interface Reading {
  readonly objective: string;
  readonly kind: ObjectiveSummary["kind"];
  readonly definition: string;
  /** "never" is worse than any value, such as a service that did not recover. */
  readonly value: number | "never" | "unmeasured";
  /** Distance between the value's error bounds. */
  readonly resolution: number;
}

export interface GateRun {
  readonly run: string;
  readonly startedAt: string;
  readonly source: Source | null;
  /** Identifies the process that ran it. */
  readonly command: string;
  readonly playbook: string;
  readonly displayName: string;
  readonly playbookDigest: string;
  /** The digest of its parsed `spec`. Older runs have only that of the text. */
  readonly specDigest?: string | undefined;
  /** Without the names and digests that differ from run to run. */
  readonly parameters: Readonly<Record<string, string>>;
  /** "kind" for any disposable kind cluster, else "TYPE:NAME". */
  readonly target: string;
  /** Null if the run had no plan. */
  readonly layout: { readonly members: number; readonly components: number } | null;
  /** "linux x64, 4 CPUs" */
  readonly machine: string;
  readonly hasPassed: boolean;
  readonly readings: readonly Reading[];
}

/** Reduces a record to what the gate compares. Throws for a malformed record. */
export function toGateRun(record: RunRecord): GateRun {
  const { run, plan } = record;
  const summary = summarizeRecord(record);
  const { host, target } = run;
  const generalize = (text: string): string =>
    withoutVaryingNames(text, target.disposable ? target.name : null);
  const parameters = Object.entries(JSON.parse(summary.parameters) as Record<string, unknown>);
  const isProved = record.steps.every(
    ({ kind, effect, endedEarlyAtMs }) =>
      kind !== "drill" || (effect?.proved === true && endedEarlyAtMs === undefined),
  );
  const readings = allObjectives(record).flatMap((result, index): readonly Reading[] => {
    const [{ spec }, objective] = [result, summary.objectives[index]];
    if (objective === undefined) return [];
    const value = summary.hasResult ? readValue(result, objective, isProved) : "unmeasured";
    if (value === "unmeasured" && spec.optional === true && summary.outcome === "passed") return [];
    const { id, kind, low, high } = objective;
    const definition = definitionDigest({
      ...spec,
      probes: spec.probes.map(generalize),
      step: spec.step && generalize(spec.step),
    });
    return [{ objective: id, kind, definition, value, resolution: (high ?? 0) - (low ?? 0) }];
  });
  // Whatever voided an objective, such as a starved machine, made requests fail too.
  const isValid =
    summary.hasResult && isProved && readings.every(({ value }) => value !== "unmeasured");
  return {
    run: run.run,
    startedAt: summary.startedAt,
    source: run.source ?? null,
    command: `${host.bootId} ${host.pid} ${host.startTime}`,
    playbook: run.playbook.name,
    displayName: displayName(run.playbook),
    playbookDigest: run.playbook.sha256,
    specDigest: run.playbook.specDigest,
    parameters: Object.fromEntries(
      parameters.map(([name, value]) => [
        name,
        generalize(typeof value === "string" ? value : stableStringify(value)),
      ]),
    ),
    target: (target.disposable ? "" : runTarget(target)) || target.type,
    layout: plan && {
      members: plan.target.members.length,
      components: plan.target.components?.length ?? 0,
    },
    machine: `${[host.os.split(" ")[0], host.arch].join(" ").trim()}, ${host.cpus} CPUs`,
    hasPassed: summary.outcome === "passed",
    readings: [...readings, ...readShares(record, generalize, isValid)],
  };
}

/**
 * The share of failed requests of each application probe whose requests no objective counts. An RTO
 * alone would miss that twice as many fail within the same time.
 */
function readShares(
  { probes, objectives }: RunRecord,
  generalize: (text: string) => string,
  isValid: boolean,
): readonly Reading[] {
  const isCounted = (probe: string): boolean =>
    objectives.some(
      ({ spec: { promise, probes: named } }) =>
        countsRequests(promise) &&
        promise.kind !== "latency" &&
        (named.length === 0 || named.includes(probe) || named.includes(declaredProbe(probe))),
    );
  return probes
    .filter(({ type, probe }) => isApplicationProbe(type) && !isCounted(probe))
    .map(({ probe, ok, failed, notSampled }) => ({
      objective: `failed-share:${generalize(probe)}`,
      kind: "failed-share",
      definition: "",
      value: isValid && ok + failed > 0 ? failed / (ok + failed) : "unmeasured",
      // One request at each end of an outage, and those that were not sampled.
      resolution: (2 + notSampled) / Math.max(1, ok + failed + notSampled),
    }));
}

/**
 * An inconclusive value counts if only its nearness to the limit left it undecided. A starved
 * machine, or a fault that was not confirmed, measures something else than the system.
 */
function readValue(
  { recoveredBy }: ObjectiveResult,
  { value, verdict, low, high, limit }: ObjectiveSummary,
  isProved: boolean,
): Reading["value"] {
  if (value === null)
    return verdict === "missed" || recoveredBy === "undo" ? "never" : "unmeasured";
  if (verdict !== "inconclusive") return value;
  return isProved && low !== null && high !== null && low <= limit && limit <= high
    ? value
    : "unmeasured";
}

/** Kubernetes generates names from these characters, so that they never spell a word. */
const GENERATED = "[bcdfghjklmnpqrstvwxz2456789]";
const POD_SUFFIX = new RegExp(`-${GENERATED}{8,10}-${GENERATED}{5}\\b`, "g");
const IMAGE_DIGEST = /sha256:[0-9a-f]{64}/g;

function withoutVaryingNames(text: string, cluster: string | null): string {
  const general = text.replace(POD_SUFFIX, "-*").replace(IMAGE_DIGEST, "sha256:*");
  if (cluster === null) return general;
  const name = cluster.replace(/\W/g, "\\$&");
  return general.replace(new RegExp(`\\b${name}-(worker|control-plane)\\d*\\b`, "g"), "*-$1");
}
