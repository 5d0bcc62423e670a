import type { EventReader } from "../../../measure/judges/event-reader.ts";
import { denyCredit } from "../measure/credit.ts";
import { collectRunbooks } from "../measure/facts.ts";

export const eventReaders: readonly EventReader[] = [
  {
    listRepairs: (events) =>
      collectRunbooks(events).map((facts) => ({
        faults: facts.started.faults,
        repairFromMs: facts.repairFromMs,
        healthyAtMs: facts.healthyAtMs,
        isDenied: denyCredit(facts) !== null,
      })),
  },
];
