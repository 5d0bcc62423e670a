// OSCAL assessment results 1.2.1 (NIST) with observations of what was measured. There are no
// findings, because their status is an assessor's conclusion. UUIDs derive from the run ID and
// times come from the run, so exports are reproducible.
import type { ObjectiveResult, RunRecord } from "../../../../core/records/record.ts";
import { NO_VALUE, thresholdValue } from "../../../../report/format.ts";
import { oneLine } from "../../../../report/html/escape.ts";
import { dataFinding, isLossCounted } from "../../../../report/run/data-finding.ts";
import { messageText } from "../../../../text/say.ts";
import { nameToUuid } from "../../../../util/uuid.ts";
import { allObjectives } from "../../../backups/measure/restore-time.ts";
import { OBJECTIVE_UNIT } from "../history/trend.ts";
import { testedControls } from "./controls.ts";

const OSCAL_VERSION = "1.2.1";
/** Namespace of our own properties. */
const NS = "https://firedrill.dev/ns/oscal";

export interface OscalRun {
  readonly record: RunRecord;
  /** Files of the run's folder with their digests; `href` relative to the document. */
  readonly files: readonly {
    readonly name: string;
    readonly href: string;
    readonly sha256: string;
  }[];
}

/**
 * One document over one run or several, oldest first. `period` names them in the title; null for a
 * single run. Throws RangeError without a run.
 */
export function renderOscal(runs: readonly OscalRun[], period: string | null): string {
  const [first] = runs;
  if (first === undefined) throw new RangeError("an OSCAL document needs a run");
  const id =
    period === null
      ? `oscal/${first.record.run.run}`
      : `oscal/${period}/${runs.map(({ record }) => record.run.run).join("/")}`;
  const plans = nameToUuid(`${id}/playbooks`);
  const ends = runs.map(({ record }) => endTime(record)).sort();
  return `${JSON.stringify(
    {
      "assessment-results": {
        uuid: nameToUuid(id),
        metadata: {
          title:
            period === null
              ? text(`Firedrill: ${first.record.run.playbook.title}`)
              : text(`Firedrill: drills of ${period}`),
          "last-modified": ends.at(-1),
          version: "1",
          "oscal-version": OSCAL_VERSION,
          remarks:
            "Evidence relevant to the controls named. It holds observations only; no statement is made about any control.",
        },
        "import-ap": {
          href: `#${plans}`,
          remarks:
            "The playbook serves as the assessment plan: its digest was recorded before the run.",
        },
        results: runs.map(buildResult),
        "back-matter": { resources: [playbooks(plans, runs), ...runs.flatMap(resources)] },
      },
    },
    null,
    1,
  )}\n`;
}

function playbooks(uuid: string, runs: readonly OscalRun[]): object {
  const found = new Map(
    runs.map(({ record }) => [record.run.playbook.sha256, record.run.playbook]),
  );
  const rlinks = [...found.values()].map(({ file, sha256 }) => ({
    href: encodeURI(oneLine(file)).replaceAll("#", "%23") || "playbook.yaml",
    ...(/^[0-9a-f]{64}$/.test(sha256) ? { hashes: [{ algorithm: "SHA-256", value: sha256 }] } : {}),
  }));
  return { uuid, title: rlinks.length === 1 ? "Playbook" : "Playbooks", rlinks };
}

function resources({ record, files }: OscalRun): readonly object[] {
  return files.map(({ name, href, sha256 }) => ({
    uuid: resourceId(record, name),
    title: text(`${name} of ${record.run.run}`),
    rlinks: [{ href, hashes: [{ algorithm: "SHA-256", value: sha256 }] }],
  }));
}

function resourceId(record: RunRecord, name: string): string {
  return nameToUuid(`run/${record.run.run}/file/${name}`);
}

function buildResult({ record, files }: OscalRun): object {
  const { run } = record;
  const controls = testedControls(record).flatMap((control) =>
    control.oscalId === null ? [] : [control.oscalId],
  );
  const evidence = files.map(({ name }) => ({
    href: `#${resourceId(record, name)}`,
    description: name,
  }));
  return {
    uuid: nameToUuid(`run/${run.run}/result`),
    title: text(run.playbook.title),
    description: text(`${record.verdict} ${run.playbook.description ?? ""}`),
    start: record.startedAt,
    end: endTime(record),
    props: [
      prop("run", run.run),
      prop("outcome", record.outcome),
      prop("left-broken", String(record.leftBroken)),
      prop("record-complete", String(record.complete)),
      prop("target-fingerprint", run.target.fingerprint),
      prop("disposable-target", String(run.target.disposable)),
      prop("journal-head-sha256", record.journal.head),
      ...(record.planDigest === null ? [] : [prop("plan-sha256", record.planDigest)]),
      prop("tool-version", run.tool.version),
    ],
    "reviewed-controls": {
      "control-selections": [
        controls.length === 0
          ? { description: "None: the run has no evidence for any mapped control." }
          : {
              description:
                "Controls for which this run has relevant evidence. They are not assessed here.",
              "include-controls": controls.map((id) => ({ "control-id": id })),
            },
      ],
    },
    observations: observations(record, evidence),
    ...(record.notShown.length === 0
      ? {}
      : { remarks: `Not shown by this run: ${record.notShown.map(text).join(" ")}` }),
  };
}

type Evidence = readonly { readonly href: string; readonly description: string }[];

function observations(record: RunRecord, evidence: Evidence): readonly object[] {
  const observation = (
    key: string,
    title: string,
    description: string,
    props: readonly object[],
  ): object => ({
    uuid: nameToUuid(`run/${record.run.run}/observation/${key}`),
    title: text(title),
    description: text(description),
    props,
    methods: ["TEST"],
    ...(evidence.length === 0 ? {} : { "relevant-evidence": evidence }),
    collected: endTime(record),
  });
  return [
    observation("outcome", "Outcome of the drill", record.verdict, [
      prop("outcome", record.outcome),
    ]),
    ...allObjectives(record).map((objective, index) =>
      observation(
        `objective/${index}`,
        `Objective ${objective.spec.id}`,
        objectiveText(objective),
        objectiveProps(objective),
      ),
    ),
    ...(record.data === null
      ? []
      : [
          observation("data", "Acknowledged writes", messageText(dataFinding(record.data)), [
            prop("writes-acknowledged", String(record.data.acked)),
            ...(isLossCounted(record.data) ? [prop("writes-lost", String(record.data.lost))] : []),
          ]),
        ]),
  ];
}

function objectiveText({ promise, measured, verdict, because, spec }: ObjectiveResult): string {
  const source = spec.source === null ? "" : ` Source of the objective: ${spec.source}.`;
  return `Promised ${promise}, measured ${measured}: ${verdict}. ${because}.${source}`;
}

/** Values in the unit that the name ends with; shares between 0 and 1. */
function objectiveProps({ spec, verdict, measuredValue }: ObjectiveResult): readonly object[] {
  const unit = OBJECTIVE_UNIT[spec.promise.kind];
  return [
    prop("verdict", verdict),
    prop(`limit-${unit}`, String(thresholdValue(spec.promise))),
    ...(measuredValue === null ? [] : [prop(`measured-${unit}`, String(measuredValue))]),
  ];
}

function prop(name: string, value: string): object {
  return { name, ns: NS, value: text(value) };
}

/** OSCAL strings must not be empty, or begin or end with a space. */
function text(value: string): string {
  return oneLine(value) || NO_VALUE;
}

function endTime(record: RunRecord): string {
  return (
    record.finishedAt ??
    new Date(Date.parse(record.startedAt) + Math.max(0, record.durationMs)).toISOString()
  );
}
