// Turns a restored snapshot's contents into findings and amounts for the verdict. No side effects.

import type { Comparison } from "../../../../core/backup/restore-options.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import type { BackupContents } from "../../core/evidence.ts";
import { type Amount, type BackupFinding, finding, unreadFinding } from "../../core/inspection.ts";
import { compareReleases, DERIVED, minorRelease, type ObjectSurvey } from "./objects.ts";
import type { StoredCluster } from "./stored.ts";

export interface ServedSnapshot {
  readonly keys: number;
  /** See `KeySurvey`. */
  readonly durableKeys: number | null;
  readonly stored: StoredCluster;
  /** Null if no API server was started. */
  readonly kubernetes: BackupContents | null;
  /** Null if no API server served it. */
  readonly survey: ObjectSurvey | null;
}

export interface RehearsalInputs {
  readonly encryptionConfig: string | null;
  readonly compareWith: Comparison | null;
}

const PART = "etcd";

/**
 * Counts the snapshot's objects, or its keys if it holds no cluster. Null if an API server should
 * have counted the objects but didn't.
 */
export function countAmounts(
  { keys, durableKeys, kubernetes, survey }: ServedSnapshot,
  { compareWith }: RehearsalInputs,
): Amount[] | null {
  if (kubernetes === null) {
    const total = { part: PART, name: "", unit: "keys", count: keys, live: null } as const;
    return durableKeys === null
      ? [total]
      : [total, { ...total, name: "durable keys", count: durableKeys }];
  }
  if (survey === null) return null;
  // A comparison without counts only identifies the cluster.
  const hasCounts = compareWith?.mustMatch === true && Object.keys(compareWith.objects).length > 0;
  const live = hasCounts ? compareWith.objects : null;
  const unread = new Set(survey.unreadable.map(({ what }) => what));
  const amounts = [
    ...new Set([...Object.keys(survey.objects), ...Object.keys(live ?? {})]),
  ].flatMap((name): readonly Amount[] => {
    const own = (count = 0): number => Math.max(0, count - (survey.builtIn[name] ?? 0));
    // Aggregated APIs, such as metrics.k8s.io, keep nothing in etcd.
    if (unread.has(name) || DERIVED.test(name) || name.endsWith(".metrics.k8s.io")) return [];
    const amount = {
      part: PART,
      name,
      unit: "objects",
      count: own(survey.objects[name]),
      live: live === null ? null : own(live[name]),
    } as const;
    return amount.count > 0 || (amount.live ?? 0) > 0 ? [amount] : [];
  });
  const hasNone = amounts.every(({ count }) => count === 0);
  // The unreadable kinds may be all that it holds.
  if (hasNone && unread.size > 0) return null;
  return amounts.length > 0
    ? amounts
    : [{ part: PART, name: "", unit: "objects", count: 0, live: null }];
}

export function judgeServed(
  served: ServedSnapshot,
  given: RehearsalInputs,
): readonly BackupFinding[] {
  const { kubernetes, survey } = served;
  return [
    ...compareCluster(served, given),
    ...(kubernetes === null ? [] : judgeReading(kubernetes, given)),
    ...(survey === null ? [] : judgeSurvey(survey)),
  ];
}

/** `skipped` are the folders of Kubernetes' own kinds that the API server did not serve. */
export function judgeOlderServer(
  { apiServer }: BackupContents,
  release: string | undefined,
  skipped: readonly string[],
): readonly BackupFinding[] {
  const own = minorRelease(apiServer);
  if (own === undefined || release === undefined || compareReleases(own, release) >= 0) return [];
  const note = say`the backup is from Kubernetes ${release}, but was read by API server ${own}, which skips any kinds and fields that it doesn't know`;
  const advice = say`put kube-apiserver ${release} on PATH`;
  return [
    finding("whole", "warning", note, advice),
    ...skipped.map((folder) =>
      unreadFinding(
        "whole",
        folder,
        say`no API server read the Kubernetes objects under ${folder}`,
        advice,
      ),
    ),
  ];
}

const CHECK_JOB = say`check which cluster the backup job is backing up`;

function compareCluster(
  { stored, kubernetes, survey }: ServedSnapshot,
  { compareWith }: RehearsalInputs,
): readonly BackupFinding[] {
  if (compareWith?.cluster == null) return [];
  const { what, cluster, mustMatch } = compareWith;
  // Prefer etcd's copy, because an API server creates the namespace if the snapshot lacks it.
  const uid = stored.uid ?? kubernetes?.cluster ?? null;
  if (uid === cluster)
    return mustMatch ? [finding("right", "yes", say`this is a backup of ${what}`)] : [];
  if (uid === null && stored.prefix !== null)
    return mustMatch
      ? [
          finding(
            "right",
            "unknown",
            say`the backup can't be compared with ${what}, because the kube-system namespace, which identifies a cluster, was not read`,
          ),
        ]
      : [];
  const other = finding(
    "right",
    mustMatch ? "no" : "warning",
    say`this is a backup of a different cluster, not ${what}`,
    CHECK_JOB,
  );
  const isBare = stored.prefix === null || survey?.hasUserObjects === false;
  return mustMatch && isBare
    ? [
        other,
        finding("enough", "no", say`none of the workloads in ${what} is in the backup`, CHECK_JOB),
      ]
    : [other];
}

/** The cluster's conversion webhooks don't run in a rehearsal. */
const WEBHOOK = /conversion webhook/;
const ENCRYPTION = /encrypt|decrypt|transform|no matching (prefix|key)/i;
const KEY_SERVICE = /kms/i;
const OTHER_VERSION = /no kind .* is registered for version/;
/** Errors that would stop an API server on any backup. */
const THIS_MACHINE =
  /timed out|deadline|address already in use|no space left|too many open files|cannot allocate memory|unknown flag/i;

export function judgeReading(
  contents: BackupContents,
  { encryptionConfig }: RehearsalInputs,
): readonly BackupFinding[] {
  const { notServed, notServedMessage, unreadable, encryptedWith, objects, apiServer } = contents;
  const nameKey = say`provide the encryption key with --encryption-config FILE`;
  const isLocked = encryptedWith !== null && encryptionConfig === null;
  const locked = isLocked
    ? [
        finding(
          "whole",
          "unknown",
          say`Secrets in the backup are encrypted (${encryptedWith}) and were not read`,
          nameKey,
        ),
      ]
    : [];
  if (notServed !== null) {
    const isUndecided =
      isLocked ||
      contents.startTimedOut === true ||
      [ENCRYPTION, KEY_SERVICE, OTHER_VERSION, THIS_MACHINE].some((cause) =>
        cause.test(contents.logEnd ?? ""),
      );
    return [
      ...locked,
      finding(
        "whole",
        isUndecided ? "unknown" : "no",
        say`the backup was restored into etcd, but the API server did not start with the restored data: ${notServedMessage ?? notServed}`,
      ),
    ];
  }
  const unread = unreadable.flatMap(({ what, why }): readonly BackupFinding[] => {
    const note: Text = say`${what} in the backup cannot be read: ${why}`;
    if (WEBHOOK.test(why))
      return [
        finding(
          "whole",
          "warning",
          say`${what} were not read, because reading them requires the cluster's conversion webhook`,
        ),
      ];
    if (OTHER_VERSION.test(why))
      return [
        finding(
          "whole",
          "unknown",
          note,
          say`this rehearsal used ${apiServer}; put a kube-apiserver that matches the cluster's version on PATH`,
        ),
      ];
    if (THIS_MACHINE.test(why)) return [finding("whole", "unknown", note)];
    if (isLocked && what === "secrets") return [];
    if (!ENCRYPTION.test(why)) return [finding("whole", "no", note)];
    if (encryptionConfig === null) return [finding("whole", "unknown", note, nameKey)];
    if (encryptedWith === "kms")
      return [
        finding(
          "whole",
          "unknown",
          note,
          say`run the rehearsal on a machine that can reach the cluster's KMS plugin`,
        ),
      ];
    return [
      finding(
        "whole",
        "no",
        note,
        say`use the encryption configuration that the cluster had when the backup was taken`,
      ),
    ];
  });
  const total = Object.values(objects).reduce((sum, count) => sum + count, 0);
  const problems = [...locked, ...unread];
  return problems.every(({ answer }) => answer === "warning")
    ? [
        finding(
          "whole",
          "yes",
          say`an API server read all ${counted(total, "object")}, including Kubernetes' own`,
        ),
        ...problems,
      ]
    : problems;
}

function judgeSurvey({
  dangling,
  referenceCount,
  hasUserObjects,
}: ObjectSurvey): readonly BackupFinding[] {
  return [
    !hasUserObjects &&
      finding(
        "enough",
        "warning",
        say`the backup holds nothing outside the system namespaces, as if the cluster were new`,
        CHECK_JOB,
      ),
    // A snapshot is a point-in-time copy of the cluster, so anything it lacks was missing there
    // too.
    dangling.length > 0 &&
      finding(
        "enough",
        "warning",
        say`workloads in the backup refer to objects that did not exist in the cluster when the backup was taken: ${abbreviateList(dangling)}`,
        say`create the missing objects; otherwise, the pods that need them won't start after a restore`,
      ),
    dangling.length === 0 &&
      referenceCount > 0 &&
      finding(
        "enough",
        "yes",
        say`the backup has every Secret, ConfigMap, ServiceAccount and PVC that its workloads refer to (${referenceCount})`,
      ),
  ].filter((one) => one !== false);
}
