// The first read of a profile's cluster: its API, and each machine with its identity verified.

import { errorOf, errorText, FiredrillError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { type ApiLook, frontOfProfile, lookAtApi } from "./api.ts";
import type { Chosen } from "./choose.ts";
import { compareIdentity } from "./identity.ts";
import { expectedMachines, type Proved, proveMachines } from "./machines.ts";
import type { Profile } from "./profile.ts";

export interface FirstRead {
  /** Null without Kubernetes, or if neither a kubeconfig nor this home has it. */
  readonly front: string | null;
  readonly api: ApiLook | null;
  /** The error from querying the API; null on success or without Kubernetes. */
  readonly apiProblem: FiredrillError | null;
  /** Their connections are open, and the caller must close them. */
  readonly machines: readonly Proved[];
}

/** Never throws for an unreachable API or machine. */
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
        // This is a different cluster, so don't log in to its nodes. Any undo belongs on the remembered ones.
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

/** Whether its machines are accessed, which requires the node list. */
function hasNodes({ ssh, nodes, etcdHosts }: Pick<Profile, "ssh" | "nodes" | "etcdHosts">): boolean {
  return ssh !== null || nodes !== undefined || Object.keys(etcdHosts).length > 0;
}
