// Queries the role and WAL position of PostgreSQL servers in pods, using each pod's psql.

import { z } from "zod";
import { errorText } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Pod } from "../../../core/kube/objects.ts";
import { runInPod } from "../../../core/kube/pod-output.ts";
import { isProbingPod } from "../../../core/records/customers.ts";
import type { Text } from "../../../text/say.ts";

export const databasePods = {
  namespace: z
    .string()
    .min(1)
    .meta({ examples: ["shop"] })
    .describe("The database's namespace."),
  selector: z
    .string()
    .min(1)
    .meta({ examples: ["cnpg.io/cluster=db,cnpg.io/podRole=instance"] })
    .describe("Label selector that picks the primary and its replicas, and no other pod."),
  container: z
    .string()
    .min(1)
    .optional()
    .describe(
      "A container in which `psql -U postgres` works without a password. Defaults to the pod's default container.",
    ),
};
export type DatabasePods = z.output<z.ZodObject<typeof databasePods>>;

const QUERY_MS = 5000;
const ROLE_QUERY =
  "SELECT CASE WHEN NOT pg_is_in_recovery() THEN 'primary' WHEN EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming') THEN 'replica' ELSE 'apart' END," +
  " CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END - '0/0'";

/** apart: a standby that is not streaming. `position` is in bytes of WAL. */
export type Server = { readonly name: string } & (
  | { readonly role: "primary" | "replica" | "apart"; readonly position: number }
  | { readonly role: "silent"; readonly why: Text }
);

export async function listDatabasePods(
  kube: KubeClient,
  { namespace, selector }: DatabasePods,
  signal: AbortSignal,
): Promise<readonly Pod[]> {
  return (
    await kube.list<Pod>("pods", { namespace, labelSelector: selector }, signal)
  ).items.filter((pod) => !isProbingPod(pod));
}

export function queryServers(
  kube: KubeClient,
  pods: readonly Pod[],
  container: string | undefined,
  signal: AbortSignal,
): Promise<readonly Server[]> {
  const argv = ["psql", "-XAtw", "-U", "postgres", "-d", "postgres", "-c", ROLE_QUERY];
  return Promise.all(
    pods.map(async (pod): Promise<Server> => {
      const { name } = pod.metadata;
      try {
        const output = await runInPod(kube, pod, { argv, container, withinMs: QUERY_MS }, signal);
        const [role, position] = output.split("|");
        return role === "primary" || role === "replica" || role === "apart"
          ? { name, role, position: Number(position) }
          : { name, role: "silent", why: output };
      } catch (error) {
        signal.throwIfAborted();
        return { name, role: "silent", why: errorText(error) };
      }
    }),
  );
}

export function primaryNames(servers: readonly Server[]): readonly string[] {
  return servers.filter(({ role }) => role === "primary").map(({ name }) => name);
}
