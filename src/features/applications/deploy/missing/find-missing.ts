// Lists all that a new kind cluster would lack to run the sources, from their manifests alone.
import { findRemovedApis, findUndefinedKinds } from "./kinds.ts";
import { listEntries, listPods, type Missing, type Sources } from "./manifests.ts";
import { findMissingLabels } from "./node-labels.ts";
import { findMissingObjects } from "./objects.ts";
import { findPlaceholders } from "./placeholders.ts";
import { findMissingStorage } from "./storage.ts";

export interface Surroundings {
  readonly kubeVersion: string | null;
  /** The text of a new cluster's configuration. Null for a cluster that is up, and may hold anything. */
  readonly kindConfig: string | null;
  /** The names of `--load-image`. */
  readonly images: readonly string[];
  /** An upgrade installs these sources. What they lack is the drill's finding, or the old release has it. */
  readonly isUpgrade: boolean;
}

export function findMissing(
  sources: Sources,
  { kubeVersion, kindConfig, images, isUpgrade }: Surroundings,
): readonly Missing[] {
  const entries = listEntries(sources);
  const pods = listPods(entries);
  const inFiles = [
    ...findPlaceholders(sources, entries, pods, images),
    ...findRemovedApis(entries, kubeVersion),
  ].map(warnIf(isUpgrade));
  if (kindConfig === null) return inFiles;
  // A source that didn't render may hold anything.
  const isPartial = sources.some(
    ({ documents, problems }) => documents.length === 0 || problems.length > 0,
  );
  // A new cluster can only answer otherwise than no cluster if an earlier source has changed it.
  const mayDiffer = sources
    .filter(({ isStandIn }) => isStandIn !== true)
    .slice(1)
    .some(({ asks }) => asks?.apis === true || asks?.objects === true);
  const forPods = [
    ...findMissingObjects(entries, pods),
    ...findMissingStorage(entries, pods),
    ...findMissingLabels(entries, pods, kindConfig),
  ];
  return [
    ...inFiles,
    ...findUndefinedKinds(sources, entries).map(warnIf(isPartial)),
    ...forPods.map(warnIf(isPartial || mayDiffer || isUpgrade)),
  ];
}

function warnIf(isUnsure: boolean): (missing: Missing) => Missing {
  return (missing) => (isUnsure ? { ...missing, isCertain: false } : missing);
}
