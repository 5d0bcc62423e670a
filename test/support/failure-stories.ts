// Builds the journal of a workload that failed a drill, from a short story, and explains it.
import type { Disruption } from "../../src/core/application/disruption.ts";
import type { WorkloadTraits } from "../../src/core/application/workload-traits.ts";
import { SAMPLE } from "../../src/core/probe.ts";
import type { ProbePlaced } from "../../src/core/records/customers.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import type {
  PodChange,
  PodDiagnosis,
  PodState,
} from "../../src/features/applications/core/records.ts";
import {
  explainFailure,
  type FailedWorkload,
} from "../../src/features/applications/measure/explain-failure.ts";
import type { FaultWindow } from "../../src/measure/recovery.ts";
import { makeTimeline } from "../../src/measure/timeline.ts";

export const onNodes = (...nodes: string[]) =>
  nodes.map((node, index) => ({ name: `web-${index}`, node }));
export const SOUND: WorkloadTraits = {
  name: "shop/web",
  kind: "Deployment",
  replicas: 2,
  stateSign: "none",
  labels: { app: "web", tier: "1" },
  pods: onNodes("a", "b"),
  container: "app",
  port: "http",
  hasReadinessProbe: true,
  hasPreStop: true,
  preStopS: 5,
  gracePeriodS: 30,
  rolloutStopsAll: false,
  placement: "spread",
  budgets: [{ name: "web", setting: "maxUnavailable: 1", blocks: false }],
};
export const ONE = { replicas: 1, pods: onNodes("a") };
export const TOGETHER = { pods: onNodes("a", "a") };

/** Times are in seconds. The fault comes at 1, and the run ends at 60. */
export type Change = readonly [
  atS: number,
  pod: number,
  state: PodState,
  more?: Partial<PodChange>,
];
export type Errors = readonly [code: number, fromS: number, toS: number, tookS?: number];

export interface Story {
  readonly traits?: Partial<WorkloadTraits>;
  readonly changes?: readonly Change[];
  readonly errors?: Errors;
  readonly placed?: Partial<ProbePlaced>;
  readonly diagnosis?: Partial<PodDiagnosis>;
  readonly status?: "crash-looping";
  /** Further events of the run. */
  readonly events?: readonly object[];
}

function record({ changes, errors = [0, 0, 0], diagnosis, status, ...story }: Story) {
  const traits = { ...SOUND, ...story.traits };
  const workload = traits.name;
  const watched = { traits, probes: [workload], role: "target" } as const;
  const [code, fromS, toS, tookS = 0] = errors;
  const series = {
    probe: workload,
    type: "service",
    endpoint: "any",
    everyMs: 100,
    deadlineMs: 2000,
    t0Ms: 0,
    count: 600,
    codes: new Uint8Array(600).fill(code, fromS * 10, toS * 10),
    latenciesMs: new Float64Array(600).fill(tookS * 1000),
  };
  const history = changes && [
    ...traits.pods.map((_, pod): Change => [0, pod, "ready"]),
    ...changes,
  ];
  const events = {
    "workload.watched": watched,
    "workload.settled": { workload, status },
    "workload.diagnosed": {
      workload,
      pods: [{ pod: "web-0", podEvents: [], podLog: [], mentions: [], ...diagnosis }],
    },
    "pods.changed": {
      changes: (history ?? []).map(([atS, pod, state, more]) => ({
        workload,
        pod: `web-${pod}`,
        node: traits.pods[pod]?.node,
        state,
        atMs: atS * 1000,
        restarts: 0,
        ...more,
      })),
    },
  };
  return {
    watched,
    entries: [
      ...Object.entries(events).map(([type, data]) => ({ type, data })),
      ...(story.events ?? []),
    ] as unknown as RunEvent[],
    placed: {
      probe: workload,
      subject: workload,
      request: "GET http://web:80/",
      protocol: "http",
      pagePath: "/",
      connection: "mixed",
      ...story.placed,
    } as ProbePlaced,
    timeline: makeTimeline(series, []),
  };
}

/** Explains the failure of "shop/web", beside "shop/other", which has one replica. */
export function explain(story: Story, failed: Partial<FailedWorkload> = {}, other: Story = {}) {
  const own = record(story);
  const all = [own, record({ ...other, traits: { ...ONE, name: "shop/other", ...other.traits } })];
  return explainFailure(
    {
      watched: own.watched,
      disruption: { type: "restart" },
      hasFailedRequests: true,
      isStuck: false,
      ...failed,
    },
    { entries: all.flatMap(({ entries }) => entries) },
    {
      windows: [{ isFault: true, faultAtMs: 1000 } as FaultWindow],
      placed: all.map(({ placed }) => placed),
      timelines: new Map(all.map(({ placed, timeline }) => [placed.probe, timeline])),
    },
  );
}

export function listIds(...args: Parameters<typeof explain>) {
  return explain(...args)
    .causes.map(({ id }) => id)
    .join();
}

export function find(traits: Partial<WorkloadTraits>, type: Disruption["type"], more = {}) {
  return explain({ traits, errors: [SAMPLE.refused, 2, 9] }, { disruption: { type }, ...more })
    .causes;
}
