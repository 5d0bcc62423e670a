// The shell that moves static pod manifests, written out here once: the operations run it, and dead-men on the node carry it along.
// Everything is a rename within one file system, so bytes, mode and owner stay; a script that is killed in between leaves a state from which
// the same script, or the other one, goes on.

import { readScript } from "../../../system/read-script.ts";
import { SIGNAL_SCRIPT } from "../processes.ts";
import { BESIDE_MANIFESTS, HELD, MANIFESTS, ORIGINAL, RUNTIME_TASKS } from "./paths.ts";

/**
 * `hold_manifest NAME`: takes a manifest away and keeps it. An edited one goes, and the original is what is kept.
 * `release_manifest NAME`: puts the original in its place. `manifest_lost`: neither knows of one of that name.
 */
export const MANIFEST_FUNCTIONS: string = readScript(import.meta.url, "scripts/manifest-functions.sh", {
  MANIFESTS,
  HELD,
  ORIGINAL,
  BESIDE_MANIFESTS,
});

/**
 * Goes before a command: process $2, started at $3, is frozen during it and killed after it. Otherwise the kubelet's SIGTERM can come first, the process
 * hands over its lease, and the drill measures a clean stop. It is one script, so that a runner that dies leaves nothing frozen.
 */
export const THEN_KILL: string = `${readScript(import.meta.url, "scripts/then-kill.sh", { SIGNAL_SCRIPT })}then_kill "$2" "$3" `;

/**
 * `edit_manifest NAME FILE`: the file takes the manifest's place, the original is kept. Until it stands there, no manifest does: the kubelet must
 * not run the original meanwhile.
 */
export const EDIT_FUNCTION: string = readScript(import.meta.url, "scripts/edit-manifest.sh", { ORIGINAL, HELD, MANIFESTS });

/** `start_pod_with NAME SETTING=VALUE…` does for a dead-man what static-pod-args.ts does for the runner. The flags go last, where they win. */
export const START_POD_WITH: string = `${EDIT_FUNCTION}${readScript(import.meta.url, "scripts/start-pod-with.sh", { HELD })}`;

/**
 * `runtime_busy`: the container runtime began or ended something less than two seconds ago. A kubelet that is ended while it has a sandbox made loses that
 * pod for a minute or two: containerd keeps the sandbox's name until its own 60 s are over, and refuses it to the next kubelet. With a runtime other than
 * containerd nobody can tell, and it is taken for idle.
 */
export const RUNTIME_FUNCTION: string = readScript(import.meta.url, "scripts/runtime-busy.sh", { RUNTIME_TASKS });
