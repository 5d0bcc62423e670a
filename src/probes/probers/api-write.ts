import { openKube } from "../../clients/kube/client.ts";
import { SAMPLE } from "../../core/probe.ts";
import { counterCanary, patchCanary } from "./canary.ts";
import { type OpenKube, sampledConnection, sampleWithin, serverOption } from "./kube-sample.ts";
import type { Prober, SampleContext } from "./prober.ts";

/** Writes the row's own ConfigMap. */
export function apiWriteProber(context: SampleContext, open: OpenKube = openKube): Prober {
  const kube = open(sampledConnection(context));
  return {
    sample: async (n) =>
      await sampleWithin("writing a ConfigMap", context, async (time) => {
        await patchCanary(kube, counterCanary(kube, context, n), serverOption(context.endpoint), time);
        return SAMPLE.ok;
      }),
    [Symbol.dispose]: () => kube[Symbol.dispose](),
  };
}
