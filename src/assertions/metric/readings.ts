// Attributes each reading to the process that answered, even if several share an address.
import { BALANCED_SERVER, isComparable } from "../../core/kube/balanced-metrics.ts";
import { monoMs, wallNow } from "../../util/clock.ts";
import { type Figures, withLook } from "./figures.ts";
import type { MetricQuestion } from "./question.ts";
import type { Looked } from "./read.ts";

export type Looks = Map<string, readonly Figures[]>;

/** Returns false if a server answered that has no earlier reading to compare with. */
export function addLooks(looks: Looks, now: Looked, { source, taken, overMs }: MetricQuestion): boolean {
  let isPaired = true;
  for (const [address, found] of now) {
    if ("why" in found) continue;
    const isShared = taken.kind !== "value" && (source.kind !== "component" || address === BALANCED_SERVER);
    const name = isShared ? processAt(address, looks, found) : address;
    if (name !== address && !looks.has(name)) isPaired = false;
    looks.set(name, withLook(looks.get(name) ?? [], found, overMs));
    if (!isShared || overMs === null) continue;
    // A server with no reading inside the window must not affect the result.
    for (const [other, seen] of looks) if (seen.every(({ atMs }) => atMs < found.atMs - overMs)) looks.set(other, seen.slice(-1));
  }
  return isPaired;
}

/** Names the first server at an address, and its restarts, by that address. Other servers get their start time appended. */
function processAt(address: string, looks: Looks, { startedAt }: Figures): string {
  const last = looks.get(address)?.at(-1);
  if (last === undefined || last.startedAt === null || startedAt === null) return address;
  const other = `${address}@${startedAt}`;
  const readAt = (wallNow().getTime() - (monoMs() - last.atMs)) / 1000;
  return !looks.has(other) && isComparable({ startedAt: last.startedAt, readAt }, startedAt) ? address : other;
}
