import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { intent, runStarted } from "../../../../test/support/synthetic-run.ts";
import type { ObjectiveSpec } from "../../../core/objective.ts";
import type { Playbook } from "../../../core/playbook.ts";
import type { AlarmStage } from "../../../core/records/alarm.ts";
import { createJournal, type Journal, readJournal } from "../../../journal/journal.ts";
import { monoMs } from "../../../util/clock.ts";
import { followRunAlarms, previewAlarms } from "./run-alarms.ts";

const never = new AbortController().signal;
let dir = "";
let journal: Journal;
let server: Server;
/** The rule's state in Prometheus; null if the rule is missing. */
let state: "inactive" | "firing" | null = "inactive";

beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), "fd-alarms-"));
  journal = createJournal(join(dir, "events.jsonl"), monoMs(), () => undefined);
  state = "inactive";
  server = createServer((_, response) => {
    const alerts = state === "firing" ? [{ state, labels: { alertname: "EtcdDown" } }] : [];
    const rules = state === null ? [] : [{ name: "EtcdDown", type: "alerting", alerts }];
    response.end(JSON.stringify({ status: "success", data: { groups: [{ rules }] } }));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
});
afterEach(() => {
  journal.close();
  server.close();
  rmSync(dir, { recursive: true, force: true });
});

function playbookFor(
  of: AlarmStage,
  limitMs = 60_000,
): Pick<Playbook, "after" | "alerting" | "objectives"> {
  const told: ObjectiveSpec = {
    id: "told",
    promise: { kind: "detection", limitMs, of, alert: "EtcdDown" },
    probes: [],
    step: null,
    source: null,
  };
  const prometheus = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const receiver = { host: "127.0.0.1", port: 0 };
  const after = { recoveredForMs: 0, recoverWithinMs: 1, soakMs: 0, expect: [] };
  return {
    after,
    objectives: [told],
    alerting: { prometheus, alertmanager: null, receiver, tokenFile: null, caFile: null },
  };
}

const eventsOf = (type: string): readonly object[] =>
  readJournal(journal.file).events.flatMap((event) => (event.type === type ? [event.data] : []));

test("an alarm that is already firing refuses the drill, but a missing rule does not", async () => {
  state = "firing";
  await expect(
    followRunAlarms({ playbook: playbookFor("firing"), journal }, never),
  ).rejects.toThrow(/is already active/);
  state = null;
  await using _alarms = await followRunAlarms({ playbook: playbookFor("firing"), journal }, never);
  expect(eventsOf("guard.checked")).toMatchObject([
    { ok: false },
    { ok: true, detail: expect.stringContaining("no alarm will be raised") },
  ]);
});

test("waits for the alarm of an earlier drill to be resolved", async () => {
  state = "firing";
  const playbook = playbookFor("firing");
  const following = followRunAlarms(
    { playbook: { ...playbook, after: { ...playbook.after, recoverWithinMs: 60_000 } }, journal },
    never,
  );
  await vi.waitFor(() => expect(eventsOf("note")).toHaveLength(1), { timeout: 60_000 });
  state = "inactive";
  await using _alarms = await following;
  expect(eventsOf("guard.checked")).toMatchObject([{ ok: true }]);
});

test("no server is queried if no objective tracks an alarm", async () => {
  await using alarms = await followRunAlarms(
    { playbook: { ...playbookFor("firing"), objectives: [] }, journal },
    never,
  );
  await alarms.answered(never);
  expect(readJournal(journal.file).events).toEqual([]);
});

test("only a delivered alarm's acknowledgement is waited for", async () => {
  journal.append({ type: "run.started", data: runStarted() });
  const playbook = playbookFor("acknowledged");
  await using alarms = await followRunAlarms({ playbook, journal }, never);
  journal.append({
    type: "step.started",
    data: { step: "s1", name: "Kill", kind: "drill", drill: "etcd-member-crash" },
  });
  journal.append({ type: "step.intent", data: intent("s1", "Kill") });
  journal.append({ type: "step.injected", data: { step: "s1", faultAtMs: journal.nowMs() } });
  // The alarm is quiet, so no notification will follow.
  await alarms.answered(never);
  expect(eventsOf("note")).toEqual([]);

  state = "firing";
  const post = (path: string, body: string): Promise<Response> =>
    fetch(`${alarms.url}${path}`, { method: "POST", body, redirect: "manual" });
  await post(
    "",
    JSON.stringify({
      version: "4",
      alerts: [{ status: "firing", labels: { alertname: "EtcdDown" } }],
    }),
  );
  const answering = alarms.answered(never);
  expect(eventsOf("note")).toMatchObject([
    {
      text: expect.stringMatching(
        /^waiting up to .* for an acknowledgement of alarm "EtcdDown" at http:/,
      ),
    },
  ]);
  await post("acknowledge", "alert=EtcdDown&by=ann");
  await answering;
  expect(eventsOf("alarm.seen")).toContainEqual(
    expect.objectContaining({ stage: "acknowledged", by: "ann" }),
  );
});

test("a plan names a missing rule, and is refused when Prometheus can't be read", async () => {
  state = null;
  const playbook = playbookFor("firing");
  expect(await previewAlarms(playbook, never)).toMatchObject([
    { ok: true, detail: expect.stringContaining("no alerting rule") },
  ]);
  server
    .removeAllListeners("request")
    .on("request", (_, response) => response.writeHead(503).end());
  expect(await previewAlarms(playbook, never)).toMatchObject([{ ok: false }]);
});
