// Feeds Firedrill's own parsers with damaged copies of valid input. The only allowed failure is one
// of Firedrill's own errors.

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { loadRegistry } from "../../src/app/registry.ts";
import { readKubeconfig } from "../../src/clients/kube/config.ts";
import { parseKubeStatus } from "../../src/clients/kube/errors.ts";
import { FiredrillError } from "../../src/core/errors.ts";
import { readBackup } from "../../src/operations/etcd/backup.ts";
import { parsePlaybook } from "../../src/playbook/parse.ts";
import { renderProblems } from "../../src/playbook/render-problem.ts";
import { eventsBetween } from "../../src/targets/profile/calendar.ts";
import { parseConfig } from "../../src/targets/profile/parse.ts";
import { parseJson } from "../../src/util/json.ts";
import { MetricsTextError, parseMetrics } from "../../src/util/metrics/text.ts";
import { seededRandom } from "../../src/util/random.ts";
import { databaseFile, snapshotBytes, zipBytes } from "./backup-files.ts";
import { checkReady, histogram, readyCluster } from "./ready-cluster.ts";
import { invokeCli } from "./run-cli.ts";
import { SAMPLES } from "./sample-runs.ts";
import { sampleRuns } from "./signed-run.ts";

interface Format {
  readonly samples: readonly (string | Buffer)[];
  /** Parses the bytes and returns a description of any wrong result. */
  readonly read: (bytes: Buffer, dir: string) => unknown;
}

const { signal } = new AbortController();
const readShipped = (path: string): Buffer =>
  readFileSync(new URL(`../../${path}`, import.meta.url));
const registry = await loadRegistry();
const SNAPSHOT = snapshotBytes(databaseFile());
const CLEAN = (await checkReady(readyCluster())).passed.length;
const RUN = join(SAMPLES, sampleRuns[0] ?? "");
const ODD = [
  "null",
  "[]",
  "{}",
  "-1",
  "0",
  "1e999",
  "NaN",
  '""',
  "true",
  "__proto__",
  "constructor",
  "*a",
  "&a x",
  "!!binary x",
  "${{",
  "\u0000",
  "99999999999999999999",
];

function saveFile(dir: string, name: string, bytes: Buffer): string {
  writeFileSync(join(dir, name), bytes);
  return join(dir, name);
}

function renderAnyProblems(parsed: object, text: string): void {
  if ("problems" in parsed)
    renderProblems(
      parsed.problems as Parameters<typeof renderProblems>[0],
      new Map([["file", text]]),
      false,
    );
}

export const FORMATS: Readonly<Record<string, Format>> = {
  playbooks: {
    samples: [
      "etcd/leader-crash",
      "monitoring/alarm-delivery",
      "monitoring/etcd-metrics",
      "databases/patroni",
    ].map((name) => readShipped(`playbooks/${name}.yaml`)),
    read: (bytes) =>
      renderAnyProblems(parsePlaybook(String(bytes), "file", registry, { set: {} }), String(bytes)),
  },
  journals: {
    samples: [readFileSync(join(RUN, "events.jsonl"))],
    read: async (bytes, dir) => {
      cpSync(RUN, join(dir, sampleRuns[0] ?? ""), {
        recursive: true,
      });
      saveFile(dir, `${sampleRuns[0]}/events.jsonl`, bytes);
      const [verified, shown] = [
        await invokeCli(dir, "report", "verify", sampleRuns[0] ?? ""),
        await invokeCli(dir, "report", "render", sampleRuns[0] ?? ""),
      ];
      if (verified.code === 0 && !bytes.equals(readFileSync(join(RUN, "events.jsonl"))))
        return "a changed journal verifies";
      return [verified, shown].find(({ code }) => code === 70)?.err;
    },
  },
  profiles: {
    samples: [
      'targets:\n  shop:\n    environment: staging\n    context: shop\n    ssh:\n      hosts: { cp-1: a, cp-2: "b" }\n    freeze:\n      calendar: freeze.ics\n  eks:\n    nodes: { by: pod, image: busybox }\n',
    ],
    read: (bytes) => renderAnyProblems(parseConfig(String(bytes), "file"), String(bytes)),
  },
  "metrics texts": {
    samples: [
      `# TYPE up gauge\nup{job="a\\"b",le="1"} 1 1700000000\n${histogram("fsync_seconds", 0.01)}\n`,
    ],
    read: (bytes) => void parseMetrics(String(bytes)),
  },
  calendars: {
    samples: [
      "BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\nUID:1\nSUMMARY:Payday\nDTSTART;TZID=Europe/Berlin:20260109T160000\nDURATION:PT2H\nRRULE:FREQ=MONTHLY;INTERVAL=1;BYMONTHDAY=9;BYMONTH=2;COUNT=40\nEXDATE:20260209T150000Z\nEND:VEVENT\nEND:VCALENDAR\n",
    ],
    read: (bytes) =>
      void eventsBetween(String(bytes), "file", new Date("2027-01-01"), new Date("2027-03-01")),
  },
  "snapshot files": {
    samples: [SNAPSHOT, gzipSync(SNAPSHOT), zipBytes({ "snapshot.db": SNAPSHOT })],
    read: async (bytes, dir) => {
      const pieces: Buffer[] = [];
      await readBackup(saveFile(dir, "backup", bytes), signal, {
        keep: async (piece) => void pieces.push(Buffer.from(piece)),
      });
      return Buffer.concat(pieces).equals(SNAPSHOT)
        ? undefined
        : "a changed snapshot is taken for whole";
    },
  },
  kubeconfigs: {
    samples: [
      "apiVersion: v1\nkind: Config\ncurrent-context: a\nclusters:\n- name: a\n  cluster: { server: 'https://127.0.0.1:1', certificate-authority-data: eA==, proxy-url: 'http://127.0.0.1:2' }\ncontexts:\n- name: a\n  context: { cluster: a, user: a }\nusers:\n- name: a\n  user: { token: t, as-groups: [g] }\n",
    ],
    read: async (bytes, dir) =>
      void (await readKubeconfig({
        kubeconfig: saveFile(dir, "kubeconfig", bytes),
        context: null,
      })),
  },
  "API objects": {
    samples: Object.entries(readyCluster().api).flatMap(([path, served]) =>
      typeof served === "string" ? [] : `${path}\n${JSON.stringify(served)}`,
    ),
    read: async (bytes) => {
      const cluster = readyCluster();
      const [path = "", text = ""] = String(bytes).split("\n");
      const isReadable = parseJson(text) !== undefined;
      if (path in cluster.api) cluster.api[path] = isReadable ? parseJson(text) : text;
      const report = await checkReady(cluster);
      const isList = Array.isArray(readyCluster().api[path]);
      // Some lists are there only for the comparison with a standby.
      const wasRead = cluster.asked.some((asked) => asked.startsWith(path));
      return isList && wasRead && !isReadable && report.passed.length >= CLEAN
        ? `an unreadable ${path} changes no verdict`
        : undefined;
    },
  },
  "API refusals": {
    samples: [
      '{"kind":"Status","code":429,"reason":"TooManyRequests","message":"no","details":{"retryAfterSeconds":10,"causes":[{"reason":"DisruptionBudget","message":"m"}]}}',
    ],
    read: (bytes) =>
      parseKubeStatus({ status: 429, retryAfter: undefined, body: String(bytes) }).code > 0
        ? undefined
        : "a refusal is taken for no answer",
  },
};

/**
 * Makes one to three changes: an odd word, a changed byte, a removed or repeated piece, or
 * truncation.
 */
function mutate(sample: string | Buffer, random: () => number): Buffer {
  const below = (limit: number): number => Math.floor(random() * limit);
  let text = Buffer.from(sample).toString("latin1");
  for (let left = below(3); left >= 0; left--) {
    const at = below(text.length);
    const [before, after, length] = [text.slice(0, at), text.slice(at), 1 + below(60)];
    const odd = (word: RegExp): string => after.replace(word, () => ODD[below(ODD.length)] ?? "");
    const changes = [
      () => odd(/\b[\w.-]+/),
      () => odd(/(?<=[:=] ?)("[^"]*"|\{[^{}]*\}|\[[^[\]]*\]|[\w.-]+)/),
      () => after.replace(/\d+/, () => String(below(40))),
      () => String.fromCodePoint(below(256)) + after.slice(1),
      () => after.slice(length),
      () => after.slice(0, length) + after,
      () => "",
    ];
    text = before + changes[below(changes.length)]?.();
  }
  return Buffer.from(text, "latin1");
}

/**
 * Returns each distinct finding with the seed that reproduces it:
 * `--only FORMAT --count 1 --seed N`.
 */
export async function fuzz(
  { samples, read }: Format,
  firstSeed: number,
  count: number,
): Promise<readonly string[]> {
  const [dir, found] = [mkdtempSync(join(tmpdir(), "fd-fuzz-")), new Map<string, number>()];
  for (let seed = firstSeed; seed < firstSeed + count; seed++) {
    const random = seededRandom(seed);
    const bytes = mutate(samples[seed % samples.length] ?? "", random);
    const wrong: unknown = await (async () => read(bytes, dir))().catch((error: unknown) =>
      error instanceof FiredrillError || error instanceof MetricsTextError
        ? undefined
        : (error as Error).stack,
    );
    if (typeof wrong === "string")
      found.set(wrong.split("\n").slice(0, 3).join(" ").slice(0, 400), seed);
  }
  rmSync(dir, { recursive: true });
  return [...found].map(([what, seed]) => `seed ${seed}: ${what}`);
}
