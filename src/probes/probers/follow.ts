// Tracks selected fields of a resource through a watch, and how long that state may have been
// stale.
import type { KubeClient, KubeQuery } from "../../core/kube/client.ts";
import { type KubeObject, type KubeResource, objectName } from "../../core/kube/objects.ts";
import { monoMs } from "../../util/clock.ts";

export interface Following<T> extends Disposable {
  /** Settles with the first list. */
  readonly first: Promise<void>;
  /** By namespace/name; empty before the first list. */
  readonly state: () => ReadonlyMap<string, T>;
  /** Time for which the state may have been stale, ms. 0 while the watch is live. */
  readonly unknownMs: () => number;
}

export interface FollowOptions<O extends KubeObject, T> {
  readonly resource: KubeResource;
  readonly query: KubeQuery;
  /** Extracts the value to keep. Undefined skips the object. */
  readonly keep: (object: O) => T | undefined;
  /**
   * Replace a watch after this much silence. An idle watch looks the same as a dead server, which
   * the client takes half a minute to notice. Null if liveness is checked elsewhere.
   */
  readonly silentMs: number | null;
}

/** Follows a resource until disposed. */
export function follow<O extends KubeObject, T>(
  kube: KubeClient,
  options: FollowOptions<O, T>,
): Following<T> {
  const first = Promise.withResolvers<void>();
  let state = new Map<string, T>();
  let [lostAtMs, heardAtMs]: [number | null, number] = [null, monoMs()];
  let next: Disposable | null = null;
  const open = (): Disposable => {
    const isCurrent = (): boolean => watch === current;
    const watch: Disposable = kube.watch<O>(options.resource, options.query, {
      onSync: ({ items }) => {
        if (watch === next) {
          current[Symbol.dispose]();
          [current, next] = [watch, null];
        }
        if (!isCurrent()) return;
        state = new Map(items.flatMap((object) => toEntries(object, options.keep)));
        [lostAtMs, heardAtMs] = [null, monoMs()];
        first.resolve();
      },
      onEvent: (type, object) => {
        if (!isCurrent()) return;
        heardAtMs = monoMs();
        const [entry] = type === "DELETED" ? [] : toEntries(object, options.keep);
        if (entry === undefined) state.delete(objectName(object));
        else state.set(...entry);
      },
      onState: (to) => {
        if (!isCurrent()) return;
        if (to === "lost") lostAtMs ??= monoMs();
        else [lostAtMs, heardAtMs] = [null, monoMs()];
      },
    });
    return watch;
  };
  let current = open();
  return {
    first: first.promise,
    state: () => state,
    unknownMs: () => {
      const nowMs = monoMs();
      const lostMs = lostAtMs === null ? 0 : nowMs - lostAtMs;
      if (options.silentMs === null) return lostMs;
      const silentMs = Math.max(0, nowMs - heardAtMs - options.silentMs);
      if (silentMs > 0 && lostAtMs === null) next ??= open();
      return Math.max(lostMs, silentMs);
    },
    [Symbol.dispose]: () => {
      current[Symbol.dispose]();
      next?.[Symbol.dispose]();
    },
  };
}

function toEntries<O extends KubeObject, T>(
  object: O,
  keep: (object: O) => T | undefined,
): (readonly [string, T])[] {
  const kept = keep(object);
  return kept === undefined ? [] : [[objectName(object), kept]];
}
