import { openKube } from "../../clients/kube/client.ts";
import { proxied } from "../kinds/pod-network.ts";
import { kubeOf, type OpenKube, serverOf, shotWithin } from "./kube-sample.ts";
import { httpShot, type Shooter, type ShotContext } from "./prober.ts";

/** Reads a page of a pod through an API server, which answers 502 or 503 by itself when it does not get there. */
export function podNetworkShots(context: ShotContext, open: OpenKube = openKube): Shooter {
  const kube = open(kubeOf(context));
  const { path } = proxied(context.params);
  return {
    fire: () =>
      shotWithin("reaching a pod", context, async ({ signal, leftMs }) => {
        const { status } = await kube.raw(path, { ...serverOf(context.endpoint), deadlineMs: leftMs() }, signal);
        return httpShot(context, path, status);
      }),
    [Symbol.dispose]: () => kube[Symbol.dispose](),
  };
}
