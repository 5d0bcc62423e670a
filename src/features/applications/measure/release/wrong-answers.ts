// Explains a release whose new pods are ready, but keep answering a request with an error that the
// old pods did not give. It names the kind of error in their log, and what the release changed.

import { mayHoldData } from "../../../../core/application/state-sign.ts";
import { SAMPLE, statusCode } from "../../../../core/probe.ts";
import { joinSentences } from "../../../../measure/fold/words.ts";
import { joinTexts } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { ErrorKind } from "../../core/error-kinds.ts";
import type { Cause, Explanation } from "../causes/cause.ts";
import { isNamed } from "../causes/dependencies.ts";
import type { FailedRequest } from "../causes/failed-requests.ts";
import type { Failure } from "../causes/failure.ts";
import { listLasting } from "../causes/lasting.ts";
import { describeError } from "../causes/observations.ts";
import { LAG_MS, listArrivals } from "../causes/pod-events.ts";
import { listEdits } from "./list-edits.ts";
import type { ReleaseStep } from "./release-steps.ts";

/** Fewer wrong answers than this may be chance. */
const MIN_REQUESTS = 3;
const NOT_FOUND: ReadonlySet<number | undefined> = new Set([404, 410]);

const BY_KIND: Readonly<Record<ErrorKind, Explanation>> = {
  schema: {
    what: say`Their log says that a table or column is missing, so the schema doesn't match the code.`,
    advice: say`Check that the release includes the migration for it, and that the migration ran and succeeded before the new pods started.`,
  },
  "store-login": {
    what: say`Their log says that a database or broker refuses their login.`,
    advice: say`Check the user and password that the new release gives them.`,
  },
  module: {
    what: say`Their log says that a module can't be loaded.`,
    advice: say`Add that module to the new image, or correct its name.`,
  },
  setting: {
    what: say`Their log says that a setting is missing or wrong.`,
    advice: say`Give the new release the setting that its log asks for.`,
  },
  permission: {
    what: say`Their log says that a permission is denied.`,
    advice: say`Give their user access to the file or table that the log names.`,
  },
  file: {
    what: say`Their log says that a file is missing.`,
    advice: say`Add that file to the new image or mount it, or correct its path.`,
  },
};

/** Finds the well-known kind of error that the step's new pods keep logging. */
export function findLoggedKind({ diagnoses, initial, untilMs }: Failure): ErrorKind | undefined {
  // The logs are read after the last step. A StatefulSet's new pods have the old names.
  if (Number.isFinite(untilMs)) return undefined;
  const isOld = (pod: string): boolean =>
    initial.kind !== "StatefulSet" && initial.pods.some(({ name }) => name === pod);
  return diagnoses.find(({ pod, isGone, errorKind }) => errorKind && !isGone && !isOld(pod))
    ?.errorKind;
}

/** Blames the new release for wrong answers that began with its pods, and never ended. */
export function findWrongAnswers(failure: Failure, step: ReleaseStep): Cause | null {
  const request = listLasting(failure).findLast((each) => beganWithNewPods(each, failure));
  if (step.to !== "new" || request === undefined) return null;
  const { name } = failure.traits;
  const status = findStatus(request, failure);
  const answer = status === undefined ? describeError(request) : `HTTP ${status}`;
  const kind = findLoggedKind(failure);
  const isNotFound = request.code === SAMPLE.wrongBody || NOT_FOUND.has(status);
  const reason = kind ? BY_KIND[kind] : isNotFound && explainNotFound(failure);
  const edits = listEdits(name, step);
  const sentences = [
    say`Likely cause: the new pods of ${name} are ready, but keep failing ${request.placed.request} (${answer}), which the old pods served.`,
    ...(reason ? [reason.what] : []),
    ...(edits.length > 0
      ? [say`The release changed the workload's ${joinTexts(edits, ";")}.`]
      : []),
  ];
  return {
    id: kind === "schema" ? "schema-mismatch" : "new-release-fails",
    what: sentences.reduce((all, next) => joinSentences(all, next)),
    advice: reason
      ? reason.advice
      : say`Read the new pods' log in the report, and check what the release changed in ${name}.`,
    patch: "",
  };
}

/** Whether a request's wrong answers came only with the new pods. A route's may be its controller's. */
function beganWithNewPods({ placed, error, code }: FailedRequest, failure: Failure): boolean {
  if (error !== "answer" || placed.route !== undefined) return false;
  const same = failure.requests.filter(
    (each) => each.placed.probe === placed.probe && each.code === code,
  );
  const arrivalMs = Math.min(...listArrivals(failure.history, failure.faultAtMs));
  return same.length >= MIN_REQUESTS && same.every(({ toMs }) => toMs >= arrivalMs - LAG_MS);
}

/** Finds the exact HTTP status. Undefined if the probe got several of its class, or recorded none. */
function findStatus({ placed, code }: FailedRequest, { probeErrors }: Failure): number | undefined {
  const statuses = probeErrors
    .filter(({ probe }) => probe === placed.probe)
    .flatMap((error) => /^HTTP (\d{3})$/.exec(error.code)?.[1] ?? [])
    .map(Number)
    .filter((status) => statusCode(status) === code);
  return new Set(statuses).size === 1 ? statuses[0] : undefined;
}

/** Suspects the data of a workload that keeps some, or whose settings name a store. */
function explainNotFound(failure: Failure): Explanation | null {
  const { traits, initial, others } = failure;
  const usesStore = others.some(
    (other) => other.traits.isStore === true && isNamed(other, failure),
  );
  if (!usesStore && ![traits, initial].some(mayHoldData)) return null;
  return {
    what: say`Its data may be gone, or the new release may no longer find it.`,
    advice: say`Check that the new release reads its data from the same path, volume or database as the old one, and still serves that address.`,
  };
}
