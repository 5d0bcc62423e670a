import { SHOT } from "../../core/probe.ts";
import { openEtcdCalls } from "../etcd-calls.ts";
import type { Shooter, ShotContext } from "./prober.ts";

/** Reads the row's key, which need not exist. */
export function etcdReadShots(context: ShotContext): Shooter {
  const member = openEtcdCalls(context.connection, context.endpoint);
  const serializable = context.params["serializable"] === true;
  return {
    fire: async () => {
      await member.read(context.key, { serializable }, context.deadlineMs);
      return SHOT.ok;
    },
    [Symbol.dispose]: () => member[Symbol.dispose](),
  };
}
