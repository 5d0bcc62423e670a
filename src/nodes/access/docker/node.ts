// A kind node: a docker container that is a machine. Everything a drill does on it goes through `docker`.
import { rename, rm } from "node:fs/promises";
import { errorOf, FiredrillError } from "../../../core/errors.ts";
import { readScript } from "../../../system/read-script.ts";
import { SessionLost, ShellSession } from "../../../system/shell-session.ts";
import { type Message, say } from "../../../text/say.ts";
import { DeadlineError } from "../../../util/clock.ts";
import { randomHex } from "../../../util/random.ts";
import { byScript } from "../by-script.ts";
import { fileTrouble } from "../file-trouble.ts";
import type { NodeAccess, NodePower, NodeResult } from "../node-access.ts";
import { SessionPool } from "../session-pool.ts";
import { docker, isDockersOwn, isNoSuchContainer, nodeUnreachable } from "./command.ts";
import { ExecGate } from "./exec-gate.ts";
import { setContainerPower } from "./power.ts";

const DEFAULT_MS = 30_000;
/** For one megabyte a second, a snapshot of 2 GiB: etcd's own limit. */
const COPY_MS = 2_100_000;
/** On a busy machine docker takes seconds to start a shell. Whoever asked may have given up by then; the next one gets it. */
const OPEN_MS = 60_000;

export interface DockerNodeOptions {
  readonly node: string;
  /** The address that the cluster knows it by; it must have it again after a start. Null: nobody knows. */
  readonly address: string | null;
}

/** Access to a node by its container, which has the node's name. Opens nothing yet. */
export function dockerNode(options: DockerNodeOptions): NodeAccess {
  const { node } = options;
  const gate = new ExecGate();
  const sessions = new SessionPool({
    most: 4,
    doubtAfterMs: Number.POSITIVE_INFINITY,
    open: async (signal) => {
      using _pass = await gate.enter(signal);
      return await ShellSession.open("docker", ["exec", "-i", node, "sh"], OPEN_MS, signal);
    },
    end: async (group, signal) => {
      using _pass = await gate.enter(signal);
      await docker(["exec", node, "sh", "-c", 'kill -KILL "-$1"', "sh", String(group)], {}, signal);
    },
  });

  async function run(argv: readonly string[], extra: Parameters<typeof docker>[1], signal: AbortSignal): Promise<NodeResult> {
    using _pass = await gate.enter(signal);
    const result = await docker(["exec", "-i", node, ...argv], extra, signal);
    if (result.exitCode !== 0 && isDockersOwn(result.stderrTail)) throw nodeUnreachable(node, result.stderrTail);
    // A program may end so as well: whoever powers the machine says whether it is there to be asked.
    if (result.exitCode === DAEMON_DIED && result.stderrTail === "" && result.stdout === "") await power(signal);
    return { exitCode: result.exitCode, stdout: result.stdout, stderr: result.stderrTail, tookMs: result.tookMs };
  }

  async function script(
    text: string,
    args: readonly string[],
    { timeoutMs = DEFAULT_MS }: { readonly timeoutMs?: number },
    signal: AbortSignal,
  ): Promise<NodeResult> {
    try {
      return await sessions.run(text, args, timeoutMs, signal);
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof SessionLost) throw nodeUnreachable(node, error.said);
      if (error instanceof DeadlineError) throw silent(node, timeoutMs);
      throw error;
    }
  }

  async function power(signal: AbortSignal): Promise<NodePower> {
    const result = await docker(["container", "inspect", "--format", "{{.State.Status}}", node], {}, signal);
    if (result.exitCode === 0) return POWER[result.stdout.trim()] ?? "stopped";
    if (isNoSuchContainer(result.stderrTail)) return "gone";
    throw nodeUnreachable(node, result.stderrTail);
  }

  async function written(path: string, result: NodeResult): Promise<void> {
    if (result.exitCode !== 0) throw failed(say`writing "${path}" on node "${node}"`, result);
  }

  return {
    node,
    via: `docker exec ${node}`,
    exec: async (argv, { input, timeoutMs = DEFAULT_MS }, signal) =>
      run(argv, { timeoutMs, ...(input === undefined ? {} : { input }) }, signal),
    ...byScript(node, script, "kube-proxy"),
    fetchFile: async (path, localPath, signal) => {
      const part = `${localPath}.part`;
      try {
        // A machine that is off or frozen runs nothing; its files are there all the same. Docker follows no links in them.
        const now = await power(signal);
        if (now === "stopped" || now === "paused") {
          const copied = await docker(["cp", `${node}:${path}`, part], { timeoutMs: COPY_MS }, signal);
          if (copied.exitCode !== 0) throw nodeUnreachable(node, copied.stderrTail);
        } else {
          const result = await run(["cat", "--", path], { outputFile: part, timeoutMs: COPY_MS }, signal);
          if (result.exitCode !== 0) throw failed(say`reading "${path}" on node "${node}"`, result);
        }
        await rename(part, localPath);
      } finally {
        await rm(part, { force: true });
      }
    },
    sendFile: async (localPath, path, signal) => {
      const argv = ["sh", "-c", RECEIVE, "sh", path, randomHex(4)];
      await written(path, await run(argv, { inputFile: localPath, timeoutMs: COPY_MS }, signal));
    },
    ownConnections: async () => [],
    power,
    canPause: true,
    isOff: async (signal) => (await power(signal)) === "stopped",
    setPower: async (how, signal) => {
      using _closed = await gate.close(signal);
      // Whatever shells are open would hang in a paused machine, and do not survive one that stops.
      sessions.closeAll();
      await setContainerPower({ node, address: options.address, how, now: await power(signal) }, signal);
    },
    [Symbol.asyncDispose]: async () => sessions.closeAll(),
  };
}

/** What docker ends with, without a word, when its daemon went away in the middle. */
const DAEMON_DIED = 255;

const POWER: Readonly<Record<string, NodePower>> = {
  running: "running",
  paused: "paused",
  created: "stopped",
  exited: "stopped",
  dead: "stopped",
  restarting: "stopped",
  removing: "gone",
};

const RECEIVE = readScript(import.meta.url, "receive-file.sh");

/** A node whose shell says nothing: paused, or too busy. Which of them is not asked here: a look has no time for it. */
function silent(node: string, timeoutMs: number): FiredrillError {
  const command = `docker container inspect --format {{.State.Status}} ${node}`;
  return errorOf(
    "TARGET_UNREACHABLE",
    say`node "${node}" did not answer within ${`${timeoutMs} ms`}`,
    say`see whether it is paused or busy: ${command}`,
  );
}

function failed(what: Message, { exitCode, stderr }: NodeResult): FiredrillError {
  return fileTrouble(what, stderr, say`exit code ${exitCode}`);
}
