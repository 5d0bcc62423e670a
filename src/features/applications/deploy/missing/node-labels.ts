// Finds the labels that pods require of a node, and that no node of a kind configuration has.
import { CONTROL_PLANE_LABEL } from "../../../../core/kube/node-roles.ts";
import { abbreviateList, distinctTexts } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import {
  describeEntry,
  type Entry,
  entriesAt,
  listAt,
  type Missing,
  type PodEntry,
  textAt,
  valueAt,
} from "./manifests.ts";
import { findWriters, mayChangePods } from "./writers.ts";

/** Every node has these, with values that only the running cluster tells. */
const USUAL = /^(?:beta\.)?kubernetes\.io\/(?:os|arch|hostname)$/;
/** A kubelet with such a label doesn't start. */
const RESERVED =
  /^(?!(?:topology|node|kubelet|(?:failure-domain\.)?beta)\.kubernetes\.io\/)(?:[\w.-]+\.)?(?:kubernetes|k8s)\.io\//;
const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

interface Wanted {
  readonly key: string;
  /** Any value will do if this is empty. */
  readonly values: readonly string[];
}

export function findMissingLabels(
  entries: readonly Entry[],
  pods: readonly PodEntry[],
  kindConfig: string,
): readonly Missing[] {
  const isAbsent = (wanted: Wanted): boolean => !isConfigured(wanted, kindConfig);
  const lacks = pods
    // A DaemonSet without a node has no pod to wait for.
    .filter(({ kind, isInstalled }) => isInstalled && kind !== "DaemonSet")
    .flatMap((pod) => listAbsent(pod.spec, isAbsent).map((wanted) => ({ pod, wanted })));
  const mayAppear = findWriters(entries)("nodes") || mayChangePods(entries);
  return [...Map.groupBy(lacks, ({ wanted }) => describeLabel(wanted))].map(([label, same]) => {
    const users = abbreviateList(distinctTexts(same.map(({ pod }) => describeEntry(pod))), 3);
    return {
      isCertain: !mayAppear && same.some(({ pod }) => pod.isAwaited),
      what: say`${users} needs nodes with the label ${label}, which no node has`,
      advice: RESERVED.test(label)
        ? say`drop that rule for this cluster, because a kubelet may not give its node such a label`
        : say`drop that rule for this cluster, or add the label to the workers of a kind configuration and pass it with --config`,
    };
  });
}

/** Lists the labels that a kind configuration can give to workers, so that these pods fit. */
export function listWantedLabels(pods: readonly PodEntry[]): readonly Wanted[] {
  const wanted = pods
    .filter(({ kind, isInstalled }) => isInstalled && kind !== "DaemonSet")
    .flatMap(({ spec }) => listAbsent(spec, (each) => !isConfigured(each, "")))
    .filter(({ key }) => !RESERVED.test(key));
  return [...new Map(wanted.map((each) => [each.key, each])).values()];
}

function listAbsent(spec: unknown, isAbsent: (wanted: Wanted) => boolean): readonly Wanted[] {
  const selected = entriesAt(spec, "nodeSelector").map(([key, value]) => ({
    key,
    values: readValues([value]),
  }));
  // The scheduler rules out a node without the key of a strict spread.
  const spread = listAt(spec, "topologySpreadConstraints")
    .filter((rule) => textAt(rule, "whenUnsatisfiable") === "DoNotSchedule")
    .map((rule) => ({ key: textAt(rule, "topologyKey") ?? "", values: [] }));
  const terms = listAt(spec, "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms").map(
    (term) => listAt(term, "matchExpressions").flatMap(readExpression).filter(isAbsent),
  );
  // One term that a node meets is enough.
  const [unmet = []] = terms.every((absent) => absent.length > 0) ? terms : [];
  return [...[...selected, ...spread].filter(isAbsent), ...unmet];
}

/** Our YAML parser reads some text as a number, such as "e2", so any value may have been meant. */
function readValues(values: readonly unknown[]): readonly string[] {
  return values.every((value) => typeof value === "string") ? values : [];
}

function readExpression(expression: unknown): readonly Wanted[] {
  const operator = valueAt(expression, "operator");
  if (operator === "NotIn" || operator === "DoesNotExist") return [];
  const values = operator === "In" ? readValues(listAt(expression, "values")) : [];
  return [{ key: textAt(expression, "key") ?? "", values }];
}

/** Reads the text, because a label may stand under `labels`, or in a patch of the kubelet's flags. */
function isConfigured({ key, values }: Wanted, kindConfig: string): boolean {
  if (USUAL.test(key) || key === CONTROL_PLANE_LABEL) return true;
  const pairs = kindConfig
    .replace(/^\s*#.*$/gm, "")
    .matchAll(/([\w./-]+)["']?(?::[ \t]*|=)(?=["']?([\w.&*-]*))/g);
  return [...pairs].some(
    ([, name, value = ""]) =>
      name === key && (values.length === 0 || /^[&*]/.test(value) || values.includes(value)),
  );
}

function describeLabel({ key, values: [value] }: Wanted): string {
  return value === undefined ? key : `${key}=${value}`;
}
