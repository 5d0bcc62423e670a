// Finds the server that takes writes, among all that a Service leads to.
import { createError } from "../../../../core/errors.ts";
import { say } from "../../../../text/say.ts";
import { deadline } from "../../../../util/clock.ts";
import type { StoreAccess } from "../../core/store-writer.ts";
import type { StoreSession } from "./engine.ts";
import type { OwnServer, Visit } from "./visit.ts";

/** A cluster IP picks a pod at random. This many tries for each pod miss one under 1 in 2,900 times. */
const ROUNDS = 8;
/** Longer than MySQL's reverse lookup of a new client usually takes. */
const VISIT_WITHIN_MS = 6000;

export interface Primary {
  readonly use: <T>(
    access: StoreAccess,
    work: (session: StoreSession) => Promise<T>,
    signal: AbortSignal,
  ) => Promise<T>;
  /** Throws if several servers take writes, since each would seem to have lost the others' rows. */
  readonly requireSingle: (access: StoreAccess, signal: AbortSignal) => Promise<void>;
}

export function followPrimary(visit: Visit, withinMs = VISIT_WITHIN_MS): Primary {
  let lastHost = "";
  const visitBriefly: Visit = async (access, host, work, signal) => {
    using limit = deadline(say`a write`, withinMs, signal);
    return await visit(access, host, work, limit.signal);
  };
  return {
    use: async (access, work, signal) => {
      const hosts = listRounds(access)
        .flat()
        .toSorted((a, b) => Number(b === lastHost) - Number(a === lastHost));
      const ifPrimary = async ({ isPrimary, session }: OwnServer) =>
        isPrimary ? { result: await work(session) } : null;
      const errors: unknown[] = [];
      for (const host of hosts) {
        try {
          const done = await visitBriefly(access, host, ifPrimary, signal);
          if (done === null) continue;
          lastHost = host;
          return done.result;
        } catch (error) {
          if (errors.push(error) >= access.pods.length) break;
        }
      }
      if (errors.length > 0) throw errors[0];
      throw createError(
        "TARGET_UNREACHABLE",
        say`no pod behind the store's Service takes writes`,
        say`in the "stores" parameter, set service= to the Service of the primary`,
      );
    },
    requireSingle: async (access, signal) => {
      if (access.pods.length < 2) return;
      const seen = new Map<string, OwnServer>();
      const note = (server: OwnServer): Promise<unknown> =>
        Promise.resolve(seen.set(server.pod, server));
      for (const hosts of listRounds(access)) {
        const visits = await Promise.allSettled(
          hosts.map((host) => visitBriefly(access, host, note, signal)),
        );
        if (seen.size === 0 && visits[0]?.status === "rejected") throw visits[0].reason;
        if (seen.size === access.pods.length) break;
      }
      const primaries = [...seen.values()].filter(({ isPrimary }) => isPrimary);
      if (new Set(primaries.map(({ group, pod }) => group ?? pod)).size < 2) return;
      const names = primaries
        .map(({ pod }) => pod)
        .toSorted()
        .join(", ");
      throw createError(
        "GUARD_REFUSED",
        say`several independent servers take writes behind one Service: ${names}`,
        say`run one primary behind the Service, or add the store to the "caches" parameter`,
      );
    },
  };
}

function listRounds({ clusterIp, pods }: StoreAccess): readonly (readonly string[])[] {
  const length = clusterIp === null || pods.length < 2 ? 1 : ROUNDS;
  return Array.from({ length }, () => pods.map(({ ip }) => clusterIp ?? ip));
}
