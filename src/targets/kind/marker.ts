// What says that a cluster may be broken: on its control planes, because that is where nobody's kubectl apply can copy it to another cluster.
import { dirname } from "node:path/posix";
import type { NodeMachine } from "../../nodes/access/node-access.ts";
import type { Manifest } from "../../operations/kube/sample-workloads.ts";

/** Present on the control plane nodes of clusters that Firedrill made: they may be broken without approval. */
const DISPOSABLE = "/etc/kubernetes/firedrill/disposable";
const WRITE = `mkdir -p "$1" && chmod 700 "$1" && printf '%s\\n' "$3" >"$2"`;
/** Longest a control plane is waited for when it is only asked whether the marker is there. */
const ASK_MS = 3000;

/** Marks a cluster of ours. */
export async function mark(machines: readonly NodeMachine[], signal: AbortSignal): Promise<void> {
  const text = "Made by Firedrill. It may be broken at any time without asking anybody.";
  for (const { access, controlPlane } of machines) {
    if (controlPlane) await access.script(WRITE, [dirname(DISPOSABLE), DISPOSABLE, text], {}, signal);
  }
}

/** The same for people who look at it with kubectl. It is not what is asked. */
export function markerObject(createdAt: string): Manifest {
  return {
    resource: "configmaps",
    object: {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "firedrill-target", namespace: "kube-system" },
      data: { disposable: "true", createdAt, note: "Made by Firedrill. It may be broken at any time without asking anybody." },
    },
  };
}

/** Whether the marker is on a control plane that can be asked; null when none can. */
export async function isMarked(machines: readonly NodeMachine[], signal: AbortSignal): Promise<boolean | null> {
  for (const { access, controlPlane } of machines) {
    if (!controlPlane) continue;
    try {
      const { exitCode } = await access.script('[ -f "$1" ]', [DISPOSABLE], { timeoutMs: ASK_MS }, signal);
      return exitCode === 0;
    } catch {
      signal.throwIfAborted();
    }
  }
  return null;
}
