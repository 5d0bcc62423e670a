import { openKube } from "../../clients/kube/client.ts";
import { SHOT } from "../../core/probe.ts";
import { kubeOf, type OpenKube, serverOf, shotWithin } from "./kube-sample.ts";
import { httpShot, type Shooter, type ShotContext } from "./prober.ts";

/** The role system:discovery. */
const OPEN_TO_ALL = "/api";

/** Reads one small object that every cluster has. */
export function apiReadShots(context: ShotContext, open: OpenKube = openKube): Shooter {
  const kube = open(kubeOf(context));
  const cached = context.params["cached"] === true;
  const { as } = context.params;
  return {
    fire: async () =>
      await shotWithin("reading a namespace", context, async ({ signal, leftMs }) => {
        const call = { ...serverOf(context.endpoint), deadlineMs: leftMs() };
        if (typeof as === "string") return httpShot(context, OPEN_TO_ALL, (await kube.raw(OPEN_TO_ALL, { ...call, as }, signal)).status);
        const found = await kube.get("namespaces", "default", { ...call, cached }, signal);
        return found === null ? SHOT.other : SHOT.ok;
      }),
    [Symbol.dispose]: () => kube[Symbol.dispose](),
  };
}
