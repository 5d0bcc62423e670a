import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Io } from "../../app/io.ts";
import { loadPlaybooks } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import { type RehearsalRequest, rehearsalRequest, SNAPSHOT_FLAGS } from "../../app/rehearse/request.ts";
import { reportsDirOf, runMany, worstExit } from "../../app/run/run-many.ts";
import { KEY_OPTION, signerOf } from "../../app/signing.ts";
import { CONFIG_OPTION } from "../../app/target/target-spec.ts";
import { targetRequest } from "../../app/target/use-target.ts";
import { volumePlace } from "../../core/data/volume-access.ts";
import { errorOf } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Playbook } from "../../core/playbook.ts";
import { filedUnder } from "../../core/records/bucket-records.ts";
import { printLines } from "../../text/layout.ts";
import { say, type Text } from "../../text/say.ts";
import { parseDuration } from "../../util/duration.ts";
import { SHIPPED_PREFIX } from "../../util/files/package-files.ts";
import { reportsOption } from "../bucket/options.ts";
import { type BucketUser, type CommandHelp, type ParsedOptions, parseOptions, shellWords, wordsOf } from "../command.ts";
import { LANG_OPTION, languageFor } from "../lang.ts";
import { expectPositionals } from "../parse-flags.ts";
import { conclude } from "./run.ts";

export const help: CommandHelp = {
  name: "rehearse-backup",
  usage: "[options] BACKUP",
  details:
    "Restores a copy, and asks five questions: is it the right backup, is it recent, is it whole, is it enough, and could you open it on the day?\n" +
    "The backup is only read, and the copy is deleted. Leaves a report and a line in the ledger, as every drill does. See docs/backups.md.\n" +
    "BACKUP is an etcd or k3s snapshot or a PostgreSQL dump, recognised by its content, also packed (gzip, zstd, xz, zip, tar): a file, a folder\n" +
    "for the newest in it, s3://BUCKET/KEY, s3://BUCKET/PREFIX/, or for snapshots pvc://NAMESPACE/CLAIM/PATH. dump://PLACE picks dumps in a mixed folder.\n" +
    "These, pgbackrest://STANZA and command://PROGRAM are restored in a sandbox on this machine.\n" +
    "velero://BACKUP, velero://schedule/NAME and cnpg://NAMESPACE/CLUSTER are restored beside the original in the cluster of --target.",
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
      description: "accept that this table, database, volume or object is empty or missing",
    },
    {
      flag: "fetch",
      value: "COMMAND",
      description: "a shell command that writes the backup $1 to standard output: to decrypt it, or for another store",
    },
    {
      flag: "kit",
      value: "PATH",
      description: "with a snapshot: check that kubeadm's eight key files in this folder, or this k3s token, fit it",
    },
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description: "with velero:// or cnpg://: the cluster that gets the copy; else standalone:NAME, for its guards and history",
    },
    { flag: "namespaces", value: "NAMES", description: "with velero://: which to restore, separated by commas", default: "all" },
    { flag: "workloads", value: "MODE", description: "with velero://: what the copy's pods do: idle, isolated or open", default: "idle" },
    { flag: "storage-class", value: "NAME", description: "with velero://: the class of the copy's volumes" },
    { flag: "velero", value: "NAMESPACE", description: "with velero://: where Velero runs", default: "velero" },
    { flag: "query", value: "SQL", description: "with a database's backup: what must succeed in the copy" },
    { flag: "database", value: "NAME", description: "where that query runs, and whose dumps are taken from a folder of several" },
    { flag: "user", value: "NAME", description: "the superuser in a database's backup", default: "postgres" },
    { flag: "prints", value: "TEXT", description: "what that query must answer" },
    {
      flag: "encryption-config",
      value: "FILE",
      description: "the encryption configuration of the cluster's API servers, to read encrypted Secrets",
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
      description: "with pvc://, --target cluster or --against cluster: a context of your kubeconfig, where no file describes the cluster",
    },
    {
      flag: "image",
      value: "IMAGE",
      description: "with pvc:// or velero://: what Firedrill's own pods run",
      default: "one that the nodes have",
    },
    { flag: "as-root", description: "with pvc://: read snapshots that only root may read" },
    CONFIG_OPTION,
    { flag: "within", value: "TIME", description: "fail when it takes longer until the backup is served, e.g. 15m" },
    { flag: "etcd-only", description: "start no API server: for other users of etcd, or a machine without kube-apiserver" },
    reportsOption("where the report goes"),
    KEY_OPTION,
    LANG_OPTION,
    { flag: "operator", value: "NAME", description: "who runs this, for the report", default: "the login name" },
    { flag: "json", description: "print one event a line as JSON" },
    { flag: "quiet", short: "q", description: "print phases and problems only" },
    { flag: "verbose", description: "print whole commands and lines" },
  ],
  examples: [
    { line: "firedrill rehearse-backup /var/backups/etcd/snapshot.db", what: "does this backup restore, and what is in it?" },
    { line: "firedrill rehearse-backup --max-age 26h /var/backups/postgresql", what: "the newest dump, which has to be last night's" },
    { line: "firedrill rehearse-backup --kit /mnt/safe/pki /var/backups/etcd", what: "do the keys in the safe fit the newest snapshot?" },
    { line: `firedrill rehearse-backup --fetch 'age -d -i key.txt "$1"' shop.dump.age`, what: "an encrypted dump" },
    { line: "firedrill rehearse-backup pvc://backups/etcd/daily/", what: "the newest in a PersistentVolumeClaim" },
    {
      line: "firedrill rehearse-backup --against cluster:prod s3://backups/etcd/",
      what: "the newest in a bucket, compared with the cluster",
    },
    { line: "firedrill rehearse-backup --target cluster:staging velero://schedule/nightly", what: "the newest of a Velero schedule" },
    { line: "firedrill rehearse-backup --query 'SELECT max(id) FROM orders' pgbackrest://shop", what: "a database's newest backup" },
  ],
  exitCodes: [
    [0, "it is the right backup, recent, whole and enough"],
    [1, "an answer is no, or it restores too slowly; the report says why"],
    [2, "there is no such backup, or the command line is wrong"],
    [3, "could not check: an encrypted or unreadable file, a bucket that refuses, or a program or extension that this machine lacks"],
    [5, "refused before anything was copied: no room, no kube-apiserver, no way to isolate the copy, or production without a plan"],
    [130, "interrupted; the copy is deleted"],
  ],
};

export const bucket: BucketUser = (options) => {
  const against = options.text("target") ?? options.text("against")?.match(/^(?:cluster|kind|local)(?::.*|$)/s)?.[0];
  return { writes: { cluster: against === undefined ? null : filedUnder(against) } };
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const [name = ""] = options.positionals;
  const request = await rehearsalRequest(io, name, options);
  const isSnapshot = request.kind === "etcd";
  const wanted = isSnapshot ? { ...wantedOf(io, options), ...volumeOf(options, request.parameters.backup) } : {};
  const language = await languageFor(io, help, options);
  const registry = await loadRegistry();
  const json = options.on("json");
  const playbooks = await loadPlaybooks(io, [`${SHIPPED_PREFIX}${request.playbook}`], registry, request.parameters, json);
  if (playbooks === null) return EXIT.usage;
  const reportsDir = reportsDirOf(io, options.text("reports"));
  const compareWith =
    isSnapshot && options.on("against")
      ? await (await import("../../app/rehearse/backup-comparison.ts")).countsOfCluster(io, options)
      : null;
  const done = await runMany(io, {
    playbooks: playbooks.map((playbook) => withParameters(playbook, { ...wanted, ...(compareWith === null ? {} : { compareWith }) })),
    registry,
    // With a snapshot, --context says where its claim or its original is.
    target: targetRequest(
      isSnapshot ? { ...options, text: (flag) => (flag === "context" ? undefined : options.text(flag)) } : options,
      "standalone",
    ),
    overrides: { members: undefined, withKubernetes: false },
    seed: undefined,
    repeat: 1,
    reportsDir,
    operator: options.text("operator"),
    approvedPlan: null,
    isRehearsalCommand: true,
    signer: signerOf(io, options.text("key")),
    keep: false,
    json,
    quiet: options.on("quiet"),
    verbose: options.on("verbose"),
    language,
  });
  await conclude(io, done, { json, repeat: 1, language });
  const refused = done.find(({ record }) => record?.guards.some(({ guard, ok }) => guard === "consent" && !ok) === true);
  if (refused !== undefined)
    (json ? io.stderr : io.stdout).write(printLines(planCommands(request, options, refused.needsApproval === true), language));
  return worstExit(done.map(({ exitCode }) => exitCode));
}

/** Unwrapped, so that they can be pasted. */
function planCommands({ kind, playbook, parameters }: RehearsalRequest, options: ParsedOptions, needsApproval: boolean): readonly Text[] {
  const sets = Object.entries(parameters).flatMap(([name, value]) => ["--set", `${name}=${value}`]);
  const where = wordsOf(options, kind === "etcd" ? ["target", "config-file"] : ["target", "context", "config-file"]);
  const unplanned = kind === "etcd" ? SNAPSHOT_FLAGS.filter((flag) => options.on(flag)).map((flag) => `--${flag}`) : [];
  const command = (verb: string, words: readonly string[]): string =>
    `  firedrill ${verb} ${shellWords([...where, ...words, ...sets, playbook])}`;
  return [
    "",
    say`Save a plan, and read it:`,
    command("plan", ["--out", "plan.json"]),
    ...(needsApproval ? [say`Ask a second person to approve it:`, "  firedrill approve plan.json"] : []),
    say`Then run it:`,
    command("run", ["--plan", "plan.json", ...wordsOf(options, ["reports", "key"])]),
    ...(unplanned.length === 0
      ? []
      : [say`For ${unplanned.join(", ")}, set the drill's parameters in a copy of the playbook: firedrill init --from ${playbook}`]),
  ];
}

function wantedOf(io: Io, options: ParsedOptions): Readonly<Record<string, unknown>> {
  const within = options.text("within");
  if (within !== undefined && parseDuration(within) === undefined)
    throw errorOf("USAGE", say`--within "${within}" is not a time with a unit`, say`for example: --within 15m`);
  const config = options.text("encryption-config");
  if (config !== undefined && options.on("etcd-only"))
    throw errorOf("USAGE", say`--encryption-config is for the API server, and --etcd-only starts none`, say`leave one of them out`);
  if (config !== undefined && !existsSync(resolve(io.cwd, config)))
    throw errorOf("USAGE", say`there is no file "${config}"`, say`name the file that the API servers have as --encryption-provider-config`);
  return {
    apiServer: !options.on("etcd-only"),
    ...(within === undefined ? {} : { within }),
    ...(config === undefined ? {} : { encryptionConfig: resolve(io.cwd, config) }),
  };
}

/** How a claim is read; flags for it are refused where there is none. */
function volumeOf(options: ParsedOptions, backup: string): { readonly volume?: Readonly<Record<string, unknown>> } {
  const [context, image, asRoot] = [options.text("context"), options.text("image"), options.on("as-root")];
  if (volumePlace(backup) !== null)
    return { volume: { ...(context === undefined ? {} : { context }), ...(image === undefined ? {} : { image }), asRoot } };
  const flag = image !== undefined ? "--image" : asRoot ? "--as-root" : null;
  if (flag === null) return {};
  throw errorOf("USAGE", say`${flag} is for a backup in a volume claim`, say`leave it out, or name pvc://NAMESPACE/CLAIM/PATH`);
}

function withParameters(playbook: Playbook, more: Readonly<Record<string, unknown>>): Playbook {
  return {
    ...playbook,
    method: playbook.method.map((step) => (step.kind === "drill" ? { ...step, with: { ...step.with, ...more } } : step)),
  };
}
