// The outbox: a reports folder in Firedrill's home whose contents are uploaded to a bucket. It has
// its own ledger (the file that lists attempted runs), so writers never share a file.
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { z } from "zod";
import { ledgerFile } from "../../journal/ledger.ts";
import { damagedName } from "../../journal/salvage.ts";
import { newRunId } from "../../runner/run-playbook.ts";
import { listActive } from "../../runner/state.ts";
import { wallNow } from "../../util/clock.ts";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { isFolder } from "../../util/files/is-folder.ts";
import { takeLock } from "../../util/files/kernel-lock.ts";
import { makeFolder } from "../../util/files/make-folder.ts";
import { parseJson } from "../../util/json.ts";
import { randomHex } from "../../util/random.ts";
import type { Bucket } from "../buckets/clients/bucket.ts";
import { type FiledAttempt, type Filing, listAttempts } from "./attempts.ts";
import type { Attempt } from "./core/records/bucket-records.ts";
import { ledgerKey, pullFolders } from "./pull.ts";
import { retryLostRaces } from "./races.ts";
import { addAttempts } from "./records.ts";

const labelShape = z.object({
  bucket: z.string(),
  writer: z.string(),
  cluster: z.string().nullable(),
  round: z.string().nullable(),
});
export type OutboxLabel = z.infer<typeof labelShape>;

/**
 * Held by one process at a time. Disposing of it deletes it if everything is sent and no run in it
 * is open.
 */
export interface Outbox extends Disposable {
  readonly reportsDir: string;
  readonly attempts: () => readonly FiledAttempt[];
  /** Uploads changes. Calls must not overlap. Throws BUCKET_UNREACHABLE. */
  readonly send: (isOver: boolean, signal: AbortSignal) => Promise<void>;
  /**
   * Location that its files were diverted to because another machine continued its runs; otherwise
   * null.
   */
  readonly setAsideAt: () => string | null;
}

export function newWriter(): string {
  return newRunId("ledger");
}

/**
 * Downloads another machine's ledger and runs in order to continue them. Anything already in this
 * outbox is newer.
 */
export async function adoptWriter(
  bucket: Bucket,
  { reportsDir }: Outbox,
  writer: string,
  attempts: readonly Attempt[],
  signal: AbortSignal,
): Promise<void> {
  if (existsSync(ledgerFile(reportsDir))) return;
  const folders = attempts
    .filter((each) => each.writer === writer && each.hasFolder)
    .map(({ run }) => run);
  await pullFolders(bucket, reportsDir, folders, false, signal);
  const ledger = await bucket.get(ledgerKey(writer), signal);
  if (ledger !== null) writeFileAtomic(ledgerFile(reportsDir), ledger.body);
}

export function waitingOutboxes(home: string): readonly OutboxLabel[] {
  const folder = join(home, "outbox");
  return (isFolder(folder) ? readdirSync(folder).toSorted() : []).flatMap((writer) => {
    const file = join(folder, writer, "outbox.json");
    return (
      (existsSync(file) && labelShape.safeParse(parseJson(readFileSync(file, "utf8"))).data) || []
    );
  });
}

export function outboxReports(home: string, writer: string): string {
  return join(home, "outbox", writer, "reports");
}

/** Creates and locks a writer's outbox. Null while another process holds it. */
export function openOutbox(home: string, bucket: Bucket, filing: Filing): Outbox | null {
  const reportsDir = outboxReports(home, filing.writer);
  const dir = dirname(reportsDir);
  makeFolder(reportsDir, 0o700);
  const lock = takeLock(join(dir, "held.lock"), 1);
  if (lock === null) return null;
  const { writer, cluster, round } = filing;
  writeFileAtomic(
    join(dir, "outbox.json"),
    JSON.stringify({ bucket: bucket.url, writer, cluster, round } satisfies OutboxLabel),
  );
  const readLedger = (): Buffer =>
    existsSync(ledgerFile(reportsDir)) ? readFileSync(ledgerFile(reportsDir)) : Buffer.alloc(0);
  const sent = new Map<string, string>();
  const etags = new Map<string, string>();
  let aside: string | null = null;
  let isSent = false;

  const once = async (name: string, state: string, work: () => Promise<unknown>): Promise<void> => {
    if (sent.get(name) === state) return;
    await work();
    sent.set(name, state);
  };
  const put = async (
    key: string,
    body: Buffer,
    isEvidence: boolean,
    signal: AbortSignal,
  ): Promise<void> => {
    if (aside !== null || !key.endsWith(".jsonl"))
      await bucket.put(`${aside ?? ""}${key}`, body, { isEvidence }, signal);
    else if (!(await putLonger(bucket, key, body, isEvidence, etags, signal)))
      throw new DivergedError();
  };
  const send: Outbox["send"] = async (isOver, signal) => {
    // The ledger is read first and sent last, so everything that it and the records mention is
    // already in the bucket.
    const ledger = readLedger();
    const filed = listAttempts(reportsDir, ledger.toString("utf8"), filing, isOver);
    try {
      for (const { key, state, isSealed } of listReportFiles(reportsDir))
        await once(key, `${state} ${isSealed}`, () =>
          put(key, readFileSync(join(reportsDir, key)), isSealed, signal),
        );
      if (ledger.length > 0)
        await once("ledger", `${ledger.length}`, () =>
          put(ledgerKey(writer), ledger, true, signal),
        );
    } catch (error) {
      if (!(error instanceof DivergedError)) throw error;
      aside = `conflicts/${writer}-${randomHex(3)}/`;
      sent.clear();
      return send(isOver, signal);
    }
    const aheadMs = bucket.now().getTime() - wallNow().getTime();
    for (const [name, all] of aside === null ? Map.groupBy(filed, (each) => each.cluster) : []) {
      const attempts = all.map(({ attempt }) => ({
        ...attempt,
        at: new Date(Date.parse(attempt.at) + aheadMs).toISOString(),
      }));
      await once(`record ${name}`, JSON.stringify(all), () =>
        addAttempts(bucket, name, attempts, signal),
      );
    }
    isSent = isOver;
  };
  return {
    reportsDir,
    attempts: () => listAttempts(reportsDir, readLedger().toString("utf8"), filing, true),
    send,
    setAsideAt: () => (aside === null ? null : `${bucket.url}/${aside}`),
    [Symbol.dispose]: () => {
      using _lock = lock;
      const isNeeded = listActive(home).some(({ journal }) => journal.startsWith(`${reportsDir}/`));
      if ((isSent || readdirSync(reportsDir).length === 0) && !isNeeded)
        rmSync(dir, { recursive: true, force: true });
    },
  };
}

class DivergedError extends Error {}

function countSalvages(journal: Buffer): number {
  return journal.toString("utf8").split('"type":"journal.salvaged"').length - 1;
}

/**
 * Overwrites a journal or ledger only if the stored copy is a prefix of it. A rebuilt journal also
 * replaces its damaged original, which is kept beside it. Returns false if they have diverged.
 */
async function putLonger(
  bucket: Bucket,
  key: string,
  body: Buffer,
  isEvidence: boolean,
  etags: Map<string, string>,
  signal: AbortSignal,
): Promise<boolean> {
  const attempt = async (): Promise<boolean | null> => {
    let replaces: string | null | undefined = etags.get(key);
    etags.delete(key);
    if (replaces === undefined) {
      const stored = await bucket.get(key, signal);
      const held = stored?.body ?? Buffer.alloc(0);
      if (held.length > body.length && held.subarray(0, body.length).equals(body)) return true;
      if (!body.subarray(0, held.length).equals(held)) {
        if (countSalvages(body) <= countSalvages(held)) return false;
        await bucket.put(damagedName(key, held), held, { isEvidence }, signal);
      }
      replaces = stored?.etag ?? null;
    }
    const etag = await bucket.put(key, body, { replaces, isEvidence }, signal);
    if (etag === null) return null;
    if (etag !== "") etags.set(key, etag);
    return true;
  };
  return retryLostRaces(bucket, key, attempt, signal);
}

/** The files of each run and exercise, its journal first. */
function listReportFiles(
  reportsDir: string,
): readonly { readonly key: string; readonly state: string; readonly isSealed: boolean }[] {
  return readdirSync(reportsDir)
    .filter((name) => isFolder(join(reportsDir, name)))
    .flatMap((folder) => {
      const names = readdirSync(join(reportsDir, folder)).filter(
        (name) => !/^\.|\.lock$|\.part-\d+$/.test(name),
      );
      return names
        .toSorted((a, b) => Number(b.endsWith(".jsonl")) - Number(a.endsWith(".jsonl")))
        .flatMap((name) => {
          const stat = statSync(join(reportsDir, folder, name), { throwIfNoEntry: false });
          if (stat?.isFile() !== true) return [];
          return [
            {
              key: `${folder}/${name}`,
              state: `${stat.size} ${stat.mtimeMs}`,
              isSealed: names.includes("SHA256SUMS"),
            },
          ];
        });
    });
}
