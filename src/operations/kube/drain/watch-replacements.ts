// Gives up on evictions whose budget waits for a replacement that keeps crashing.
import { trackCrashes } from "../../../core/application/track-crashes.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Pod } from "../../../core/kube/objects.ts";
import { podOwnerName } from "../../../core/kube/pod-owner.ts";
import { isLive } from "../../../core/kube/pod-status.ts";
import { retryRead } from "../../../core/patient-read.ts";
import { bestEffort, orUnknown } from "../../../util/attempt.ts";
import { monoMs, sleep } from "../../../util/clock.ts";
import { waitWhile } from "../../../util/poll.ts";
import type { PodEviction } from "./pods.ts";

const EVERY_MS = 2000;

/** Reads only while an eviction is held up. */
export function watchReplacements(
  kube: KubeClient,
  evictions: readonly PodEviction[],
  onChange: () => void,
): Disposable {
  const ended = new AbortController();
  const { signal } = ended;
  const crashes = trackCrashes();
  const owners = new Set(evictions.map(({ pod }) => podOwnerName(pod)));
  // No pods at first, so that no replacement counts as started long ago.
  for (const owner of owners) crashes.update(owner, [], 0, monoMs());
  const listHeldUp = (): readonly PodEviction[] =>
    evictions.filter(
      ({ acceptedMs, goneMs, hopeless }) => (acceptedMs ?? goneMs) === null && !hopeless,
    );
  const check = async (): Promise<boolean> => {
    if (listHeldUp().length === 0) return false;
    const list = await orUnknown(retryRead(() => kube.list<Pod>("pods", {}, signal), signal));
    if (list === null) return true;
    const byOwner = Map.groupBy(list.items, podOwnerName);
    for (const owner of owners) {
      const pods = byOwner.get(owner) ?? [];
      crashes.update(owner, pods, Math.max(1, pods.filter(isLive).length), monoMs());
    }
    for (const one of listHeldUp()) {
      if (!crashes.isCrashLooping(podOwnerName(one.pod), monoMs())) continue;
      one.hopeless = true;
      one.says = "its eviction waits for another replica, which keeps crashing";
      onChange();
    }
    return true;
  };
  void bestEffort(
    sleep(EVERY_MS, signal).then(() => waitWhile(check, { everyMs: EVERY_MS, signal })),
  );
  return { [Symbol.dispose]: () => ended.abort() };
}
