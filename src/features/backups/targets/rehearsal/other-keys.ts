// Accounts for the keys of a snapshot that its first cluster's API server did not read.

import { join } from "node:path";
import { recordedText } from "../../../../core/records/recorded.ts";
import type { ScratchMember } from "../../../../operations/etcd/scratch/member.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { BackupContents } from "../../core/evidence.ts";
import { type BackupFinding, type BackupInspection, finding } from "../../core/inspection.ts";
import { type ContentsOptions, type ReadContents, readContents } from "./contents.ts";
import { judgeOlderServer, judgeReading } from "./findings.ts";
import { type KeySurvey, listUnreadFolders } from "./key-survey.ts";

/** Each further cluster needs an API server of its own, which takes several seconds. */
const MAX_OTHER_CLUSTERS = 4;

export interface OtherKeys {
  readonly findings: readonly BackupFinding[];
  readonly notChecked: NonNullable<BackupInspection["notChecked"]>;
}

interface ReadCluster extends ReadContents {
  readonly options: ContentsOptions;
}

/**
 * Names the keys that a rehearsal without an API server leaves unread. `isAsked`: the user wanted
 * only etcd.
 */
export function nameUnreadKeys(keys: KeySurvey, isAsked: boolean): OtherKeys {
  const names = [...keys.prefixes.map(showPrefix), ...keys.strays];
  return {
    findings: isAsked ? [] : judgeUnread(names),
    // Without Kubernetes, counting the keys is the whole rehearsal, and its result says so.
    notChecked: names.length === 0 ? [] : listNotChecked(names, keys),
  };
}

/** Reads the other clusters that share this etcd, and names whatever remains. */
export async function readOtherKeys(
  member: ScratchMember,
  keys: KeySurvey,
  { options, kubernetes, survey }: ReadCluster,
  signal: AbortSignal,
): Promise<OtherKeys> {
  const others = keys.prefixes.filter((prefix) => prefix !== options.etcdPrefix);
  const served = [
    ...Object.keys(kubernetes.objects),
    ...kubernetes.unreadable.map(({ what }) => what),
  ];
  // A custom kind's folder begins with its group, which has a dot.
  const skipped = listUnreadFolders(keys, options.etcdPrefix, served).filter(
    (folder) => !folder.slice(options.etcdPrefix.length).includes("."),
  );
  const findings = [...judgeOlderServer(kubernetes, survey?.release, skipped)];
  const unserved = [...listUnserved(keys, options.etcdPrefix, kubernetes)];
  for (const [index, etcdPrefix] of others.slice(0, MAX_OTHER_CLUSTERS).entries()) {
    const folder = join(options.folder, `cluster-${index}`);
    const own = { ...options, etcdPrefix, folder, onObject: undefined };
    const read = (await readContents(member, own, signal)).kubernetes;
    const inputs = { encryptionConfig: options.encryptionConfig, compareWith: null };
    findings.push(...judgeReading(read, inputs).map((each) => placeUnder(etcdPrefix, each, read)));
    unserved.push(...listUnserved(keys, etcdPrefix, read));
  }
  const unread = [...others.slice(MAX_OTHER_CLUSTERS).map(showPrefix), ...keys.strays];
  return {
    findings: [...findings, ...judgeUnread(unread)],
    notChecked: listNotChecked([...unread, ...unserved], keys),
  };
}

/** Such as the objects of a definition that was removed, which the live cluster can't serve either. */
function listUnserved(keys: KeySurvey, prefix: string, read: BackupContents): readonly string[] {
  if (read.notServed !== null) return [showPrefix(prefix)];
  const unreadable = new Set(read.unreadable.map(({ what }) => what));
  const served = Object.keys(read.objects).filter((name) => !unreadable.has(name));
  return listUnreadFolders(keys, prefix, served);
}

/** The given encryption key is the first cluster's, so another's Secrets may be sound anyway. */
function placeUnder(prefix: string, found: BackupFinding, read: BackupContents): BackupFinding {
  const { question, answer, note, message, cure: advice, cureMessage } = found;
  return finding(
    question,
    answer === "no" && read.encryptedWith !== null ? "unknown" : answer,
    say`in the cluster under ${showPrefix(prefix)}, ${recordedText(note, message)}`,
    advice === null ? null : recordedText(advice, cureMessage),
  );
}

function judgeUnread(names: readonly string[]): readonly BackupFinding[] {
  if (names.length === 0) return [];
  const note = say`no API server read the Kubernetes objects under ${abbreviateList(names)}`;
  return [
    finding("whole", "unknown", note, say`to check only that etcd restores, add --etcd-only`),
  ];
}

function listNotChecked(names: readonly string[], { others }: KeySurvey): OtherKeys["notChecked"] {
  return [
    { kind: "stored-object" as const, names: [...names] },
    { kind: "key" as const, names: others.map(showPrefix) },
  ].filter((group) => group.names.length > 0);
}

function showPrefix(prefix: string): string {
  return prefix || "/";
}
