import type { Io } from "../../../../app/io.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { reportsOption } from "../../../../cli/bucket/options.ts";
import {
  type BucketUser,
  type CommandHelp,
  optionsToArgs,
  parseOptions,
} from "../../../../cli/command.ts";
import { describeInvocation } from "../../../../cli/invocation.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { displayFlags, KEY_OPTION } from "../../../../cli/run-flags.ts";
import { CONFIG_OPTION, targetChoice } from "../../../../cli/target-flags.ts";
import { historyName } from "../../../../core/records/subject.ts";
import { flagName, TEXT_SETTINGS } from "../../app/rehearse/request.ts";
import { printRehearsal } from "../print/rehearsal.ts";

export const help: CommandHelp = {
  name: "rehearse-backup",
  usage: "[options] BACKUP",
  intro:
    "Restores a copy of a backup, and checks that it is the right one, recent, intact and " +
    "enough to recover from. The backup is only read, and the copy is deleted.",
  details:
    "BACKUP is an etcd snapshot, a k3s snapshot or a PostgreSQL dump, plain or packed with " +
    "gzip, zstd, xz, zip or tar. Give a file, a folder, s3://BUCKET/KEY, s3://BUCKET/PREFIX/ " +
    "or, for snapshots, pvc://NAMESPACE/CLAIM/PATH. From a folder, the newest backup is " +
    "used. In a mixed folder, dump://PLACE selects the dumps.\n\n" +
    "These backups, pgbackrest://STANZA and command://PROGRAM are restored in a sandbox on " +
    "this machine. velero://BACKUP, velero://schedule/NAME and cnpg://NAMESPACE/CLUSTER are " +
    "restored beside the original, in the --target cluster.\n\n" +
    "Like any drill, a rehearsal writes a report and a ledger entry. See " +
    "docs/guides/backups.md.",
  groups: {
    Checks: ["max-age", "within", "ignore", "against"],
    Access: ["fetch", "image", "as-root"],
    Snapshots: ["kit", "encryption-config", "etcd-only"],
    Rebuild: ["rebuild", "runbook", "images", "mirror", "node-image", "keep"],
    Velero: ["namespaces", "workloads", "storage-class", "velero"],
    Databases: ["query", "prints", "database", "user"],
  },
  options: [
    {
      flag: "max-age",
      value: "TIME",
      description: "fail when the backup is older, e.g. 36h",
      default: "for the newest of a series, twice its usual interval, else 8d",
    },
    {
      flag: "ignore",
      value: "NAME",
      multiple: true,
      description:
        "accept that this table, database, volume, object or workload is empty or missing",
    },
    {
      flag: "fetch",
      value: "COMMAND",
      description: "a shell command that downloads or decrypts the backup $1 to standard output",
    },
    {
      flag: "kit",
      value: "PATH",
      description:
        "with a snapshot: check that the keys in this folder or archive fit it (see: firedrill kit)",
    },
    {
      flag: "rebuild",
      description:
        "with --kit: build a sealed copy of the cluster on three new nodes; see docs/guides/rebuild.md",
    },
    {
      flag: "runbook",
      value: "FILE",
      description: "with --rebuild: follow your own Markdown runbook",
    },
    {
      flag: "images",
      value: "FILE",
      multiple: true,
      description: "with --rebuild: an image archive to load onto the nodes",
    },
    {
      flag: "mirror",
      value: "URL",
      description: "with --rebuild: a registry mirror, the only address that the nodes may reach",
    },
    {
      flag: "node-image",
      value: "IMAGE",
      description: "with --rebuild: the image of the nodes",
      default: "for kubeadm, kindest/node of the same release",
    },
    { flag: "keep", description: "with --rebuild: leave the sealed copy running" },
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description:
        "the cluster to restore into for velero:// or cnpg://; otherwise a standalone:NAME whose guards, history and spare machines apply",
    },
    {
      flag: "namespaces",
      value: "NAMES",
      description: "the namespaces to restore, separated by commas",
      default: "all",
    },
    {
      flag: "workloads",
      value: "MODE",
      description: "how the restored pods run: idle, isolated or open",
      default: "idle",
    },
    {
      flag: "storage-class",
      value: "NAME",
      description: "with velero://: the class of the copy's volumes",
    },
    {
      flag: "velero",
      value: "NAMESPACE",
      description: "with velero://: where Velero runs",
      default: "velero",
    },
    {
      flag: "query",
      value: "SQL",
      description: "a query that must succeed in the restored database",
    },
    {
      flag: "database",
      value: "NAME",
      description: "the database to query; also selects its dumps in a shared folder",
    },
    {
      flag: "user",
      value: "NAME",
      description: "the superuser in a database's backup",
      default: "postgres",
    },
    { flag: "prints", value: "TEXT", description: "the expected result of --query" },
    {
      flag: "encryption-config",
      value: "FILE",
      description:
        "the encryption configuration of the cluster's API servers, to read encrypted Secrets",
    },
    {
      flag: "against",
      value: "ORIGINAL",
      description:
        "compare with the live original, which is only read: cluster:NAME for a snapshot, postgres://USER@HOST/DATABASE for a database",
    },
    {
      flag: "context",
      value: "CONTEXT",
      description: "the kubeconfig context for pvc://, --target cluster or --against cluster",
    },
    {
      flag: "image",
      value: "IMAGE",
      description: "with pvc:// or velero://: the image of Firedrill's helper pods",
      default: "one that the nodes have",
    },
    { flag: "as-root", description: "with pvc://: read snapshots that only root may read" },
    CONFIG_OPTION,
    {
      flag: "within",
      value: "TIME",
      description: "fail if the restore or rebuild takes longer, e.g. 15m",
    },
    {
      flag: "etcd-only",
      description:
        "don't start an API server; use this if the data isn't from Kubernetes, or kube-apiserver is missing",
    },
    reportsOption("where the report goes"),
    KEY_OPTION,
    LANG_OPTION,
    {
      flag: "operator",
      value: "NAME",
      description: "who runs this, for the report",
      default: "the login name",
    },
    { flag: "json", description: "print events as JSON, one per line" },
    { flag: "quiet", short: "q", description: "print phases and problems only" },
    { flag: "verbose", description: "print every command and check, and the whole result" },
  ],
  examples: [
    {
      line: "firedrill rehearse-backup /var/backups/etcd/snapshot.db",
      what: "does this backup restore, and what is in it?",
    },
    {
      line: "firedrill rehearse-backup --max-age 26h /var/backups/postgresql",
      what: "the newest dump, which has to be last night's",
    },
    {
      line: "firedrill rehearse-backup --kit /mnt/safe/pki /var/backups/etcd",
      what: "do the keys in the safe fit the newest snapshot?",
    },
    {
      line: "firedrill rehearse-backup --kit kit.tar.gz --rebuild /var/backups/etcd",
      what: "does a cluster run from these files alone?",
    },
    {
      line: `firedrill rehearse-backup --fetch 'age -d -i key.txt "$1"' shop.dump.age`,
      what: "an encrypted dump",
    },
    {
      line: "firedrill rehearse-backup pvc://backups/etcd/daily/",
      what: "the newest in a PersistentVolumeClaim",
    },
    {
      line: "firedrill rehearse-backup --against cluster:prod s3://backups/etcd/",
      what: "the newest in a bucket, compared with the cluster",
    },
    {
      line: "firedrill rehearse-backup --target cluster:staging velero://schedule/nightly",
      what: "the newest of a Velero schedule",
    },
    {
      line: "firedrill rehearse-backup --query 'SELECT max(id) FROM orders' pgbackrest://shop",
      what: "a database's newest backup",
    },
  ],
  exitCodes: [
    [0, "the backup passed every check"],
    [1, "a check failed, or the restore was too slow"],
    [2, "there is no such backup, or the command line is wrong"],
    [
      3,
      "could not check: the file is encrypted or unreadable, the bucket denies access, or a program or extension is missing",
    ],
    [
      5,
      "refused before anything was copied: no room, no kube-apiserver, no way to isolate the copy, or production without a plan",
    ],
    [130, "interrupted; the copy is deleted"],
  ],
};

export const bucket: BucketUser = (options) => {
  const against =
    options.text("target") ??
    options.text("against")?.match(/^(?:cluster|kind|local)(?::.*|$)/s)?.[0];
  return { writes: { cluster: against === undefined ? null : historyName(against) } };
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const display = displayFlags(options, await languageFor(io, help, options));
  const { rehearse } = await import("../../app/rehearse/rehearse.ts");
  const rehearsal = await rehearse(io, {
    ...display,
    ...targetChoice(options),
    ...Object.fromEntries(
      TEXT_SETTINGS.map((setting) => [setting, options.text(flagName(setting))]),
    ),
    backup: options.positionals[0] ?? "",
    ignore: options.list("ignore"),
    images: options.list("images"),
    rebuild: options.on("rebuild"),
    keep: options.on("keep"),
    asRoot: options.on("as-root"),
    etcdOnly: options.on("etcd-only"),
    reportsDir: resolveReportsDir(io, options.text("reports")),
    operator: options.text("operator"),
    keyFile: options.text("key"),
    invocation: describeInvocation("rehearse-backup", options, io),
  });
  await printRehearsal(io, rehearsal, display, (flags) => optionsToArgs(options, flags));
  return rehearsal.exitCode;
}
