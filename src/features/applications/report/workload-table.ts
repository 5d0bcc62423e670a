// The rows of two tables that several formats show: the workloads' results, and what was deployed.

import type { Deployed, DeployedImage } from "../../../core/application/deploy.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { joinTexts } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import type { WorkloadResult } from "../core/records.ts";
import { compareResults } from "../measure/severity.ts";

/** A workload's result, and the run that gave it. */
export interface Cell extends WorkloadResult {
  readonly record: RunRecord;
}

export interface WorkloadTable {
  /** The playbooks' titles. */
  readonly columns: readonly string[];
  /** The worst workload comes first. */
  readonly rows: readonly {
    readonly worst: Cell;
    /** Null where the playbook did not judge the workload. */
    readonly cells: readonly (Cell | null)[];
  }[];
}

/** Lists every result of every run, the worst first. */
export function listCells(records: readonly RunRecord[]): readonly Cell[] {
  return records
    .flatMap((record) => (record.workloads ?? []).map((result) => ({ ...result, record })))
    .toSorted(compareResults);
}

/** Workloads against playbooks, with the worst run of each. Null if none was judged. */
export function tabulateWorkloads(records: readonly RunRecord[]): WorkloadTable | null {
  const all = listCells(records);
  if (all.length === 0) return null;
  // A drill that ended before its fault keeps its column.
  const drills = records.filter(
    ({ workloads, run }) => workloads !== undefined || "workloads" in run.parameters,
  );
  const columns = [...new Set(drills.map(({ run }) => run.playbook.title))];
  const rows = [...Map.groupBy(all, ({ name }) => name).values()].flatMap((own) => {
    const cells = columns.map(
      (title) => own.find(({ record }) => record.run.playbook.title === title) ?? null,
    );
    return own.slice(0, 1).map((worst) => ({ worst, cells }));
  });
  return { columns, rows };
}

const SOURCE_TEXT = {
  chart: say`Helm chart`,
  kustomization: say`Kustomize folder`,
  manifests: say`Manifests`,
};

export const DEPLOYED_COLUMNS: readonly Text[] = [say`Name`, say`Type`, say`Digest`];

/** The rows under `DEPLOYED_COLUMNS`: each source of each release, and then each image. */
export function listDeployed({
  sources,
  images,
  upgradeTo = [],
  upgradedFrom = [],
}: Deployed): readonly (readonly [name: string, about: Text, digest: string])[] {
  const describe = (all: Deployed["sources"], label = (about: Text) => about) =>
    all.map(({ type, path, chart, namespace, objects, digest, standsInFor }) => {
      const about = say`${standsInFor ? say`Stand-ins` : SOURCE_TEXT[type]}, ${counted(objects, "object")}, namespace ${namespace}`;
      return [chart === undefined ? path : `${path} (${chart})`, label(about), digest] as const;
    });
  return [
    ...describe(sources),
    ...describe(upgradeTo, (about) => say`Upgrade to: ${about}`),
    ...describe(upgradedFrom, (about) => say`Upgraded from: ${about}`),
    ...images.map((image) => [image.name, describeImage(image), image.digest] as const),
  ];
}

function describeImage({ isLoaded, replaces }: DeployedImage): Text {
  if (replaces !== undefined) return say`Loaded image, in place of ${joinTexts(replaces)}`;
  return isLoaded ? say`Loaded image` : say`Image`;
}
