// Entry point of the supervisor process: node supervisor.ts <target folder>. createLocal starts it
// with its output going to a log file.
import { writeSync } from "node:fs";
import module from "node:module";
import { errorLine } from "../../core/errors.ts";
import { wallNow } from "../../util/clock.ts";
import { markAlive } from "../../util/files/kernel-lock.ts";
import { processStartTime } from "../../util/process-identity.ts";
import { isProcessOp } from "./supervision/control-protocol.ts";
import { type SuperviseOptions, supervise } from "./supervision/supervise.ts";
import { targetPaths } from "./target-file.ts";

function log(line: string): void {
  try {
    writeSync(1, `${wallNow().toISOString()} ${line}\n`);
  } catch {
    // A full disk must not kill the process that undoes faults.
  }
}

/** Imports lazily when an undo timer fires, since the etcd client costs memory and startup time. */
const perform: SuperviseOptions["perform"] = async (op, target, supervision, signal) => {
  // Most undos only restart a process, and must not fail for lack of an etcd client.
  if (isProcessOp(op) && !(op.op === "member.start" && op.joining === true))
    return supervision.act(op, null, signal);
  const { localConnection, localPerformer } = await import("./operations/perform.ts");
  const { connectEtcd } = await import("../../clients/etcd/client.ts");
  const { openKube } = await import("../../clients/kube/client.ts");
  const paths = targetPaths(dir);
  const connection = localConnection(target, paths);
  using clients = connectEtcd(connection);
  using kube = connection.kube === null ? null : openKube(connection.kube);
  // Awaited here, because the clients are closed when this function returns.
  return await localPerformer({
    target,
    paths,
    supervision,
    clients,
    kube,
    prompt: null,
    rehearsal: null,
  }).perform(op, signal);
};

const dir = process.argv[2] ?? "";
const stop = new AbortController();
// Log bugs and keep running, since the supervisor must still be able to undo faults.
process.on("uncaughtException", (error) => log(`bug: ${error.stack ?? error.message}`));
process.on("unhandledRejection", (reason) =>
  log(`bug: ${reason instanceof Error ? (reason.stack ?? reason.message) : String(reason)}`),
);
for (const signal of ["SIGTERM", "SIGINT"] as const) process.on(signal, () => stop.abort());
process.on("SIGHUP", () => undefined);

// Node saves compiled code on exit, but a supervisor is usually killed.
module.flushCompileCache();

// ETCD_…, KUBE… and KWOK… variables configure the programs, so drop those from the user's shell.
const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(ETCD|KUBE|KWOK|NODE_COMPILE_CACHE)/.test(name),
  ),
);
try {
  using _alive = markAlive(targetPaths(dir).supervisorLock);
  await supervise(
    {
      dir,
      identity: { pid: process.pid, startTime: processStartTime(process.pid) ?? "?" },
      env,
      log,
      perform,
    },
    stop.signal,
  );
} catch (error) {
  log(`cannot supervise: ${errorLine(error)}`);
  process.exit(1);
}
// The control socket stays open if a successor now owns its path. Exiting at once would cut off the
// response to `down`.
setTimeout(() => process.exit(0), 2000).unref();
