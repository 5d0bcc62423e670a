// The rules of `check --against`: what a standby lacks that this cluster has.

import { abbreviateList } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { formatSize } from "../../../util/size.ts";
import { defineRule, type Rule, type RuleFinding, type Unchecked } from "../rule.ts";
import type { Both, DatabaseServer } from "./facts.ts";

const CONCEPTS = "https://kubernetes.io/docs/concepts";
/** As for a site-ledger. */
const MAX_LAG_MS = 10_000;

function pair<T extends { readonly key: string }>({
  own,
  standby,
}: Both<T>): readonly (readonly [T, T | undefined])[] {
  const theirs = new Map(standby.map((each) => [each.key, each]));
  return own.map((each) => [each, theirs.get(each.key)]);
}

const workloads = defineRule({
  id: "standby-workloads",
  title: say`The standby has every workload`,
  why: say`Workloads that are deployed only to the primary site are lost if it fails.`,
  fix: say`Deploy to both sites from the same source.`,
  severity: "high",
  needs: ["bothWorkloads"],
  source: `${CONCEPTS}/workloads/`,
  judge: ({ bothWorkloads }) =>
    pair(bothWorkloads).flatMap(([{ key: subject, wanted }, there]): readonly RuleFinding[] => {
      if (there === undefined) return [{ subject, what: say`The standby lacks ${subject}.` }];
      if (there.ready < there.wanted)
        return [
          {
            subject,
            severity: "medium",
            what: say`${subject} has ${there.ready} of ${there.wanted} pods ready on the standby.`,
          },
        ];
      return wanted > 0 && there.wanted === 0
        ? [
            {
              subject,
              severity: "low",
              what: say`${subject} has no pods on the standby, so it is not known whether the standby can pull its images.`,
            },
          ]
        : [];
    }),
});

/** Each site may have a registry of its own. */
const withoutRegistry = (image = ""): string =>
  image.replace(/^[^/]*[.:][^/]*\//, "").replace(/^library\//, "");

const images = defineRule({
  id: "standby-images",
  title: say`The standby runs the same images`,
  why: say`If the standby runs an older release, it may be incompatible with the replicated data.`,
  fix: say`Deploy to both sites from the same source.`,
  severity: "medium",
  needs: ["bothWorkloads"],
  source: `${CONCEPTS}/containers/images/`,
  judge: ({ bothWorkloads }) =>
    pair(bothWorkloads).flatMap(([here, there]) =>
      [...here.images]
        .filter(
          ([name, image]) =>
            there !== undefined &&
            withoutRegistry(image) !== withoutRegistry(there.images.get(name)),
        )
        .map(([name, image]) => ({
          subject: `${here.key}/${name}`,
          what: say`${here.key} uses image ${image} on this cluster, but ${there?.images.get(name) ?? say`none`} on the standby.`,
        })),
    ),
});

const secrets = defineRule({
  id: "standby-secrets",
  title: say`The standby has every Secret, with the same keys`,
  why: say`Secrets are rarely in Git, and a pod can't start if one of its Secrets is missing.`,
  fix: say`Copy the Secrets to the standby, or sync both sites from an independent store. Firedrill did not compare the Secrets' values.`,
  severity: "high",
  needs: ["bothSecrets", "bothWorkloads"],
  source: `${CONCEPTS}/configuration/secret/`,
  judge: ({ bothSecrets, bothWorkloads }) => {
    const used = new Set(pair(bothWorkloads).flatMap(([here, there]) => (there ?? here).secrets));
    return pair(bothSecrets).flatMap(
      ([{ key: subject, keys, isGenerated }, there]): readonly RuleFinding[] => {
        const lacking = keys.filter((key) => there?.keys.includes(key) !== true);
        if (lacking.length === 0 || (isGenerated && !used.has(subject))) return [];
        const what =
          there === undefined
            ? say`The standby lacks the Secret ${subject}.`
            : say`The Secret ${subject} lacks ${abbreviateList(lacking)} on the standby.`;
        return [{ subject, what, severity: used.has(subject) ? "high" : "medium" }];
      },
    );
  },
});

const storage = defineRule({
  id: "standby-storage",
  title: say`The standby has the storage that volume claims need`,
  why: say`A PVC stays Pending if its storage class is missing. If a volume is smaller on the standby than on the primary, the standby runs out of space first.`,
  fix: say`On the standby, create a storage class with the same name, or expand the volume claim.`,
  severity: "high",
  needs: ["bothClaims", "bothClasses"],
  source: `${CONCEPTS}/storage/storage-classes/`,
  judge: ({ bothClaims, bothClasses }) =>
    pair(bothClaims).flatMap(([here, there]): readonly RuleFinding[] => {
      const { key: subject, storageClass, bytes } = there ?? here;
      if (
        there?.isBound !== true &&
        storageClass !== "" &&
        !bothClasses.standby.includes(storageClass)
      )
        return [
          {
            subject,
            what: say`The standby lacks the storage class ${storageClass}, which ${subject} asks for.`,
          },
        ];
      return bytes < here.bytes
        ? [
            {
              subject,
              severity: "medium",
              what: say`${subject} uses image ${formatSize(here.bytes)} on this cluster, but ${formatSize(bytes)} on the standby.`,
            },
          ]
        : [];
    }),
});

const capacity = defineRule({
  id: "standby-capacity",
  title: say`The standby has room for this cluster's pods`,
  why: say`When a cloud region fails, all of its customers compete for new machines in the neighbouring region, so you may be unable to add nodes to the standby.`,
  fix: say`Add or reserve nodes. If you rely on an autoscaler, test it in a drill, then accept this finding.`,
  severity: "medium",
  needs: ["bothPods", "bothNodes"],
  source: `${CONCEPTS}/configuration/manage-resources-containers/`,
  judge: ({ bothPods, bothNodes: { standby: nodes } }) => {
    const moving = bothPods.own.filter(({ stays }) => !stays);
    const [namespaces, usable] = [
      new Set(moving.map(({ namespace }) => namespace)),
      new Set(nodes.map(({ name }) => name)),
    ];
    const staying = bothPods.standby.filter(
      ({ stays, namespace, node }) => usable.has(node) && (stays || !namespaces.has(namespace)),
    );
    return (["cpu", "memory"] as const).flatMap((subject): readonly (RuleFinding | Unchecked)[] => {
      const show = (amount: number): string =>
        subject === "cpu" ? `${Number(amount.toFixed(2))} CPU` : formatSize(amount);
      const asked = (pods: typeof moving): number =>
        pods.reduce((all, { requests }) => all + requests[subject], 0);
      if (asked(moving) === 0) return [{ unchecked: say`no pod requests ${subject}` }];
      const free = Math.max(
        0,
        nodes.reduce((all, { room }) => all + room[subject], 0) - asked(staying),
      );
      if (asked(moving) > free)
        return [
          {
            subject,
            what: say`This cluster's pods request ${show(asked(moving))}, but the standby has only ${show(free)} available.`,
          },
        ];
      const largest = Math.max(...nodes.map(({ room }) => room[subject]));
      const pod = moving.find(({ requests }) => requests[subject] > largest);
      return pod === undefined
        ? []
        : [
            {
              subject,
              what: say`Pod ${pod.name} requests ${show(pod.requests[subject])}, more than any standby node has.`,
            },
          ];
    });
  },
});

const replication = defineRule({
  id: "standby-replication",
  title: say`PostgreSQL replication lag on the standby is within 10 s`,
  why: say`A failover loses any writes that the standby hasn't received.`,
  fix: say`Check the replica's log. If the replica was promoted or needs WAL that no longer exists, clone it from the primary again.`,
  severity: "high",
  needs: ["bothDatabases"],
  source: "https://www.postgresql.org/docs/current/warm-standby.html",
  judge: ({ bothDatabases: { own, standby } }) => {
    const silent = [...own, ...standby].flatMap((each) =>
      "why" in each ? [{ unchecked: say`${each.key}: ${each.why}`, isUnread: true }] : [],
    );
    const writers = own.filter((each) => "system" in each).filter(({ isWritable }) => isWritable);
    if (writers.length + silent.length === 0)
      return [{ unchecked: say`no pod of this cluster is a PostgreSQL primary on port 5432` }];
    const copies = Map.groupBy(
      standby.filter((each) => "system" in each),
      ({ system }) => system,
    );
    const judged = writers.filter(
      ({ system }) => copies.has(system) || standby.every((each) => "system" in each),
    );
    return [
      ...silent,
      ...judged.flatMap((writer) => judgeCopies(writer, copies.get(writer.system) ?? [])),
    ];
  },
});

function judgeCopies(
  { key: subject, position }: DatabaseServer,
  copies: readonly DatabaseServer[],
): readonly RuleFinding[] {
  const [best] = copies.toSorted((a, b) => b.position - a.position);
  if (best === undefined)
    return [{ subject, what: say`The standby has no physical replica of ${subject}.` }];
  if (copies.some(({ isWritable }) => isWritable))
    return [{ subject, what: say`${subject} accepts writes at both sites.` }];
  const { replayedAgoMs } = best;
  if (best.position < position && (replayedAgoMs ?? Number.POSITIVE_INFINITY) > MAX_LAG_MS) {
    const evidence =
      replayedAgoMs === null
        ? []
        : [say`the replica's newest transaction is ${formatDuration(replayedAgoMs)} old`];
    return [
      {
        subject,
        evidence,
        what: say`The replica of ${subject} is ${formatSize(position - best.position)} behind.`,
      },
    ];
  }
  return copies.every(({ isStreaming }) => isStreaming)
    ? []
    : [{ subject, severity: "medium", what: say`A replica of ${subject} is not streaming.` }];
}

export const standbyRules: readonly Rule[] = [
  workloads,
  images,
  secrets,
  storage,
  capacity,
  replication,
];
