// Takes the samples of the probe `etcd-watch`: whether a watch on one etcd member delivers writes.
import { classifyEtcdError, connectEtcd } from "../../clients/etcd/client.ts";
import { SAMPLE, type SampleCode } from "../../core/probe.ts";
import { say } from "../../text/say.ts";
import { deadline, sleep } from "../../util/clock.ts";
import { readEtcdError } from "../errors/read.ts";
import type { Prober, SampleContext } from "./prober.ts";

/** Pause before a watch that ended is opened again. */
const REOPEN_MS = 50;

/**
 * Writes through any member and waits for the watch on this row's member to deliver it. An ended
 * watch resumes where it stopped.
 */
export function etcdWatchProber(context: SampleContext): Prober {
  const clients = connectEtcd(context.connection);
  const watched = clients.of(context.endpoint);
  const ending = new AbortController();
  const waiting = new Map<string, () => void>();
  let writer = 0;
  let nextRevision = 0;
  let watch: Disposable | undefined;
  const created = Promise.withResolvers<void>();

  const open = (): void => {
    watch = watched.watch(`${context.key}/`, {
      ...(nextRevision === 0 ? {} : { fromRevision: nextRevision }),
      onCreated: () => created.resolve(),
      onEvent: (event) => {
        nextRevision = event.modRevision + 1;
        waiting.get(event.value)?.();
      },
      onError: (_error, compactRevision) => {
        nextRevision = Math.max(nextRevision, compactRevision);
        sleep(REOPEN_MS, ending.signal).then(open, () => undefined);
      },
    });
  };
  open();

  return {
    sample: async (n): Promise<SampleCode> => {
      const value = String(n);
      using limit = deadline(say`watch delivery`, context.deadlineMs, ending.signal);
      const delivered = new Promise<SampleCode>((resolve) => {
        waiting.set(value, () => resolve(SAMPLE.ok));
        limit.signal.addEventListener("abort", () => resolve(SAMPLE.deadline), { once: true });
      });
      // Wait for the first watch, or a missed write would be blamed on the target.
      if ((await Promise.race([created.promise, delivered])) === SAMPLE.deadline)
        return SAMPLE.deadline;
      const through = writer;
      const member = clients.of(clients.names[through % clients.names.length] ?? context.endpoint);
      const written = context.fence.put(member, `${context.key}/n`, value, context.deadlineMs).then(
        () => delivered,
        (error: unknown) => {
          if (writer === through) writer += 1;
          context.onServerError?.(readEtcdError(error));
          return classifyEtcdError(error).sample;
        },
      );
      try {
        return await Promise.race([delivered, written]);
      } finally {
        waiting.delete(value);
      }
    },
    [Symbol.dispose]: () => {
      ending.abort();
      watch?.[Symbol.dispose]();
      clients[Symbol.dispose]();
    },
  };
}
