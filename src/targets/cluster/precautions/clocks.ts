// How far apart the clocks of a cluster's machines are: each is asked a few times, and the answer that was quickest counts, as of the middle of its
// round trip.
import type { ClockOffset } from "../../../core/target/precautions.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { monoMs, wallNow } from "../../../util/clock.ts";

const ASKED = 3;
/** With the login, where nobody has asked it anything yet. */
const ASK_MS = 30_000;
/** Seconds, and nanoseconds where `date` knows them. */
const ANSWER = /^(\d{10})(\d{9})?/;

/** Null when the machine's `date` gives no number. Throws as any call does when it cannot be reached. */
export async function clockOf({ name, access }: Pick<NodeMachine, "name" | "access">, signal: AbortSignal): Promise<ClockOffset | null> {
  let best: ClockOffset | null = null;
  for (let tries = 0; tries < ASKED; tries += 1) {
    const sentAt = wallNow().getTime();
    const startedMs = monoMs();
    const { stdout } = await access.script("date +%s%N", [], { timeoutMs: ASK_MS }, signal);
    const halfMs = (monoMs() - startedMs) / 2;
    const [, seconds, nanoseconds] = ANSWER.exec(stdout.trim()) ?? [];
    if (seconds === undefined) return null;
    // A whole second is anywhere within it.
    const nodeMs = Number(seconds) * 1000 + (nanoseconds === undefined ? 500 : Number(nanoseconds) / 1e6);
    const withinMs = Math.ceil(halfMs + (nanoseconds === undefined ? 500 : 0));
    if (best === null || withinMs < best.withinMs) best = { node: name, offsetMs: Math.round(nodeMs - sentAt - halfMs), withinMs };
  }
  return best;
}
