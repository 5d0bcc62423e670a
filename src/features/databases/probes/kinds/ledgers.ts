// Defines the ledger probes, which write numbered rows to the user's own database to count the
// writes that a fault loses.
import { z } from "zod";
import { defineProbe, type ProbeKind } from "../../../../core/probe.ts";
import { say } from "../../../../text/say.ts";
import { databaseFields, databasePermissions, serviceName } from "../../core/database.ts";
import { ledgerPod, ledgerPodFields, ledgerPodPermissions, requireImage } from "./ledger-pod.ts";

const COUNTS =
  "A sample succeeds if the write is acknowledged. At the end, the probe reads all rows back and counts lost, duplicated, reordered and stale ones for rpo objectives.";

export const sqlLedgerParams = z.strictObject({
  ...databaseFields,
  readHost: z
    .string()
    .min(1)
    .optional()
    .describe(
      "The host that applications read from, if it differs from `host`. Stale rows are counted there.",
    ),
  readService: serviceName
    .optional()
    .describe("The Service that applications read from, instead of a host."),
  table: z
    .string()
    .regex(/^[a-z_]\w*(\.[a-z_]\w*)?$/i, {
      error: "write a table name of letters, digits and _, with an optional schema",
    })
    .optional()
    .meta({ examples: ["ops.drill_rows"] })
    .describe(
      "An existing table to use if the user can't create one. It needs the columns id (auto-increment), run (text) and n (integer).",
    ),
  accept: z
    .array(z.string().min(1))
    .optional()
    .meta({ examples: [["publication feed"]] })
    .describe(
      "Publications, slots, triggers and rules that the probe's writes are allowed to affect. Copy their names from the refusal message. Any others stop the run.",
    ),
});

const sqlLedger = (id: string, product: string): ProbeKind =>
  defineProbe({
    id,
    title: `Rows in ${product}`,
    summary: `Inserts numbered rows into a table of its own, as an application would, and drops the table afterwards. ${COUNTS}`,
    needs: [],
    rows: "single",
    traits: { measures: "data", apiDetour: "port-forward", label: say`Database writes` },
    writes: 1,
    permissions: (raw) => {
      const params = sqlLedgerParams.parse(raw);
      return [
        ...databasePermissions(params),
        ...databasePermissions({ service: params.readService }),
      ];
    },
    params: sqlLedgerParams,
  });

export const postgresLedger: ProbeKind = sqlLedger("postgres-ledger", "PostgreSQL");
export const mysqlLedger: ProbeKind = sqlLedger("mysql-ledger", "MySQL or MariaDB");

const argv = z.array(z.string()).min(1);
export const commandLedgerParams = z
  .strictObject({
    write: argv
      .meta({ examples: [["./store-number.sh"]] })
      .describe(
        "A program that stores the number passed as its last argument. Exit code 0 acknowledges the write.",
      ),
    list: argv
      .meta({ examples: [["./list-numbers.sh"]] })
      .describe("A program that prints the stored numbers, one per line."),
    clean: argv.optional().describe("Program that removes them afterwards."),
    ordered: z
      .boolean()
      .default(false)
      .describe(
        "Set this if `list` prints the numbers in storage order, so that reordered ones can be counted.",
      ),
    ...ledgerPodFields,
  })
  .check(requireImage);
export type CommandLedgerParams = z.output<typeof commandLedgerParams>;

export const commandLedger: ProbeKind = defineProbe({
  id: "command-ledger",
  title: "Numbers in any store",
  summary: `Runs your program to store one number at a time in a queue, a bucket or any database. With an \`image\`, your programs run in a pod. ${COUNTS}`,
  needs: ["command"],
  rows: "single",
  traits: { measures: "data" },
  writes: 1,
  permissions: ledgerPodPermissions,
  pod: ledgerPod,
  params: commandLedgerParams,
});
