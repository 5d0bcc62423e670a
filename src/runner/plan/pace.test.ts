import { setTimeout } from "node:timers/promises";
import { expect, test } from "vitest";
import { mentions, reports } from "../../../test/support/message-values.ts";
import { smallRegistry } from "../../../test/support/small-registry.ts";
import { withoutDefaults } from "../../../test/support/without-defaults.ts";
import type { Playbook } from "../../core/playbook.ts";
import type { Environment } from "../../core/target/environment.ts";
import type { Connection, Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { probes } from "../../probes/index.ts";
import { messageText } from "../../text/say.ts";
import { gentlePace, throttleReads } from "./pace.ts";

const registry = { ...smallRegistry, probes };
const members = ["m1", "m2", "m3"].map((name) => ({ name, clientUrl: "" }));
const target = (environment: Environment) => ({
  environment,
  connection: (): Connection => ({ members, tls: null, kube: null }),
});

function playbook(measured: string): Playbook {
  const text = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
${measured}
  method: [{ name: Crash, drill: crash }]
`);
  const parsed = parsePlaybook(text, "p.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  return parsed.playbook;
}

/** Total over all members and the sentinel, at full rate. */
function writesASecond({ probes: specs, sentinel }: Playbook): number {
  const each = specs
    .filter(({ type }) => type === "etcd-write")
    .map(({ everyMs }) => (members.length * 1000) / everyMs);
  return (
    each.reduce((sum, rate) => sum + rate, 0) + (sentinel === null ? 0 : 1000 / sentinel.everyMs)
  );
}

test("a shared cluster gets fewer than five writes and one poll per second", () => {
  const book = playbook(
    "  probes: { writes: { type: etcd-write }, more: { type: etcd-write }, reads: { type: etcd-read } }",
  );
  const gentle = gentlePace(book, registry, target("production"));
  expect(writesASecond(book)).toBeGreaterThan(5);
  expect(writesASecond(gentle.playbook)).toBeLessThan(5);
  expect(gentle.playbook.probes.find(({ id }) => id === "reads")?.everyMs).toBe(1000);
  expect(
    writesASecond(gentlePace(playbook("  probes: {}"), registry, target("staging")).playbook),
  ).toBe(4);
  expect(messageText(gentle.notice ?? "")).toEqual(mentions("throttled", "production", "4 writes"));
});

test("gentle: false keeps the playbook's intervals, and the record notes it", () => {
  const probes =
    "  probes: { writes: { type: etcd-write, every: 20ms }, reads: { type: etcd-read } }\n  sentinel: { every: 100ms }";
  const intervals = ({ probes: specs, sentinel }: Playbook) => [
    sentinel?.everyMs,
    ...specs.map(({ everyMs }) => everyMs),
  ];
  expect(intervals(gentlePace(playbook(probes), registry, target("staging")).playbook)).toEqual([
    1000, 1000, 1000,
  ]);
  const { playbook: fine, notice } = gentlePace(
    playbook(`  gentle: false\n${probes}`),
    registry,
    target("staging"),
  );
  expect(intervals(fine)).toEqual([100, 20, 100]);
  expect(messageText(notice ?? "")).toEqual(reports("gentle: false", "staging"));
});

test("concurrent readers share one poll per second, and none gets a poll that began before its request", async () => {
  const { signal } = new AbortController();
  const began: number[] = [];
  const look = async () => {
    began.push(performance.now());
    return { leader: String(began.length) } as ClusterView;
  };
  const gentle = throttleReads(
    { environment: "production", readState: look } as unknown as Target,
    0,
  );
  const seen = [gentle.readState(signal), gentle.readState(signal)];
  await seen[0];
  seen.push(gentle.readState(signal), gentle.readState(signal));
  expect((await Promise.all(seen)).map(({ leader }) => leader)).toEqual(["1", "1", "2", "2"]);
  expect((began[1] ?? 0) - (began[0] ?? 0)).toBeGreaterThan(990);
  const disposable = { environment: "disposable", readState: look } as unknown as Target;
  expect(throttleReads(disposable)).toBe(disposable);
});

test("a command probe keeps its interval on production, since a longer one would save no requests", () => {
  const book = playbook("  probes: { load: { type: command, argv: [k6], every: 50ms } }");
  expect(gentlePace(book, registry, target("production")).playbook.probes[0]?.everyMs).toBe(50);
});

test("the first reads of a run are not paced, and later ones are", async () => {
  const { signal } = new AbortController();
  const gentle = throttleReads(
    { environment: "production", readState: async () => ({}) } as unknown as Target,
    2,
  );
  const race = () =>
    Promise.race([gentle.readState(signal).then(() => "read"), setTimeout(20, "paced")]);
  expect([await race(), await race(), await race()]).toEqual(["read", "read", "paced"]);
});
