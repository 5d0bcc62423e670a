// Gives a cause the advice and patch that fit the settings of the container in trouble.

import type { ContainerSettings } from "../../../../core/application/container-settings.ts";
import { sentence } from "../../../../text/layout.ts";
import type { Cure } from "../../core/container-cures.ts";
import type { PodDiagnosis } from "../../core/records.ts";
import { blameOldRelease, type Cause } from "./cause.ts";
import type { Failure } from "./failure.ts";
import { containerPatch } from "./patches.ts";

type TroubledPod = Pick<PodDiagnosis, "pod" | "isGone" | "containers">;

/**
 * Finds the settings with which a pod ran a container, by default the serving one. Undefined if the
 * journal has none.
 */
export function findSettings(
  troubled: TroubledPod,
  container: string | undefined,
  failure: Failure,
): ContainerSettings | undefined {
  const { traits, initial } = failure;
  const { containers } = isInitial(troubled, failure) ? initial : traits;
  const name = container ?? traits.container;
  return (troubled.containers ?? containers)?.find((each) => each.name === name);
}

/** Whether the pod ran before the fault. A StatefulSet's name says nothing about that. */
function isInitial({ pod, isGone }: TroubledPod, { initial }: Failure): boolean {
  const keepsNames = initial.kind === "StatefulSet" && isGone !== true;
  return !keepsNames && initial.pods.some(({ name }) => name === pod);
}

/** Returns the cause as it is if the settings are unknown, or none of them helps. */
export function applyCure(
  cause: Cause,
  troubled: TroubledPod,
  container: ContainerSettings | undefined,
  findCure: (container: ContainerSettings) => Cure | null,
  failure: Failure,
): Cause {
  const cure = container && findCure(container);
  if (container === undefined || cure == null) return cause;
  const { manifest, release } = failure;
  const newest = manifest.containers?.find(({ name }) => name === container.name);
  const mayBeOlder =
    troubled.isGone === true ||
    release === "old" ||
    (release === "new" && isInitial(troubled, failure));
  if (mayBeOlder && newest !== undefined && cure.isIn(newest)) return blameOldRelease(cause);
  const patch = containerPatch(manifest, container, cure.lines);
  return { ...cause, advice: sentence(cure.advice), patch };
}
