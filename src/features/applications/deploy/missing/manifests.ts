// The objects and pod templates of all sources, as the checks in this folder read them. No API
// server has validated them yet, so any field may be null or of another type.
import { say, type Text } from "../../../../text/say.ts";
import { isObject, ownField } from "../../../../util/json.ts";
import { isCustomResource, listAllObjects, type ManifestObject } from "../documents.ts";
import type { SetUpProblem } from "../problems.ts";
import type { Rendered } from "../render.ts";
import { isOnlyForTests } from "../test-hooks.ts";

export interface Missing extends SetUpProblem {
  /** It must stop a pod or be rejected. Anything else is a warning. */
  readonly isCertain: boolean;
  readonly isUnknownKind?: true;
}

export interface Entry {
  readonly object: ManifestObject;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  readonly source: Rendered;
  /** Objects are created in this order: by source, and a chart's early hooks first. */
  readonly turn: number;
  /** False for a hook of another event, such as a test. */
  readonly isInstalled: boolean;
}

export interface PodEntry extends Entry {
  readonly spec: unknown;
  /** The last turn whose objects exist before the pod must be ready. */
  readonly dueTurn: number;
  /** The deployment waits for this pod. A CronJob's, for one, may never start. */
  readonly isAwaited: boolean;
}

export type Sources = readonly Rendered[];

export function listEntries(sources: Sources): readonly Entry[] {
  return sources.flatMap((source, index) =>
    listAllObjects(source.documents).map((object) => {
      // kubectl applies a hook like any other object.
      const events = source.type === "chart" ? readHook(object)?.toLowerCase() : undefined;
      return {
        object,
        kind: object.kind,
        name: textAt(object, "metadata", "name") ?? "",
        namespace: textAt(object, "metadata", "namespace") ?? source.namespace,
        source,
        turn: 2 * index + (events?.includes("pre-install") === true ? 0 : 1),
        isInstalled: events === undefined || /(?:pre|post)-install/.test(events),
      };
    }),
  );
}

export function readHook(object: ManifestObject): string | undefined {
  return textAt(object, "metadata", "annotations", "helm.sh/hook");
}

export function listPods(entries: readonly Entry[]): readonly PodEntry[] {
  return entries.flatMap((entry) => {
    const spec = findPodSpec(entry.object);
    if (spec === undefined) return [];
    const { object, kind, turn, isInstalled } = entry;
    // helm waits for no other kind of hook, so the chart's other objects follow at once.
    const dueTurn = kind === "Job" || kind === "Pod" || turn % 2 === 1 ? turn : turn + 1;
    const isTest = readHook(object) !== undefined && isOnlyForTests(object);
    const isAwaited = isInstalled && !isTest && startsAtOnce(object, spec);
    return { ...entry, spec, dueTurn, isAwaited };
  });
}

/** A StatefulSet replaces a volume that is named like one of its claim templates. */
export function listVolumes({ object, spec }: PodEntry): readonly unknown[] {
  const replaced = new Set(
    listAt(object, "spec", "volumeClaimTemplates").map((each) => textAt(each, "metadata", "name")),
  );
  return listAt(spec, "volumes").filter((volume) => !replaced.has(textAt(volume, "name")));
}

function findPodSpec(object: unknown): unknown {
  const spec = ownField(object, "spec");
  const inner = ownField(spec, "jobTemplate") ?? ownField(spec, "template");
  if (inner !== undefined) return findPodSpec(inner);
  return listAt(spec, "containers").length > 0 ? spec : undefined;
}

function startsAtOnce(object: ManifestObject, spec: unknown): boolean {
  if (object.kind === "CronJob" || isCustomResource(object)) return false;
  if (object.kind === "DaemonSet") return !mayMatchNoNode(spec);
  return valueAt(object, "spec", "replicas") !== 0 && valueAt(object, "spec", "suspend") !== true;
}

function mayMatchNoNode(spec: unknown): boolean {
  return (
    isObject(ownField(spec, "nodeSelector")) || isObject(valueAt(spec, "affinity", "nodeAffinity"))
  );
}

export function listPodContainers({ spec }: PodEntry): readonly unknown[] {
  return [...listAt(spec, "initContainers"), ...listAt(spec, "containers")];
}

export function describeEntry({ kind, name, source }: Entry): Text {
  return name === "" ? say`a ${kind} in "${source.label}"` : `${kind} "${name}"`;
}

export function valueAt(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce(ownField, value);
}

/** Undefined for empty text too, which Kubernetes reads as not set. */
export function textAt(value: unknown, ...path: readonly string[]): string | undefined {
  const found = valueAt(value, ...path);
  return typeof found === "string" && found !== "" ? found : undefined;
}

export function listAt(value: unknown, ...path: readonly string[]): readonly unknown[] {
  const found = valueAt(value, ...path);
  return Array.isArray(found) ? found : [];
}

export function entriesAt(
  value: unknown,
  ...path: readonly string[]
): readonly (readonly [string, unknown])[] {
  const found = valueAt(value, ...path);
  return isObject(found) ? Object.entries(found) : [];
}
