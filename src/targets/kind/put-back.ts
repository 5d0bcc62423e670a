// Nodes that docker gave other addresses, as it does when it is restarted, back to those that the cluster knows them by.

import { errorOf } from "../../core/errors.ts";
import { startWithAddress } from "../../nodes/access/docker/addresses.ts";
import { docker, dockerDone } from "../../nodes/access/docker/command.ts";
import { joinTexts } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import type { KindContainer } from "./cluster.ts";

const STOP_MS = 90_000;
const START_MS = 90_000;

/** What has to be stopped so that control planes can have their addresses. */
export interface PutBack {
  /** Control planes that have another address than the cluster knows, or are off while somebody else of the cluster has theirs. */
  readonly moved: readonly KindContainer[];
  /** Others of the cluster that have such an address now: workers and the load balancer get along with any. */
  readonly squatters: readonly KindContainer[];
}

/** Pure: who must go where, with the addresses that are known by name. Nothing for one control plane: its node puts its own files right. */
export function planPutBack(containers: readonly KindContainer[], known: ReadonlyMap<string, string>): PutBack {
  const controlPlanes = containers.filter(({ role }) => role === "control-plane");
  if (controlPlanes.length < 2) return { moved: [], squatters: [] };
  const wanted = new Map(controlPlanes.flatMap(({ name }) => (known.has(name) ? [[known.get(name), name] as const] : [])));
  const squatting = containers.filter(({ name, address }) => address !== "" && (wanted.get(address) ?? name) !== name);
  const robbed = new Set(squatting.map(({ address }) => wanted.get(address)));
  const moved = controlPlanes.filter(
    ({ name, address }) => known.has(name) && (address === "" ? robbed.has(name) : address !== known.get(name)),
  );
  return { moved, squatters: squatting.filter((each) => !moved.includes(each)) };
}

/** Throws TARGET_UNREACHABLE with what is where; the hint is who puts it back. */
export function refuseMoved(cluster: string, { moved }: PutBack, known: ReadonlyMap<string, string>): never {
  const each = moved.map(({ name: node, address }) => {
    const before = known.get(node) ?? "?";
    return address === "" ? say`${node} has none and had ${before}` : say`${node} has ${address} and had ${before}`;
  });
  throw errorOf(
    "TARGET_UNREACHABLE",
    say`docker gave nodes of kind cluster "${cluster}" other addresses: ${joinTexts(each)}`,
    say`as happens when docker is restarted; put them back: firedrill recover --target kind:${cluster} --sweep`,
  );
}

/** Stops all of them, starts the control planes with their addresses, and then the others, with those they had where these are free. */
export async function putBack({ moved, squatters }: PutBack, known: ReadonlyMap<string, string>, signal: AbortSignal): Promise<void> {
  const running = [...moved, ...squatters].filter(({ address }) => address !== "").map(({ name }) => name);
  if (running.length > 0) await dockerDone(["stop", "--time", "30", ...running], { timeoutMs: STOP_MS }, signal);
  for (const { name } of moved) await startWithAddress(name, known.get(name) ?? null, signal);
  for (const { name } of squatters) {
    // Better somewhere else than off. Docker's own start comes last: it takes whatever is free.
    const before = known.get(name);
    const started = before !== undefined && (await startWithAddress(name, before, signal).then(yes, no));
    if (!started) await docker(["start", name], { timeoutMs: START_MS }, signal);
  }
}

const yes = (): boolean => true;
const no = (): boolean => false;
