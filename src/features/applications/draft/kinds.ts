// Drafts empty definitions for the kinds that kind doesn't know. Without a controller, their objects do nothing.

import { isStoreName } from "../../../core/application/known-stores.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { apiGroup, isDefinition, type ManifestObject } from "../deploy/documents.ts";
import { needsDefinition } from "../deploy/missing/kinds.ts";
import { type Entry, textAt } from "../deploy/missing/manifests.ts";
import type { DraftedObject, DraftPart } from "./part.ts";

/** These kinds start none of the application's pods, whatever their fields are called. */
const WITHOUT_PODS =
  /(?:Monitor|Rule|Route|Secret|SecretStore|Policy|Certificate|Issuer|Dashboard|Config|Middleware|Binding|Authentication|Autoscaler)$|^(?:ScaledObject|SecretProviderClass|VirtualService|ServiceEntry|Gateway|ImageStream|Kafka(?:Topic|User)|KeyValue|ObjectStore|Stream|Consumer)$/;
const WITH_PODS =
  /Cluster$|Release$|^(?:Rollout|Application|ApplicationSet|Kustomization|DeploymentConfig|Service|Canary|Workflow|Function)$/;
const POD_FIELD =
  /"(?:containers?|image|imageName|replicas|instances|podTemplate|chart|nodeSets|workloadRef)":/;

export function draftKinds(entries: readonly Entry[]): DraftPart {
  const objects = entries.map(({ object }) => object);
  const defined = new Set(
    objects
      .filter(isDefinition)
      .map((each) => `${textAt(each, "spec", "names", "kind")}.${textAt(each, "spec", "group")}`),
  );
  const unknown = [
    ...Map.groupBy(objects.filter(needsDefinition), (each) => `${each.kind}.${apiGroup(each)}`),
  ].filter(([name]) => !defined.has(name));
  const stubs = unknown.filter(([, same]) => !same.some(makesPods));
  const names = stubs.flatMap(([, [first]]) => first?.kind ?? []);
  return {
    objects: stubs.flatMap(([, same]) => draftDefinition(same)),
    guesses:
      names.length === 0
        ? []
        : [say`that ${abbreviateList(names, 10)} can do without a controller`],
    problems: unknown
      .filter(([, same]) => same.some(makesPods))
      .map(([name]) => ({
        what: say`${name} seems to make pods, so it got no empty definition`,
        advice: say`list its operator first under "deploy", or turn the object off and add a stand-in for what it runs`,
      })),
  };
}

function makesPods(object: ManifestObject): boolean {
  const { kind, spec } = object;
  if (WITH_PODS.test(kind) || JSON.stringify(spec ?? {}).includes('"containers":')) return true;
  if (WITHOUT_PODS.test(kind)) return false;
  return isStoreName(kind.toLowerCase()) || POD_FIELD.test(JSON.stringify(spec ?? {}));
}

function draftDefinition(objects: readonly ManifestObject[]): readonly DraftedObject[] {
  const [first] = objects;
  if (first === undefined) return [];
  const { kind } = first;
  const group = apiGroup(first);
  const plural = `${kind
    .toLowerCase()
    .replace(/(?<![aeiou])y$/, "ie")
    .replace(/(?<=s|x|ch|sh)$/, "e")}s`;
  const versions = [
    ...new Set(objects.map(({ apiVersion }) => apiVersion.slice(group.length + 1))),
  ];
  const schema = {
    openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
  };
  // The API server demands this statement for Kubernetes' own groups.
  const annotations = { "api-approved.kubernetes.io": "unapproved, a stand-in for tests" };
  const object = {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: {
      name: `${plural}.${group}`,
      ...(/\.(?:k8s|kubernetes)\.io$/.test(group) && { annotations }),
    },
    spec: {
      group,
      names: { kind, plural },
      scope: /^Cluster|^GatewayClass$/.test(kind) ? "Cluster" : "Namespaced",
      versions: versions.map((name, index) => ({
        name,
        served: true,
        storage: index === 0,
        schema,
      })),
    },
  };
  return [
    {
      comment: `An empty definition: ${kind} objects are accepted, and do nothing. Its plural and scope are guessed.`,
      object,
    },
  ];
}
