// Splits manifests into documents. kubectl gets each one as it was written, because it reads YAML
// 1.1, where `on` and `0644` mean something else than in 1.2.

import { LineCounter, parseAllDocuments } from "yaml";
import type { KubeObject } from "../../../core/kube/objects.ts";
import { say } from "../../../text/say.ts";
import { findOtherTool } from "../../../util/files/other-tool.ts";
import { isObject, ownField } from "../../../util/json.ts";
import type { SetUpProblem } from "./problems.ts";

export type ManifestObject = Required<KubeObject> & Readonly<Record<string, unknown>>;

export interface ManifestDocument {
  readonly text: string;
  /** Several, if the document is a List. */
  readonly objects: readonly ManifestObject[];
}

export interface Manifests {
  readonly documents: readonly ManifestDocument[];
  readonly problems: readonly SetUpProblem[];
}

/** Such as `{name}-web` or `<% if … %>`, which are not valid YAML. */
const PLACEHOLDER = /<%|\{\w+\}|^\s*\$\w+\s*$/m;

const RENDER_COMMANDS: Readonly<Record<string, string>> = {
  "Docker Compose": "kompose convert",
  Helmfile: "helmfile template",
  Skaffold: "skaffold render",
};

/**
 * Reads a file's documents, and recognizes a file that is meant for another tool. Another tool's
 * file is one problem, however many documents it has.
 */
export function readManifestFile(text: string, name: string): Manifests {
  const read = splitDocuments(text, name);
  const objects = listAllObjects(read.documents);
  const isPlaybook = objects.some((object) => apiGroup(object) === "firedrill.dev");
  // Text inside real objects, such as a ConfigMap's, must not count as a sign.
  const signs =
    objects.length === 0
      ? text
      : objects.map(({ apiVersion }) => `apiVersion: ${apiVersion}`).join("\n");
  const tool = isPlaybook ? "Firedrill" : findOtherTool(signs);
  if (tool === null)
    return objects.length === 0 ? { ...read, problems: read.problems.slice(0, 1) } : read;
  const render = RENDER_COMMANDS[tool];
  const advice =
    render === undefined
      ? say`deploy only the files that are manifests`
      : say`turn it into manifests with "${render}", and deploy those`;
  return {
    documents: [],
    problems: [{ what: say`"${name}" is a file for ${tool}, not a manifest`, advice }],
  };
}

/** Splits YAML into its Kubernetes objects and its problems, which name the text as `origin`. */
export function splitDocuments(text: string, origin: string): Manifests {
  const lineCounter = new LineCounter();
  // The pretty form of an error quotes its line, which may hold a secret.
  const options = { lineCounter, version: "1.1", uniqueKeys: false, prettyErrors: false } as const;
  const place = (offset: number): string => `${origin}:${lineCounter.linePos(offset).line}`;
  const documents: ManifestDocument[] = [];
  const problems: SetUpProblem[] = [];
  for (const document of parseAllDocuments(text, { ...options, logLevel: "error" })) {
    const [start, end] = document.contents?.range ?? [0, 0];
    const source = text.slice(text.lastIndexOf("\n", start) + 1, end).replace(/^--- /, "");
    const [error] = document.errors;
    const value = error === undefined ? toValue(() => document.toJS()) : undefined;
    if (value === null) continue;
    const objects = listObjects(value);
    if (objects !== null) documents.push({ text: source, objects });
    else problems.push(describeBadDocument(place(error?.pos[0] ?? start), source, value));
  }
  return { documents, problems };
}

/** Converts a document. Undefined if an alias is unknown, or expands without bounds. */
function toValue(convert: () => unknown): unknown {
  try {
    return convert();
  } catch {
    return undefined;
  }
}

function listObjects(value: unknown): readonly ManifestObject[] | null {
  const items = ownField(value, "items");
  const isList = String(ownField(value, "kind")).endsWith("List") && Array.isArray(items);
  const all: readonly unknown[] = isList ? items : [value];
  return all.every(isManifestObject) ? all : null;
}

function isManifestObject(value: unknown): value is ManifestObject {
  return (
    isObject(value) &&
    typeof value["apiVersion"] === "string" &&
    typeof value["kind"] === "string" &&
    isObject(value["metadata"])
  );
}

function describeBadDocument(place: string, source: string, value: unknown): SetUpProblem {
  if (source.includes("{{") || (value === undefined && PLACEHOLDER.test(source)))
    return {
      what: say`${place} is a template, not a manifest`,
      advice: say`render it first, and deploy the result`,
    };
  return value === undefined
    ? { what: say`${place} is not valid YAML`, advice: say`check the indentation and quotes there` }
    : {
        what: say`${place} is not a Kubernetes object`,
        advice: say`add apiVersion, kind and metadata, or deploy only the files that are manifests`,
      };
}

export function listAllObjects(documents: readonly ManifestDocument[]): readonly ManifestObject[] {
  return documents.flatMap(({ objects }) => objects);
}

/** An object's API group, which is "" for the core group. */
export function apiGroup({ apiVersion }: ManifestObject): string {
  return apiVersion.includes("/") ? (apiVersion.split("/")[0] ?? "") : "";
}

export function isDefinition({ kind }: ManifestObject): boolean {
  return kind === "CustomResourceDefinition";
}

/**
 * Whether an object needs a CustomResourceDefinition, going by its group. Some definitions use
 * groups below k8s.io too. The API server reports those when they are missing.
 */
export function isCustomResource(object: ManifestObject): boolean {
  const group = apiGroup(object);
  return group.includes(".") && !group.endsWith(".k8s.io");
}

export interface ManifestContainer {
  readonly image?: unknown;
  readonly imagePullPolicy?: unknown;
  readonly env?: unknown;
}

/** The containers of a pod, a workload or a CronJob. */
export function listContainers(object: unknown): readonly ManifestContainer[] {
  const spec = ownField(object, "spec");
  const inner = ownField(spec, "jobTemplate") ?? ownField(spec, "template");
  if (inner !== undefined) return listContainers(inner);
  return [ownField(spec, "initContainers"), ownField(spec, "containers")].flat().filter(isObject);
}
