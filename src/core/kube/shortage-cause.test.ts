import { expect, test } from "vitest";
import { messageText } from "../../text/say.ts";
import type { KubeEvent, Pod } from "./objects.ts";
import { findCause } from "./shortage-cause.ts";

const pod = (status: object, spec: object = { nodeName: "n" }): Pod => ({
  metadata: { name: "web-1", uid: "u" },
  spec,
  status,
});
const waiting = (reason: string) =>
  pod({ phase: "Pending", containerStatuses: [{ state: { waiting: { reason } } }] });
const event = (
  reason: string,
  message: string,
  involvedObject: object = { uid: "u" },
): KubeEvent => ({ metadata: { name: "e" }, reason, message, involvedObject });
const quota = (name: string) =>
  event("FailedCreate", 'Error creating: pods "web-abc-1" is forbidden: exceeded quota', {
    kind: "ReplicaSet",
    name,
  });
const oomKilled = { terminated: { exitCode: 137, reason: "OOMKilled", message: "secret" } };
const container = (status: object) =>
  pod({ phase: "Running", containerStatuses: [{ name: "app", ready: false, ...status }] });
const initializing = (incomplete: string, ...initContainerStatuses: object[]) => {
  const message = `containers with incomplete status: [${incomplete}]`;
  const conditions = [{ type: "Initialized", status: "False", message }];
  return pod({ phase: "Pending", conditions, initContainerStatuses });
};
const rejected = (name: string) =>
  event("SysctlForbidden", "not allowlisted", { kind: "Pod", name });
const lost = { terminated: { exitCode: 255, reason: "Unknown" } };
const running = { running: {} };
const gated = { type: "Ready", reason: "ReadinessGatesNotReady", message: "no lb.example/ready" };
const attach = event("FailedAttachVolume", "Multi-Attach error");

test.each([
  ["a quota", [], [quota("web-abc")], "can't create its pods: exceeded quota"],
  ["another workload's quota", [], [quota("web-admin-abc")], null],
  ["a quota that has room again", [waiting("ContainerCreating")], [quota("web-abc")], null],
  ["no room", [pod({}, {})], [event("FailedScheduling", "Insufficient cpu")], "Insufficient cpu"],
  ["an image", [waiting("ImagePullBackOff")], [attach], "can't get its image"],
  ["a crash", [waiting("CrashLoopBackOff")], [], "CrashLoopBackOff"],
  ["an exit", [container({ state: oomKilled })], [], '"app" of pod web-1 ended with exit code 137'],
  [
    "an exit before a back-off",
    [container({ state: { waiting: { reason: "CrashLoopBackOff" } }, lastState: oomKilled })],
    [],
    "137 (OOMKilled)",
  ],
  ["a volume after a reboot", [container({ state: lost })], [attach], "Multi-Attach"],
  ["a rejection", [], [rejected("web-7d4b9c8f6d-x2x4z")], "away: SysctlForbidden: not allowlisted"],
  ["a rejection in a StatefulSet", [pod({ phase: "Pending" })], [rejected("web-0")], "web-0 away"],
  ["another workload's rejection", [], [rejected("web-admin-0")], null],
  ["a rejection that is over", [waiting("ContainerCreating")], [rejected("web-0")], null],
  ["an earlier exit", [container({ state: running, lastState: oomKilled })], [], null],
  [
    "an init container, after one that is done and a sidecar",
    [
      initializing(
        "wait-for-db",
        { name: "done", ready: true, state: { terminated: { exitCode: 0 } } },
        { name: "sidecar", ready: false, state: running },
        { name: "wait-for-db", ready: false, state: running },
      ),
    ],
    [attach],
    'init container "wait-for-db"',
  ],
  [
    "a sidecar that has started, and is not ready",
    [initializing("next", { name: "proxy", ready: false, state: running })],
    [],
    null,
  ],
  ["another scheduler", [pod({}, { schedulerName: "stork" })], [], 'scheduler "stork"'],
  ["the default scheduler", [pod({}, { schedulerName: "default-scheduler" })], [], null],
  [
    "a readiness gate, after a probe that failed at the start",
    [pod({ phase: "Running", conditions: [gated] })],
    [event("Unhealthy", "503")],
    "readiness gate: no lb.example/ready",
  ],
  ["a volume", [waiting("ContainerCreating")], [attach], "Multi-Attach"],
  ["a volume that is attached by now", [pod({ phase: "Running" })], [attach], null],
  ["a probe", [pod({ phase: "Running" })], [event("Unhealthy", "503")], "health check: 503"],
])("%s", (_name, pods, events, expected) => {
  const cause = findCause({ workload: { metadata: { name: "web" } }, wanted: 1, pods, events });
  expect(cause && messageText(cause.text)).toEqual(expected && expect.stringContaining(expected));
});
