// Checks the machine on which the new nodes would run as privileged containers.
import { globSync, readFileSync } from "node:fs";
import { createError } from "../../../core/errors.ts";
import { say } from "../../../text/say.ts";

/** k3s and MicroK8s have the kubelet built in. */
const NODE_PROGRAM = /^Name:\t(kubelet|kubelite|k3s-server|k3s-agent)$/m;
/** A process in a container, such as the kubelet of a kind node, has one more id for that. */
const IN_CONTAINER = /^NSpid:\t\d+\t\d/m;

/** A kubelet gives this variable to every container. */
const IN_POD = /(?:^|\0)KUBERNETES_SERVICE_HOST=/;

/** Throws GUARD_REFUSED if this machine is a Kubernetes node, or a pod on one. */
export function refuseNodeAsHost(proc = "/proc"): void {
  const program = IN_POD.test(readProc(`${proc}/self/environ`))
    ? say`Firedrill in a pod`
    : globSync(`${proc}/[0-9]*/status`)
        .map(readProc)
        .filter((status) => !IN_CONTAINER.test(status))
        .map((status) => NODE_PROGRAM.exec(status)?.[1])
        .find((name) => name !== undefined);
  if (program !== undefined)
    throw createError(
      "GUARD_REFUSED",
      say`this machine is a Kubernetes node (it runs ${program}), and the rebuilt cluster's privileged pods could change it`,
      say`run Firedrill on a disposable VM, or rebuild on spare machines`,
    );
}

function readProc(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    // The process has ended.
    return "";
  }
}
