// A self-resuming watch. It lists, watches from that version, and resumes from the last version
// seen whenever the stream ends, breaks or overruns its timeout. It relists only if the server no
// longer has that version.

import { createError, errorLine, FiredrillError } from "../../core/errors.ts";
import type { KubeQuery, KubeWatchHandlers } from "../../core/kube/client.ts";
import type { KubeObject, KubeResource } from "../../core/kube/objects.ts";
import { type KubeStatus, kubeErrorStatus } from "../../core/kube/status.ts";
import { say } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { type Deadline, deadline, monoMs, sleep } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { freshSeed, seededRandom } from "../../util/random.ts";
import { parseKubeStatus } from "./errors.ts";
import { lineSplitter } from "./lines.ts";
import { listAll } from "./list.ts";
import { apiPath, describeCall } from "./paths.ts";
import { type KubeRequest, type KubeTransport, readAnswer } from "./transport.ts";

/** Watch timings, ms. */
export interface WatchTimes {
  /** Timeout for a list page or a stream's headers. */
  readonly callMs: number;
  /** Range from which each stream's requested duration is picked at random. */
  readonly lastsMs: readonly [number, number];
  /** A stream still open this long after its timeout counts as half-open. */
  readonly graceMs: number;
  /** Initial and maximum retry delay. */
  readonly backoffMs: readonly [number, number];
}

/**
 * A server waits 3 s for an unknown version before reporting it (apiserver, cacher: blockTimeout).
 */
const CONFIRM_MS = 5000;

const TIMES: WatchTimes = {
  callMs: 5000,
  lastsMs: [20_000, 30_000],
  graceMs: 3000,
  backoffMs: [50, 1000],
};

/** Starts immediately and runs until disposed. */
export function openKubeWatch<T extends KubeObject>(
  transport: KubeTransport,
  resource: KubeResource,
  query: KubeQuery,
  handlers: KubeWatchHandlers<T>,
  times: WatchTimes = {
    ...TIMES,
    ...(query.deadlineMs === undefined ? {} : { callMs: query.deadlineMs }),
  },
): Disposable {
  const disposed = new AbortController();
  const { signal } = disposed;
  const random = seededRandom(freshSeed());
  let version: string | null = null;
  let connected: boolean | null = null;

  /**
   * A handler's exception is a bug. Rethrow it asynchronously, so that it surfaces without stalling
   * the watch.
   */
  const notify = (call: () => void): void => {
    if (signal.aborted) return;
    try {
      call();
    } catch (error) {
      queueMicrotask(() => {
        throw error;
      });
    }
  };
  const setState = (state: "connected" | "lost", why: string): void => {
    if (connected === (state === "connected")) return;
    connected = state === "connected";
    notify(() => handlers.onState?.(state, why));
  };
  const list = async (): Promise<string> => {
    const found = await listAll<T>(transport, resource, query, () => times.callMs, signal);
    notify(() => handlers.onSync?.(found));
    return found.resourceVersion;
  };
  /**
   * After a disconnect, fails as stale if the server's store is older than the last seen version,
   * as after a restore without a revision bump. A watch from a future version would just stay
   * silent, whereas a list is refused (504).
   */
  const confirm = async (seen: string): Promise<void> => {
    const { namespace, server } = query;
    const place = { resource, namespace };
    const path = apiPath(place, {
      resourceVersion: seen,
      resourceVersionMatch: "NotOlderThan",
      limit: 1,
    });
    await transport.call(
      { ask: describeCall("list", place, server), method: "GET", path },
      Math.max(times.callMs, CONFIRM_MS),
      signal,
    );
  };
  /** Handles one line of the stream. Returns the reason to end the stream, or null to continue. */
  const receive = (line: string): "stale" | FiredrillError | null => {
    const event = parseJson(line);
    const object = isObject(event) ? event["object"] : undefined;
    if (!isObject(event) || !isObject(object))
      return createError(
        "KUBE_CALL_FAILED",
        say`the API server sent a line that is not a valid watch event`,
      );
    const { type } = event;
    if (type === "ERROR") {
      const answer = { status: 500, retryAfter: undefined, body: JSON.stringify(object) };
      return isStale(parseKubeStatus(answer))
        ? "stale"
        : transport.refused(requestFrom(""), answer);
    }
    const metadata = object["metadata"];
    if (isObject(metadata) && typeof metadata["resourceVersion"] === "string")
      version = metadata["resourceVersion"];
    if (type === "ADDED" || type === "MODIFIED" || type === "DELETED")
      notify(() => handlers.onEvent?.(type, object as unknown as T));
    return null;
  };
  const requestFrom = (from: string, lastsMs: number = 0): KubeRequest => {
    const { namespace, labelSelector, fieldSelector, server } = query;
    const place = { resource, namespace };
    const path = apiPath(place, {
      labelSelector,
      fieldSelector,
      watch: "true",
      allowWatchBookmarks: "true",
      resourceVersion: from,
      timeoutSeconds: Math.max(1, Math.ceil(lastsMs / 1000)),
    });
    return { ask: describeCall("watch", place, server), method: "GET", path };
  };
  /**
   * Streams from a version until the server ends the stream ("over") or lacks the version
   * ("stale"). Otherwise throws a FiredrillError.
   */
  const follow = async (from: string): Promise<"over" | "stale"> => {
    const [shortest, longest] = times.lastsMs;
    const lastsMs = shortest + random() * (longest - shortest);
    const request = requestFrom(from, lastsMs);
    const ending = new AbortController();
    using head = abortAfter(ending, "the head of a watch", times.callMs, signal);
    let life: Deadline | null = null;
    try {
      const response = await transport.open(request, ending.signal);
      // The server's timeout starts here.
      head[Symbol.dispose]();
      life = abortAfter(ending, "a watch that was to end", lastsMs + times.graceMs, signal);
      if (response.statusCode !== 200) {
        const answer = await readAnswer(response);
        if (isStale(parseKubeStatus(answer))) return "stale";
        throw transport.refused(request, answer);
      }
      setState("connected", "connected");
      const stop: { how: ReturnType<typeof receive> } = { how: null };
      const split = lineSplitter((line) => (stop.how ??= receive(line)));
      for await (const chunk of response) {
        split(chunk as Buffer);
        if (stop.how !== null) break;
      }
      if (stop.how instanceof FiredrillError) throw stop.how;
      return stop.how ?? "over";
    } catch (error) {
      if (error instanceof FiredrillError) throw error;
      const ended: unknown = ending.signal.aborted ? ending.signal.reason : error;
      const cause = life?.expired() === true ? halfOpenError(lastsMs) : ended;
      throw await transport.unanswered(request, cause, signal);
    } finally {
      life?.[Symbol.dispose]();
    }
  };
  const run = async (): Promise<void> => {
    const [firstMs, longestMs] = times.backoffMs;
    for (let backoffMs = firstMs; !signal.aborted;) {
      const startedMs = monoMs();
      try {
        if (connected === false && version !== null) await confirm(version);
        version ??= await list();
        if ((await follow(version)) === "stale") version = null;
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof FiredrillError)) throw error;
        if (isStale(kubeErrorStatus(error))) version = null;
        setState("lost", errorLine(error));
      }
      // A long-lived stream may restart immediately, but one that ends right away must back off.
      if (monoMs() - startedMs > longestMs) backoffMs = firstMs;
      if (connected !== true || monoMs() - startedMs <= longestMs) {
        await bestEffort(sleep(backoffMs * (0.5 + random() / 2), signal));
        backoffMs = Math.min(longestMs, backoffMs * 2);
      }
    }
  };
  void run();
  return {
    [Symbol.dispose]: () => disposed.abort(createError("INTERRUPTED", say`the watch is closed`)),
  };
}

/** A deadline that aborts `ending` when it expires or its parent aborts. */
function abortAfter(
  ending: AbortController,
  what: string,
  ms: number,
  parent: AbortSignal,
): Deadline {
  const limit = deadline(what, ms, parent);
  limit.signal.addEventListener("abort", () => ending.abort(limit.signal.reason), { once: true });
  if (limit.signal.aborted) ending.abort(limit.signal.reason);
  return limit;
}

function halfOpenError(lastsMs: number): Error {
  return new Error(
    `the connection is half-open: the stream did not end after its timeout of ${formatDuration(lastsMs)}`,
  );
}

/**
 * Whether the requested version was compacted (410) or is ahead of the store (after a restore
 * without a revision bump).
 */
function isStale(status: KubeStatus | undefined): boolean {
  if (status === undefined) return false;
  return (
    status.code === 410 ||
    status.causes.some(({ reason }) => reason === "ResourceVersionTooLarge") ||
    /too large resource version/i.test(status.message)
  );
}
