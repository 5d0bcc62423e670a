// Entry point of the flood process. It reads its settings from the first line of stdin, and exits
// when stdin closes, as it does when the parent dies.
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { isMainThread, workerData } from "node:worker_threads";
import type { FloodWindow } from "../../../core/kube/control-plane/flood.ts";
import { listenToParent, startThread } from "../../../util/thread.ts";
import { openBystanders } from "./bystanders.ts";
import { COUNTERS, rateMeter, runClients, waitForClients } from "./clients.ts";
import { hasImpact, isLeaderStarved } from "./rise.ts";
import type { FloodLine, FloodSettings } from "./settings.ts";

/** Consecutive windows that must show an impact. A single one may be a hiccup. */
const CONFIRMING_WINDOWS = 2;
/**
 * Windows to measure at the maximum client count before concluding that there is no impact, since
 * effects lag.
 */
const LAST_WINDOWS = 5;

function end(): never {
  process.exit(0);
}

function report(line: FloodLine): void {
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

async function flood(settings: FloodSettings): Promise<never> {
  const counters = new Int32Array(new SharedArrayBuffer(4 * Object.keys(COUNTERS).length));
  const bystanders = openBystanders(settings, end);
  await bystanders.waitUntilServed();
  startThread(fileURLToPath(import.meta.url), { workerData: { settings, counters } }).worker.on(
    "error",
    (error) => {
      throw error;
    },
  );
  await waitForClients(counters);
  const rates = rateMeter(counters);
  const watch = async (clients: number): Promise<FloodWindow> => {
    Atomics.store(counters, COUNTERS.wanted, clients);
    const served = await bystanders.watch(settings.windowMs);
    const window = { clients, ...rates(), ...served };
    report({ window });
    return window;
  };
  const before = await watch(0);
  let now = before;
  let enough = 0;
  let last = 0;
  for (let clients = Math.min(settings.from, settings.clients); enough < CONFIRMING_WINDOWS;) {
    now = await watch(clients);
    enough =
      hasImpact(before, now) && (!settings.starveLeaders || isLeaderStarved(now)) ? enough + 1 : 0;
    if (enough > 0) continue;
    if (clients === settings.clients && ++last >= LAST_WINDOWS) break;
    clients = Math.min(clients * 2, settings.clients);
  }
  report({ risen: { before, during: now, felt: hasImpact(before, now) } });
  for (;;) await watch(now.clients);
}

if (isMainThread) {
  process.stdout.on("error", end);
  const input = createInterface({ input: process.stdin });
  input.on("close", end);
  input.once("line", (line) => {
    const settings = JSON.parse(line) as FloodSettings;
    setTimeout(end, settings.lastsMs);
    flood(settings).catch((error: unknown) => {
      report({ problem: error instanceof Error ? error.message : String(error) });
      setTimeout(end, 100);
    });
  });
} else {
  const { settings, counters } = workerData as { settings: FloodSettings; counters: Int32Array };
  listenToParent();
  await runClients(settings, counters);
}
