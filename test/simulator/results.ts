// Varied results, for the snapshots of first screens and for scripts/collect-output.ts.

import { join } from "node:path";
import type { RunEvent } from "../../src/core/records/event.ts";
import type { RunRecord } from "../../src/core/records/record.ts";
import { exerciseReader } from "../../src/features/exercises/evidence/files.ts";
import {
  listExercises,
  readExercise,
} from "../../src/features/exercises/journal/exercise-journal.ts";
import { foldExercise } from "../../src/features/exercises/measure/fold.ts";
import { exerciseDocument } from "../../src/features/exercises/report/document.ts";
import { readJournal } from "../../src/journal/journal.ts";
import type { ReportDocument } from "../../src/report/document/model.ts";
import { documentText } from "../../src/report/document/text.ts";
import { openRun } from "../../src/report/opening/one-run.ts";
import { runDocument } from "../../src/report/run/document.ts";
import { suiteDocument, toSuite } from "../../src/report/run/suite.ts";
import { CHINESE } from "../../src/text/languages.ts";
import { ENGLISH, type Language } from "../../src/text/say.ts";
import { monoMs } from "../../src/util/clock.ts";
import { SHIPPED_PREFIX } from "../../src/util/files/package-files.ts";
import { printedRun } from "../support/printed-run.ts";
import { crashRun, NOT_SAMPLED, RPO_0, SENTINEL_OK } from "../support/synthetic-run.ts";
import { addPolicyEngine, setFailurePolicy } from "./model/admission.ts";
import { addCart, forbidDisruptions } from "./model/objects.ts";
import { applyFake } from "./model/operations.ts";
import type { World } from "./model/world.ts";
import type { Stage } from "./simulate.ts";
import { modelAdapters, type Scenario, simulate } from "./simulate.ts";
import { FOLLOWERS_APART, HOST_PATH, loneDns } from "./weaknesses.ts";

export type Attempt = readonly [name: string, scenario?: Scenario];

/** The scenario as the CLI would start it: from a shipped playbook, or with `text` the user's own. */
export function asStarted(...[name, scenario = {}]: Attempt): Scenario {
  const file = scenario.text === undefined ? `${SHIPPED_PREFIX}${name}.yaml` : `${name}.yaml`;
  const { edit = (same) => same } = scenario;
  return { seed: 1, ...scenario, edit: (each) => ({ ...edit(each), file }) };
}

export async function simulateEvents(...attempt: Attempt): Promise<readonly RunEvent[]> {
  using run = await simulate(attempt[0], asStarted(...attempt));
  return run.events;
}

export function ownPlaybook(spec: object): string {
  const metadata = { name: "ours", title: "Our quarterly drill" };
  return JSON.stringify({ apiVersion: "firedrill.dev/v2", kind: "Playbook", metadata, spec });
}

function onHold(act: (stage: Stage) => void): Scenario {
  return {
    onEvent: ({ type, data }, stage) => {
      if (type === "hold" && data.step !== "soak") act(stage);
    },
  };
}

function failing(operation: string, why: string): Scenario {
  return {
    before: ({ world }) => {
      world.intercept = ({ op }) => {
        if (op === operation) throw new Error(why);
        return undefined;
      };
    },
  };
}

const withCart = (world: World) => addCart(world.cluster(), "deployments");
const SLOW_PODS = { podStartMs: 8000, tolerationMs: 300_000 };
const SLOW_ELECTION = { electionTimeoutMs: 5500 };
const CRASH = { name: "Crash", drill: "etcd-member-crash" };
const NO_FAILOVER: Scenario = { traits: { balancerCheckMs: 3_600_000 } };

/** Runs without a verdict, whose next step is enough to get one. */
export const DOUBTS: Readonly<Record<string, Attempt>> = {
  "short hold": ["kubernetes/apiserver-crash", { ...NO_FAILOVER, set: { hold: "5s", rto: "30s" } }],
  "short hold, own playbook": [
    "ours",
    {
      ...NO_FAILOVER,
      text: ownPlaybook({
        objectives: [{ rto: "30s" }],
        method: [{ name: "Kill", drill: "apiserver-kill", hold: "5s" }],
      }),
    },
  ],
  "short hold on staging": [
    "kubernetes/apiserver-crash",
    { ...NO_FAILOVER, set: { hold: "5s", rto: "30s" }, environment: "staging", isApproved: true },
  ],
  "unjudged outage": [
    "ours",
    { text: ownPlaybook({ objectives: [{ rpo: "0 writes" }], method: [CRASH] }) },
  ],
  "unjudged loss": [
    "maintenance/upgrade-rehearsal",
    { set: { nodes: "first", afterwards: "rollBack" } },
  ],
  "untested workload": ["application/worker-loss", { set: { node: "w-2" }, prepare: withCart }],
  "untested store": [
    "application/worker-loss",
    { set: { node: "w-2" }, prepare: (world) => addCart(world.cluster(), "statefulsets") },
  ],
  "short loss of a real node": [
    "nodes/power-loss",
    { set: { hold: "until-recovered", service: "none" }, environment: "staging", isApproved: true },
  ],
  "refused on production": ["workloads/pod-loss", { environment: "production" }],
  "refused without a plan": ["etcd/leader-crash", { environment: "staging" }],
  "refused for the quorum": [
    "ours",
    {
      text: ownPlaybook({
        objectives: [{ rto: "60s" }],
        method: [{ drill: "etcd-quorum-loss" }],
      }),
    },
  ],
};

/** Runs that something disturbed. The same command gets a verdict once that has stopped. */
export const DISTURBED: Readonly<Record<string, Attempt>> = {
  "fault ended early": [
    "etcd/leader-crash",
    onHold(({ world }) =>
      world.clock.after(2000, () =>
        applyFake(world.cluster(), { op: "member.start", member: "cp-1" }),
      ),
    ),
  ],
  "no effect": [
    "etcd/leader-crash",
    {
      before: ({ world }) => {
        world.intercept = ({ op }) => (op === "member.stop" ? {} : undefined);
      },
    },
  ],
  error: ["etcd/leader-crash", failing("member.stop", "ssh to cp-1 was refused")],
  interrupted: ["etcd/leader-crash", onHold(({ interrupt }) => interrupt())],
};

const VERDICTS: Readonly<Record<string, Attempt>> = {
  "passed crash": ["etcd/leader-crash"],
  "passed demo": ["etcd/demo"],
  "passed drain": ["workloads/node-drain"],
  "passed runbook": ["runbooks/replace-member"],
  "passed without DNS": ["network/all-workers-partition"],
  "passed with a limit of its step": ["outages/datadog-2023"],
  "passed backup": ["etcd/backup-rehearsal"],
  "slow election": ["etcd/leader-crash", { traits: SLOW_ELECTION }],
  "blocked drain": [
    "workloads/node-drain",
    { prepare: (world) => forbidDisruptions(world.cluster()) },
  ],
  "still down": [
    "workloads/node-drain",
    {
      set: { node: "w-1" },
      prepare: (world) => addPolicyEngine(world.cluster()),
      before: ({ world }) => setFailurePolicy(world.cluster(), "Fail"),
    },
  ],
  "lost quorum": ["etcd/leader-stop", FOLLOWERS_APART],
  "lost DNS": ["ours", loneDns(300)],
  "data left on a node": ["workloads/node-drain", HOST_PATH],
  "still broken": ["etcd/leader-crash", failing("member.start", "the disk of cp-1 is full")],
  "still broken, overloaded": [
    "etcd/leader-crash",
    {
      before: (stage) => {
        void failing("member.start", "starting cp-1 timed out").before?.(stage);
        return {
          target: { ...stage.target, type: "kind" },
          adapters: { ...modelAdapters(stage.world), readCpuWaitMs: () => 0.9 * monoMs() },
        };
      },
    },
  ],
  "one replica": ["application/worker-loss", { traits: SLOW_PODS, prepare: withCart }],
  "twenty workloads": [
    "application/pod-crash",
    {
      traits: SLOW_PODS,
      prepare: (world) => {
        for (let n = 1; n < 20; n++) addCart(world.cluster(), "deployments", `shop-${n}`);
      },
    },
  ],
};

export const ATTEMPTS = { ...VERDICTS, ...DOUBTS, ...DISTURBED };

const SYNTHETIC: Readonly<Record<string, Parameters<typeof crashRun>[0]>> = {
  "lost data": { data: { ...SENTINEL_OK, lost: 3, lostMs: 200, lostExamples: [61] } },
  "revision went back": {
    started: { objectives: [{ ...RPO_0, promise: { kind: "rpo-time", limitMs: 600_000 } }] },
    data: { ...SENTINEL_OK, lost: 3, lostMs: 200, lostExamples: [61], wentBackwards: true },
  },
  "busy runner": { behave: (dueMs) => (dueMs > 9000 && dueMs < 17_000 ? NOT_SAMPLED : 3) },
  "killed runner": { undoVerified: null, seal: false },
};

async function fold(attempt: Attempt, language = ENGLISH): Promise<RunRecord> {
  return printedRun(await simulateEvents(...attempt), { head: "", problem: null, language });
}

export interface ShownResult {
  readonly document: ReportDocument;
  readonly language: Language;
}

/** It opens as in a terminal, which has less room for notes than the page. */
function showRun(record: RunRecord, language = ENGLISH): ShownResult {
  const opening = openRun(record, language);
  return { document: { ...runDocument(record, language), opening }, language };
}

async function showSuite(
  attempts: readonly Attempt[],
  notRun: readonly string[] = [],
): Promise<ShownResult> {
  const records = [];
  for (const attempt of attempts) records.push(await fold(attempt));
  const { runs, leftBroken } = toSuite(records);
  const absent = notRun.map((name) => ({ name, status: "not run" as const, record: null }));
  return {
    document: suiteDocument({ runs: [...runs, ...absent], leftBroken }, ENGLISH),
    language: ENGLISH,
  };
}

async function showExercise(language: Language): Promise<ShownResult> {
  const [dir = ""] = listExercises(join(import.meta.dirname, "../fixtures/recorded/exercise"));
  // Today's page is wanted, and not the one of stored records.
  const { events, head } = readExercise(dir);
  const runs = new Map(
    [...exerciseReader(dir)(language).runs.keys()].map((run) => {
      const read = readJournal(join(dir, "..", run, "events.jsonl"));
      return [run, printedRun(read.events, { ...read, language })];
    }),
  );
  const record = foldExercise(events, head, runs);
  return {
    document: exerciseDocument({ ...exerciseReader(dir)(language), record, runs, review: null }),
    language,
  };
}

export const RESULTS: Readonly<Record<string, () => Promise<ShownResult>>> = {
  ...Object.fromEntries(
    Object.entries(ATTEMPTS).map(([name, attempt]) => [
      name,
      async () => showRun(await fold(attempt)),
    ]),
  ),
  ...Object.fromEntries(
    Object.entries(SYNTHETIC).map(([name, options]) => [
      name,
      async () => showRun(printedRun(crashRun(options), { head: "", problem: null })),
    ]),
  ),
  "failed suite": () =>
    showSuite([
      ["etcd/demo"],
      ["application/worker-loss", { traits: SLOW_PODS, prepare: withCart }],
      ["kubernetes/apiserver-crash"],
    ]),
  "incomplete suite": () => showSuite([["etcd/leader-crash"]], ["workloads/node-drain"]),
  exercise: () => showExercise(ENGLISH),
  "exercise in Chinese": () => showExercise(CHINESE),
  "failure in Chinese": async () =>
    showRun(await fold(["etcd/leader-crash", { traits: SLOW_ELECTION }], CHINESE), CHINESE),
};

/** At 80 columns, without the random parts of ids. */
export function printFirstScreen({ document, language }: ShownResult): string {
  const { opening, sections, appendix } = document;
  const shown = sections.filter(({ isAlwaysShown }) => isAlwaysShown && appendix !== undefined);
  return documentText({ opening, sections: shown }, { width: 80, color: false, language }).replace(
    /(?<=Z-[a-z-]+-)[0-9a-f]{6}\b/g,
    "7f3a9c",
  );
}
