// Owns a local target's processes and peer network. It runs as a separate process, so that faults
// can be undone after the runner is gone. Restart rules are in members.ts and components.ts.

import { existsSync, rmSync } from "node:fs";
import { createError, errorLine } from "../../../core/errors.ts";
import type { Op } from "../../../core/operations/index.ts";
import { say } from "../../../text/say.ts";
import { every, monoMs } from "../../../util/clock.ts";
import type { Json } from "../../../util/json.ts";
import { operatingSystem } from "../../../util/os/index.ts";
import { bootId, isAlive } from "../../../util/process-identity.ts";
import { freshSeed } from "../../../util/random.ts";
import { createComponents } from "../kube/components.ts";
import { openFront } from "../kube/front.ts";
import { createMembers } from "../members.ts";
import { createLinks } from "../network/links.ts";
import { openRelay, type RelayOptions } from "../network/relay.ts";
import { pkiPaths } from "../pki.ts";
import { type OwnedProcess, writeState } from "../state-file.ts";
import { readTargetFile, type TargetFile, targetPaths } from "../target-file.ts";
import {
  isComponentOp,
  isProcessOp,
  type ProcessOp,
  type Request,
  type Supervision,
  type SupervisorStatus,
} from "./control-protocol.ts";
import { serveControl } from "./control-server.ts";
import { watchFolder } from "./folder-watch.ts";
import { removeSocket } from "./socket-path.ts";
import type { ProcessState } from "./supervised-process.ts";
import { openUndoTimers } from "./undo-timers.ts";

/** Interval at which a disposable target checks that its owner is alive. */
const OWNER_POLL_MS = 1_000;
/** Ends the wait for a log that `--wal-dir` has put elsewhere. */
const BOOTSTRAP_MS = 2_000;

export interface SuperviseOptions {
  readonly dir: string;
  readonly identity: { readonly pid: number; readonly startTime: string };
  /** Environment that the processes inherit. */
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly log: (line: string) => void;
  /** Runs an undo timer's operation, using `supervision` for process operations. */
  readonly perform: (
    op: Op,
    target: TargetFile,
    supervision: Supervision,
    signal: AbortSignal,
  ) => Promise<Json>;
}

/**
 * Serves one target until a `down` request, its owner's exit, the loss of its folder, or `stop`.
 * Members are only started on request.
 */
export async function supervise(options: SuperviseOptions, stop: AbortSignal): Promise<void> {
  const { dir, identity, log } = options;
  const paths = targetPaths(dir);
  const target = readTargetFile(paths.targetFile);
  using folder = watchFolder(paths);
  const names = target.members.map(({ name }) => name);
  const links = createLinks(names, freshSeed());
  const ended = Promise.withResolvers<void>();
  let goingDown: Promise<readonly string[]> | null = null;

  const persist = (): void => {
    if (goingDown !== null || folder.state() !== "kept") return;
    const owned = {
      members: members.states().map(toOwnedProcess),
      components: components.states().map(toOwnedProcess),
    };
    writeState(paths.stateFile, { bootId: bootId(), supervisor: identity, ...owned });
  };
  const common = { target, paths, env: options.env, log, onChange: persist };
  const members = createMembers(common);
  const components = createComponents(common);
  persist();

  const identify: RelayOptions["identify"] = async (sourcePort, relayPort) => {
    const running = members
      .states()
      .flatMap(({ name, pid }) => (pid === null ? [] : [{ name, pid }]));
    const pids = running.map(({ pid }) => pid);
    const found = await operatingSystem.sockets.findDialler(sourcePort, relayPort, pids);
    if (found.kind !== "pid") return found;
    const dialler = running.find(({ pid }) => pid === found.pid);
    return dialler === undefined ? { kind: "other" } : { member: dialler.name };
  };
  // New members ask each other whether a cluster exists before they write a log, and each would
  // wait 1 s for every peer that is asking too.
  const bootstrappedByMs = monoMs() + BOOTSTRAP_MS;
  const isBootstrapping = (member: string): boolean =>
    monoMs() < bootstrappedByMs && !existsSync(`${paths.dataDir(member)}/member/wal`);
  const relays = await Promise.all(
    target.members.map((member) =>
      openRelay({
        member: member.name,
        port: member.relayPort,
        memberPort: member.peerPort,
        links,
        identify,
        log,
        isBootstrapping: () => isBootstrapping(member.name),
      }),
    ),
  );

  const { kubernetes } = target;
  const { caFile } = pkiPaths(paths.pkiDir);
  const front =
    kubernetes === null
      ? null
      : await openFront({
          port: kubernetes.frontPort,
          servers: kubernetes.apiServers,
          caFile,
          log,
        });

  const act = async (op: ProcessOp, initialCluster: string | null): Promise<Json> => {
    if (isComponentOp(op)) return components.act(op);
    if (op.op !== "links.set") return members.act(op, initialCluster);
    links.set(op.links);
    for (const { from, to, cut, delayMs, jitterMs, rateBytes } of op.links) {
      const rate = rateBytes === 0 ? "unlimited" : `${rateBytes} B/s`;
      const state = cut ? "cut" : `open, delay ${delayMs} ± ${jitterMs} ms, rate ${rate}`;
      log(`link ${from}→${to}: ${state}`);
    }
    return { links: op.links.length };
  };
  const status = async (): Promise<SupervisorStatus> => {
    await Promise.all([members.refresh(), components.refresh()]);
    return {
      ...identity,
      members: members.states(),
      components: components.states(),
      links: links.views(),
      deadMen: undoTimers.list(),
    };
  };
  const supervision: Supervision = { status, act };
  const undoTimers = openUndoTimers({
    file: paths.undoTimersFile,
    perform: (op, signal) => options.perform(op, target, supervision, signal),
    log,
  });

  const goDown = async (remove: boolean): Promise<readonly string[]> => {
    log(`going down${remove ? "; the folder is removed" : ""}`);
    // Stop the processes first, so that an undo timer firing now can't start them again.
    const stopped = (await Promise.all([members.end(), components.end()])).flat();
    await undoTimers[Symbol.asyncDispose]();
    await front?.[Symbol.asyncDispose]();
    await Promise.all(relays.map((relay) => relay[Symbol.asyncDispose]()));
    if (remove) rmSync(dir, { recursive: true, force: true, maxRetries: 3 });
    if (folder.state() !== "replaced") removeSocket(target.socket);
    return stopped;
  };
  const down = async (remove: boolean): Promise<readonly string[]> => {
    goingDown ??= goDown(remove);
    try {
      return await goingDown;
    } finally {
      ended.resolve();
    }
  };
  const downQuietly = (remove: boolean): void =>
    void down(remove).catch((error: unknown) => log(errorLine(error)));

  const handle = async (request: Request): Promise<Json> => {
    switch (request.method) {
      case "status":
        return (await status()) as unknown as Json;
      case "act":
        if (!isProcessOp(request.op))
          throw createError(
            "USAGE",
            say`the supervisor does not accept "${request.op.op}" requests`,
          );
        return act(request.op, request.initialCluster);
      case "deadman.arm":
        await undoTimers.arm(request.deadMan);
        return null;
      case "deadman.watch":
        return undoTimers.watch(request.id, request);
      case "deadman.disarm":
        return undoTimers.disarm(request.id);
      case "down":
        return [...(await down(request.remove))];
    }
  };
  const control = await serveControl(target.socket, handle, log);
  log(`ready, pid ${identity.pid}`);
  stop.addEventListener("abort", () => downQuietly(false), { once: true });

  let aloneSinceMs: number | null = null;
  using _owner = every(OWNER_POLL_MS, () => {
    if (goingDown !== null) return;
    if (folder.state() !== "kept") {
      log("its folder was deleted");
      return downQuietly(false);
    }
    if (!target.throwAway) return;
    const alone = !isAlive(target.owner.pid, target.owner.startTime) && !undoTimers.pending();
    aloneSinceMs = alone ? (aloneSinceMs ?? monoMs()) : null;
    if (aloneSinceMs === null || monoMs() - aloneSinceMs < target.graceMs) return;
    log(`its owner, pid ${target.owner.pid}, is gone`);
    downQuietly(true);
  });
  await ended.promise;
  // Closing unlinks the socket's path.
  if (folder.state() !== "replaced") control.close();
}

function toOwnedProcess({ name, desired, pid, startTime }: ProcessState): OwnedProcess {
  return { name, desired, process: pid === null || startTime === null ? null : { pid, startTime } };
}
