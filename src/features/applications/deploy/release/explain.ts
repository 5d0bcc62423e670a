// Says in one line why an upgrade or rollback failed, from the errors of helm or kubectl, or from
// the pod that is stuck.

import type { ReleaseChanged } from "../../../../core/application/release.ts";
import { objectName } from "../../../../core/kube/objects.ts";
import { type Message, say } from "../../../../text/say.ts";
import { reportProgress } from "../../../../util/op-progress.ts";
import { type DiagnosisContext, diagnose } from "../diagnose.ts";
import { countFailedPods, isJob } from "../failures/count-failures.ts";
import { isSqlError } from "../failures/error-line.ts";
import { lastLines } from "../programs.ts";
import type { Waiting } from "../readiness.ts";
import type { Mask } from "../secrets.ts";

const MAX_ERRORS = 3;
/** Warnings, the lines of a diff, and the patch that kubectl quotes. */
const NOISE =
  /^(?:[\s+{}-]|@@|warning:|level=|[IWE]\d{4} |\w+\.go:\d|to:$|Resource: |Name: )|applying patch:$/i;
const PREAMBLE =
  /^(?:Error: )?(?:UPGRADE FAILED: )?(?:(?:cannot patch|server-side apply failed|for: "STDIN").*: (?=\S+ "[^"]+" is invalid))?/;
/** An object that is printed in full, as Go or JSON. */
const DUMP = /(?:Invalid value: )?(?<!\S)[^\s{]*\{.*\}[^\s:]*:? ?/;
/** A patch that the API server could not decode, with all of its values. */
const PATCH_DUMP = /Invalid value: "map\[.*\]": /;
const ERROR_LINE = /error|fatal|panic|exception|fail|denied|refused|does not exist/i;

/**
 * Shortens the errors of helm or kubectl to one masked line, with the objects and fields that they
 * name.
 */
export function summarizeRejection(stderr: string, mask: Mask): string {
  const lines = stderr
    .replaceAll(/:?\s*\n\s*(?:\* |- (?=\.)|(?= {2}[a-z]+ ))/g, ": ")
    .split(/\n| && (?=cannot patch|server-side|failed to)/);
  const errors = lines.filter((line) => line !== "" && !NOISE.test(line));
  const short = (errors.length > 0 ? errors : lines).map((line) =>
    line.replace(PREAMBLE, "").replace(PATCH_DUMP, "").replace(DUMP, ""),
  );
  return lastLines(mask([...new Set(short)].slice(0, MAX_ERRORS).join("\n"))).join("; ");
}

type Explained = Required<Pick<ReleaseChanged, "problem">> & Pick<ReleaseChanged, "sqlError">;

/** Says why an object is not ready, and reports its pod's events and last log lines as progress. */
export async function explainWaiting(
  waiting: Waiting,
  context: DiagnosisContext,
  signal: AbortSignal,
): Promise<Explained> {
  const { name, pod, trouble } = waiting;
  const found = await diagnose(waiting, context, signal);
  const { what, advice, details = [], output, error, failedPod } = found;
  for (const line of details) reportProgress(line);
  const headline = trouble === null ? (describeUnfinished(waiting) ?? what) : what;
  const podName = failedPod ?? pod?.metadata.name;
  const named =
    podName === undefined || pod === waiting.object ? headline : say`${headline} (pod ${podName})`;
  if (trouble?.type === "image" || trouble?.type === "placement")
    return { problem: say`${named}; ${advice}` };
  if (error !== undefined && isSqlError(error))
    return { problem: named, sqlError: say`The log of ${name} has this SQL error: ${error.line}` };
  const line =
    error?.line ??
    output
      // A container that crashes fails its readiness probe too, which explains nothing.
      .filter((each) => trouble?.type !== "crash" || !each.includes("Readiness probe failed"))
      .findLast((each) => !/^(?:\s*at |BackOff)/.test(each) && ERROR_LINE.test(each)) ??
    (failedPod === undefined ? undefined : output.at(-1));
  return { problem: line === undefined ? named : say`${named}: ${line.trim()}` };
}

/** Null for a workload, and for a Job whose failed pods the diagnosis counts. */
function describeUnfinished(waiting: Waiting): Message | null {
  const { name, pod } = waiting;
  if (countFailedPods(waiting) > 0) return null;
  if (pod?.status?.phase === "Failed") return say`pod ${objectName(pod)} failed`;
  return isJob(waiting) ? say`Job ${name} did not finish` : null;
}
