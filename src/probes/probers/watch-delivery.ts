// Takes the samples of the probe `watch-delivery`: whether a watch on one API server delivers
// changes.
import { openKube } from "../../clients/kube/client.ts";
import { createError } from "../../core/errors.ts";
import { canaryNamespace } from "../../core/kube/canary/canaries.ts";
import { FRONT, SAMPLE } from "../../core/probe.ts";
import { say } from "../../text/say.ts";
import { type Counter, counterCanary, ROW_LABEL } from "./canary.ts";
import { requireKubeConnection, sampleWithin, serverOption } from "./kube-sample.ts";
import { openLanes } from "./lanes.ts";
import type { OpenKube, Prober, SampleContext } from "./prober.ts";

/**
 * Writes a number and waits for the watch on this row's server to deliver it. Only events count,
 * because a server with a stale cache still lists correctly, and a watch that keeps relisting
 * delivers nothing.
 */
export function watchDeliveryProber(context: SampleContext, open: OpenKube = openKube): Prober {
  const writer = resolveWriter(context);
  const kube = open(requireKubeConnection(context));
  const write = openLanes(kube, context);
  const namespace = canaryNamespace(kube, context.runId);
  const waiting = new Map<string, () => void>();
  const synced = Promise.withResolvers<void>();
  const watch = kube.watch<Counter>(
    "configmaps",
    { namespace, labelSelector: `${ROW_LABEL}=${context.name}`, ...serverOption(context.endpoint) },
    {
      onSync: () => synced.resolve(),
      onEvent: (_type, counter) => waiting.get(counter.data?.n ?? "")?.(),
    },
  );
  return {
    sample: async (n) =>
      await sampleWithin("watch delivery", context, async (time) => {
        const value = String(n);
        const delivered = Promise.withResolvers<void>();
        waiting.set(value, () => delivered.resolve());
        // After the deadline, stop waiting for this number.
        time.over.addEventListener("abort", () => waiting.delete(value), { once: true });
        try {
          // Wait for the first list. An earlier change would never arrive as an event, and the
          // target would be blamed.
          await synced.promise;
          if (time.over.aborted) return SAMPLE.deadline;
          await write((owner) => counterCanary(kube, owner, n), writer, time);
          await delivered.promise;
          return SAMPLE.ok;
        } finally {
          waiting.delete(value);
        }
      }),
    [Symbol.dispose]: () => {
      watch[Symbol.dispose]();
      kube[Symbol.dispose]();
    },
  };
}

function resolveWriter(context: SampleContext): { readonly server?: string } {
  const { writer } = context.params;
  if (typeof writer !== "string" || writer === FRONT) return {};
  const names = requireKubeConnection(context).servers.map(({ name }) => name);
  if (names.includes(writer)) return { server: writer };
  const others = [FRONT, ...names].join(", ");
  throw createError(
    "NOTHING_PICKED",
    say`there is no API server "${writer}" to send the probe's writes to`,
    say`name one of ${others}`,
  );
}
