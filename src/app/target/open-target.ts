// From the process's own things to what the registry of targets takes.

import { FiredrillError } from "../../core/errors.ts";
import type { Target } from "../../core/target/target.ts";
import type { OpenRequest, TargetHost, TargetName } from "../../core/target/target-type.ts";
import { targetTypes, typeOf } from "../../targets/index.ts";
import type { Text } from "../../text/say.ts";
import type { Io } from "../io.ts";

/** What types of target may use of this process. */
export function hostOf(io: Io, onProgress: (what: Text) => void = () => undefined): TargetHost {
  const { home, cwd, env } = io;
  return { home, cwd, env, mayInstall: process.getuid?.() === 0, onProgress };
}

/** Opens a target that exists. Throws TARGET_UNKNOWN when it does not. */
export async function openTarget(io: Io, { type, ...request }: OpenRequest & TargetName, signal: AbortSignal): Promise<Target> {
  return typeOf({ type, name: request.name }).open(hostOf(io), request, signal);
}

/** Takes a target away. `force`: also a cluster that Firedrill did not make. Gives what was running. */
export async function destroyTarget(
  io: Io,
  { type, name, force }: TargetName & { readonly force: boolean },
  signal: AbortSignal,
): Promise<{ readonly stopped: readonly string[] }> {
  return typeOf({ type, name }).destroy(hostOf(io), { name, force }, signal);
}

/** Names of the targets made from this home. */
export async function ownTargets(io: Io): Promise<readonly TargetName[]> {
  const names = await Promise.all(targetTypes.map(async ({ type, names }) => (await names(io.home)).map((name) => ({ type, name }))));
  return names.flat();
}

/** Whether opening failed for want of a way in, which says nothing about the cluster. */
export function isOutOfReach(error: unknown): boolean {
  return error instanceof FiredrillError && error.code === "MACHINES_UNREACHABLE";
}
