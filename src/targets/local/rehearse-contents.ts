// What is in a restored backup of Kubernetes: looked at in etcd first, then as an API server reads it.
import type { BackupContents } from "../../core/backup-evidence.ts";
import { FiredrillError } from "../../core/errors.ts";
import { messageText } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { KUBE_PREFIXES } from "../etcd/namespace-objects.ts";
import type { ScratchMember } from "../etcd/scratch-member.ts";
import { readCertificates, readLeases } from "../kube/dates.ts";
import { clusterUid, countObjects } from "../kube/inventory.ts";
import { startScratchApi } from "./rehearse-api.ts";

const READ_MS = 60_000;
/** kubeadm's, for a backup that does not say. */
const USUAL_RANGE = "10.96.0.0/12";

export interface ContentsOptions {
  readonly apiServer: { readonly program: string; readonly version: string };
  readonly encryptionConfig: string | null;
  readonly folder: string;
  /** When the rehearsal began, on the monotonic clock. */
  readonly startedMs: number;
}

/** Null: it is no backup of Kubernetes. */
export async function readContents(
  member: ScratchMember,
  { apiServer, encryptionConfig, folder, startedMs }: ContentsOptions,
  signal: AbortSignal,
): Promise<BackupContents | null> {
  const etcdPrefix = await prefixIn(member, signal);
  if (etcdPrefix === null) return null;
  const encryptedWith = await encryptionOf(member, `${etcdPrefix}/secrets/`, signal);
  const serviceRange = await serviceRangeIn(member, etcdPrefix, signal);
  const nowMs = wallNow().getTime();
  const started = await startScratchApi(
    { program: apiServer.program, etcdUrl: member.url, folder, etcdPrefix, serviceRange, encryptionConfig },
    signal,
  );
  const base = { apiServer: apiServer.version, encryptedWith };
  if ("why" in started) {
    return {
      ...base,
      servedInMs: null,
      cluster: null,
      objects: {},
      unreadable: [],
      certificates: null,
      leases: null,
      notServed: messageText(started.why),
      notServedMessage: started.why,
    };
  }
  await using api = started;
  const { kube } = api;
  const inventory = await countObjects(kube, signal);
  const certificates = await orWhy(() => readCertificates(kube, nowMs, signal), signal);
  const isSaid = typeof certificates !== "string" || inventory.unreadable.length > 0;
  return {
    ...base,
    servedInMs: Math.round(api.readyAtMs - startedMs),
    cluster: await clusterUid(kube, signal),
    objects: inventory.objects,
    // Counting reads one object of a kind; all Secrets are read for their certificates, and one of them may be damaged.
    unreadable: [...inventory.unreadable, ...(isSaid ? [] : [{ what: "secrets", why: certificates }])],
    certificates: typeof certificates === "string" ? null : certificates,
    leases: await readLeases(kube, nowMs, signal),
    notServed: null,
    notServedMessage: null,
  };
}

async function prefixIn(member: ScratchMember, signal: AbortSignal): Promise<string | null> {
  for (const prefix of KUBE_PREFIXES) if ((await read(member, `${prefix}/`, ["--limit=1", "--keys-only"], signal)).count > 0) return prefix;
  return null;
}

/** The provider that a Secret says it was encrypted with, such as "aescbc"; null for plain ones. Its content goes nowhere. */
async function encryptionOf(member: ScratchMember, prefix: string, signal: AbortSignal): Promise<string | null> {
  // The one written last: encryption that was switched on later leaves older ones as they are.
  const { value } = await read(member, prefix, ["--limit=1", "--sort-by=MODIFY", "--order=DESCEND"], signal);
  return /^k8s:enc:([a-z0-9]+):/.exec(value)?.[1] ?? null;
}

/** An API server looks after the addresses of services, and takes those of another range for mistakes. */
async function serviceRangeIn(member: ScratchMember, prefix: string, signal: AbortSignal): Promise<string> {
  for (const key of [`${prefix}/servicecidrs/kubernetes`, `${prefix}/ranges/serviceips`]) {
    const { value } = await read(member, key, ["--limit=1"], signal);
    const ranges = value.match(/\d+\.\d+\.\d+\.\d+\/\d{1,2}|[0-9a-f:]+::\/\d{1,3}/g);
    if (ranges !== null) return [...new Set(ranges)].slice(0, 2).join(",");
  }
  return USUAL_RANGE;
}

async function read(
  member: ScratchMember,
  prefix: string,
  options: readonly string[],
  signal: AbortSignal,
): Promise<{ readonly count: number; readonly value: string }> {
  const { stdout } = await member.ctl(["get", prefix, "--prefix", ...options, "--write-out=json"], READ_MS, signal);
  const answer = parseJson(stdout);
  const kvs: unknown = isObject(answer) ? answer["kvs"] : undefined;
  const first: unknown = Array.isArray(kvs) ? kvs[0] : undefined;
  const value = isObject(first) ? first["value"] : undefined;
  return {
    count: isObject(answer) ? Number(answer["count"] ?? 0) : 0,
    value: typeof value === "string" ? Buffer.from(value, "base64").toString("latin1") : "",
  };
}

/** The result, or why a server refused it. */
async function orWhy<T extends object>(look: () => Promise<T>, signal: AbortSignal): Promise<T | string> {
  try {
    return await look();
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof FiredrillError) return error.message;
    throw error;
  }
}
