// Explains the names of probes, for readers who don't know the playbook.
import type { RunRecord } from "../../../core/records/record.ts";
import { say, type Text } from "../../../text/say.ts";

const BY_TYPE: ReadonlyMap<string, Text> = new Map([
  ["api-read", say`reads from the Kubernetes API`],
  ["api-write", say`writes to the Kubernetes API`],
  ["etcd-read", say`reads from the cluster's database`],
  ["etcd-write", say`writes to the cluster's database`],
  ["etcd-redundancy", say`red while a spare is missing, which is not an outage`],
  ["kube-redundancy", say`red while a spare is missing, which is not an outage`],
  ["controller-reconcile", say`whether Kubernetes acts on changes`],
  ["pod-schedulable", say`whether new pods get a node`],
  ["watch-delivery", say`whether clients hear of changes`],
  ["workload-ready", say`whether the applications' replicas are ready`],
]);

/** One line for each probe that a sentence quotes, or that a chart's label names. */
export function explainProbes(
  { probes }: RunRecord,
  sentence: string,
  labels: readonly string[],
): readonly Text[] {
  const charted = new Set(labels.flatMap((label) => label.split(/[^\w-]+/)));
  return [...new Map(probes.map(({ probe, type }) => [probe, BY_TYPE.get(type)]))].flatMap(
    ([probe, words]) => {
      const isQuoted = [`"${probe}"`, `“${probe}”`].some((name) => sentence.includes(name));
      return words !== undefined && (isQuoted || charted.has(probe))
        ? [say`${probe}: ${words}`]
        : [];
    },
  );
}
