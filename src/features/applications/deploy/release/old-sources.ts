// Renders the charts or manifests of the old release (`--upgrade-from`), and finds all that is
// wrong with them before there is a cluster.

import type { DeploySpec } from "../../../../core/application/deploy.ts";
import { messageText, say } from "../../../../text/say.ts";
import { type PreparedSources, type PrepareOptions, prepareSources } from "../prepare.ts";
import { blameOldRelease, type SetUpProblem } from "../problems.ts";
import { type Rendered, resolveSource } from "../render.ts";
import { findInheritedPulls } from "../replace-images.ts";

/**
 * Renders and checks all sources of the old release, including those that it shares with `next`.
 */
export async function prepareOldSources(
  spec: DeploySpec,
  next: PreparedSources,
  options: PrepareOptions,
  signal: AbortSignal,
): Promise<PreparedSources> {
  const { upgradeFrom = [] } = spec;
  const shared = spec.sources.length - upgradeFrom.length;
  if (shared < 0) {
    const what = say`the old release has more sources than the new one`;
    const advice = say`give each --upgrade-from a --deploy`;
    return { sources: [], problems: [{ what, advice }], warnings: [] };
  }
  const wanted = next.sources.slice(-spec.sources.length);
  const sources = spec.sources.map((source, index) => {
    const old = upgradeFrom[index - shared];
    if (old === undefined) return source;
    const isChart = resolveSource(old, options.cwd).type === "chart";
    const release = old.release ?? (isChart ? wanted[index]?.release : null) ?? null;
    return { ...old, namespace: old.namespace ?? source.namespace, release };
  });
  const images = {
    replaceImages: spec.replaceOldImages ?? {},
    shared: { count: shared, replaceImages: spec.replaceImages ?? {} },
  };
  const old = await prepareSources(
    { ...spec, ...images, sources, upgradeFrom: [] },
    options,
    signal,
  );
  const known = new Set(next.problems.map(({ what }) => messageText(what)));
  const problems = [
    ...old.problems.filter(({ what }) => !known.has(messageText(what))).map(blameOldRelease),
    ...findInheritedPulls(old.sources.slice(-upgradeFrom.length), spec.replaceImages ?? {}).map(
      blameOldRelease,
    ),
    ...old.sources.flatMap((source, index) => checkPair(source, next.sources[index] ?? source)),
  ];
  const told = new Set(next.warnings.map(({ what }) => messageText(what)));
  const warnings = old.warnings.filter(({ what }) => !told.has(messageText(what)));
  return { sources: old.sources, problems, warnings: warnings.map(blameOldRelease) };
}

function checkPair(old: Rendered, next: Rendered): readonly SetUpProblem[] {
  const helmName = ({ type, namespace, release }: Rendered): string | null =>
    type === "chart" ? `${namespace}/${release}` : null;
  if (old.problems.length + next.problems.length > 0 || helmName(old) === helmName(next)) return [];
  return [
    {
      what: say`"${old.label}" can't be upgraded to "${next.label}", because they are not the same Helm release`,
      advice: say`upgrade a chart from a chart with the same release name and namespace, and manifests from manifests`,
    },
  ];
}
