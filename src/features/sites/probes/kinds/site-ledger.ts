import { z } from "zod";
import { duration } from "../../../../core/fields.ts";
import { defineProbe, type ProbeKind } from "../../../../core/probe.ts";
import { SITE_LEDGER } from "../../../../core/sites/spec.ts";
import { say } from "../../../../text/say.ts";
import { databaseFields, databasePermissions } from "../../../databases/core/database.ts";
import { sqlLedgerParams } from "../../../databases/probes/kinds/ledgers.ts";

const { host, service, port, secret } = databaseFields;

const params = z.strictObject({
  ...databaseFields,
  accept: sqlLedgerParams.shape.accept,
  at: z
    .record(z.string(), z.strictObject({ host, service, port, secret }))
    .default({})
    .describe("Per-site overrides of host, service, port or secret."),
  maxLag: duration()
    .prefault("10s")
    .describe("Maximum replication lag for a site to count as a standby."),
});
export type SiteLedgerParams = z.output<typeof params>;

export const siteLedger: ProbeKind = defineProbe({
  id: SITE_LEDGER,
  title: "Rows in PostgreSQL at two sites",
  summary:
    "Tries to write numbered rows directly to each site, and continuously reads both back. A sample succeeds if a site acknowledges the write. Shows which site is the writer, which is the standby, and which rows a failover loses.",
  needs: ["sites"],
  rows: "single",
  traits: { measures: "data", sampledBy: "runner", label: say`Database writes` },
  writes: 1,
  permissions: (raw) =>
    [raw, ...Object.values((raw as SiteLedgerParams).at)].flatMap(databasePermissions),
  params,
});
