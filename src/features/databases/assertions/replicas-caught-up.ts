import { z } from "zod";
import { withKube } from "../../../assertions/kube-read.ts";
import { defineAssertion } from "../../../core/assertion.ts";
import { execPermissions } from "../../../core/kube/pod-output.ts";
import { recordField } from "../../../core/records/recorded.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { counted, say } from "../../../text/say.ts";
import { databasePods, listDatabasePods, queryServers } from "../core/postgres-pods.ts";

export const replicasCaughtUp = defineAssertion({
  id: "replicas-caught-up",
  title: "The database's replicas have caught up",
  summary:
    "Checks that every PostgreSQL replica streams from a primary, and has replayed everything that the primary had written when the check began.",
  needs: ["kube"],
  params: z.strictObject({
    ...databasePods,
    atLeast: z.int().min(1).default(1).describe("How many replicas there must be."),
  }),
  permissions: ({ namespace }) => execPermissions(namespace),
  check: (context, params) =>
    withKube(context, async (kube) => {
      const { signal } = context;
      const pods = await listDatabasePods(kube, params, signal);
      const first = await queryServers(kube, pods, params.container, signal);
      const primary = first.find(({ role }) => role === "primary");
      if (primary?.role !== "primary") {
        const why = first.find((server) => server.role === "silent")?.why;
        const none = say`${0} of ${counted(pods.length, "pod")} report being the primary`;
        return {
          ok: false,
          ...recordField("observed", why === undefined ? none : say`${none}: ${why}`),
        };
      }
      const others = pods.filter(({ metadata }) => metadata.name !== primary.name);
      const behind = (await queryServers(kube, others, params.container, signal))
        .filter((server) => server.role !== "replica" || server.position < primary.position)
        .map(({ name }) => name);
      if (behind.length > 0)
        return {
          ok: false,
          ...recordField(
            "observed",
            say`these pods have not caught up with the primary ${primary.name}: ${abbreviateList(behind)}`,
          ),
        };
      const seen = say`${counted(others.length, "pod")} caught up with ${primary.name}`;
      const ok = others.length >= params.atLeast;
      return {
        ok,
        ...recordField("observed", ok ? seen : say`${seen}, ${String(params.atLeast)} expected`),
      };
    }),
});
