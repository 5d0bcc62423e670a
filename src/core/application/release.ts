// The result of replacing an application's release with another.
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { type Json, ownField } from "../../util/json.ts";
import { createError, type FiredrillError } from "../errors.ts";

/** The two releases of a command with `--upgrade-from`. */
export interface Releases {
  readonly names: Readonly<Record<"old" | "new", string>>;
  /** Null after a change that did not finish. */
  readonly installed: () => "old" | "new" | null;
  readonly canChange: (to: "old" | "new") => boolean;
  /** Pods reach nothing outside the cluster, so a CronJob may run unasked. */
  readonly isSealed?: boolean;
  /** The CronJobs that both releases have, whose manifests differ, and that the new one doesn't suspend. */
  readonly changingCronJobs?: readonly string[];
}

export interface ChangedObject {
  readonly kind: string;
  /** "shop/web", or only its name if it has no namespace. */
  readonly name: string;
}

/** The evidence of a `release.change` operation. It holds no secret. */
export interface ReleaseChanged {
  readonly to: "new" | "old";
  /** `rejected`: helm, kubectl or a hook failed. `stuck`: a hook or a rollout did not finish. */
  readonly status: "done" | "rejected" | "stuck";
  readonly tookMs: number;
  /** Names the field, hook or pod. Absent if it is done. */
  readonly problem?: Message;
  /** A sentence with the database's error in the failed pod's log. */
  readonly sqlError?: Message;
  /** The objects still unready at the time limit, and advice on a shorter wait. */
  readonly waited?: Message;
  /** Whether it was rejected for a field that no update may change. */
  readonly isImmutable?: boolean;
  /** It is stuck only because no node took a pod, which a larger cluster might have. */
  readonly lacksRoom?: true;
  /** It stopped half-way although no pod is in trouble, as when it waits for a person. */
  readonly isHalted?: true;
  /** Both releases have the same objects and hooks, apart from their labels. */
  readonly isIdentical?: true;
  /** Workloads with another template, which have no pod in either release. */
  readonly idle?: readonly string[];
  /** Custom resources that ask for other pods, and whose operator has replaced none. */
  readonly ignored?: readonly string[];
  /** Changed objects whose effect no pod showed. Absent if there are none. */
  readonly unexercised?: readonly ChangedObject[];
  /** Workloads whose new template never ran, because of `OnDelete`, a partition or a pause. */
  readonly heldBack?: readonly string[];
  /** Workloads, as "NAMESPACE/NAME". `replaced` ones have another pod template. */
  readonly workloads: Readonly<
    Record<"added" | "removed" | "replaced" | "stuck", readonly string[]>
  >;
  /** Hooks and other Jobs that ran, as seen by the runner, in ms since the operation began. */
  readonly jobs: readonly {
    readonly name: string;
    readonly fromMs: number;
    readonly toMs: number;
  }[];
}

export function toEvidence(changed: ReleaseChanged): Json {
  return changed as unknown as Json;
}

/** Reads an operation's evidence as a change of release. Null unless the operation has returned. */
export function readReleaseChanged(evidence: Json): ReleaseChanged | null {
  return ownField(evidence, "workloads") === undefined
    ? null
    : (evidence as unknown as ReleaseChanged);
}

/** Words an upgrade or rollback that is done. */
export function describeReleaseChange({ to, tookMs, workloads }: ReleaseChanged): Message {
  const took = formatDuration(tookMs);
  const names = [...workloads.replaced, ...workloads.added];
  if (names.length > 0)
    return to === "new"
      ? say`The upgrade took ${took}, and rolled out ${abbreviateList(names)}.`
      : say`The rollback took ${took}, and rolled out ${abbreviateList(names)}.`;
  return to === "new"
    ? say`The upgrade took ${took} and replaced no pod, so no rollout was tested. If the code changed, give each release its own image tag. To test changed settings, add application/rolling-restart.`
    : say`The rollback took ${took} and replaced no pod, so no rollout was tested.`;
}

export function missingReleases(): FiredrillError {
  return createError(
    "GUARD_REFUSED",
    say`this drill needs an old release, which --upgrade-from installs on a disposable kind cluster`,
    say`name both releases: --target kind --upgrade-from OLD --deploy NEW`,
  );
}
