// Helpers for tests of the Kubernetes probes: a sample context, and openers for the fake API.
import type { KubeWatchHandlers } from "../../src/core/kube/client.ts";
import type { KubeObject } from "../../src/core/kube/objects.ts";
import type { OpenKube, SampleContext } from "../../src/probes/probers/prober.ts";
import type { FakeKube } from "./fake-kube.ts";

const SERVERS = ["apiserver-1", "apiserver-2", "apiserver-3"];

export function sampleContext(options: Partial<SampleContext> = {}): SampleContext {
  return {
    fence: { put: (member, ...write) => member.put(...write) },
    connection: {
      members: [],
      tls: null,
      kube: {
        kubeconfig: "/nowhere/config",
        context: null,
        servers: SERVERS.map((name, index) => ({ name, url: `https://127.0.0.1:${index + 1}` })),
        front: "https://127.0.0.1:9",
      },
    },
    endpoint: "front",
    everyMs: 100,
    deadlineMs: 1000,
    expectedVoters: 3,
    runId: "20260101T000000Z-test-ab12",
    key: "/firedrill/test/probe/0",
    name: "probe-0",
    params: {},
    ...options,
  };
}

/** The namespace of the run in `sampleContext`. */
export const RUN_NAMESPACE = "firedrill-ab12";

/** Opens the fake for every row; closing it closes nothing. */
export function fakeOpener(fake: FakeKube): OpenKube {
  return () => ({ ...fake, [Symbol.dispose]: () => undefined });
}

/**
 * Opens the fake and keeps its watch handlers, so a test can simulate a lost watch. A "mute" watch
 * receives nothing.
 */
export function watchedOpener(fake: FakeKube): {
  readonly open: OpenKube;
  readonly watches: {
    readonly resource: string;
    readonly handlers: KubeWatchHandlers<KubeObject>;
    disposed: boolean;
    mute: boolean;
  }[];
} {
  const watches: ReturnType<typeof watchedOpener>["watches"] = [];
  const open: OpenKube = () => ({
    ...fake,
    watch: (resource, query, handlers) => {
      const entry = {
        resource,
        handlers: handlers as unknown as KubeWatchHandlers<KubeObject>,
        disposed: false,
        mute: false,
      };
      watches.push(entry);
      const inner = fake.watch<KubeObject>(resource, query, {
        onSync: (list) => entry.mute || entry.handlers.onSync?.(list),
        onEvent: (type, object) => entry.mute || entry.handlers.onEvent?.(type, object),
        onState: (state, why) => entry.mute || entry.handlers.onState?.(state, why),
      });
      return {
        [Symbol.dispose]: () => {
          entry.disposed = true;
          inner[Symbol.dispose]();
        },
      };
    },
    [Symbol.dispose]: () => undefined,
  });
  return { open, watches };
}
