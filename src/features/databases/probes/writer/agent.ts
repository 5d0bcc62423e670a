// Runs in the writing pod, which counts the writes that a deployed application's stores (databases
// and caches) lose. It keeps one ledger, a series of numbered test rows, for each store.
import { createError, FiredrillError } from "../../../../core/errors.ts";
import { say } from "../../../../text/say.ts";
import { monoMs } from "../../../../util/clock.ts";
import { type Answer, CHECK_WITHIN_MS } from "./protocol.ts";
import { openStoreLedger, type StoreLedger } from "./store-ledger.ts";

/** Writes pause while the runner has been silent for `silenceMs`. */
export function createWriterAgent(silenceMs: number, patienceMs = CHECK_WITHIN_MS): Answer {
  const ledgers = new Map<string, StoreLedger>();
  let contactMs = monoMs();
  const isWanted = (): boolean => monoMs() - contactMs < silenceMs;
  const answer: Answer = async (question) => {
    if (question.op === "ping") return {};
    if (question.op === "clean") {
      await Promise.allSettled([...ledgers.values()].map((each) => each.clean()));
      return {};
    }
    const { store, id } = question;
    if (question.op === "start" && !ledgers.has(store))
      ledgers.set(store, openStoreLedger(store, question.access.engine, { isWanted, patienceMs }));
    const ledger = ledgers.get(store);
    if (ledger === undefined) throw createError("USAGE", say`no rows were written to "${store}"`);
    if (question.op === "check") return { check: await ledger.check(id, question.received) };
    if (question.op === "tables") return { tables: await ledger.readTables(question.request) };
    ledger.update(id, question.access);
    if (question.op === "start") await ledger.start();
    return {};
  };
  return async (question) => {
    contactMs = monoMs();
    try {
      return await answer(question);
    } catch (error) {
      if (!(error instanceof FiredrillError)) throw error;
      return { error: { code: error.code, said: error.said, advice: error.advice } };
    }
  };
}
