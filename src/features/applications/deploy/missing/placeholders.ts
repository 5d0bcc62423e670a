// Finds what a team's own pipeline would have filled in, with a tool such as envsubst or sed.
import { abbreviateList, distinctTexts } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import { isObject } from "../../../../util/json.ts";
import { isSameImage } from "../image-name.ts";
import {
  describeEntry,
  type Entry,
  listAt,
  listPodContainers,
  type Missing,
  type PodEntry,
  type Sources,
  textAt,
  valueAt,
} from "./manifests.ts";

/** No valid name has these signs. A tag such as __TAG__ is valid, but no registry has it. */
const IN_NAME = /[${}<>%]|__[A-Z][A-Z\d_]*__/;
/** Many programs expand such a value themselves. */
const WHOLE_VALUE = /^(?:\$\{\w+\}|__[A-Z][A-Z\d_]*__|#?\{\{? *\w+ *\}\}?#?|<%=.*%>)$/;

export function findPlaceholders(
  sources: Sources,
  entries: readonly Entry[],
  pods: readonly PodEntry[],
  loaded: readonly string[],
): readonly Missing[] {
  const advice = say`run the tool that fills them in, and deploy its output`;
  return sources.flatMap((source) => {
    const own = pods.filter((pod) => pod.source === source && pod.isInstalled);
    const listImages = (isAwaited: boolean): readonly Text[] =>
      own.filter((pod) => pod.isAwaited === isAwaited).flatMap((pod) => findInImages(pod, loaded));
    const certain = [
      ...entries.filter((each) => each.source === source && each.isInstalled).flatMap(findInNames),
      ...listImages(true),
    ];
    const possible = [...listImages(false), ...own.flatMap(findInVariables)];
    const list = (places: readonly Text[]): Text => abbreviateList(distinctTexts(places), 5);
    const found = [
      { places: certain, what: say`"${source.label}" still has placeholders in ${list(certain)}` },
      { places: possible, what: say`"${source.label}" may have placeholders in ${list(possible)}` },
    ];
    return found
      .filter(({ places }) => places.length > 0)
      .map(({ places, what }) => ({ isCertain: places === certain, what, advice }));
  });
}

/** YAML reads a bare `{name}` as a mapping. */
function isPlaceholder(value: unknown): boolean {
  return (
    (isObject(value) && !(value instanceof Date)) ||
    (typeof value === "string" && IN_NAME.test(value))
  );
}

function findInNames(entry: Entry): readonly Text[] {
  // Roles and their bindings may be called anything.
  const fields = entry.object.apiVersion.startsWith("rbac.")
    ? ["namespace"]
    : ["name", "namespace"];
  return fields.some((field) => isPlaceholder(valueAt(entry.object, "metadata", field)))
    ? [say`the name or namespace of ${describeEntry(entry)}`]
    : [];
}

function findInImages(pod: PodEntry, loaded: readonly string[]): readonly Text[] {
  return listPodContainers(pod).flatMap((container) => {
    const image = textAt(container, "image") ?? "";
    if (!isPlaceholder(valueAt(container, "image"))) return [];
    if (image === "") return say`an image of ${describeEntry(pod)}`;
    return loaded.some((name) => isSameImage(name, image)) ? [] : say`the image "${image}"`;
  });
}

/** Names only the variable, because its value may be a secret after all. */
function findInVariables(pod: PodEntry): readonly Text[] {
  return listPodContainers(pod)
    .flatMap((container) => listAt(container, "env"))
    .filter((variable) => WHOLE_VALUE.test(textAt(variable, "value") ?? ""))
    .map((variable) => say`the variable ${textAt(variable, "name") ?? ""}`);
}
