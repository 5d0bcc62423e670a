// Renders the sources of one release with the team's own images in place of the deployed names.

import type { ImageMap } from "../../../core/application/deploy.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { listAllObjects, listContainers, splitDocuments } from "./documents.ts";
import { editChart } from "./edit-chart.ts";
import {
  applyEdits,
  type Edit,
  matchesText,
  NO_FORCED_PULLS,
  replaceImage,
} from "./image-edits.ts";
import { repositoryName } from "./image-name.ts";
import type { SetUpProblem } from "./problems.ts";
import { lastLines } from "./programs.ts";
import { type Rendered, type RenderOptions, renderSource } from "./render.ts";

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
      wanted.some((edit) => matchesText(edit, `image: ${image}`)),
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
  const texts = sources.flatMap(({ documents }) => documents.map(({ text }) => text));
  const used = [...new Set(listImages(sources).map(repositoryName))];
  const unrendered = sources.find(({ documents }) => documents.length === 0);
  return Object.keys(images)
    .filter((name) => !texts.some((text) => matchesText(replaceImage(name, ""), text)))
    .map((name) => ({
      what: say`no manifest names the image "${name}", so your build would not run`,
      advice:
        unrendered === undefined
          ? say`replace one of these instead: ${abbreviateList(used, 20)}`
          : say`"${unrendered.label}" renders only on a cluster, so set the image in its values, and load it with --load-image`,
    }));
}

export function listImages(sources: readonly Rendered[]): readonly string[] {
  const containers = sources.flatMap(({ documents }) =>
    listAllObjects(documents).flatMap(listContainers),
  );
  return [...new Set(containers.flatMap(({ image }) => (typeof image === "string" ? image : [])))];
}
