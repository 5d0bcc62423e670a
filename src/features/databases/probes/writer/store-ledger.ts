// Keeps the ledger of one store (a deployed database or cache): the numbered test rows that reveal
// lost writes, from the first write to their removal.
import type { DataLedgerCheck, Replication } from "../../../../core/data/data-ledger.ts";
import { createError, errorSummary, isTransient } from "../../../../core/errors.ts";
import { WRITE } from "../../../../core/probe.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { say } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { deadline, sleep } from "../../../../util/clock.ts";
import { stableStringify } from "../../../../util/json.ts";
import { randomHex } from "../../../../util/random.ts";
import type { StoreTables, TablesRequest } from "../../core/store-tables.ts";
import type { StoreAccess, StoreEngine } from "../../core/store-writer.ts";
import { compareDataLedger, type DataLedgerWrite, findLongestPause } from "../ledger/compare.ts";
import { createTableReader } from "../tables/table-reader.ts";
import type { StoreSession } from "./engine.ts";
import { mysqlEngine } from "./mysql-engine.ts";
import { postgresEngine } from "./postgres-engine.ts";
import { followPrimary } from "./primary.ts";
import { redisEngine } from "./redis-engine.ts";
import { createVisitor } from "./visit.ts";
import { createWriteLog, EVERY_MS, keepWriting, RETRY_MS } from "./write-loop.ts";

const ENGINES = { postgres: postgresEngine, mysql: mysqlEngine, redis: redisEngine };
const FIRST_ROWS = 5;

export interface StoreLedger {
  readonly update: (id: number, access: StoreAccess | null) => void;
  readonly start: () => Promise<void>;
  readonly check: (id: number, received: number | null) => Promise<DataLedgerCheck>;
  readonly readTables: (request: TablesRequest) => Promise<StoreTables>;
  readonly clean: () => Promise<void>;
}

export function openStoreLedger(
  store: string,
  kind: StoreEngine,
  { isWanted, patienceMs }: { readonly isWanted: () => boolean; readonly patienceMs: number },
): StoreLedger {
  const engine = ENGINES[kind](randomHex(4));
  const primary = followPrimary(createVisitor(engine));
  const log = createWriteLog(engine);
  const readTables = createTableReader();
  const ended = new AbortController();
  const lostByCheck = new Map<number | null, readonly DataLedgerWrite[]>();
  let access: StoreAccess | null = null;
  let accessId = 0;
  let checkedAtMs = 0;
  let replication: Replication | null = null;
  let writing: Promise<void> | undefined;

  const requireAccess = (): StoreAccess => {
    if (access !== null) return access;
    throw createError("NOTHING_PICKED", say`no Service leads only to the store's pods`);
  };
  const onOnlyPrimary = <T>(
    work: (session: StoreSession, accept: readonly string[]) => Promise<T>,
    mayPass: (error: unknown) => boolean,
  ): Promise<T> =>
    keepTrying(patienceMs, mayPass, ended.signal, async (signal) => {
      const now = requireAccess();
      await primary.requireSingle(now, signal);
      return primary.use(now, (session) => work(session, now.accept), signal);
    });
  return {
    update: (id, next) => {
      if (id < accessId) return;
      accessId = id;
      if (stableStringify(next) !== stableStringify(access)) access = next;
    },
    start: async () => {
      await onOnlyPrimary(async (session, accept) => {
        replication = await session.replication();
        const write = await session.prepare(accept);
        for (let row = 0; row < FIRST_ROWS; row++) await log.send(write);
      }, isTransient);
      writing ??= keepWriting(primary, log, () => (isWanted() ? access : null), ended.signal);
    },
    check: async (id, received) => {
      for (const write of lostByCheck.get(received) ?? []) log.writes.delete(write);
      const common = { probe: store, everyMs: EVERY_MS, replication };
      try {
        if (writing === undefined)
          throw createError("USAGE", say`no rows were written to "${store}"`);
        const { acked, writes, found } = await onOnlyPrimary(
          async (session, accept) => ({
            // Writing goes on, and the read may miss a row that is acknowledged after this copy.
            writes: structuredClone([...log.writes]),
            acked: [...log.writes].filter(({ code }) => code === WRITE.acked),
            found: await readBehindMarker(session, accept, log.nextNumber()),
          }),
          () => access !== null,
        );
        const longestPauseMs = findLongestPause(acked, checkedAtMs);
        checkedAtMs = acked.at(-1)?.doneMs ?? checkedAtMs;
        const present = new Set(found);
        lostByCheck.set(
          id,
          acked.filter(({ n }) => !present.has(n)),
        );
        return {
          ...common,
          complete: true,
          problem: null,
          longestPauseMs,
          ...compareDataLedger(writes, found, false, EVERY_MS),
        };
      } catch (error) {
        const counts = compareDataLedger([...log.writes], null, false, EVERY_MS);
        return {
          ...common,
          complete: false,
          ...recordField("problem", errorSummary(error)),
          ...counts,
        };
      }
    },
    readTables: (request) => readTables(requireAccess(), request, ended.signal),
    clean: async () => {
      ended.abort();
      await writing;
      if (access === null || log.writes.size === 0) return;
      using limit = deadline(say`cleaning up`, patienceMs);
      await primary.use(access, (session) => session.clean(), limit.signal);
    },
  };
}

/** A server that takes and returns a new row has caught up, so any row that it lacks is lost. */
async function readBehindMarker(
  session: StoreSession,
  accept: readonly string[],
  marker: number,
): Promise<readonly number[]> {
  // The loss counts even if the right to write went with the database.
  if (await session.confirmEmptied()) return [];
  const write = await session.prepare(accept);
  await write(marker);
  const found = await session.list();
  if (found.includes(marker)) return found;
  throw createError(
    "TARGET_UNREACHABLE",
    say`the data store does not return the value that the probe last wrote`,
  );
}

/** Throws the last error that the time limit didn't cause. */
async function keepTrying<T>(
  withinMs: number,
  mayPass: (error: unknown) => boolean,
  signal: AbortSignal,
  attempt: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  using budget = deadline(say`connecting to the probe's data store`, withinMs, signal);
  let last: unknown;
  do {
    try {
      return await attempt(budget.signal);
    } catch (error) {
      if (!mayPass(error)) throw error;
      if (last === undefined || !budget.expired()) last = error;
    }
    await bestEffort(sleep(RETRY_MS, budget.signal));
  } while (!budget.signal.aborted);
  throw last;
}
