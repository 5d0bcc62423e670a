// Starts the pod in which a `command-ledger` probe writes numbered rows. It has the team's image,
// and its main process is the writer.
import { createError } from "../../../../core/errors.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import {
  isConfigFailure,
  isStartFailure,
} from "../../../../core/kube/containers/container-failure.ts";
import { isImageFailure } from "../../../../core/kube/containers/image-failure.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { patientKube } from "../../../../core/patient-kube.ts";
import type { ProgramPlace } from "../../../../core/probe.ts";
import { serviceParams } from "../../../../probes/kinds/service.ts";
import type { SampleContext } from "../../../../probes/probers/prober.ts";
import { podGoneReason } from "../../../../probes/service/feed.ts";
import { awaitPod, createPod, withPodNamespace } from "../../../../probes/service/pod.ts";
import { type Message, say, type Text } from "../../../../text/say.ts";
import type { CommandLedgerParams } from "../kinds/ledgers.ts";
import {
  type Exec,
  NO_PROGRAM,
  NO_SLEEP,
  type Offset,
  readOffset,
  shellCommand,
  WRITER,
} from "./scripts.ts";

const CONTAINER = "client";
const DIR = "/firedrill";
/** The limits are wide, because a throttled client would look like a slow store. */
const RESOURCES = {
  requests: { cpu: "100m", memory: "64Mi" },
  limits: { cpu: "2", memory: "1Gi" },
};

export interface LedgerPod {
  readonly node: string;
  readonly offset: Offset;
  readonly exec: Exec;
  /** Null while it runs, or if the API doesn't answer. */
  readonly whyGone: (signal: AbortSignal) => Promise<Text | null>;
}

/** The run's clean-up removes the pod by its label. */
export async function startLedgerPod(
  kube: KubeClient,
  { runId, everyMs, deadlineMs }: SampleContext,
  { image = "", namespace, labels, pullSecret, env, write }: CommandLedgerParams,
  { nodes, silenceMs }: ProgramPlace,
  signal: AbortSignal,
): Promise<LedgerPod> {
  if (
    namespace !== undefined &&
    (await patientKube(kube).get("namespaces", namespace, {}, signal)) === null
  )
    throw createError(
      "CANARY_REFUSED",
      say`the probe's namespace "${namespace}" does not exist`,
      say`name an existing namespace, such as the store's`,
    );
  const times = [everyMs, deadlineMs, silenceMs].map(Math.ceil);
  const container = {
    command: shellCommand(WRITER, ...times, ...write).map(escapeDollars),
    env: podVariables({ HOME: DIR, ...env, FIREDRILL_RUN: runId, FIREDRILL_DIR: DIR }),
    // An image that was loaded into kind as "latest" can't be pulled.
    imagePullPolicy: "IfNotPresent",
    resources: RESOURCES,
    volumeMounts: [{ name: "firedrill", mountPath: DIR }],
  };
  const request = {
    runId,
    params: serviceParams.parse({ image, labels, pullSecret }),
    place: { zone: null, nodes },
    silenceMs,
    custom: { container, volumes: [{ name: "firedrill", emptyDir: { medium: "Memory" } }] },
  };
  const pod = await createPod(withPodNamespace(kube, namespace), request, signal);
  const exec: Exec = (argv, within) =>
    kube.exec({ namespace: pod.namespace, pod: pod.name, container: CONTAINER, argv }, within);
  let offset: Offset = { ms: 0, errorMs: 0 };
  const answers = async (within: AbortSignal): Promise<void> => {
    offset = await readOffset(exec, within);
  };
  const running = await awaitPod(kube, pod, image, answers, signal, {
    diagnose: (seen) => {
      const problem = findStartProblem(seen, image);
      if (problem !== null) throw createError("CANARY_REFUSED", ...problem);
    },
  });
  return {
    node: running.spec?.nodeName ?? "",
    offset,
    exec,
    whyGone: (within) => podGoneReason(kube, pod, within),
  };
}

/** Kubernetes expands $(NAME) in commands and variables, and reads $$ as $. */
function escapeDollars(text: string): string {
  return text.replaceAll("$", "$$$$");
}

function podVariables(env: NonNullable<CommandLedgerParams["env"]>): readonly object[] {
  return Object.entries(env).map(([name, value]) =>
    typeof value === "string"
      ? { name, value: escapeDollars(value) }
      : { name, valueFrom: { secretKeyRef: { name: value.secret, key: value.key } } },
  );
}

function findStartProblem(
  pod: Pod,
  image: string,
): readonly [what: Message, advice: Message] | null {
  const { waiting, terminated } =
    pod.status?.containerStatuses?.find(({ name }) => name === CONTAINER)?.state ?? {};
  const reason = (waiting ?? terminated)?.reason ?? "";
  if (isImageFailure(reason))
    return [
      say`the probing pod can't run "${image}" (${reason})`,
      say`check the probe's "image" and "pullSecret"`,
    ];
  if (isConfigFailure(reason))
    return [
      say`the probing pod can't run "${image}" (${waiting?.message ?? reason})`,
      say`check the probe's "env", and set its "namespace" to that of the Secrets`,
    ];
  if (terminated === undefined && !isStartFailure(reason)) return null;
  const advice = say`choose an image with sh, sleep and your programs, such as an Alpine or Debian variant`;
  if (terminated?.exitCode === NO_SLEEP)
    return [say`image "${image}" has no "sleep" that takes fractions of a second`, advice];
  if (terminated?.exitCode === NO_PROGRAM)
    return [say`image "${image}" lacks the probe's "write" program`, advice];
  return [say`"sh" does not start in image "${image}" (${reason})`, advice];
}
