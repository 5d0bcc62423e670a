import { openKube } from "../../clients/kube/client.ts";
import { SHOT } from "../../core/probe.ts";
import { counterCanary, patchCanary } from "./canary.ts";
import { kubeOf, type OpenKube, serverOf, shotWithin } from "./kube-sample.ts";
import type { Shooter, ShotContext } from "./prober.ts";

/** Writes the row's own ConfigMap. */
export function apiWriteShots(context: ShotContext, open: OpenKube = openKube): Shooter {
  const kube = open(kubeOf(context));
  return {
    fire: async (n) =>
      await shotWithin("writing a ConfigMap", context, async (time) => {
        await patchCanary(kube, counterCanary(kube, context, n), serverOf(context.endpoint), time);
        return SHOT.ok;
      }),
    [Symbol.dispose]: () => kube[Symbol.dispose](),
  };
}
