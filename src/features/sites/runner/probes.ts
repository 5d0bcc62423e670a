// Starts a probe worker for each site that has probes, and joins their rows.

import type { Playbook } from "../../../core/playbook.ts";
import { splitBySite } from "../../../core/sites/sites.ts";
import { SITE_LEDGER } from "../../../core/sites/spec.ts";
import type { Target } from "../../../core/target/target.ts";
import type { ProbeEvents, ProbeRun, startProbes } from "../../../probes/client.ts";
import type { ProbeSetup } from "../../../probes/protocol.ts";
import { say } from "../../../text/say.ts";
import { deadline } from "../../../util/clock.ts";
import type { Referee } from "./referee.ts";

const STOP_MS = 30_000;

export function siteProbes(
  playbook: Playbook,
  target: Target,
  { startDataLedger, onAnswer, flush }: Referee,
  startWorker: typeof startProbes,
): typeof startProbes {
  return async (setup: ProbeSetup, events, signal) => {
    const starters = splitBySite(playbook, target).flatMap((part) => {
      const probes = [...part.playbook.probes, ...part.playbook.lifelines].filter(
        ({ type }) => type !== SITE_LEDGER,
      );
      const connection = part.target.connection();
      const own = {
        ...setup,
        probes,
        connection,
        expectedVoters: connection.members.length,
        tellsAnswers: true,
      };
      return probes.length === 0 ? [] : [(each: ProbeEvents) => startWorker(own, each, signal)];
    });
    const runs: ProbeRun[] = [];
    const rows: ProbeRun["rows"][number][] = [];
    const stop = (within: AbortSignal): Promise<void> =>
      Promise.all(runs.map((run) => run.stop(within))).then(flush);
    try {
      for (const start of [...starters, ...(startDataLedger === null ? [] : [startDataLedger])]) {
        const first = rows.length;
        const run = await start(
          {
            ...events,
            onAnswer,
            onSamples: (row, samples) => events.onSamples(first + row, samples),
          },
          signal,
        );
        runs.push(run);
        rows.push(...run.rows.map((row) => ({ ...row, row: first + row.row })));
      }
    } catch (error) {
      using limit = deadline(say`stopping the probes`, STOP_MS);
      await stop(limit.signal);
      throw error;
    }
    const sampleAtFullRate = (): void => {
      for (const run of runs) run.sampleAtFullRate();
    };
    return { rows, sentinelPrefix: null, sampleAtFullRate, stop };
  };
}
