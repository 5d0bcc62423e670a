import { openKube } from "../../clients/kube/client.ts";
import { proxied } from "../kinds/pod-network.ts";
import { kubeOf, type OpenKube, sampleWithin, serverOf } from "./kube-sample.ts";
import { httpSample, type Prober, type SampleContext } from "./prober.ts";

/** Reads a pod's page through an API server, which returns 502 or 503 if it cannot reach the pod. */
export function podNetworkProber(context: SampleContext, open: OpenKube = openKube): Prober {
  const kube = open(kubeOf(context));
  const { path } = proxied(context.params);
  return {
    fire: () =>
      sampleWithin("reaching a pod", context, async ({ signal, leftMs }) => {
        const { status } = await kube.raw(path, { ...serverOf(context.endpoint), deadlineMs: leftMs() }, signal);
        return httpSample(context, path, status);
      }),
    [Symbol.dispose]: () => kube[Symbol.dispose](),
  };
}
