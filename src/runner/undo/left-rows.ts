// A killed run's ledger probes leave their rows in the team's databases.
import type { RunEvent } from "../../core/records/event.ts";
import { SITE_LEDGER } from "../../core/sites/spec.ts";
import { TABLE_PREFIX } from "../../features/databases/probes/ledger/dialect.ts";
import { type Message, say } from "../../text/say.ts";

const SQL_LEDGERS = ["postgres-ledger", "mysql-ledger"];

/** From the journal alone. Once a step has begun, `recover` reads the sites' databases instead. */
export function describeLeftRows(events: readonly RunEvent[]): readonly Message[] {
  const hasBegun = events.some(({ type }) => type === "step.started");
  const types = new Set(hasBegun ? SQL_LEDGERS : [...SQL_LEDGERS, SITE_LEDGER]);
  const finished = new Set(
    events.flatMap(({ type, data }) =>
      type === "ledger.checked" && data.complete ? data.probe : [],
    ),
  );
  return events
    .flatMap(({ type, data }) => (type === "probes.started" ? data.rows : []))
    .filter(({ type, probe }) => types.has(type) && !finished.has(probe))
    .map(
      ({ probe }) =>
        say`Probe "${probe}" did not remove its test rows. Drop its table ${TABLE_PREFIX}…, or delete them from the "table" that you gave it.`,
    );
}
