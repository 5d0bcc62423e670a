// Words the refusal of a run whose pods can't measure, with every setting that cures it.

import { errorReason, FiredrillError } from "../../core/errors.ts";
import type { Playbook } from "../../core/playbook.ts";
import { SERVICE_PROBE } from "../../core/records/customers.ts";
import { recordReason } from "../../core/records/recorded.ts";
import { NO_SERVICE } from "../../probes/kinds/service.ts";
import { NoRoomError } from "../../probes/service/pod.ts";
import { reasonParts } from "../../text/advised.ts";
import { joinTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { DeadlineError } from "../../util/clock.ts";
import type { GuardFinding } from "../guards/finding.ts";

export type Switchable = Pick<Playbook, "parameters" | "probes" | "clientPaths">;

/** `subject` is what can't be measured. Throws for a bug, and if the run was stopped. */
export function refusePods(
  playbook: Switchable,
  subject: Text,
  error: unknown,
  signal: AbortSignal,
): GuardFinding {
  signal.throwIfAborted();
  if (!(error instanceof DeadlineError || error instanceof FiredrillError)) throw error;
  const reason = errorReason(error, say`${subject} can't work: ${error.said}`);
  const { what, advice } = reasonParts(reason);
  const isStart =
    error instanceof DeadlineError ||
    (["CANARY_REFUSED", "TIMED_OUT"].includes(error.code) && !(error instanceof NoRoomError));
  const image = Object.hasOwn(playbook.parameters, "probeImage")
    ? say`to use an image with Node.js that your nodes may run, pass --set probeImage=IMAGE`
    : advice;
  const cures = [isStart ? image : advice, describeSwitches(playbook)].flatMap(
    (each) => each ?? [],
  );
  const detail = cures.length === 0 ? what : { what, advice: joinTexts(cures, ";") };
  return { guard: "requests", ok: false, ...recordReason("detail", detail) };
}

/** Names them all, so that the next run isn't refused for another pod. */
function describeSwitches({ parameters, probes, clientPaths }: Switchable): Text | undefined {
  const has = (name: string): boolean => Object.hasOwn(parameters, name);
  // In the DNS playbooks, `service` is the DNS Service.
  const service = ["appService", "service"].find(has);
  const asking = probes.filter(
    ({ type, params }) => type === SERVICE_PROBE && params["workloads"] === undefined,
  );
  const switches = [
    asking.some(({ params }) => params["service"] !== NO_SERVICE) &&
      (service === undefined ? "probes.customers: false" : `--set ${service}=${NO_SERVICE}`),
    clientPaths !== undefined &&
      (has("clientPaths") ? "--set clientPaths=false" : "clientPaths: { enabled: false }"),
  ].filter((each) => each !== false);
  return switches.length === 0
    ? undefined
    : say`to run without Firedrill's pods and what they measure, use ${switches.join(" ")}`;
}
