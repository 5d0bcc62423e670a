// The reasons that a workload's containers stopped again, or never became ready, after the fault.

import { isImageFailure } from "../../../../core/kube/containers/image-failure.ts";
import { say } from "../../../../text/say.ts";
import { parseQuantity } from "../../../../util/parse-quantity.ts";
import { cureExit, cureMemory, cureProbe } from "../../core/container-cures.ts";
import type { PodDiagnosis } from "../../core/records.ts";
import type { PodPhase } from "../pod-history.ts";
import { applyCure, findSettings } from "./apply-cure.ts";
import type { Cause } from "./cause.ts";
import type { Failure } from "./failure.ts";
import { splitByPod } from "./pod-events.ts";
import { explainProbeKill } from "./probe-kills.ts";

const MIB = 2 ** 20;

/** Finds why a workload's containers never started, died or stayed unready. */
export function explainCrashes(failure: Failure): readonly Cause[] {
  const cause =
    explainMissingObject(failure) ??
    explainMissingImage(failure) ??
    explainTinyMemory(failure) ??
    explainProbeKill(failure) ??
    explainMemory(failure) ??
    (failure.isCrashLooping ? explainCrashLoop(failure) : explainUnready(failure));
  return cause === null ? [] : [cause];
}

function explainMissingObject({ traits, diagnoses }: Failure): Cause | null {
  const { missing } = diagnoses.find((each) => each.isGone !== true && each.missing) ?? {};
  if (missing === undefined) return null;
  const object = `${missing.kind} ${traits.name.split("/")[0]}/${missing.name}`;
  const explanation =
    missing.key === undefined
      ? {
          what: say`Likely cause: a new pod of ${traits.name} can't start, because ${object} doesn't exist.`,
          advice: say`Create ${object}, or correct its name in the manifest that refers to it.`,
        }
      : {
          what: say`Likely cause: a new pod of ${traits.name} can't start, because ${object} has no key "${missing.key}".`,
          advice: say`Add that key to ${object}, or correct the key in the manifest that refers to it.`,
        };
  return { id: "missing-object", ...explanation, patch: "" };
}

function explainMissingImage({ traits, history }: Failure): Cause | null {
  const reason = splitByPod(history)
    .map((own) => own.at(-1))
    .find((last) => last?.state === "starting" && isImageFailure(last.reason ?? ""))?.reason;
  if (reason === undefined) return null;
  return {
    id: "no-image",
    what: say`Likely cause: a new pod of ${traits.name} can't get its image (${reason}).`,
    advice: say`Check the image's name, tag and pull secret. If you built it on this machine, add --load-image.`,
    patch: "",
  };
}

/** Kubernetes accepts "512m" as half a byte. The pod then fails in ways that don't name memory. */
function explainTinyMemory({ traits, diagnoses }: Failure): Cause | null {
  const { name, memoryLimit } =
    diagnoses
      .filter(({ isGone }) => isGone !== true)
      .flatMap(({ containers = [] }) => containers)
      .find((each) => {
        const bytes = parseQuantity(each.memoryLimit ?? "") ?? 0;
        return bytes > 0 && bytes < MIB;
      }) ?? {};
  if (name === undefined || memoryLimit === undefined) return null;
  return {
    id: "out-of-memory",
    what: say`Likely cause: container "${name}" of ${traits.name} has a memory limit of "${memoryLimit}", which is less than 1 MiB.`,
    advice: say`Correct the unit in resources.limits.memory: "Mi" is mebibytes, "m" is thousandths of a byte, and a bare number is bytes.`,
    patch: "",
  };
}

function explainMemory(failure: Failure): Cause | null {
  const { traits, history, diagnoses, initial } = failure;
  const pod = splitByPod(history).find((own) => ranOutOfMemory(own, failure))?.[0]?.pod;
  if (pod === undefined) return null;
  const cause: Cause = {
    id: "out-of-memory",
    what: say`Likely cause: a container of ${traits.name} ran out of memory (OOMKilled).`,
    advice: say`Raise its memory limit, or make it use less.`,
    patch: "",
  };
  const killed = diagnoses.find(({ stopped }) => stopped?.reason === "OOMKilled");
  const diagnosis = killed ?? diagnoses.find((each) => each.pod === pod) ?? { pod };
  const container = findSettings(diagnosis, killed?.stopped?.container, failure);
  const earlier = initial.containers?.find(({ name }) => name === container?.name);
  return applyCure(cause, diagnosis, container, (each) => cureMemory(each, earlier), failure);
}

/**
 * Whether a pod was OOMKilled after the fault. Its status also keeps the reason of an earlier stop.
 */
function ranOutOfMemory(own: readonly PodPhase[], { faultAtMs }: Failure): boolean {
  const kills = own.filter(({ reason }) => reason === "OOMKilled");
  const old = kills.findLast(({ atMs }) => atMs <= faultAtMs);
  return kills.some(({ restarts }) => restarts > (old?.restarts ?? -1));
}

function explainCrashLoop(failure: Failure): Cause {
  const cause: Cause = {
    id: "crash-loop",
    what: say`Likely cause: a container of ${failure.traits.name} keeps exiting after it starts (CrashLoopBackOff).`,
    advice: say`Fix the error in its log.`,
    patch: "",
  };
  const crashing = failure.diagnoses.find(({ stopped, isGone }) => stopped && isGone !== true);
  if (crashing === undefined) return cause;
  const container = findSettings(crashing, crashing.stopped?.container, failure);
  return applyCure(cause, crashing, container, (each) => cureExit(each, crashing), failure);
}

function explainUnready(failure: Failure): Cause | null {
  const { traits, history, diagnoses } = failure;
  const findFailure = ({ probeFailures = [] }: PodDiagnosis) =>
    probeFailures.find(({ name }) => name === "readinessProbe");
  const unready = diagnoses.find(
    (each) =>
      each.isGone !== true &&
      history.findLast(({ pod }) => pod === each.pod)?.state === "starting" &&
      (findFailure(each) !== undefined ||
        each.podEvents.some((line) => line.includes("Readiness probe failed"))),
  );
  if (unready === undefined) return null;
  const cause: Cause = {
    id: "never-ready",
    what: say`Likely cause: pod ${unready.pod} of ${traits.name} runs, but keeps failing its readiness probe.`,
    advice: say`Check its events and log in the report for what it is waiting for.`,
    patch: "",
  };
  const probe = findFailure(unready);
  if (probe === undefined) return cause;
  const container = findSettings(unready, probe.container, failure);
  return applyCure(
    cause,
    unready,
    container,
    (each) => cureExit(each, unready) ?? cureProbe(each, probe),
    failure,
  );
}
