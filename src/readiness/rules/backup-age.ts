import { say } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { defineRule, type Found } from "../rule.ts";

const HOUR_MS = 3_600_000;
/** A daily job, and the time that it takes. */
const OLD_MS = 26 * HOUR_MS;

export const backupAge = defineRule({
  id: "backup-age",
  title: say`A backup of etcd from the last day, off the cluster`,
  why: say`Everything written since the last backup is lost with etcd, and a backup on the cluster's own disks is lost with them.`,
  fix: say`Take a snapshot every day or more often, and copy it off the cluster.`,
  severity: "high",
  needs: ["backups"],
  source: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#backing-up-an-etcd-cluster",
  judge: ({ backups }, nowMs) => {
    if (backups.length === 0)
      return [
        {
          subject: "",
          what: say`No backup shows in the API, and no folder was named.`,
          fix: say`Name the folder where backups are kept: firedrill check --backups PATH. Without backups, take one now: etcdctl snapshot save.`,
        },
      ];
    const byAge = backups.toSorted((a, b) => (b.newestAt ?? "").localeCompare(a.newestAt ?? ""));
    const [newest] = byAge;
    if (newest === undefined || newest.newestAt === null) return [{ subject: "", what: say`${newest?.where ?? ""} has never succeeded.` }];
    const found: Found[] = [];
    const ageMs = nowMs - Date.parse(newest.newestAt);
    if (ageMs > OLD_MS)
      found.push({
        subject: "",
        what: say`The newest backup is ${formatDuration(ageMs)} old: ${newest.where}.`,
        evidence: [newest.newestAt],
      });
    if (newest.offCluster === false && !backups.some(({ offCluster }) => offCluster !== false))
      found.push({ subject: "on-cluster", severity: "medium", what: say`The newest backup lies on the cluster itself: ${newest.where}.` });
    return found;
  },
});
