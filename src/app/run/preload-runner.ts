import { preloadProbes } from "../../probes/client.ts";
import { bestEffort } from "../../util/attempt.ts";

/** Loads the runner and its probes' thread ahead of a run. Disposing ends an unused thread. */
export function createRunnerPreload(): Disposable & { readonly start: () => void } {
  let probes: Disposable | undefined;
  return {
    start: () => {
      probes ??= preloadProbes();
      // The run imports it again, and reports a failure then.
      void bestEffort(import("../../runner/run-playbook.ts"));
    },
    [Symbol.dispose]: () => probes?.[Symbol.dispose](),
  };
}
