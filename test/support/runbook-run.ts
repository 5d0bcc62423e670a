// A synthetic run whose fault at 10 s is handed to a runbook of three steps. Service returns at 18
// s, during step 2.
import type { RunEvent } from "../../src/core/records/event.ts";
import type { RunRecord } from "../../src/core/records/record.ts";
import type {
  RunbookEnded,
  RunbookStarted,
  StageAnswer,
} from "../../src/features/runbooks/core/records/runbook.ts";
import { printedRun } from "./printed-run.ts";
import { type CrashOptions, crashRun, down, RPO_0, RTO_5S } from "./synthetic-run.ts";

export interface RunbookOptions extends CrashOptions {
  readonly runbook?: Partial<RunbookStarted>;
  readonly titles?: readonly string[];
  readonly answers?: Readonly<Record<string, Partial<StageAnswer>>>;
  readonly ended?: Partial<RunbookEnded> | null;
}

export const NET_FIRED: RunbookOptions = {
  behave: down(10_000, 26_000),
  ended: {
    result: "failed",
    netFired: true,
    at: { stage: 2, line: 22 },
    because: "m2 is still down",
  },
};

export const DEVIATED: RunbookOptions = {
  answers: { 2: { answer: "other", by: "Bolade", note: "used crictl" }, 3: { answer: "skipped" } },
  more: [
    [15_000, { type: "remark", data: { kind: "decision", by: "Chandra", text: "No failover" } }],
  ],
};

export function runbookRecord(options?: RunbookOptions): RunRecord {
  return printedRun(runbookRun(options), { head: "h".repeat(64), problem: null });
}

const STAGES = [
  ["notice", 11_000, 13_000],
  ["decide", 13_000, 14_000],
  [1, 14_000, 16_000],
  [2, 16_000, 19_000],
  [3, 19_000, 23_000],
] as const;

export function runbookRun(options: RunbookOptions = {}): readonly RunEvent[] {
  const {
    titles = ["Find the member", "Start etcd", "Check health"],
    answers = {},
    ended = {},
    more = [],
  } = options;
  const step = "s2";
  const steps = titles.map((title, index) => ({
    number: index + 1,
    title,
    line: 10 * index + 10,
    on: ["m2"],
    parts: [{ kind: "block", line: 10 * index + 12, code: `echo ${title}`, runs: true } as const],
  }));
  const file = {
    file: "docs/restore.md",
    sha256: "a".repeat(64),
    commit: "c".repeat(40),
    title: "Restore etcd",
  };
  const isHealthy = ended !== null && ended.netFired !== true;
  return crashRun({
    behave: down(10_000, 18_000),
    ...options,
    started: {
      objectives: [
        { ...RTO_5S, promise: { kind: "rto", limitMs: 60_000, of: "serviceRestored" } },
        RPO_0,
      ],
      ...options.started,
    },
    more: [
      [
        11_000,
        {
          type: "step.started",
          data: { step, name: "Follow the runbook", kind: "runbook", drill: null },
        },
      ],
      [
        11_000,
        {
          type: "runbook.started",
          data: {
            step,
            ...file,
            by: "people",
            faults: ["s1"],
            limitMs: 60_000,
            netAtMs: 71_000,
            steps,
            ...options.runbook,
          },
        },
      ],
      ...STAGES.flatMap(([stage, fromMs, toMs]) => [
        [fromMs, { type: "runbook.asked", data: { step, stage } }] as const,
        [
          toMs,
          {
            type: "runbook.answered",
            data: { step, stage, answer: "done", by: "ann", ...answers[stage] },
          },
        ] as const,
      ]),
      [
        21_000,
        {
          type: "runbook.health",
          data: { step, isServing: isHealthy, isHealthy, because: "checked" },
        },
      ],
      ...(ended === null
        ? []
        : [
            [
              24_000,
              {
                type: "runbook.ended",
                data: {
                  step,
                  result: "repaired",
                  netFired: false,
                  at: null,
                  because: "healthy",
                  ...ended,
                },
              },
            ] as const,
          ]),
      [26_100, { type: "step.finished", data: { step, ok: true, problem: null } }],
      ...more,
    ],
  });
}
