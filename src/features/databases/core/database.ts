// Playbook fields for connecting to a database.
import { z } from "zod";
import type { Permission } from "../../../core/kube/permission.ts";
import { say } from "../../../text/say.ts";

export type Engine = "postgres" | "mysql";

const inNamespace = (what: string): z.ZodString =>
  z
    .string()
    .regex(/^[a-z0-9-]+\/[a-z0-9.-]+$/, { error: `write it as NAMESPACE/NAME of the ${what}` });
export const serviceName = inNamespace("Service").meta({ examples: ["shop/db-rw"] });

export const databaseFields = {
  host: z
    .string()
    .min(1)
    .optional()
    .describe(
      "The host name or address that applications write to. Defaults to localhost unless service is set.",
    ),
  service: serviceName
    .optional()
    .describe(
      "A Service to use instead of host, as NAMESPACE/NAME. Firedrill connects to its ready pods through the API.",
    ),
  port: z
    .int()
    .min(1)
    .max(65_535)
    .optional()
    .describe("Defaults to 5432 for PostgreSQL and 3306 for MySQL."),
  database: z
    .string()
    .min(1)
    .meta({ examples: ["shop"] })
    .describe("Name of the database."),
  user: z.string().min(1).optional().describe("Defaults to the Secret's username or user key."),
  passwordVariable: z
    .string()
    .regex(/^[A-Za-z_]\w*$/, {
      error:
        "name an environment variable, such as PGPASSWORD; never put the password itself in a playbook",
    })
    .optional()
    .meta({ examples: ["PGPASSWORD"] })
    .describe("Environment variable that has the password."),
  secret: inNamespace("Secret")
    .optional()
    .meta({ examples: ["shop/db-app"] })
    .describe("Instead of passwordVariable: NAMESPACE/NAME of a Secret."),
  passwordKey: z.string().min(1).default("password").describe("The password's key in that Secret."),
  tls: z
    .enum(["disable", "prefer", "require", "verify-full"])
    .optional()
    .describe(
      "Works like libpq's sslmode: only verify-full checks the certificate. Defaults to verify-full if caFile is set, otherwise prefer.",
    ),
  caFile: z
    .string()
    .min(1)
    .optional()
    .describe("The CA certificate file for the server, relative to the playbook's folder."),
};
export type Database = z.output<z.ZodObject<typeof databaseFields>>;

export function databasePermissions({
  service,
  secret,
}: Pick<Database, "service" | "secret">): readonly Permission[] {
  const [namespace, name] = service?.split("/") ?? [];
  const [secretNamespace, secretName] = secret?.split("/") ?? [];
  const purpose = say`connect to a database through the Kubernetes API`;
  const reach: readonly Permission[] = [
    { verbs: ["get"], on: "services", namespace, name, purpose },
    { verbs: ["list"], on: "endpointslices", namespace, purpose },
    { verbs: ["get", "create"], on: "pods/portforward", namespace, purpose },
  ];
  const login: Permission = {
    verbs: ["get"],
    on: "secrets",
    namespace: secretNamespace,
    name: secretName,
    purpose: say`log in to a database`,
  };
  return [...(service === undefined ? [] : reach), ...(secret === undefined ? [] : [login])];
}
