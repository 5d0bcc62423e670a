import { expect, test } from "vitest";
import { reports } from "../../../../test/support/message-values.ts";
import { corruptedMember, markerKey, parseMarkerKey } from "../../../core/etcd/corrupted-member.ts";
import type { UndoTimerState } from "../../../core/target/target.ts";
import type { ClusterView, LinkView, MemberView } from "../../../core/target/view.ts";
import type { AsideFound } from "../../../operations/etcd/residue.ts";
import type { RunKeys } from "../../../operations/etcd/run-keys.ts";
import type { SupervisorStatus } from "../supervision/control-protocol.ts";
import type { ProcessState } from "../supervision/supervised-process.ts";
import { deriveResidue } from "./residue.ts";

const member = (
  name: string,
  change: Partial<MemberView & ProcessState> = {},
): MemberView & ProcessState => ({
  name,
  id: name,
  clientUrl: "",
  peerUrl: "",
  running: true,
  paused: false,
  pid: 1,
  startTime: "1",
  answers: true,
  learner: false,
  believesLeader: "m1",
  term: 1,
  raftIndex: 1,
  revision: 1,
  dbSizeBytes: 1,
  version: "3.6.16",
  alarms: [],
  desired: "up",
  exit: null,
  restarts: 0,
  logFrom: 0,
  ...change,
});
const link = (change: Partial<LinkView>): LinkView => ({
  from: "m1",
  to: "m2",
  cut: false,
  delayMs: 0,
  jitterMs: 0,
  rateBytes: 0,
  carriedBytes: 0,
  blocked: 0,
  heldMs: null,
  ...change,
});
function residue(seen: {
  members?: readonly (MemberView & ProcessState)[];
  components?: readonly ProcessState[];
  links?: readonly LinkView[];
  undoTimers?: readonly UndoTimerState[];
  asides?: readonly AsideFound[];
  keys?: readonly RunKeys[];
  ignoreTags?: readonly string[];
}) {
  const {
    members = [member("m1"), member("m2")],
    components = [],
    links = [],
    undoTimers = [],
    asides = [],
    keys = [],
    ignoreTags = [],
  } = seen;
  const view: ClusterView = { clusterId: "c", leader: "m1", members, links, kube: null };
  const processes: SupervisorStatus = {
    pid: 1,
    startTime: "1",
    members,
    components,
    links,
    deadMen: undoTimers,
  };
  return deriveResidue({ view, processes, asides, keys, ignoreTags });
}
const undoTimer = (state: UndoTimerState["state"]): UndoTimerState => ({
  id: "abc/2-kill",
  afterMs: 1,
  ops: [{ op: "member.start", member: "m1" }],
  state,
  detail: "why",
});

test("a clean target has no residue", () => {
  expect(residue({ links: [link({})] })).toEqual([]);
});

test("a member that is down is reported, with the cause if it crashed", () => {
  const exit = { code: null, signal: "SIGSEGV", at: "now" };
  expect(
    residue({ members: [member("m1", { running: false, desired: "up", exit })] }),
  ).toMatchObject([
    {
      kind: "member-down",
      what: reports("m1", "exited unexpectedly", "SIGSEGV", "now"),
      fix: [{ op: "member.start", member: "m1" }],
    },
  ]);
});

test("a paused member is resumed", () => {
  expect(residue({ members: [member("m1", { paused: true })] })).toMatchObject([
    { kind: "member-paused", fix: [{ op: "member.resume" }] },
  ]);
});

test("cut or slow links are reset", () => {
  expect(
    residue({ links: [link({ cut: true }), link({ from: "m2", to: "m1", rateBytes: 5 })] }),
  ).toMatchObject([
    { kind: "link-cut", fix: [{ op: "links.set", links: [{ from: "m1", to: "m2", cut: false }] }] },
    {
      kind: "link-slow",
      fix: [{ op: "links.set", links: [{ from: "m2", to: "m1", rateBytes: 0 }] }],
    },
  ]);
});

test("data set aside is restored for a stopped member and discarded for a running one, naming both paths", () => {
  const aside = { member: "m1", tag: "fd-abc-2-kill", path: "/x/data.fd-abc-2-kill", swap: "" };
  expect(residue({ asides: [aside] })).toMatchObject([
    {
      kind: "data-aside",
      member: "m1",
      tag: aside.tag,
      what: reports("m1", "fd-abc-2-kill", "/x/data.fd-abc-2-kill"),
      fix: [{ op: "data.discardAside", member: "m1", tag: aside.tag }],
    },
  ]);
  const [first] = residue({ asides: [aside], members: [member("m1", { running: false })] });
  expect(first?.fix.map(({ op }) => op)).toEqual(["data.bringBack", "member.start"]);
});

test("only the data, timer and keys of a run in progress are ignored", () => {
  const seen = {
    asides: [
      { member: "m1", tag: "fd-abc-2-kill", path: "/a", swap: "" },
      { member: "m1", tag: "fd-abc-2-kill-x", path: "/b", swap: "" },
      { member: "m1", tag: "fd-other-1", path: "/c", swap: "" },
    ],
    undoTimers: [undoTimer("armed")],
    keys: [
      { prefix: "/firedrill/abc/", count: 2, corrupted: null },
      { prefix: "/firedrill/ab/", count: 1, corrupted: null },
    ],
  };
  expect(residue(seen)).toHaveLength(6);
  expect(residue({ ...seen, ignoreTags: ["fd-abc-2-kill"] }).map(({ what }) => what)).toEqual([
    reports("m1", "fd-other-1", "/c"),
    reports("1", "/firedrill/ab/"),
  ]);
});

test("a corruption marker leads to repairing its member, not just deleting the keys", () => {
  const corrupted = corruptedMember("/firedrill/abc/", "fd-abc-2", "m2");
  expect(parseMarkerKey(markerKey(corrupted))).toEqual(corrupted);
  const [found, ...others] = residue({
    keys: [{ prefix: "/firedrill/abc/", count: 3, corrupted }],
  });
  expect(others).toEqual([]);
  expect(found?.what).toEqual(reports("changed", "m2", "/firedrill/abc/corrupt-fd-abc-2/"));
  const fix = found?.fix ?? [];
  expect(fix.filter(({ op }) => op.startsWith("member."))).toEqual([
    { op: "member.stop", member: "m2", how: "kill" },
    { op: "member.start", member: "m2" },
  ]);
  expect(fix.map(({ op }) => op)).toContain("etcd.compact");
  expect(fix.at(-1)).toEqual({ op: "etcd.deletePrefix", prefix: "/firedrill/abc/" });
});

test("an armed or failed timer is residue, but one that completed its undo is not", () => {
  expect(residue({ undoTimers: [undoTimer("fired")] })).toEqual([]);
  expect(residue({ undoTimers: [undoTimer("armed"), undoTimer("failed")] })).toMatchObject([
    { kind: "dead-man", fix: [{ op: "member.start" }] },
    { kind: "dead-man", fix: [{ op: "member.start" }] },
  ]);
});

test("a full member is emptied, compacted, defragmented and disarmed, and a corrupt one needs a person", () => {
  const found = residue({
    members: [member("m1", { alarms: ["NOSPACE", "CORRUPT"] }), member("m2", { learner: true })],
  });
  expect(found.map(({ kind, fix }) => [kind, fix.map(({ op }) => op)])).toEqual([
    ["learner", ["etcd.memberPromote"]],
    ["alarm", ["etcd.deletePrefix", "etcd.compact", "etcd.defrag", "etcd.defrag", "etcd.disarm"]],
    ["alarm", []],
  ]);
});

const component = (name: string, change: Partial<ProcessState> = {}): ProcessState => ({
  name,
  desired: "up",
  running: true,
  paused: false,
  pid: 1,
  startTime: "1",
  exit: null,
  restarts: 0,
  logFrom: 0,
  ...change,
});

test("components that are down or paused are found, and started or resumed", () => {
  const down = { running: false, pid: null, startTime: null } as const;
  const components = [
    component("apiserver-1"),
    component("apiserver-2", { paused: true }),
    component("scheduler-1", { ...down, desired: "down" }),
    component("scheduler-2", {
      ...down,
      exit: { code: 1, signal: null, at: "2026-01-01T00:00:00.000Z" },
    }),
  ];
  expect(residue({ components })).toMatchObject([
    {
      kind: "component-paused",
      what: "apiserver-2 is paused",
      fix: [{ op: "component.resume", component: "apiserver-2" }],
    },
    {
      kind: "component-down",
      what: "scheduler-1 is down",
      fix: [{ op: "component.start", component: "scheduler-1" }],
    },
    {
      kind: "component-down",
      what: reports(
        "scheduler-2",
        "exited unexpectedly",
        "exit code 1",
        "2026-01-01T00:00:00.000Z",
      ),
      fix: [{ op: "component.start", component: "scheduler-2" }],
    },
  ]);
});

test.each([true, false])(
  "data that a restore keeps has no fix, if the member runs: %s",
  (running) => {
    const asides = ["m1", "m2"].map((name) => ({
      member: name,
      tag: "fd-abc-2-kept",
      path: `/${name}/old`,
      swap: `mv /${name}/old /${name}/data`,
    }));
    const found = residue({ asides, members: [member("m1", { running })] });
    expect(found.filter(({ kind }) => kind.startsWith("data-"))).toMatchObject([
      {
        kind: "data-kept",
        what: expect.stringContaining("m1: mv /m1/old /m1/data; m2: mv /m2/old"),
        fix: [],
        harmless: true,
      },
    ]);
  },
);
