// Takes the samples of the probe `workload-ready`: whether workloads have their desired pods.
import { openKube } from "../../clients/kube/client.ts";
import { SAMPLE } from "../../core/probe.ts";
import { placeText } from "../../core/target/obstacles.ts";
import { abbreviateList } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { workloadQuery } from "../kinds/workload-ready.ts";
import { requireKubeConnection, sampleWithin } from "./kube-sample.ts";
import { failedSample, type OpenKube, type Prober, type SampleContext } from "./prober.ts";
import { followWorkloads } from "./workloads.ts";

/**
 * A silent watch is replaced after this long; long enough that a quiet cluster is not listed all
 * the time.
 */
const SILENT_MS = 5000;

/**
 * Samples the watched state. The sample fails if that state has been stale for longer than the
 * deadline.
 */
export function workloadReadyProber(
  context: SampleContext,
  open: OpenKube = openKube,
  silentMs: number = SILENT_MS,
): Prober {
  const query = workloadQuery(context.params);
  const kube = open(requireKubeConnection(context));
  const workloads = followWorkloads(kube, { ...query, silentMs, alreadyDown: context.alreadyDown });
  return {
    sample: async () =>
      await sampleWithin("the first list of workloads", context, async () => {
        await workloads.first;
        if (workloads.unknownMs() > context.deadlineMs) return SAMPLE.deadline;
        const health = workloads.health();
        if (health.length === 0)
          return failedSample(
            context,
            say`there are no ${query.kinds.join(", ")} ${placeText(query)}`,
          );
        const lacking = health.filter(({ isHealthy }) => !isHealthy).map(({ name }) => name);
        return lacking.length === 0
          ? SAMPLE.ok
          : failedSample(context, say`not ready: ${abbreviateList(lacking, 5)}`);
      }),
    [Symbol.dispose]: () => {
      workloads[Symbol.dispose]();
      kube[Symbol.dispose]();
    },
  };
}
