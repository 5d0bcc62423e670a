// A result names the error with which a server rejected requests, and advises on that.

import { expect, test } from "vitest";
import type { Playbook } from "../../src/core/playbook.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import { findLead } from "../../src/core/records/finding.ts";
import type { ProbeError } from "../../src/core/records/probe-error.ts";
import { printedRun } from "../support/printed-run.ts";
import { CHANGE, inTurn, type Program, wait, withPrograms } from "./changes.ts";
import { sampleRarely } from "./crash-points.ts";
import { drill } from "./drill.ts";

const raiseAlarm: Program = ({ world }) =>
  world.clusters[0]?.etcd.alarms.set("m1", new Set(["NOSPACE"]));
const disarm: Program = ({ world }) => world.clusters[0]?.etcd.alarms.clear();
const guardWrites = (playbook: Playbook): Playbook => ({
  ...sampleRarely(playbook),
  guards: { ...playbook.guards, stopWhen: [{ probe: "api-write", downForMs: 70_000 }] },
});

function read(events: readonly RunEvent[], change: Partial<ProbeError> = {}) {
  const changed = events.map((event) =>
    event.type === "probe.error" ? { ...event, data: { ...event.data, ...change } } : event,
  );
  const { outcome, probeErrors, findings } = printedRun(changed, { head: "", problem: null });
  return {
    outcome,
    probeErrors,
    causes: findings.map(({ cause }) => cause),
    ...findLead(findings),
  };
}

test("a guard's stop names the server's error, and what to do about it", async () => {
  const { events } = await drill(CHANGE, {
    ...withPrograms(raiseAlarm, disarm),
    edit: guardWrites,
  });
  expect(read(events)).toMatchObject({
    outcome: "aborted",
    causedBy: "rejected",
    what: expect.stringMatching(/^etcd rejected writes because its database is over its quota/),
    cause: expect.stringContaining("HTTP 500: etcdserver: mvcc: database space exceeded"),
    next: { text: expect.stringContaining("disarm the NOSPACE alarm") },
    probeErrors: ["etcd-write", "api-write"].map((probe) => ({ probe, kind: "etcd-space" })),
  });
  expect(read(events).causes).not.toContainEqual(expect.stringContaining("over its quota"));
  // The kind decides, whatever the words are.
  expect(read(events, { kind: "etcd-login" }).next?.text).toContain("a user with a role");
  // The guard waited for something else.
  expect(read(events, { lastMs: 0 }).causedBy).toBeUndefined();
});

test("an error explains a missed limit only if it is known, and most failures had it", async () => {
  const { events } = await drill(CHANGE, {
    ...withPrograms(inTurn(raiseAlarm, wait(70_000), disarm)),
    edit: sampleRarely,
  });
  expect(read(events)).toMatchObject({
    outcome: "failed",
    causedBy: "rejected",
    next: { text: expect.stringMatching(/NOSPACE alarm.* Check what the change has left/) },
  });
  for (const change of [
    { count: 10 },
    { kind: "other" },
    { kind: "of-a-newer-version" },
    { probe: "another" },
    { firstMs: 1, lastMs: 2 },
  ]) {
    const { outcome, causedBy } = read(events, change as Partial<ProbeError>);
    expect([outcome, causedBy], JSON.stringify(change)).toEqual(["failed", undefined]);
  }
});

test("an error that a drill causes on purpose is a cause only if it outlasts the undo", async () => {
  const { events } = await drill("etcd/quota-full", { set: { rto: "1ms" } });
  const { outcome, causedBy, probeErrors } = read(events);
  expect([outcome, causedBy, probeErrors?.[0]?.kind]).toEqual(["failed", undefined, "etcd-space"]);
  expect(read(events, { lastMs: 3_600_000 }).causedBy).toBe("rejected");
});
