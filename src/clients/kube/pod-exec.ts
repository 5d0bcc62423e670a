// Programs in a pod: what they write comes as bytes, however much it is.
import { Readable } from "node:stream";
import { errorOf } from "../../core/errors.ts";
import type { PodCommand } from "../../core/kube/client.ts";
import { say } from "../../text/say.ts";
import { every } from "../../util/clock.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { askOf, pathOf } from "./paths.ts";
import type { KubeTransport } from "./transport.ts";

/** A program that ended with an error, or that the pod does not have. */
export class PodCommandError extends Error {
  override readonly name = "PodCommandError";
  /** Null: it did not run. */
  readonly exitCode: number | null;
  constructor(message: string, exitCode: number | null) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Messages begin with a byte that says what they are (k8s.io/apimachinery, util/remotecommand/constants.go). */
const PROTOCOL = "v4.channel.k8s.io";
const [STDOUT, STDERR, STATUS] = [1, 2, 3];
const DIAL_MS = 30_000;
/** Load balancers close what is silent, and a program may be, for minutes. A server that answers none of these is gone. */
const PING_EVERY_MS = 20_000;
const MAX_STDERR = 2_000;

/**
 * What a program in a pod writes to its standard output. The stream ends when the program said that it ended well, and fails with a PodCommandError when it did
 * not, or with another error when the connection broke. Nothing is read ahead of who reads.
 */
export async function execInPod(
  transport: KubeTransport,
  { namespace, pod, container, argv }: PodCommand,
  signal: AbortSignal,
): Promise<Readable> {
  const place = { resource: "pods", namespace, name: pod, subresource: "exec" } as const;
  const query = new URLSearchParams([["stdout", "true"], ["stderr", "true"], ...argv.map((part): [string, string] => ["command", part])]);
  if (container !== undefined) query.set("container", container);
  const request = { ask: askOf("create", place, undefined), method: "GET", path: `${pathOf(place)}?${query.toString()}` } as const;
  const socket = await transport.upgrade(request, PROTOCOL, DIAL_MS, signal);
  let stderr = "";
  let isAlive = true;
  let isComplete = false;
  const pings = every(PING_EVERY_MS, () => {
    if (!isAlive) return output.destroy(errorOf("KUBE_UNREACHABLE", say`the connection to the pod went silent`));
    // One that is not read from cannot answer.
    isAlive = socket.isPaused;
    return socket.ping();
  });
  const output = new Readable({
    signal,
    read: () => socket.resume(),
    destroy: (error, done) => {
      pings[Symbol.dispose]();
      socket.terminate();
      done(error);
    },
  });
  socket.on("pong", () => (isAlive = true));
  socket.on("message", (message) => {
    isAlive = true;
    const content = message.subarray(1);
    if (message[0] === STDOUT && content.length > 0 && !output.push(content)) socket.pause();
    if (message[0] === STDERR) stderr = `${stderr}${content.toString()}`.slice(0, MAX_STDERR);
    if (message[0] !== STATUS) return undefined;
    const failed = failureIn(content.toString(), stderr.trim());
    if (failed !== null) return output.destroy(failed);
    isComplete = true;
    return output.push(null);
  });
  socket.on("error", (error) => output.destroy(error));
  socket.on("close", () => {
    if (!isComplete) output.destroy(errorOf("KUBE_UNREACHABLE", say`the connection to the pod ended early`));
  });
  return output;
}

/** Null: it ended well. */
function failureIn(status: string, stderr: string): PodCommandError | null {
  const said = parseJson(status);
  if (isObject(said) && said["status"] === "Success") return null;
  const details = isObject(said) && isObject(said["details"]) ? said["details"]["causes"] : [];
  const causes = Array.isArray(details) ? (details as readonly unknown[]).filter(isObject) : [];
  const exitCode = causes.find(({ reason }) => reason === "ExitCode")?.["message"];
  const message = isObject(said) && typeof said["message"] === "string" ? said["message"] : status;
  return new PodCommandError(stderr || message, exitCode === undefined ? null : Number(exitCode));
}
