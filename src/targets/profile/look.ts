// The first look at a cluster that a profile describes: its API, and each machine with the proof that it is the one it should be.

import { errorOf, errorText, FiredrillError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { type ApiLook, frontOfProfile, lookAtApi } from "./api.ts";
import type { Chosen } from "./choose.ts";
import { compareIdentity } from "./identity.ts";
import { expectedMachines, type Proved, proveMachines } from "./machines.ts";
import type { Profile } from "./profile.ts";

export interface FirstRead {
  /** Null without Kubernetes, and where neither a kubeconfig nor this home knows it. */
  readonly front: string | null;
  readonly api: ApiLook | null;
  /** Why the API could not be asked; null where it was, or there is none. */
  readonly apiProblem: FiredrillError | null;
  /** Their accesses are open: whoever asked for the look lets go of them. */
  readonly machines: readonly Proved[];
}

/** Never throws because something does not answer. */
export async function lookAtProfile({ name, profile, memory }: Chosen, signal: AbortSignal): Promise<FirstRead> {
  let front = memory?.front ?? null;
  let api: ApiLook | null = null;
  let apiProblem: FiredrillError | null = null;
  if (profile.kube !== null) {
    try {
      front = await frontOfProfile(profile.kube);
      api = await lookAtApi(profile.kube, front, hasNodes(profile), signal);
      const identity = compareIdentity(name, profile, { uid: api.uid, machines: new Map() });
      if (identity?.ok === false && profile.cluster?.uid != null && api.uid !== null) {
        // Its nodes are none of ours: nobody logs in to them, and what is to be put back is where it was.
        [front, api] = [memory?.front ?? null, null];
        apiProblem = errorOf("GUARD_REFUSED", identity.message ?? say`${identity.detail}`);
      }
    } catch (error) {
      signal.throwIfAborted();
      apiProblem = error instanceof FiredrillError ? error : errorOf("KUBE_UNREACHABLE", say`${errorText(error)}`, undefined, error);
    }
  }
  const before = memory?.nodes ?? [];
  const nodes = api?.nodes ?? before.filter(({ isNode }) => isNode).map((node) => ({ ...node, bootId: null }));
  return { front, api, apiProblem, machines: await proveMachines(profile, expectedMachines(profile, nodes, before), signal) };
}

/** Whether its machines are reached, which takes knowing the nodes. */
function hasNodes({ ssh, nodes, etcdHosts }: Pick<Profile, "ssh" | "nodes" | "etcdHosts">): boolean {
  return ssh !== null || nodes !== undefined || Object.keys(etcdHosts).length > 0;
}
