// Stops and starts a control plane static pod by moving its manifest out of the kubelet's folder
// and back. Implements `Keeper`, the interface through which drills control a supervised process.

import { readScript } from "../../../system/read-script.ts";
import { say } from "../../../text/say.ts";
import type { NodeMachine } from "../../access/node-access.ts";
import { runReadOnly } from "../../access/run-script.ts";
import type { EtcdKeeper, EtcdProgram, Keeper } from "../keeper.ts";
import { needsNoConfigFile } from "../needs-no-config-file.ts";
import type { ControlPlaneRole } from "../processes.ts";
import { HELD, MANIFESTS, ORIGINAL, STATIC_PODS } from "./paths.ts";
import type { StaticPod } from "./static-pod.ts";
import { needsImages, needsSoleManifest } from "./static-pod-needs.ts";
import { startEditedPod, startPod, stopPod } from "./static-pods.ts";

const ASK_MS = 60_000;

/** An image reference that containerd accepts; it must not look like an option. */
const IMAGE = /^[\w][\w./:@-]*$/;
/** The image named by the manifest, wherever that is now. */
const FIND_IMAGE = readScript(import.meta.url, "scripts/find-image.sh");

/** Lists those of the manifests that give etcd a config file, by a flag or a variable. */
const FIND_CONFIG_FILE = `grep -lsE '^[^#]*(-config-file|ETCD_CONFIG_FILE)' "$@" || true`;

/** $1 image, $2 folder. Copies its programs there, and prints their names. */
const UNPACK_PROGRAMS = readScript(import.meta.url, "scripts/unpack-programs.sh");

export function staticPodKeeper(machine: NodeMachine, role: ControlPlaneRole): Keeper {
  const pod = staticPod(machine, role);
  const { manifest } = pod;
  const { via } = machine.access;
  return {
    machine,
    role,
    controlPlaneOnly: true,
    needs: [],
    restartNeeds: [
      needsSoleManifest(pod),
      needsImages(machine, [manifest], {
        what: say`the image of ${role}`,
        purpose: say`start it again`,
      }),
    ],
    stop: (how, scanner, signal) => stopPod(pod, how, scanner, signal),
    start: (scanner, signal) => startPod(pod, scanner, signal),
    describeStop: (how) => {
      const away = `${via} mv ${MANIFESTS}/${manifest} ${HELD}/${manifest}`;
      return how === "kill"
        ? `${away} && ${via} kill -KILL PID-OF-${role}`
        : `${away} (the kubelet ends its container)`;
    },
    describeStart: () =>
      `${via} mv ${HELD}/${manifest} ${MANIFESTS}/${manifest} (the kubelet starts its container)`,
    undoTimer: {
      stop: (how) => ["dm_stop", manifest, role, how],
      start: ["release_manifest", manifest],
      wait: ["dm_await", role],
      startWith: ["start_pod_with", manifest],
    },
  };
}

export function etcdPodKeeper(machine: NodeMachine): EtcdKeeper {
  const pod = staticPod(machine, "etcd");
  const { manifest } = pod;
  return {
    ...staticPodKeeper(machine, "etcd"),
    startWithNeeds: [
      needsNoConfigFile(machine, FIND_CONFIG_FILE, [
        `${MANIFESTS}/${manifest}`,
        `${HELD}/${manifest}`,
      ]),
    ],
    startWith: (args, scan, scanner, signal) => startEditedPod(pod, args, scan, scanner, signal),
    describeStartWith: (args, joining) => {
      const then = joining ? "; once it has joined, the original is put back" : "";
      return `${machine.access.via} mv ${HELD}/${manifest} ${ORIGINAL}/${manifest}, and ${MANIFESTS}/${manifest} with ${args.join(" ")} in its place${then}`;
    },
    program: (signal) => readEtcdProgram(pod, signal),
    whyItMayStart: say`etcd's static pod manifest is in place, so the kubelet may start etcd at any moment`,
    log: "/var/log/pods",
    shellName: "",
  };
}

function staticPod(machine: NodeMachine, role: ControlPlaneRole): StaticPod {
  return {
    machine,
    role,
    manifest: STATIC_PODS.find((each) => each.role === role)?.manifest ?? `${role}.yaml`,
  };
}

/** The version comes from the image tag: "3.5.24" for etcd:3.5.24-0. */
async function readEtcdProgram(
  { machine, manifest }: StaticPod,
  signal: AbortSignal,
): Promise<EtcdProgram> {
  const places = [`${HELD}/${manifest}`, `${MANIFESTS}/${manifest}`];
  const image = await runReadOnly(
    machine,
    FIND_IMAGE,
    places,
    { timeoutMs: ASK_MS, what: say`reading etcd's manifest` },
    signal,
  );
  if (!IMAGE.test(image))
    return {
      version: null,
      image: null,
      whyNoImage: say`found no etcd manifest that specifies an image`,
      copy: { script: UNPACK_PROGRAMS, from: "" },
    };
  return {
    version: /:v?(\d+\.\d+\.\d+)/.exec(image)?.[1] ?? null,
    image,
    whyNoImage: null,
    copy: { script: UNPACK_PROGRAMS, from: image },
  };
}
