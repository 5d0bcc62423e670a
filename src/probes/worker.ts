// Entry point of the probe worker. It has its own thread, so that the runner cannot delay a sample.
import { setPriority } from "node:os";
import { parentPort } from "node:worker_threads";
import { compileCacheEnv } from "../util/files/package-files.ts";
import { listenToParent } from "../util/thread.ts";
import type { FromWorker, ProbeSetup, ToWorker } from "./protocol.ts";
import { runSession, sessionError } from "./session.ts";

/** Nice value, between the default of 0 and the highest priority of -20. */
const PRIORITY = -10;
// Applies to this thread only. On a shared machine, the probes must not wait for the processes that
// they measure.
try {
  setPriority(PRIORITY);
} catch {
  // Needs root. Without it, a busy machine shows up as time that was not sampled.
}

// The programs of command probes must not write into our cache.
for (const name of Object.keys(compileCacheEnv())) Reflect.deleteProperty(process.env, name);

if (parentPort === null) throw new Error("this file is the entry of a worker thread");
const port = parentPort;
const stopping = new AbortController();
const faultEvents = new EventTarget();
const send = (message: FromWorker): void => port.postMessage(message);

const setup = Promise.withResolvers<ProbeSetup>();

listenToParent((received) => {
  const message = received as ToWorker;
  if (message.type === "start") setup.resolve(message.setup);
  else if (message.type === "stop") stopping.abort();
  else faultEvents.dispatchEvent(new Event(message.type));
});
// An uncaught error must not stop the measuring or the run.
process.on("uncaughtException", (error) => send(sessionError(error)));

try {
  await runSession(await setup.promise, send, stopping.signal, faultEvents);
} catch (error) {
  send(sessionError(error));
}
send({ type: "stopped" });
