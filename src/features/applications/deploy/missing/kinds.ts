// Finds the objects whose kind the cluster won't know: it has no definition, or its API was removed.
import { SUPPORTED } from "../../../../core/versions.ts";
import { say } from "../../../../text/say.ts";
import { apiGroup, isCustomResource, isDefinition, type ManifestObject } from "../documents.ts";
import type { SetUpProblem } from "../problems.ts";
import { type Entry, type Missing, readHook, type Sources, textAt } from "./manifests.ts";
import { findWriters } from "./writers.ts";

/** These groups belong to add-ons, although they end like Kubernetes' own. */
const ADD_ON_GROUP = /^(?:gateway\.networking|(?:group)?snapshot\.storage|autoscaling)\.k8s\.io$/;

/**
 * Each API version, or a kind in it, with the minor release that removed it and its successor.
 * From Kubernetes' guide to deprecated APIs.
 */
const REMOVED: Readonly<Record<string, readonly [minor: number, successor: string | null]>> = {
  "extensions/v1beta1 Ingress": [22, "networking.k8s.io/v1"],
  "extensions/v1beta1 NetworkPolicy": [16, "networking.k8s.io/v1"],
  "extensions/v1beta1 PodSecurityPolicy": [16, null],
  "extensions/v1beta1": [16, "apps/v1"],
  "apps/v1beta1": [16, "apps/v1"],
  "apps/v1beta2": [16, "apps/v1"],
  "admissionregistration.k8s.io/v1beta1 MutatingWebhookConfiguration": [
    22,
    "admissionregistration.k8s.io/v1",
  ],
  "admissionregistration.k8s.io/v1beta1 ValidatingWebhookConfiguration": [
    22,
    "admissionregistration.k8s.io/v1",
  ],
  "apiextensions.k8s.io/v1beta1": [22, "apiextensions.k8s.io/v1"],
  "apiregistration.k8s.io/v1beta1": [22, "apiregistration.k8s.io/v1"],
  "networking.k8s.io/v1beta1 Ingress": [22, "networking.k8s.io/v1"],
  "networking.k8s.io/v1beta1 IngressClass": [22, "networking.k8s.io/v1"],
  "rbac.authorization.k8s.io/v1beta1": [22, "rbac.authorization.k8s.io/v1"],
  "scheduling.k8s.io/v1beta1 PriorityClass": [22, "scheduling.k8s.io/v1"],
  "storage.k8s.io/v1beta1 CSIDriver": [22, "storage.k8s.io/v1"],
  "storage.k8s.io/v1beta1 StorageClass": [22, "storage.k8s.io/v1"],
  "batch/v1beta1": [25, "batch/v1"],
  "policy/v1beta1 PodDisruptionBudget": [25, "policy/v1"],
  "policy/v1beta1 PodSecurityPolicy": [25, null],
  "autoscaling/v2beta1": [25, "autoscaling/v2"],
  "autoscaling/v2beta2": [26, "autoscaling/v2"],
  "flowcontrol.apiserver.k8s.io/v1beta2": [29, "flowcontrol.apiserver.k8s.io/v1"],
  "flowcontrol.apiserver.k8s.io/v1beta3": [32, "flowcontrol.apiserver.k8s.io/v1"],
};

export function findRemovedApis(
  entries: readonly Entry[],
  kubeVersion: string | null,
): readonly Missing[] {
  const ownMinor = Number((kubeVersion ?? SUPPORTED.Kubernetes.oldest).split(".")[1]);
  const used = Map.groupBy(
    entries.filter(({ isInstalled }) => isInstalled),
    ({ source, object }) => `${source.label} ${object.apiVersion} ${object.kind}`,
  );
  return [...used.values()].flatMap(([first]) => {
    if (first === undefined) return [];
    const { apiVersion, kind } = first.object;
    const key = [`${apiVersion} ${kind}`, apiVersion].find((each) => Object.hasOwn(REMOVED, each));
    const [minor = Infinity, successor = null] = REMOVED[key ?? ""] ?? [];
    if (minor > ownMinor) return [];
    const { label, asks } = first.source;
    // helm's own list of APIs has removed ones too.
    const isCertain = asks?.apis !== true;
    const api = say`${kind} of ${apiVersion}, which Kubernetes removed in ${`1.${minor}`}`;
    return {
      isCertain,
      what: isCertain ? say`"${label}" uses ${api}` : say`"${label}" may use ${api}`,
      advice:
        successor === null
          ? say`remove that object; it has no successor`
          : say`move it to ${successor}, where some fields may differ`,
    };
  });
}

export function findUndefinedKinds(
  sources: Sources,
  entries: readonly Entry[],
): readonly Missing[] {
  const definitions = entries.filter(({ object }) => isDefinition(object));
  const definedBy = Map.groupBy(
    definitions,
    ({ object }) => `${textAt(object, "spec", "names", "kind")}.${textAt(object, "spec", "group")}`,
  );
  return sources.flatMap((source, index) => {
    const used = entries
      .filter((each) => each.source === source && each.isInstalled)
      .filter(({ object }) => needsDefinition(object));
    const isInTime = (entry: Entry): boolean => sources.indexOf(entry.source) <= index;
    // An operator may add definitions when it starts, or serve an API itself.
    const hasDefiner =
      findWriters(entries.filter(isInTime))("customresourcedefinitions") ||
      entries.some(({ kind }) => kind === "APIService");
    const byKind = Map.groupBy(used, ({ object }) => `${object.kind}.${apiGroup(object)}`);
    return [...byKind].flatMap(([kind, same]): readonly Missing[] => {
      // helm checks a hook's kind only when its turn comes.
      const isCertain = !hasDefiner || (index === 0 && !same.every(isChartHook));
      const [definition] = definedBy.get(kind) ?? [];
      if (definition === undefined)
        return [{ ...describeUndefinedKind(source.label, kind), isCertain, isUnknownKind: true }];
      if (isInTime(definition)) return [];
      const later = definition.source.label;
      return [
        {
          isCertain,
          what: say`"${source.label}" uses ${kind} before "${later}" defines it`,
          advice: say`deploy "${later}" first`,
        },
      ];
    });
  });
}

export function needsDefinition(object: ManifestObject): boolean {
  return isCustomResource(object) || ADD_ON_GROUP.test(apiGroup(object));
}

function isChartHook({ source, object }: Entry): boolean {
  return source.type === "chart" && readHook(object) !== undefined;
}

export function describeUndefinedKind(label: string, kind: string): SetUpProblem {
  return {
    what: say`"${label}" uses ${kind}, which the cluster does not know`,
    advice: say`deploy its CustomResourceDefinition first, or turn that object off in the chart's values`,
  };
}
