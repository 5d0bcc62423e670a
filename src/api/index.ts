// The package's entry point. Each call gets its own process: locks and timers know a runner by its
// process, a test's fake timers must not reach the probes, and the undo has to finish even if the
// caller is killed.
import { fork } from "node:child_process";
import { addAbortListener, once } from "node:events";
import { inheritedEnv } from "../system/tool-env.ts";
import { isFolder } from "../util/files/is-folder.ts";
import { programFile } from "../util/files/package-files.ts";
import type { Call, Failure, Reply } from "./protocol.ts";
import type * as Api from "./types.ts";

export const validate: typeof Api.validate = (playbook, options) =>
  call("validate", options, { playbook });
export const plan: typeof Api.plan = (playbook, options) => call("plan", options, { playbook });
export const run: typeof Api.run = (playbook, options) => call("run", options, { playbook });
export const recover: typeof Api.recover = (options) => call("recover", options, {});
export const verify: typeof Api.verify = (id, options) => call("verify", options, { run: id });

/**
 * `node --watch` would have the child report each module over our channel, and crash once that is
 * closed.
 */
const WITHOUT_WATCH = { WATCH_REPORT_DEPENDENCIES: undefined };
/** If an unset variable dropped one of these, the call would pass without doing what was meant. */
const NEVER_UNDEFINED: ReadonlySet<string> = new Set([
  "target",
  "plan",
  "deploy",
  "compare",
  "key",
  "reviewKey",
  "allowedSigners",
]);

async function call<Result>(
  name: Call["name"],
  given: Api.RunOptions | undefined,
  subject: object,
): Promise<Result> {
  const { cwd = ".", env = {}, signal, onEvent, ...options } = given ?? {};
  signal?.throwIfAborted();
  requireSupportedNode();
  if (!isFolder(cwd))
    throw toError({
      code: "USAGE",
      message: `cwd "${cwd}" is not a folder`,
      hint: "create it first",
    });
  const [unset] =
    Object.entries<unknown>(options).find(
      ([key, value]) => value === undefined && NEVER_UNDEFINED.has(key),
    ) ?? [];
  if (unset !== undefined)
    throw toError({
      code: "USAGE",
      message: `"${unset}" is undefined`,
      hint: "give it a value, or leave it out",
    });
  // Not the execa wrapper: the child needs an IPC channel, and must outlive a killed caller to
  // undo.
  const child = fork(programFile("api/child"), {
    cwd,
    env: inheritedEnv({ ...env, ...WITHOUT_WATCH }),
    execArgv: [],
    stdio: ["ignore", "ignore", "inherit", "ipc"],
  });
  const stop = (): void => void child.kill("SIGTERM");
  const aborting = signal === undefined ? null : addAbortListener(signal, stop);
  const errors: unknown[] = [];
  const notified: Promise<unknown>[] = [];
  let result: Result | undefined;
  const notify = async (event: Api.RunEvent): Promise<void> => onEvent?.(event);
  child.on("message", (reply: Reply) => {
    if ("result" in reply) result = reply.result as Result;
    else if ("failure" in reply) errors.push(toError(reply.failure));
    else if ("event" in reply && errors.length === 0)
      notified.push(
        notify(reply.event).catch((error: unknown) => errors.push(error) === 1 && stop()),
      );
  });
  // A process that died before reading this is reported below.
  child.send({ name, options: { ...options, ...subject } } satisfies Call, () => undefined);
  await once(child, "close").finally(() => aborting?.[Symbol.dispose]());
  await Promise.all(notified);
  if (errors.length > 0) throw errors[0];
  if (result !== undefined) return result;
  // SIGTERM only ends the process before it has started to work.
  if (child.signalCode === "SIGTERM") signal?.throwIfAborted();
  const message = `Firedrill's process ended with ${child.signalCode ?? child.exitCode} before ${name}() finished`;
  throw toError({
    code: "TOOL_FAILED",
    message,
    hint: "call recover() to undo any fault that is still in",
  });
}

/** The same rule as in bin/firedrill.js, which can import nothing before its check. */
function requireSupportedNode(): void {
  const { node } = process.versions;
  if (Number.parseInt(node, 10) >= 26) return;
  throw toError({
    code: "USAGE",
    message: `Node 26 or newer is needed, and this is ${node}`,
    hint: "install a newer Node",
  });
}

function toError({ message, ...fields }: Failure): Error {
  return Object.assign(new Error(message), { name: "FiredrillError" }, fields);
}
