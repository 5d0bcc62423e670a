// One disposable etcd in a sandbox, to see whether restored data really serves. Plain http: it
// lives for seconds, holds a copy of what this user can read anyway, and is reached on 127.0.0.1
// only.

import type { ChildProcess } from "node:child_process";
import { readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Isolation } from "../../../core/backup/isolation.ts";
import { createError, errorText, FiredrillError } from "../../../core/errors.ts";
import type { EtcdTools } from "../../../system/assets/etcd-probe.ts";
import { runTool, type ToolResult } from "../../../system/exec.ts";
import { relayIn } from "../../../system/sandbox/relay.ts";
import { openSandbox, requireSetUp } from "../../../system/sandbox/sandbox.ts";
import { freePort, startTied, stopTied } from "../../../system/tied-process.ts";
import { etcdToolEnv } from "../../../system/tool-env.ts";
import { type Message, messageText, say, type Text } from "../../../text/say.ts";
import { ifMissing, orUnknown } from "../../../util/attempt.ts";
import { DeadlineError, deadline } from "../../../util/clock.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import { getPage } from "../../../util/net/http-page.ts";
import { poll } from "../../../util/poll.ts";
import { timeForSize } from "../../../util/size.ts";

export interface ScratchMember extends AsyncDisposable {
  readonly url: string;
  readonly isolation: Isolation;
  /** Runs etcdctl against it, as by hand. */
  readonly ctl: (
    args: readonly string[],
    timeoutMs: number,
    signal: AbortSignal,
  ) => Promise<ToolResult>;
}

export type ScratchStart = { readonly member: ScratchMember } | { readonly why: Text };

export const SCRATCH_NAME = "scratch";
/** Goes into the restored member list and is never dialled, since a single member has no peers. */
export const SCRATCH_PEER_URL = "http://127.0.0.1:2380";

/** Up to 3.5, etcd wants the name of a socket to look like a host and a port. */
const [CLIENT_SOCKET, PEER_SOCKET] = ["client:0", "peer:0"];
/** Another process can take the reserved port before etcd binds it. */
const PORT_TRIES = 3;
/** Above etcd's own limit for the read that /health makes. */
const HEALTH_MS = 10_000;
/**
 * Larger than any database etcd supports (8 GiB is its suggested maximum): the copy must never
 * raise NOSPACE by itself.
 */
const QUOTA_BYTES = 16 * 1024 ** 3;

/**
 * Starts etcd on a restored data folder. Returns `why` if it can't serve that data; throws for
 * problems on our side (no port, aborted).
 */
export async function startScratchMember(
  tools: EtcdTools,
  folder: string,
  dataDir: string,
  signal: AbortSignal,
): Promise<ScratchStart> {
  let why: Text = "";
  for (let attempt = 0; attempt < PORT_TRIES; attempt += 1) {
    const started = await startOnce(tools, folder, dataDir, signal);
    if ("member" in started) return started;
    why = started.why;
    if (!messageText(why).includes("address already in use")) return started;
  }
  throw createError(
    "PORT_TAKEN",
    say`could not get a free port on 127.0.0.1 for etcd: ${why}`,
    say`try again`,
  );
}

async function startOnce(
  tools: EtcdTools,
  folder: string,
  dataDir: string,
  signal: AbortSignal,
): Promise<ScratchStart> {
  const sandbox = await openSandbox(folder, signal);
  const config = join(folder, "etcd.json");
  const log = join(folder, "etcd.log");
  const command = await sandbox.command(
    tools.etcd,
    [`--config-file=${config}`],
    { trusted: true },
    signal,
  );
  // Opening a database means reading all its keys once.
  const database = await orUnknown(stat(join(dataDir, "member", "snap", "db")));
  const relay = sandbox.method === null ? null : await relayIn(folder, CLIENT_SOCKET);
  const url = `http://127.0.0.1:${relay?.port ?? (await freePort())}`;
  const [clients, peers] =
    relay === null
      ? [url, "http://127.0.0.1:0"]
      : [`unix://${CLIENT_SOCKET}`, `unix://${PEER_SOCKET}`];
  await writeFile(config, JSON.stringify(etcdConfig(clients, peers, dataDir)), {
    mode: 0o600,
  }).catch((error: unknown) => {
    relay?.[Symbol.dispose]();
    throw error;
  });
  // No await may come before `waitForHealth`, which would miss an early exit.
  const child = startTied(command, folder, log);
  const stop = async (): Promise<void> => {
    relay?.[Symbol.dispose]();
    await stopTied(child);
  };
  try {
    await waitForHealth(child, url, timeForSize(database?.size ?? 0), signal);
    const ctl: ScratchMember["ctl"] = (args, timeoutMs, inner) =>
      runTool(
        tools.etcdctl,
        [`--endpoints=${url}`, ...args],
        { timeoutMs, env: etcdToolEnv() },
        inner,
      );
    return { member: { url, isolation: sandbox.isolation(), ctl, [Symbol.asyncDispose]: stop } };
  } catch (error) {
    await stop();
    signal.throwIfAborted();
    if (!(error instanceof FiredrillError) && !(error instanceof DeadlineError)) throw error;
    const what = error instanceof FiredrillError ? error.said : errorText(error);
    const items = await lastLines(log);
    requireSetUp(items);
    return { why: items === "" ? what : say`${what}: ${items}` };
  }
}

/**
 * JSON is valid YAML. With a config file etcd ignores ETCD_… variables, so the user's settings
 * can't affect the test.
 */
function etcdConfig(url: string, peerUrl: string, dataDir: string): object {
  return {
    name: SCRATCH_NAME,
    "data-dir": dataDir,
    "listen-client-urls": url,
    "advertise-client-urls": url,
    "listen-peer-urls": peerUrl,
    "initial-advertise-peer-urls": SCRATCH_PEER_URL,
    "initial-cluster": `${SCRATCH_NAME}=${SCRATCH_PEER_URL}`,
    "quota-backend-bytes": QUOTA_BYTES,
    logger: "zap",
    "log-level": "warn",
    "log-outputs": ["stderr"],
  };
}

async function waitForHealth(
  child: ChildProcess,
  url: string,
  withinMs: number,
  signal: AbortSignal,
): Promise<void> {
  let failure: Message | null = null;
  child.once("error", (error) => {
    failure = say`etcd could not be started: ${error.message}`;
  });
  child.once("exit", (code, by) => {
    failure ??= say`etcd ended with ${by ?? say`exit code ${String(code)}`}`;
  });
  using limit = deadline(say`starting etcd on the restored data`, withinMs, signal);
  await poll(
    async (inner) => {
      if (failure !== null) throw createError("TARGET_FAILED_TO_START", failure);
      return (await isResponding(url, inner)) ? true : undefined;
    },
    { everyMs: 25, signal: limit.signal },
  );
}

/**
 * etcd serves clients only once it is ready and has a leader, so any response will do, even health
 * "false": alarms are part of a snapshot, and the following reads show whether they matter.
 */
async function isResponding(url: string, signal: AbortSignal): Promise<boolean> {
  try {
    const { text } = await getPage(
      { url: new URL(`${url}/health`), deadlineMs: HEALTH_MS },
      signal,
    );
    return isObject(parseJson(text));
  } catch {
    signal.throwIfAborted();
    return false;
  }
}

async function lastLines(log: string): Promise<string> {
  const text = await readFile(log, "utf8").catch(ifMissing(""));
  return text.trim().split("\n").slice(-3).join("\n");
}
