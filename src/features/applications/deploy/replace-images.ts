// Renders the sources of one release with the team's own images in place of the deployed names.

import type { ImageMap } from "../../../core/application/deploy.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { listAllObjects, listContainers, splitDocuments } from "./documents.ts";
import { editChart } from "./edit-chart.ts";
import { applyEdits, type Edit, NO_FORCED_PULLS, namesImage, replaceImage } from "./image-edits.ts";
import { hasMovingTag, repositoryName } from "./image-name.ts";
import type { SetUpProblem } from "./problems.ts";
import { lastLines } from "./programs.ts";
import { type Rendered, type RenderOptions, renderSource } from "./render.ts";
import { isOnlyForTests } from "./test-hooks.ts";

/** Replaces the images in one source. `images` maps to the names under which the nodes have them. */
export async function replaceImages(
  source: Rendered,
  images: ImageMap,
  options: RenderOptions,
  signal: AbortSignal,
): Promise<Rendered> {
  const wanted = Object.entries(images).map(([name, image]) => replaceImage(name, image));
  if (wanted.length === 0 || source.problems.length > 0) return source;
  const edits = [...wanted, NO_FORCED_PULLS];
  const edited =
    source.type === "chart"
      ? await renderEdited(source, edits, options, signal)
      : {
          ...source,
          documents: source.documents.flatMap(
            ({ text }) => splitDocuments(applyEdits(text, edits), source.label).documents,
          ),
        };
  const missed = listImages([edited]).filter(
    (image) =>
      !Object.values(images).includes(image) &&
      Object.keys(images).some((name) => namesImage(name, image)),
  );
  if (missed.length === 0) return edited;
  const problem = {
    what: say`Firedrill can't replace ${abbreviateList(missed)} in "${source.label}"`,
    advice: say`write the image's name directly after "image:", without a YAML alias or escapes`,
  };
  return { ...edited, problems: [...edited.problems, problem] };
}

async function renderEdited(
  chart: Rendered,
  edits: readonly Edit[],
  options: RenderOptions,
  signal: AbortSignal,
): Promise<Rendered> {
  const archive = await editChart(chart.path, edits, signal);
  if (typeof archive !== "string")
    return await renderSource({ ...chart, archive }, options, signal);
  const problem = {
    what: say`helm can't pack chart "${chart.label}", so its images can't be replaced`,
    details: lastLines(archive),
    advice: say`fix what the message names, or set the image in the chart's values`,
  };
  return { ...chart, problems: [problem] };
}

/** Finds the names that no source uses. The drill would otherwise test a published image, and pass. */
export function findUnmatchedImages(
  sources: readonly Rendered[],
  images: ImageMap,
): readonly SetUpProblem[] {
  if (sources.some(({ problems }) => problems.length > 0)) return [];
  const written = sources
    .flatMap(({ documents }) => listAllObjects(documents))
    .filter((object) => !isOnlyForTests(object))
    .flatMap(({ spec }) => listImageFields(spec));
  const used = [...new Set(listImages(sources).map(repositoryName))];
  const unrendered = sources.find(({ documents }) => documents.length === 0);
  return Object.keys(images)
    .filter((name) => !written.some((image) => namesImage(name, image)))
    .map((name) => ({
      what: say`no manifest names the image "${name}", so your build would not run`,
      advice:
        unrendered === undefined
          ? say`replace one of these instead: ${abbreviateList(used, 20)}`
          : say`"${unrendered.label}" renders only on a cluster, so set the image in its values, and load it with --load-image`,
    }));
}

/** Lists the values of all fields called "image", which a custom resource may have anywhere. */
function listImageFields(value: unknown): readonly string[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) =>
    key === "image" && typeof each === "string" ? each : listImageFields(each),
  );
}

/**
 * Finds the old release's containers that Kubernetes gives the policy Always by default. It keeps
 * that policy through the upgrade, so a node would try to pull the team's build.
 */
export function findInheritedPulls(
  old: readonly Rendered[],
  images: ImageMap,
): readonly SetUpProblem[] {
  const pulled = old
    .flatMap(({ documents }) => listAllObjects(documents).flatMap(listContainers))
    .flatMap(({ image, imagePullPolicy }) =>
      typeof image === "string" && imagePullPolicy === undefined && hasMovingTag(image)
        ? image
        : [],
    );
  return Object.keys(images)
    .filter((name) => pulled.some((image) => namesImage(name, image)))
    .map((name) => ({
      what: say`"${name}" has the tag "latest" and no pull policy, so after the upgrade, nodes would try to pull your build`,
      advice: say`give the old release a local image too, with replaceOldImages or --from-replace-image`,
    }));
}

export function listImages(sources: readonly Rendered[]): readonly string[] {
  const containers = sources.flatMap(({ documents }) =>
    listAllObjects(documents).flatMap(listContainers),
  );
  return [...new Set(containers.flatMap(({ image }) => (typeof image === "string" ? image : [])))];
}
