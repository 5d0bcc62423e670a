// Records what this version stores, as its archives in test/fixtures/released.
//   node scripts/record-release.ts    (Linux, etcd, Docker, kind and Helm; about ten minutes)
// FIREDRILL_KIND_IMAGE picks the nodes' image. Docker must have the probing pod's image.
// The archive keeps PATH and the path of Node, so leave your own folders out of both.
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { execa, type Options } from "execa";
import { createSync, extract } from "tar";
import { globSync } from "tinyglobby";
import type { RunEvent } from "../src/core/records/event.ts";
import { IMAGES } from "../src/core/versions.ts";
import { wallNow } from "../src/util/clock.ts";
import { packageFile } from "../src/util/files/package-files.ts";
import { version } from "../src/util/version.ts";
import { buildOrdersImages, CHART } from "../test/kind/support/orders-images.ts";
import { fakeBucket } from "../test/support/fake-bucket.ts";
import { withoutDefaults } from "../test/support/without-defaults.ts";

/** Journals keep their paths, and test/integration/released/released.test.ts replaces this one. */
const ROOT = "/srv/drills";
const BIN = join(ROOT, "package/bin/firedrill.js");
const ARCHIVES = packageFile("test/fixtures/released");
const ARCHIVE_NAME = `${version()}.tar.gz`;
const SIGNED = "--key test-run.key";
const LOCAL = "--target local:lab";
const KIND = "--target kind:fixture-lab";

interface Call {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
  readonly exitCode?: number;
}

function processOptions({ cwd = ROOT, env, input = "" }: Call) {
  const own = { FIREDRILL_HOME: join(cwd, "home"), FIREDRILL_LANG: "en", ...env };
  return { cwd, env: own, input, reject: false } satisfies Options;
}

function splitCommand(command: string): readonly string[] {
  const operator = command.startsWith("run ") ? ["--operator", "A. Tester"] : [];
  return [BIN, ...command.split(" "), ...operator];
}

async function firedrill(command: string, call: Call = {}): Promise<string> {
  console.log(`firedrill ${command}`);
  const ended = await execa(process.execPath, splitCommand(command), processOptions(call));
  if (ended.exitCode !== (call.exitCode ?? 0))
    throw new Error(`unexpected exit code ${ended.exitCode}\n${ended.stdout}\n${ended.stderr}`);
  return ended.stdout;
}

/** Installs the package, beside the playbooks of an earlier archive, moved to v2. */
async function prepare(): Promise<void> {
  await execa("npm", ["pack", "--pack-destination", ROOT], { cwd: packageFile(".") });
  await extract({ file: join(ROOT, `firedrill-${version()}.tgz`), cwd: ROOT });
  await extract({
    file: join(ARCHIVES, "0.4.0.tar.gz"),
    cwd: ROOT,
    filter: (path) => /^\.\/(playbooks\/|review\.yaml|approved\/[^/]+\.yaml)/.test(path),
  });
  for (const name of globSync("{playbooks,approved}/*.yaml", { cwd: ROOT })) {
    const file = join(ROOT, name);
    const text = readFileSync(file, "utf8").replace("/v1\nkind: Playbook", "/v2\nkind: Playbook");
    // An approved plan keeps the defaults, because its digest also covers them.
    const isBare = name.startsWith("playbooks/") && text.includes("kind: Playbook");
    await writeFile(file, isBare ? withoutDefaults(text) : text);
  }
  for (const key of ["test-run", "test-reviewer"]) await firedrill(`keys init --out ${key}.key`);
  for (const role of ["approver", "operator"]) {
    const key = join(ROOT, "approved", `test-${role}`);
    await execa("ssh-keygen", ["-t", "ed25519", "-N", "", "-C", "", "-f", key]);
    const signer = `${role}@example.com ${readFileSync(`${key}.pub`, "utf8")}`;
    appendFileSync(join(ROOT, "approved/allowed_signers"), signer);
  }
}

async function recordApprovals(): Promise<void> {
  const cwd = join(ROOT, "approved");
  for (const [plan, source] of [
    ["plan.json", "failover.yaml"],
    ["exercise.json", "suite.yaml"],
  ]) {
    await firedrill(`plan --target standalone:orders --out ${plan} ${source}`, { cwd });
    await firedrill(`approve --key test-approver --for 876000h ${plan}`, { cwd });
  }
  const stopHalfway = { cwd, input: "go\nstop\n", exitCode: 130 };
  await firedrill("run --operator-key test-operator --step --plan exercise.json", stopHalfway);
}

async function recordLocalRuns(): Promise<void> {
  await firedrill("up --name lab --quota 16MiB");
  await firedrill(`plan ${LOCAL} --seed 7 --out plan.json playbooks/crash.yaml`);
  await firedrill(`run ${LOCAL} ${SIGNED} --lang zh-CN --plan plan.json playbooks/crash.yaml`);
  const [run] = globSync("reports/*-leader-crash-*", { cwd: ROOT, onlyDirectories: true });
  await firedrill(`report review ${run} --file review.yaml --key test-reviewer.key`);
  await firedrill(`run ${LOCAL} playbooks/refused.yaml`, { exitCode: 5 });
  await firedrill(`plan ${LOCAL} --out runbook-plan.json playbooks/full.yaml`);
  await firedrill(`run ${LOCAL} ${SIGNED} playbooks/full.yaml`);
  await firedrill(`plan ${LOCAL} --out exercise.json playbooks/suite.yaml`);
  await firedrill("approve --key approved/test-approver exercise.json");
  await firedrill(`run ${SIGNED} --reports exercises --plan exercise.json`);
}

async function recordBucket(): Promise<void> {
  using bucket = await fakeBucket();
  const env = { ...bucket.env, FIREDRILL_REPORTS: bucket.url };
  await firedrill(`run ${LOCAL} playbooks/crash.yaml`, { env });
  await firedrill(`run ${LOCAL} playbooks/refused.yaml`, { env, exitCode: 5 });
  for (const [key, body] of bucket.objects) {
    const file = join(ROOT, "bucket", key);
    mkdirSync(dirname(file), { recursive: true });
    await writeFile(file, body);
  }
}

async function recordPrediction(): Promise<void> {
  cpSync(packageFile("test/bed/shop.yaml"), join(ROOT, "shop.yaml"));
  await firedrill(`up ${KIND} --config single --deploy shop.yaml`);
  const drain = "--set node=fixture-lab-worker --set service=none workloads/node-drain";
  await firedrill(`plan ${KIND} --predict --out predicted-plan.json ${drain}`);
  await firedrill(`run ${KIND} ${SIGNED} --plan predicted-plan.json ${drain}`);
}

async function recordUpgrade(): Promise<void> {
  const old = readFileSync(join(ROOT, "shop.yaml"), "utf8");
  await writeFile(join(ROOT, "next.yaml"), old.replace("periodSeconds: 2", "periodSeconds: 1"));
  const releases = "--upgrade-from shop.yaml --deploy next.yaml --set rollback=true";
  await firedrill(`run ${KIND} ${SIGNED} ${releases} application/upgrade`);
}

async function recordEviction(): Promise<void> {
  await execa("kind", ["load", "docker-image", IMAGES.serviceProbe, "--name", "fixture-lab"]);
  const eviction = "--set namespaces=shop own-cluster/pod-eviction";
  await firedrill(`plan ${KIND} --out eviction-plan.json ${eviction}`);
  await firedrill(`run ${SIGNED} --plan eviction-plan.json`);
}

/** Its migration renames a column, so the run stores causes, errors and compared tables. */
async function recordBrokenUpgrade(): Promise<void> {
  cpSync(CHART, join(ROOT, "orders"), { recursive: true });
  const values = "node=fixture-lab-worker,web.enabled=true,postgres.enabled=true";
  await firedrill(`init --deploy orders --helm-set ${values}`);
  const releases = [
    `--namespace orders --upgrade-from orders --from-helm-set ${values}`,
    `--deploy orders --helm-set ${values},release=2,web.migration=rename`,
    ...buildOrdersImages(),
  ].join(" ");
  const command = `run ${KIND} ${SIGNED} ${releases} --set paths=web=/ application/upgrade`;
  await firedrill(command, { exitCode: 1 });
}

async function killRunnerWithoutQuorum(): Promise<void> {
  const command = splitCommand(`run ${LOCAL} --json playbooks/quorum.yaml`);
  const runner = execa(process.execPath, command, processOptions({}));
  for await (const line of runner) {
    const { type, data } = JSON.parse(line) as RunEvent;
    if (type === "hold" && data.step === "s3") runner.kill("SIGKILL");
  }
  const { signal, stderr } = await runner;
  if (signal !== "SIGKILL") throw new Error(`the run ended before its last hold\n${stderr}`);
}

async function recordHistory(firstDay: string): Promise<void> {
  await firedrill("ledger merge merged.jsonl reports exercises");
  await firedrill("report index");
  const pack = `report pack --from ${firstDay} --to ${today()}`;
  await firedrill(`${pack} --out pack.tar.gz`);
  await firedrill(`${pack} --redact --salts redacted.salts.json --out redacted.tar.gz`);
}

/** Leaves out the package, and the targets' data, logs and kubeconfigs. */
function writeArchives(): void {
  const stored = [
    ...globSync("**", { cwd: ROOT, ignore: ["{package,bucket,home}/**", "*.tgz"] }),
    ...globSync("home/{active/*,locks/*,*/*/*.{json,lock},targets/*/pki/*}", { cwd: ROOT }),
  ];
  const options = { gzip: true, portable: true } as const;
  createSync({ ...options, cwd: ROOT, file: join(ARCHIVES, ARCHIVE_NAME) }, stored.toSorted());
  const bucket = { cwd: join(ROOT, "bucket"), file: join(ARCHIVES, "buckets", ARCHIVE_NAME) };
  createSync({ ...options, ...bucket }, ["."]);
}

function today(): string {
  return wallNow().toISOString().slice(0, 10);
}

if (existsSync(join(ARCHIVES, ARCHIVE_NAME)))
  throw new Error(`${ARCHIVE_NAME} exists, and an archive is never changed`);
// Throws if the folder exists, so that only our own is deleted below.
mkdirSync(ROOT);
try {
  const firstDay = today();
  await prepare();
  await recordApprovals();
  await recordLocalRuns();
  await recordBucket();
  await killRunnerWithoutQuorum();
  await firedrill("recover");
  await recordPrediction();
  await recordUpgrade();
  await recordEviction();
  await firedrill(`run ${KIND} ${SIGNED} kubernetes/api-outage`);
  await recordBrokenUpgrade();
  await recordHistory(firstDay);
  await killRunnerWithoutQuorum();
  writeArchives();
} finally {
  if (existsSync(BIN)) await firedrill("down --all --force");
  rmSync(ROOT, { recursive: true });
}
