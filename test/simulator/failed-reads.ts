// Finds the places from which a run reads the cluster, and makes one such read fail.
import { join } from "node:path";
import { EtcdCallError, GRPC } from "../../src/clients/etcd/errors.ts";
import { createError } from "../../src/core/errors.ts";
import { KubeError } from "../../src/core/kube/status.ts";
import { wrapSites } from "../../src/core/sites/sites.ts";
import type { Target } from "../../src/core/target/target.ts";
import { say } from "../../src/text/say.ts";
import { sleep } from "../../src/util/clock.ts";
import { NEVER } from "./model/timers.ts";
import type { Scenario } from "./simulate.ts";

export const FAILURES = ["timeout", "error"] as const;
export type Failure = (typeof FAILURES)[number];

const SOURCE_FOLDER = join(import.meta.dirname, "../../src/");
const TIMEOUT_MS = 5000;

const ERRORS = {
  kube: (failure: Failure): Error => {
    const status = { reason: "", message: "injected", retryAfterS: null, causes: [] };
    return failure === "error"
      ? new KubeError("KUBE_CALL_FAILED", say`injected 503`, { ...status, code: 503 })
      : new KubeError("KUBE_UNREACHABLE", say`injected timeout`, { ...status, code: 0 });
  },
  etcd: (failure: Failure): Error =>
    failure === "error"
      ? new EtcdCallError("Range", "injected", GRPC.unavailable, "etcdserver: leader changed")
      : new EtcdCallError("Range", "injected", GRPC.deadlineExceeded, "Deadline exceeded"),
  node: (failure: Failure): Error =>
    createError(failure === "error" ? "TARGET_UNREACHABLE" : "TIMED_OUT", say`injected ${failure}`),
};

/** These only pass a read on, so the place that matters is their caller. */
const RELAYS = /^util\/|\/(patient-[a-z]+|retry|recheck|kube-anywhere|kube-read|status)\.ts$/;

/** The line that reads, and the line of the runner that has to cope with its failure. */
export type ReadSite = readonly [read: string, runner: string];

/** Asks `decide` before each read, until one has failed. */
export function interceptReads(decide: (site: ReadSite) => Failure | undefined): Scenario {
  let hasFailed = false;
  const wrap = <T extends object>(
    reader: T,
    source: keyof typeof ERRORS,
    methods = Object.keys(reader),
  ): T => {
    const wrapped = methods.flatMap((method) => {
      const read: unknown = Reflect.get(reader, method);
      if (typeof read !== "function") return [];
      const intercepted = (...args: unknown[]): unknown => {
        const site = hasFailed ? undefined : findSite(source);
        const failure = site && decide(site);
        if (failure === undefined) return read(...args);
        hasFailed = true;
        if (method === "raw" && failure === "error")
          return Promise.resolve({ status: 503, body: "injected" });
        const signal = args.find((arg) => arg instanceof AbortSignal) ?? NEVER;
        const failing = sleep(failure === "timeout" ? TIMEOUT_MS : 0, signal).then(() => {
          throw ERRORS[source](failure);
        });
        return method === "pages"
          ? { [Symbol.asyncIterator]: () => ({ next: () => failing }) }
          : failing;
      };
      return [[method, intercepted]];
    });
    return { ...reader, ...Object.fromEntries(wrapped) };
  };
  const wrapTarget = (target: Target): Target =>
    target.sites === undefined
      ? {
          ...wrap(target, "node", ["readState", "residue", "undoTimers", "facts"]),
          etcd: wrap(target.etcd, "etcd"),
          machines: target.machines && {
            ...wrap(target.machines, "node"),
            traffic: wrap(target.machines.traffic, "node"),
          },
          ...(target.disks && { disks: wrap(target.disks, "node") }),
        }
      : wrapSites(target, wrapTarget);
  return {
    // Operations use the cluster's client, not the target's.
    prepare: ({ clusters }) => {
      for (const { kube } of clusters)
        Object.assign(kube, wrap(kube, "kube", ["get", "list", "raw", "exec", "allows"]));
    },
    before: ({ target }) => ({ target: wrapTarget(target) }),
  };
}

/** Undefined for the model's own reads. */
function findSite(source: string): ReadSite | undefined {
  const places = captureFrames().flatMap((frame) => {
    const file = frame.getFileName()?.split(SOURCE_FOLDER)[1];
    return file === undefined || RELAYS.test(file)
      ? []
      : [`${file}:${frame.getLineNumber()} (${source})`];
  });
  const [read] = places;
  if (read === undefined) return undefined;
  return [read, places.find((place) => /^(features\/[^/]+\/)?(runner|adds)\//.test(place)) ?? read];
}

/** Formatting the stack would cost more than the run. Its lines are those of the compiled code. */
function captureFrames(): readonly NodeJS.CallSite[] {
  const prepareStackTrace: unknown = Reflect.get(Error, "prepareStackTrace");
  const { stackTraceLimit } = Error;
  Error.prepareStackTrace = (_error, frames) => frames;
  Error.stackTraceLimit = 24;
  const frames: unknown = new Error("stack").stack;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return frames as NodeJS.CallSite[];
}
