// Fields of the operations that restore a backup, which their drills take as parameters.
import { z } from "zod";

/** Reference for a backup's object counts: a live cluster or an earlier rehearsal. */
export const comparisonSchema: z.ZodObject<{
  what: z.ZodString;
  cluster: z.ZodNullable<z.ZodString>;
  objects: z.ZodRecord<z.ZodString, z.ZodNumber>;
  mustMatch: z.ZodBoolean;
}> = z.strictObject({
  what: z.string().min(1).describe("A description for the report."),
  cluster: z
    .string()
    .nullable()
    .describe("The UID of its kube-system namespace, or null if unknown."),
  objects: z.record(z.string(), z.number()).describe("Object counts by kind."),
  mustMatch: z
    .boolean()
    .describe(
      "Fail the run if the backup is from another cluster. If false, such a backup is not compared.",
    ),
});

export type Comparison = z.output<typeof comparisonSchema>;

export const databaseCheck = {
  database: z
    .string()
    .min(1)
    .optional()
    .describe("The database to query. Defaults to the one with the most tables."),
  query: z
    .string()
    .default("")
    .describe(
      "SQL that must succeed on the restored copy. The report shows the first 80 characters of the result.",
    ),
  prints: z
    .string()
    .default("")
    .describe("The expected result, as `psql -At` prints it. By default, any result passes."),
};

export type DatabaseCheck = z.output<z.ZodObject<typeof databaseCheck>>;

/**
 * idle: no restored container starts. isolated: containers start once a pod is proven to have no
 * outside access. open: no network restrictions.
 */
export const COPY_MODES = ["idle", "isolated", "open"] as const;

/** Resources compared with the live original. */
export const COMPARED_RESOURCES = [
  "persistentvolumeclaims",
  "deployments",
  "statefulsets",
  "daemonsets",
  "cronjobs.batch",
  "services",
  "serviceaccounts",
  "configmaps",
  "secrets",
] as const;

export const CNPG_ADDRESS = /^cnpg:\/\/([a-z0-9-]+)\/([a-z0-9.-]+)$/;

export function cnpgPlace(from: string): { readonly namespace: string; readonly name: string } {
  const [, namespace = "", name = ""] = CNPG_ADDRESS.exec(from) ?? [];
  return { namespace, name };
}
