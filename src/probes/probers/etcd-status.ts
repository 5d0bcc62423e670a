import { connectEtcd } from "../../clients/etcd/client.ts";
import { SHOT } from "../../core/probe.ts";
import type { Shooter, ShotContext } from "./prober.ts";

/** Asks the member for its status: it must answer, know a leader and be a voter. */
export function etcdStatusShots(context: ShotContext): Shooter {
  const clients = connectEtcd(context.connection);
  const client = clients.of(context.endpoint);
  return {
    fire: async () => {
      const status = await client.status(context.deadlineMs);
      context.onTerm?.(status.raftTerm);
      if (status.leaderId === null) return SHOT.noLeader;
      return status.learner ? SHOT.other : SHOT.ok;
    },
    [Symbol.dispose]: () => clients[Symbol.dispose](),
  };
}
