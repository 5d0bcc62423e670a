// Shared benchmark code: alternating rounds, and ratios with their ranges.
import { monoMs } from "../src/util/clock.ts";

/** One comparison, with every raw point. */
export interface Result {
  readonly group: string;
  readonly name: string;
  readonly ours: string;
  readonly peer: string;
  readonly oursMs: readonly number[];
  readonly peerMs: readonly number[];
  /** One ratio per round. */
  readonly ratios: readonly number[];
  /** Notes on the method, where it is not obvious. */
  readonly notes: readonly string[];
  /** Other measurements, per round. */
  readonly also: Readonly<Record<string, readonly number[]>>;
}

export interface Group {
  readonly name: string;
  /** The reason the group cannot run here; null if it can. */
  readonly unable: () => Promise<string | null>;
  readonly run: (progress: (line: string) => void) => Promise<readonly Result[]>;
}

/** One measured run: its duration and any other measurements. */
export interface Point {
  readonly ms: number;
  readonly also?: Readonly<Record<string, number>>;
}

/** Times a synchronous function. */
export function measure(work: () => void): Point {
  const startedMs = monoMs();
  work();
  return { ms: monoMs() - startedMs };
}

/**
 * Runs discarded warm-up rounds, then measured rounds, alternating whether Firedrill or the peer
 * goes first.
 */
export async function compare(
  what: Pick<Result, "group" | "name" | "ours" | "peer"> & Partial<Pick<Result, "notes">>,
  rounds: { readonly warmUp: number; readonly kept: number },
  runOurs: (round: number) => Point | Promise<Point>,
  runPeer: (round: number) => Point | Promise<Point>,
  progress: (line: string) => void = () => undefined,
): Promise<Result> {
  const ours: Point[] = [];
  const peers: Point[] = [];
  for (let round = -rounds.warmUp; round < rounds.kept; round++) {
    let first: Point;
    let second: Point;
    if (round % 2 === 0) {
      first = await runOurs(round);
      second = await runPeer(round);
    } else {
      second = await runPeer(round);
      first = await runOurs(round);
    }
    progress(
      `${what.name}, ${round < 0 ? "warm-up" : `round ${round + 1}`}: ours ${first.ms.toFixed(0)} ms, peer ${second.ms.toFixed(0)} ms`,
    );
    if (round < 0) continue;
    ours.push(first);
    peers.push(second);
  }
  const oursMs = ours.map(({ ms }) => ms);
  const peerMs = peers.map(({ ms }) => ms);
  return {
    ...what,
    notes: what.notes ?? [],
    oursMs,
    peerMs,
    ratios: oursMs.map((ms, index) => ms / (peerMs[index] ?? Number.NaN)),
    also: { ...collectExtras("ours", ours), ...collectExtras("peer", peers) },
  };
}

function collectExtras(
  who: string,
  points: readonly Point[],
): Readonly<Record<string, readonly number[]>> {
  const names = new Set(points.flatMap(({ also = {} }) => Object.keys(also)));
  return Object.fromEntries(
    [...names].map((name) => [
      `${who} ${name}`,
      points.map(({ also = {} }) => also[name] ?? Number.NaN),
    ]),
  );
}

/** Smallest, median and largest. */
export function range(values: readonly number[], digits: number): string {
  return [0, 0.5, 1].map((share) => percentile(values, share).toFixed(digits)).join(" / ");
}

export function percentile(values: readonly number[], share: number): number {
  return values.toSorted((a, b) => a - b)[Math.round((values.length - 1) * share)] ?? Number.NaN;
}
