import { expect, test } from "vitest";
import { readContainerSettings } from "../../../core/application/container-settings.ts";
import { readSpreadRule } from "../../../core/application/spread-rule.ts";
import type { Container, KubeEvent, Pod } from "../../../core/kube/objects.ts";
import { messageText } from "../../../text/say.ts";
import { cureNewPod } from "./container-cures.ts";
import { readLogSign, readPodSigns } from "./pod-signs.ts";

function pod(container: Container, terminated?: object): Pod {
  const status = {
    name: "app",
    ready: false,
    restartCount: 3,
    lastState: { ...(terminated && { terminated }) },
  };
  return {
    metadata: { name: "web-0" },
    spec: { containers: [{ name: "app", ...container }] },
    status: { containerStatuses: [status] },
  };
}

function event(message: string): KubeEvent {
  const involvedObject = { fieldPath: "spec.containers{app}" };
  return {
    metadata: { name: "e" },
    involvedObject,
    message,
    lastTimestamp: "2027-01-08T00:00:00Z",
  };
}

test("a probe's settings have their defaults, and no query or command", () => {
  const { spec } = pod({
    ports: [{ name: "http", containerPort: 8080 }],
    livenessProbe: { httpGet: { path: "health?key=swordfish", port: "http" }, periodSeconds: 2 },
    readinessProbe: { exec: { command: ["check", "swordfish"] } },
  });
  const settings = readContainerSettings(spec);
  expect(settings).toMatchObject([
    {
      livenessProbe: { pagePath: "/health", port: 8080, hasOptions: true, periodS: 2, timeoutS: 1 },
      readinessProbe: { check: "exec", periodS: 10, failureThreshold: 3 },
    },
  ]);
  expect(JSON.stringify(settings)).not.toContain("swordfish");
});

test("an anti-affinity to another workload spreads nothing", () => {
  const read = (app: string) => {
    const term = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { app } } };
    const podAntiAffinity = {
      preferredDuringSchedulingIgnoredDuringExecution: [{ podAffinityTerm: term }],
    };
    const metadata = { labels: { app: "web" } };
    return readSpreadRule({ metadata, spec: { affinity: { podAntiAffinity } } })?.isRequired;
  };
  expect(["web", "db"].map(read)).toEqual([false, undefined]);
});

test.each([
  ["HTTP probe failed with statuscode: 404", { how: "status", status: 404 }],
  ["dial tcp 10.244.1.2:81: connect: connection refused", { how: "refused" }],
  [
    "context deadline exceeded (Client.Timeout exceeded while awaiting headers)",
    { how: "timeout" },
  ],
  ["not yet", { how: "other" }],
])("the probe's failure %j is read", (message, failure) => {
  expect(readPodSigns(null, [event(`Readiness probe failed: ${message}`)]).probeFailures).toEqual([
    { name: "readinessProbe", container: "app", ...failure },
  ]);
});

test.each([
  ["Error: EROFS: read-only file system, open '/tmp/a'", { kind: "read-only" }],
  ["open /data/app.db: permission denied", { kind: "denied" }],
  ["ERROR: permission denied for table feeds", undefined],
  ["KeyError: 'QUEUE_URL'", { kind: "unset", variable: "QUEUE_URL" }],
  ["error: DB_HOST is required", undefined],
  ["Error: getaddrinfo ENOTFOUND dbb", { kind: "unknown-host", variable: "DB_HOST" }],
  ["Error: getaddrinfo ENOTFOUND example", undefined],
])("the line %j has the sign %j", (line, sign) => {
  const env = [{ name: "DB_HOST", value: "dbb:5432" }];
  expect(readLogSign([line], pod({ env }), "app").logSign).toEqual(sign);
});

test("a pod that can't be deployed gets the setting that cures it, if there is one", () => {
  const advise = (...args: Parameters<typeof readPodSigns>) =>
    messageText(cureNewPod(readPodSigns(...args))?.advice ?? "");
  const container = {
    livenessProbe: { tcpSocket: { port: 80 } },
    resources: { limits: { memory: "16Mi" } },
  };
  const kill = event("Container app failed liveness probe, will be restarted");
  expect(advise(pod(container, { reason: "OOMKilled" }), [])).toContain("(now 16Mi)");
  expect(advise(pod(container, { exitCode: 137 }), [kill])).toContain("add a startupProbe");
  expect(advise(pod(container, { exitCode: 1 }), [])).toBe("");
});

const NO_MOUNT = 'MountVolume.SetUp failed for volume "v" : secret "hook" not found';

test.each([
  ["PodInitializing", "", { kind: "Secret", name: "hook" }],
  [
    "CreateContainerConfigError",
    'configmap "flags" not found',
    { kind: "ConfigMap", name: "flags" },
  ],
  [
    "CreateContainerConfigError",
    "couldn't find key url in Secret shop/db",
    { kind: "Secret", name: "db", key: "url" },
  ],
  ["ImagePullBackOff", "", undefined],
  ["CrashLoopBackOff", "", undefined],
])("after a failed mount, a pod that waits with %s (%s) lacks %j", (reason, message, missing) => {
  const status = {
    name: "app",
    ready: false,
    restartCount: 0,
    state: { waiting: { reason, message } },
  };
  const waiting = { ...pod({}), status: { containerStatuses: [status] } };
  const events = [{ ...event(NO_MOUNT), reason: "FailedMount" }];
  expect(readPodSigns(waiting, events).missing).toEqual(missing);
});
