// Checks whether Velero restored each volume's data, and measures its size.

import type { KubeClient } from "../../../../core/kube/client.ts";
import { type KubeObject, objectName, type Pod } from "../../../../core/kube/objects.ts";
import { runInPod } from "../../../../core/kube/pod-output.ts";
import { isPodHealthy } from "../../../../core/kube/pod-status.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { readScript } from "../../../../system/read-script.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { monoMs } from "../../../../util/clock.ts";
import { isObject } from "../../../../util/json.ts";
import { formatSize } from "../../../../util/size.ts";
import type { Amount } from "../../core/inspection.ts";
import { restoredItem } from "../../core/restored.ts";
import { scratchNamespace } from "../../core/velero.ts";
import { IDLE_CONTAINER, isAllowedVolume, volumeType } from "./allowed.ts";
import { hasFinished, isEphemeralClaim, type SavedObject } from "./contents.ts";
import type { Transfer } from "./discard.ts";
import type { SavedVolume } from "./files.ts";
import { flagged, missing, type Outcome, unchecked } from "./outcome.ts";
import { isUnsaved, volumesByClaim } from "./storage.ts";

/** For all volumes together. */
const COUNT_MS = 120_000;
const MAX_ERROR_CHARS = 200;
/**
 * `.velero` is Velero's own marker. The pipe hides the exit code of `find`, so a failure is passed
 * on as text.
 */
const COUNT = readScript(import.meta.url, "count-files.sh").trim();
/** These hold a node's files, mounted secrets or scratch data, which few teams back up. */
const RARELY_SAVED = new Set(["hostPath", "csi", "ephemeral", "gitRepo"]);
/**
 * The messages of Kopia and restic for data that is damaged or gone. Any other failure may come
 * from this cluster.
 */
const DAMAGE =
  /checksum|decrypt|authentication failed|verification failed|corrupt|(blob|content|object|snapshot|manifest)( \S+)? not found|not found in repository|no matching ID|invalid (blob offset|length)|repository not initialized/i;
/**
 * The size of an incremental backup includes the targets of unchanged symbolic links, and that of a
 * restore doesn't.
 */
const MAX_LINK_SHARE = 0.01;
const MIN_LINK_BYTES = 64 * 1024;

export interface Claim extends KubeObject {
  readonly spec?: {
    readonly dataSource?: { readonly kind?: string };
    readonly volumeMode?: string;
  };
  readonly status?: { readonly phase?: string };
}

/** A claim, or a share that a pod mounts directly. */
interface DataVolume {
  readonly what: string;
  readonly namespace: string;
  readonly saved: SavedVolume | undefined;
  readonly claim?: string;
  readonly share?: {
    readonly pod: string;
    readonly volume: string;
    readonly type: string;
    readonly holdsData: boolean;
  };
}

interface FileCount {
  readonly files: number;
  readonly bytes: number;
}

export function dataVolumes(
  objects: readonly SavedObject[],
  volumes: readonly SavedVolume[],
): readonly DataVolume[] {
  const byClaim = volumesByClaim(volumes);
  const claims = objects
    .filter((object) => object.kind === "PersistentVolumeClaim" && !isEphemeralClaim(object))
    .map((claim): DataVolume => {
      const { name, namespace = "" } = claim.metadata;
      return {
        what: `Volume ${objectName(claim)}`,
        namespace,
        saved: byClaim.get(objectName(claim)),
        claim: name,
      };
    });
  const shares = objects
    .filter((object) => object.kind === "Pod" && !hasFinished(object))
    .flatMap((pod) => podShares(pod, volumes));
  // The replicas of a workload mount the same share.
  const savedLast = shares.toSorted(
    (a, b) => Number(a.saved !== undefined) - Number(b.saved !== undefined),
  );
  return [...claims, ...new Map(savedLast.map((share) => [share.what, share])).values()];
}

/**
 * Named after the workload, because pod names change with each rollout and `ignore` couldn't match
 * them.
 */
function podVolumeName(
  { name, namespace, labels, ownerReferences }: KubeObject["metadata"],
  volume: string,
): string {
  return `Volume ${namespace}/${ownerReferences?.[0]?.name.replace(`-${labels?.["pod-template-hash"]}`, "") ?? name}/${volume}`;
}

/** The transfers of file-system backups, each with the backup's pod that it fills. */
function podTransfers(objects: readonly SavedObject[], transfers: readonly Transfer[]) {
  const saved = objects.filter(({ kind }) => kind === "Pod");
  const pods = new Map(
    saved.map((pod) => [
      `${scratchNamespace(pod.metadata.namespace ?? "")}/${pod.metadata.name}`,
      pod,
    ]),
  );
  return transfers.flatMap((transfer) => {
    const { pod: copy, volume = "", snapshotID = "" } = transfer.spec ?? {};
    const pod = pods.get(`${copy?.namespace}/${copy?.name}`);
    return pod === undefined ? [] : [{ transfer, pod, volume, snapshotID }];
  });
}

/**
 * Finds the volumes that Velero restores without listing them, as it does if their pod was gone
 * before the backup ended.
 */
export function unlistedVolumes(
  objects: readonly SavedObject[],
  volumes: readonly SavedVolume[],
  transfers: readonly Transfer[],
): readonly SavedVolume[] {
  const listed = new Set(volumes.map(({ pvbInfo }) => pvbInfo?.snapshotHandle));
  const bound = new Set(
    objects.flatMap(({ spec }) =>
      spec?.claimRef ? `${spec.claimRef.namespace}/${spec.claimRef.name}` : [],
    ),
  );
  return podTransfers(objects, transfers).flatMap(
    ({ pod, volume, snapshotID }): readonly SavedVolume[] => {
      if (listed.has(snapshotID)) return [];
      const { name: podName, namespace } = pod.metadata;
      const pvcName = pod.spec?.volumes?.find(({ name }) => name === volume)?.persistentVolumeClaim
        ?.claimName;
      // Without its PersistentVolume, a real restore leaves the claim waiting for the old one.
      if (pvcName !== undefined && !bound.has(`${namespace}/${pvcName}`)) return [];
      const pvbInfo = {
        snapshotHandle: snapshotID,
        podNamespace: namespace,
        podName,
        volumeName: volume,
      };
      return [{ pvcNamespace: namespace, pvcName, pvbInfo }];
    },
  );
}

/**
 * Unfinished transfers that match no data volume, such as an emptyDir holding a dump or another
 * replica's share.
 */
export function compareOtherTransfers(
  objects: readonly SavedObject[],
  volumes: readonly DataVolume[],
  transfers: readonly Transfer[],
): readonly Outcome[] {
  const judged = new Set(volumes.map(({ saved }) => saved?.pvbInfo?.snapshotHandle));
  return podTransfers(objects, transfers)
    .filter(
      ({ transfer, snapshotID }) =>
        transfer.status?.phase !== "Completed" && !judged.has(snapshotID),
    )
    .map(({ transfer, pod, volume }) => notRestored(podVolumeName(pod.metadata, volume), transfer));
}

function podShares(
  { metadata, spec }: SavedObject,
  volumes: readonly SavedVolume[],
): readonly DataVolume[] {
  const { name: pod, namespace = "" } = metadata;
  return (spec?.volumes ?? [])
    .filter((volume) => !isAllowedVolume(volume))
    .map((volume) => {
      const [type, source] = [volumeType(volume), volume[volumeType(volume)]];
      const saved = volumes.find(
        ({ pvbInfo: of }) =>
          of?.podNamespace === namespace && of.podName === pod && of.volumeName === volume.name,
      );
      const holdsData =
        !RARELY_SAVED.has(type) && !(isObject(source) && source["readOnly"] === true);
      return {
        what: podVolumeName(metadata, volume.name),
        namespace,
        saved,
        share: { pod, volume: volume.name, type, holdsData },
      };
    });
}

/**
 * Counts only in idle pods, which have the tools and have not written to their volumes. Null for a
 * volume whose count failed.
 */
export async function countFiles(
  volumes: readonly DataVolume[],
  idlePods: readonly Pod[],
  kube: KubeClient,
  signal: AbortSignal,
): Promise<VolumeFacts["counts"]> {
  const [counts, untilMs] = [new Map<string, FileCount | null>(), monoMs() + COUNT_MS];
  for (const { what, namespace, saved, claim, share } of volumes) {
    const mount = idlePods
      .filter((pod) => pod.metadata.namespace === scratchNamespace(namespace) && isPodHealthy(pod))
      .flatMap((pod) => (pod.spec?.volumes ?? []).map((volume) => ({ pod, ...volume })))
      .find(({ pod, name, persistentVolumeClaim }) =>
        share === undefined
          ? persistentVolumeClaim?.claimName === claim
          : pod.metadata.name === share.pod && name === share.volume,
      );
    if (mount === undefined || saved === undefined || isUnsaved(saved)) continue;
    counts.set(what, null);
    if (monoMs() >= untilMs) continue;
    const argv = ["sh", "-c", COUNT, "sh", `/restores/${mount.name}`];
    const output = await orUnknown(
      retryRead(
        () =>
          runInPod(
            kube,
            mount.pod,
            { argv, container: IDLE_CONTAINER, withinMs: untilMs - monoMs() },
            signal,
          ),
        signal,
      ),
    );
    signal.throwIfAborted();
    const [, files, bytes] = /^(\d+) (\d+)$/.exec(output ?? "") ?? [];
    if (files !== undefined) counts.set(what, { files: Number(files), bytes: Number(bytes) });
  }
  return counts;
}

export interface VolumeFacts {
  readonly transfers: readonly Transfer[];
  readonly claims: readonly Claim[];
  readonly counts: ReadonlyMap<string, FileCount | null>;
}

export function compareVolume(
  volume: DataVolume,
  facts: VolumeFacts,
): { readonly outcome: Outcome; readonly amounts: readonly Amount[] } {
  const { what, saved, share } = volume;
  if (saved === undefined || isUnsaved(saved)) return { outcome: notSaved(volume), amounts: [] };
  const count = facts.counts.get(what) ?? undefined;
  const files = saved.pvbInfo ?? saved.snapshotDataMovementInfo;
  const transfer = facts.transfers.find(({ spec }) => spec?.snapshotID === files?.snapshotHandle);
  const outcome = files?.snapshotHandle
    ? copiedVolume(volume, files.size ?? 0, transfer, count)
    : uncopiedVolume(volume, facts, count);
  if (outcome.state !== "back" || share?.holdsData === false) return { outcome, amounts: [] };
  const amount = (unit: "files" | "bytes", value: number): Amount => ({
    part: what,
    name: "",
    unit,
    count: value,
    live: null,
  });
  if (count !== undefined)
    return { outcome, amounts: [amount("files", count.files), amount("bytes", count.bytes)] };
  return {
    outcome,
    amounts:
      files === undefined
        ? []
        : [amount("bytes", Math.max(files.size ?? 0, transfer?.status?.progress?.bytesDone ?? 0))],
  };
}

function describeCount({ files, bytes }: FileCount): Text {
  return say`${counted(files, "file")}, ${formatSize(bytes)}`;
}

/**
 * A volume whose files are all empty has no size, so only the phase shows that Velero restored it.
 */
function copiedVolume(
  { what }: DataVolume,
  sizeBytes: number,
  transfer: Transfer | undefined,
  count: FileCount | undefined,
): Outcome {
  if (transfer?.status?.phase !== "Completed") return notRestored(what, transfer);
  const doneBytes = Math.max(transfer.status.progress?.bytesDone ?? 0, count?.bytes ?? 0);
  const amount = say`${formatSize(doneBytes)} of ${formatSize(Math.max(sizeBytes, doneBytes))} restored`;
  if (sizeBytes - doneBytes > Math.max(MIN_LINK_BYTES, sizeBytes * MAX_LINK_SHARE))
    return missing("whole", what, amount);
  return restoredItem(what, "back", count === undefined ? amount : describeCount(count));
}

function notRestored(what: string, transfer: Transfer | undefined): Outcome {
  const { phase, message = "" } = transfer?.status ?? {};
  const note = say`the volume was not restored: ${message === "" ? say`its pod did not start` : shortenError(message)}`;
  return phase === "Failed" && DAMAGE.test(message)
    ? missing("whole", what, note)
    : unchecked(what, note, clusterAdvice());
}

/** A volume created from a snapshot, or one so empty that Velero stored nothing. */
function uncopiedVolume(
  { what, namespace, saved, claim }: DataVolume,
  { claims, counts }: VolumeFacts,
  count: FileCount | undefined,
): Outcome {
  const copy = claims.find((one) => objectName(one) === `${scratchNamespace(namespace)}/${claim}`);
  // Without its CSI feature, Velero gives the claim an empty volume and reports no error.
  if (
    saved?.backupMethod === "CSISnapshot" &&
    !saved.snapshotDataMoved &&
    copy &&
    copy.spec?.dataSource?.kind !== "VolumeSnapshot"
  )
    return unchecked(
      what,
      say`Velero did not use the volume's snapshot`,
      say`start Velero with --features=EnableCSI`,
    );
  if (count !== undefined) return restoredItem(what, "back", describeCount(count));
  if ((saved?.pvbInfo ?? saved?.snapshotDataMovementInfo) !== undefined)
    return restoredItem(what, "back", say`empty, as in the backup`);
  if (copy?.status?.phase !== "Bound")
    return unchecked(what, say`the restored claim was not bound to a volume`, clusterAdvice());
  const note = say`the volume was restored from a snapshot, but its files were not read`;
  const advice = say`use an --image with BusyBox, or pass without that check with --ignore "${what}"`;
  // Nothing else shows that a snapshot holds data. A block device has no files to count.
  return counts.has(what) && copy.spec?.volumeMode !== "Block"
    ? unchecked(what, note, advice)
    : flagged("enough", what, note, "back");
}

function clusterAdvice(): Text {
  return say`fix the cause in this cluster, or rehearse in another cluster`;
}

function notSaved({ what, saved, share }: DataVolume): Outcome {
  if (share?.holdsData === false) {
    const note = say`the backup contains no files from this ${share.type} volume`;
    return share.type === "hostPath"
      ? flagged("enough", what, note)
      : restoredItem(what, "leftOut", note);
  }
  if (saved?.result === "failed")
    return missing("whole", what, say`Velero failed to back up the volume`);
  const [why, advice] = explainSkip(saved?.skippedReason ?? "");
  return missing("enough", what, say`the backup has no data for this volume: ${why}`, advice);
}

/** Velero reports "opted out due to annotation" even for a pod without an annotation. */
function explainSkip(reason: string): readonly [Text, Text] {
  const optIn = say`add the volume to the pod's "backup.velero.io/backup-volumes" annotation, or back up with --default-volumes-to-fs-backup`;
  if (/opted out/.test(reason))
    return [
      say`the volume is not opted in to file-system backup, and no snapshot was taken`,
      optIn,
    ];
  if (reason === "" || /^volumeSnapshot: no applicable volumesnapshotter found;?$/.test(reason))
    return [
      say`the backup has neither a snapshot of the volume nor a copy of its files from a running pod`,
      say`mount the volume in a pod that Velero backs up, or set up snapshots`,
    ];
  return [reason.replace(/;$/, ""), say`check the backup job`];
}

/** Kopia wraps its errors many times. Keep only the file and the innermost cause. */
function shortenError(message: string): string {
  if (message.length <= MAX_ERROR_CHARS) return message;
  const file = /\/([^/\s:"]+)"?: /.exec(message)?.[1];
  const cause = message.split(": ").slice(-2).join(": ").slice(-MAX_ERROR_CHARS);
  return file === undefined ? cause : `${file}: ${cause}`;
}
