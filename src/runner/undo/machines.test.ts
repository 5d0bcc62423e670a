import { expect, test } from "vitest";
import { reports } from "../../../test/support/message-values.ts";
import type { Op } from "../../core/operations/index.ts";
import type { ClusterView, MachineView } from "../../core/target/view.ts";
import { messageText } from "../../text/say.ts";
import { problemMessage, undoProblems as problemsOf } from "./verify-undone.ts";

const machineProblems = (...looked: Parameters<typeof problemsOf>): readonly string[] =>
  problemsOf(...looked).map((problem) => messageText(problemMessage(problem)));

const view = (change: Partial<MachineView>): ClusterView => ({
  clusterId: null,
  leader: null,
  members: [],
  links: [],
  kube: null,
  machines: [
    {
      name: "n1",
      controlPlane: true,
      power: "running",
      boot: "1",
      address: "10.0.0.1",
      cuts: [],
      ...change,
    },
  ],
});
const power = (how: "pause" | "unpause" | "stop" | "start" | "reboot"): Op => ({
  op: "node.power",
  node: "n1",
  how,
});

test("a machine must be in the state that its last power operation sets", () => {
  expect(machineProblems([power("start")], view({}), [])).toEqual([]);
  expect(machineProblems([power("unpause")], view({ power: "paused" }), [])).toEqual([
    reports("n1", "paused"),
  ]);
  expect(machineProblems([power("start")], view({ power: "silent" }), [])).toEqual([
    reports("n1", "silent"),
  ]);
  expect(machineProblems([power("start"), power("stop")], view({ power: "stopped" }), [])).toEqual(
    [],
  );
  expect(machineProblems([{ op: "node.power", node: "n2", how: "start" }], view({}), [])).toEqual([
    reports("cannot find", "n2"),
  ]);
});

test("remaining rules of the healed tag are reported, and other tags' rules are not", () => {
  const heal: readonly Op[] = [{ op: "network.heal", tag: "fd-a-1", nodes: ["n1"] }];
  expect(machineProblems(heal, view({ cuts: [{ tag: "fd-a-1", packets: 3 }] }), [])).toEqual([
    reports("rules", "fd-a-1", "n1"),
  ]);
  expect(machineProblems(heal, view({ cuts: [{ tag: "fd-b-1", packets: 3 }] }), [])).toEqual([]);
});

test("certificates that are still set aside are reported", () => {
  const back: Op = { op: "pki.bringBack", node: "n1", tag: "fd-a-1" };
  const aside = (tag: string) => ({ kind: "pki-aside", what: "", fix: [{ ...back, tag }] });
  expect(machineProblems([back], view({}), [aside("fd-a-1")])).toEqual([
    reports("certificates", "n1", "not been restored"),
  ]);
  expect(machineProblems([back], view({}), [aside("fd-b-1")])).toEqual([]);
});

test("saved routes that were not restored are reported", () => {
  const back: Op = { op: "routes.bringBack", node: "n1", tag: "fd-a-1" };
  const kept = (tag: string) => ({ kind: "routes-kept", what: "", fix: [{ ...back, tag }] });
  expect(machineProblems([back], view({}), [kept("fd-a-1")])).toEqual([reports("routes", "n1")]);
  expect(machineProblems([back], view({}), [kept("fd-b-1")])).toEqual([]);
});

test("a rollback is complete when its copies are gone and the control plane runs", () => {
  const back: Op = {
    op: "upgrade.rollBack",
    tag: "fd-a-1",
    controlPlanes: ["n1"],
    workers: [],
    snapshot: "s",
    bumpRevision: 1,
  };
  const copies = (tag: string) => ({
    kind: "upgrade-aside",
    tag,
    what: `n1 has copies, set aside as ${tag}: /x/${tag}`,
    fix: [],
  });
  const after = (answers: boolean, running: boolean): ClusterView => ({
    ...view({}),
    members: [{ name: "n1", answers } as ClusterView["members"][number]],
    kube: {
      components: [
        { name: "scheduler-n1", role: "scheduler", running, paused: false, ready: null } as never,
      ],
      leases: [],
    },
  });
  expect(machineProblems([back], after(true, true), [copies("fd-a-10"), copies("fd-b-1")])).toEqual(
    [],
  );
  expect(machineProblems([back], after(true, true), [copies("fd-a-1")])).toEqual([
    "not rolled back: n1 has copies, set aside as fd-a-1: /x/fd-a-1",
  ]);
  expect(machineProblems([back], after(false, false), [])).toEqual([
    "member n1 does not answer",
    "scheduler-n1 is not up",
  ]);
});
