// Deploys stand-ins: ordinary manifests that replace what only the team's own clusters have.

import { isHostName } from "../../../core/application/allowed-host.ts";
import { STAND_IN_LABEL } from "../../../core/application/stand-in.ts";
import { CONTROL_PLANE_LABEL } from "../../../core/kube/node-roles.ts";
import { say } from "../../../text/say.ts";
import { isObject } from "../../../util/json.ts";
import {
  apiGroup,
  isDefinition,
  listAllObjects,
  listContainers,
  type ManifestDocument,
  type ManifestObject,
} from "./documents.ts";
import { listAt, textAt, valueAt } from "./missing/manifests.ts";
import type { SetUpProblem } from "./problems.ts";
import type { Rendered } from "./render.ts";

/** On a stand-in's Service, the outside hosts whose names lead to it, separated by commas. */
export const HOSTS_ANNOTATION = "firedrill.dev/hosts";

/** Marks a source as a stand-in, and moves its pods to the control plane, which no drill hits. */
export function toStandIn(source: Rendered): Rendered {
  if (source.type === "chart" && source.problems.length === 0) {
    const what = say`the stand-in "${source.label}" is a chart`;
    const advice = say`list the output of helm template instead`;
    return { ...source, problems: [{ what, advice }] };
  }
  return { ...source, isStandIn: true, documents: source.documents.flatMap(placeDocument) };
}

function placeDocument(document: ManifestDocument): readonly ManifestDocument[] {
  if (!document.objects.some(hasPods)) return [document];
  return document.objects
    .map((object) => (hasPods(object) ? (placePods(object) as ManifestObject) : object))
    .map((object) => ({ text: JSON.stringify(object), objects: [object] }));
}

function hasPods(object: ManifestObject): boolean {
  return listContainers(object).length > 0;
}

function placePods(owner: unknown): object {
  const fields = (...path: readonly string[]): Readonly<Record<string, unknown>> => {
    const value = valueAt(owner, ...path);
    return isObject(value) ? value : {};
  };
  const spec = fields("spec");
  const inner = ["jobTemplate", "template"].find((key) => key in spec);
  if (inner !== undefined)
    return { ...fields(), spec: { ...spec, [inner]: placePods(spec[inner]) } };
  const labels = { ...fields("metadata", "labels"), [STAND_IN_LABEL]: "true" };
  return {
    ...fields(),
    metadata: { ...fields("metadata"), labels },
    spec: {
      ...spec,
      nodeSelector: { ...fields("spec", "nodeSelector"), [CONTROL_PLANE_LABEL]: "" },
      tolerations: [
        ...listAt(spec, "tolerations"),
        { key: CONTROL_PLANE_LABEL, operator: "Exists" },
      ],
    },
  };
}

/** Names the real things that a stand-in replaces, servers first. */
export function describeStandIns({ documents, namespace }: Rendered): readonly string[] {
  const objects = listAllObjects(documents).filter(({ kind }) => kind !== "Service");
  const describe = (object: ManifestObject): string => {
    const { kind, metadata } = object;
    if (isDefinition(object)) return `${textAt(object, "spec", "names", "kind")} controller`;
    if (/Class$|^PersistentVolume$|^Namespace$/.test(kind)) return `${kind} ${metadata.name}`;
    const name = `${metadata.namespace ?? namespace}/${metadata.name}`;
    return hasPods(object) ? name.replace("/stand-in-", "/") : `${kind} ${name}`;
  };
  return objects.toSorted((a, b) => Number(hasPods(b)) - Number(hasPods(a))).map(describe);
}

/** Maps each outside host that a stand-in answers for to its Service, as "NAME.NAMESPACE". */
export function listRedirects(sources: readonly Rendered[]): ReadonlyMap<string, string> {
  return new Map(
    sources
      .filter(({ isStandIn }) => isStandIn)
      .flatMap(({ documents, namespace }) =>
        listAllObjects(documents)
          .filter(({ kind }) => kind === "Service")
          .flatMap(({ metadata }) =>
            (textAt(metadata, "annotations", HOSTS_ANNOTATION)?.split(",") ?? []).map(
              (host) =>
                [
                  host.trim().toLowerCase(),
                  `${metadata.name}.${metadata.namespace ?? namespace}`,
                ] as const,
            ),
          ),
      ),
  );
}

/** Finds the stand-ins that would hide a part of the application, or let it reach a real host. */
export function checkStandIns(
  sources: readonly Rendered[],
  isSealed: boolean,
): readonly SetUpProblem[] {
  const listObjects = (isStandIn: boolean): readonly ManifestObject[] =>
    sources.flatMap((each) =>
      (each.isStandIn ?? false) === isStandIn ? listAllObjects(each.documents) : [],
    );
  const stubbed = new Set(
    listObjects(true)
      .filter(isDefinition)
      .map((each) => `${textAt(each, "spec", "names", "kind")}.${textAt(each, "spec", "group")}`),
  );
  const hidden = listObjects(false)
    .filter((object) => hasPods(object) && stubbed.has(`${object.kind}.${apiGroup(object)}`))
    .map(({ kind, metadata }) => ({
      what: say`${kind} "${metadata.name}" makes pods, which an empty definition of its kind would never start`,
      advice: say`remove that definition from the stand-ins, and deploy the kind's controller first`,
    }));
  const hosts = [...listRedirects(sources)].flatMap(([host, service]) => {
    if (!isHostName(host) || !isHostName(service))
      return {
        what: say`the stand-in "${service}" answers for "${host}", which is not a host's name`,
        advice: say`list names without ports in ${HOSTS_ANNOTATION}, separated by commas`,
      };
    return isSealed
      ? []
      : {
          what: say`pods would reach the real ${host}, because its stand-in works only in a sealed cluster`,
          advice: say`use a sealed cluster: leave out --unsealed and "sealed: false"`,
        };
  });
  return [...hidden, ...hosts];
}
