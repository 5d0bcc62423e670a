// The first read of a profile's cluster: its API, and each machine with its identity verified.

import { createError, errorText, FiredrillError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { type ApiState, readApiState, readFrontUrl } from "./api.ts";
import type { ChosenProfile } from "./choose.ts";
import { compareIdentity } from "./identity.ts";
import { type CheckedMachine, checkMachines, expectedMachines } from "./machines.ts";
import type { Profile } from "./profile.ts";

export interface FirstRead {
  /** Null without Kubernetes, or if neither a kubeconfig nor this home has it. */
  readonly front: string | null;
  readonly api: ApiState | null;
  /** The error from querying the API; null on success or without Kubernetes. */
  readonly apiProblem: FiredrillError | null;
  /** Their connections are open, and the caller must close them. */
  readonly machines: readonly CheckedMachine[];
}

/** Never throws for an unreachable API or machine. */
export async function readProfileState({ name, profile, memory }: ChosenProfile, signal: AbortSignal): Promise<FirstRead> {
  let front = memory?.front ?? null;
  let api: ApiState | null = null;
  let apiProblem: FiredrillError | null = null;
  if (profile.kube !== null) {
    try {
      front = await readFrontUrl(profile.kube);
      api = await readApiState(profile.kube, front, hasNodes(profile), signal);
      const identity = compareIdentity(name, profile, { uid: api.uid, machines: new Map() });
      if (identity?.ok === false && profile.cluster?.uid != null && api.uid !== null) {
        // This is a different cluster, so don't log in to its nodes. Any undo belongs on the remembered ones.
        [front, api] = [memory?.front ?? null, null];
        apiProblem = createError("GUARD_REFUSED", identity.message ?? say`${identity.detail}`);
      }
    } catch (error) {
      signal.throwIfAborted();
      apiProblem = error instanceof FiredrillError ? error : createError("KUBE_UNREACHABLE", say`${errorText(error)}`, undefined, error);
    }
  }
  const before = memory?.nodes ?? [];
  const nodes = api?.nodes ?? before.filter(({ isNode }) => isNode).map((node) => ({ ...node, bootId: null }));
  return { front, api, apiProblem, machines: await checkMachines(profile, expectedMachines(profile, nodes, before), signal) };
}

/** Whether its machines are accessed, which requires the node list. */
function hasNodes({ ssh, nodes, etcdHosts }: Pick<Profile, "ssh" | "nodes" | "etcdHosts">): boolean {
  return ssh !== null || nodes !== undefined || Object.keys(etcdHosts).length > 0;
}
