// Reads what `kubectl get -o json` or `-o yaml` printed.
import { readFileSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { parse } from "yaml";
import { createError, type FiredrillError } from "../../core/errors.ts";
import { type AnyObject, getObjects, getString } from "../../core/kube/api-signs.ts";
import { say, type Text } from "../../text/say.ts";
import { decodeText } from "../../util/files/decode-text.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { formatSize } from "../../util/size.ts";
import type { Objects, Resource, Snapshot } from "../cluster.ts";
import { AUTOSCALER_STATUS, KINDS, RESOURCES } from "./kinds.ts";
import { requireWithinLimit } from "./limits.ts";

/** A string holds at most 512 MiB. */
const MAX_BYTES = 500 * 1024 ** 2;
const SAVE = `kubectl get ${RESOURCES.join(",")} -A -o json > cluster.json`;
const BY_KIND = new Map(RESOURCES.map((resource) => [KINDS[resource].kind, resource]));

/** Objects that occur twice count once, as the later file has them. */
export function readFromFiles(cwd: string, files: readonly string[]): Snapshot {
  const kept = new Map(RESOURCES.map((resource) => [resource, new Map<string, unknown>()]));
  let [version, hasAutoscalerStatus] = ["", false];
  for (const file of files) {
    for (const object of listObjects(readText(cwd, file), file)) {
      const name = getString(object, "metadata", "name");
      const resource = BY_KIND.get(getString(object, "kind"));
      hasAutoscalerStatus ||= name === AUTOSCALER_STATUS;
      version ||= findApiVersion(object);
      if (resource === undefined || !isOfGroup(object, resource)) continue;
      const key = `${getString(object, "metadata", "namespace")}/${name}`;
      const own = kept.get(resource)?.set(key, keepObject(resource, object, file));
      requireWithinLimit(resource, own?.size ?? 0);
    }
  }
  const absent = RESOURCES.filter((resource) => kept.get(resource)?.size === 0);
  const lacking = absent.filter((resource) => resource === "nodes" || resource === "pods");
  if (lacking.length > 0) throw fileError(files.join(", "), say`it has no ${lacking.join(", ")}`);
  const objects = Object.fromEntries(
    [...kept].map(([resource, own]) => [
      resource,
      [...own.values()].filter((each) => each !== null),
    ]),
  ) as unknown as Objects;
  const kubelets = objects.nodes
    .map((node) => node.version)
    .toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return {
    objects,
    version: version || (kubelets.at(-1) ?? ""),
    unread: [],
    absent,
    hasAutoscalerStatus,
  };
}

function fileError(file: string, why: Text, cure?: Text): FiredrillError {
  return createError(
    "USAGE",
    say`cannot use "${file}": ${why}`,
    cure ?? say`save it with: ${SAVE}`,
  );
}

function readText(cwd: string, file: string): string {
  const path = resolve(cwd, file);
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat?.isFile() !== true) throw fileError(file, say`there is no such file`);
  if (stat.size > MAX_BYTES)
    throw fileError(
      file,
      say`it is larger than ${formatSize(MAX_BYTES)}`,
      say`save each namespace's pods in a file of their own, and repeat --from`,
    );
  const decoded = decodeText(readFileSync(path));
  if (!("text" in decoded)) throw fileError(file, decoded.problem, decoded.hint);
  return decoded.text.replace(/^\ufeff/, "");
}

/** Other groups have kinds of the same name, such as Knative's Service. */
function isOfGroup(object: AnyObject, resource: Resource): boolean {
  const { group } = KINDS[resource];
  const own = getString(object, "apiVersion");
  return group === "" ? own === "v1" : own.startsWith(`${group}/`);
}

function keepObject(resource: Resource, object: AnyObject, file: string): unknown {
  const name = getString(object, "metadata", "name");
  const damaged = (): Error =>
    fileError(file, say`${KINDS[resource].kind} "${name}" is not as the API server writes it`);
  if (name === "") throw damaged();
  try {
    return KINDS[resource].keep(object);
  } catch (error) {
    // Only a file can have a field of the wrong type.
    throw error instanceof TypeError ? damaged() : error;
  }
}

/** Kubelets may be three releases older than the control plane, so its own image comes first. */
function findApiVersion(object: AnyObject): string {
  const [container] = getObjects(object, "spec", "containers");
  return /\/kube-apiserver[\w-]*:(v\d+\.\d+\.\d+)/.exec(getString(container, "image"))?.[1] ?? "";
}

function* listObjects(text: string, file: string): Generator<AnyObject> {
  for (const document of /^\s*\{/.test(text) ? splitJson(text, file) : splitYaml(text, file)) {
    if (!isObject(document)) continue;
    if (!Array.isArray(document["items"])) yield document;
    // The API's own lists name the kind once, and kubectl's for each item.
    const kind = getString(document, "kind").replace(/List$/, "");
    for (const item of getObjects(document, "items"))
      yield { apiVersion: document["apiVersion"], kind, ...item };
  }
}

/** Several outputs may have been appended to one file. */
function* splitJson(text: string, file: string): Generator {
  for (const part of text.split(/(?<=\}\r?\n)\ufeff?(?=\{)/)) {
    const document = parseJson(part);
    if (document === undefined) throw fileError(file, say`it is cut short, or is not valid JSON`);
    yield document;
  }
}

/** Parses a list item by item, because the parser needs a hundred times the text in memory. */
function* splitYaml(text: string, file: string): Generator {
  const parseOne = (part: string): unknown => {
    try {
      return parse(part, { logLevel: "error", uniqueKeys: false });
    } catch {
      // The parser's message quotes the line, which may hold a secret.
      throw fileError(file, say`it is cut short, or is not valid YAML`);
    }
  };
  for (const document of text.split(/^---[ \t]*\r?$|^\ufeff?(?=apiVersion: v1\r?\nitems:)/m)) {
    const [head = "", ...parts] = document.split(/^(?=- |kind: List\r?$)/m);
    if (!/^items:\s*$(?![\s\S]*\S)/m.test(head) || !parts[0]?.startsWith("- ")) {
      yield parseOne(document);
      continue;
    }
    // kubectl ends a list with its kind.
    if (!/^kind: /m.test(head) && !/^kind: /m.test(parts.at(-1) ?? ""))
      throw fileError(file, say`it is cut short: the list doesn't end with "kind: List"`);
    if (parts.at(-1)?.startsWith("kind: List") !== true) yield parseOne(document);
    else for (const part of parts.slice(0, -1)) yield { items: parseOne(part) };
  }
}
