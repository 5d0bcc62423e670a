// Restores the addresses that the cluster knows its nodes by, after docker reassigned them (as it
// does on restart).

import { createError } from "../../core/errors.ts";
import { startWithAddress } from "../../nodes/access/docker/addresses.ts";
import { docker, dockerOrThrow } from "../../nodes/access/docker/command.ts";
import { joinTexts } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import type { KindContainer } from "./cluster.ts";

const STOP_MS = 90_000;
const START_MS = 90_000;

/** Containers to stop so that control planes can get their addresses back. */
export interface AddressRepair {
  /**
   * Control planes that have the wrong address, or are stopped while another container of the
   * cluster has theirs.
   */
  readonly moved: readonly KindContainer[];
  /** Workers or the load balancer that now have such an address. They work with any address. */
  readonly squatters: readonly KindContainer[];
}

/**
 * Plans the moves from the known addresses, without side effects. A sole control plane needs none,
 * because its node fixes its own files.
 */
export function planAddressRepair(
  containers: readonly KindContainer[],
  known: ReadonlyMap<string, string>,
): AddressRepair {
  const controlPlanes = containers.filter(({ role }) => role === "control-plane");
  if (controlPlanes.length < 2) return { moved: [], squatters: [] };
  const wanted = new Map(
    controlPlanes.flatMap(({ name }) =>
      known.has(name) ? [[known.get(name), name] as const] : [],
    ),
  );
  const squatting = containers.filter(
    ({ name, address }) => address !== "" && (wanted.get(address) ?? name) !== name,
  );
  const robbed = new Set(squatting.map(({ address }) => wanted.get(address)));
  const moved = controlPlanes.filter(
    ({ name, address }) =>
      known.has(name) && (address === "" ? robbed.has(name) : address !== known.get(name)),
  );
  return { moved, squatters: squatting.filter((each) => !moved.includes(each)) };
}

/** Throws TARGET_UNREACHABLE, listing the changed addresses and the command that restores them. */
export function refuseMoved(
  cluster: string,
  { moved }: AddressRepair,
  known: ReadonlyMap<string, string>,
): never {
  const each = moved.map(({ name: node, address }) => {
    const before = known.get(node) ?? "?";
    return address === ""
      ? say`${node} has no address (was ${before})`
      : say`${node} has ${address} (was ${before})`;
  });
  throw createError(
    "TARGET_UNREACHABLE",
    say`Docker changed the node addresses of kind cluster "${cluster}": ${joinTexts(each)}`,
    say`node addresses can change when Docker restarts; restore them with: firedrill recover --target kind:${cluster} --sweep`,
  );
}

/**
 * Stops them all, starts the control planes with their addresses, then starts the others with their
 * old ones if free.
 */
export async function restoreAddresses(
  { moved, squatters }: AddressRepair,
  known: ReadonlyMap<string, string>,
  signal: AbortSignal,
): Promise<void> {
  const running = [...moved, ...squatters]
    .filter(({ address }) => address !== "")
    .map(({ name }) => name);
  if (running.length > 0)
    await dockerOrThrow(["stop", "--time", "30", ...running], { timeoutMs: STOP_MS }, signal);
  for (const { name } of moved) await startWithAddress(name, known.get(name) ?? null, signal);
  for (const { name } of squatters) {
    // A different address is better than staying down, so fall back to docker's own start, which
    // takes any free one.
    const before = known.get(name);
    const started =
      before !== undefined && (await startWithAddress(name, before, signal).then(yes, no));
    if (!started) await docker(["start", name], { timeoutMs: START_MS }, signal);
  }
}

const yes = (): boolean => true;
const no = (): boolean => false;
