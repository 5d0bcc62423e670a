// Sets up the instruments that all runs of one command share: the pod that sends test requests, and
// the pod that writes numbered test rows to the application's stores, such as its databases.

import type { Playbook } from "../../../core/playbook.ts";
import type { Target } from "../../../core/target/target.ts";
import { resourceStack } from "../../../util/resource-stack.ts";
import type { Instruments } from "./instruments.ts";
import { shareProbingPod } from "./share-probing-pod.ts";
import { shareStores } from "./share-stores.ts";

/** Lets the playbooks share a probing pod and the stores' test rows, where the target allows it. */
export async function shareInstruments(
  target: Target,
  playbooks: readonly Playbook[],
  signal: AbortSignal,
): Promise<Instruments> {
  await using stack = resourceStack();
  const probing = await shareProbingPod(target, playbooks, signal);
  if (probing !== null) stack.use(probing);
  const probed = probing ?? { target, options: {} };
  const stores = await shareStores(probed.target, playbooks, probed);
  if (stores !== null) stack.use(stores);
  const adapters = { ...probing?.options.adapters, ...stores?.options.adapters };
  const last = stores ?? probed;
  return {
    target: last.target,
    options: { ...last.options, adapters },
    [Symbol.asyncDispose]: stack.keep(),
  };
}
