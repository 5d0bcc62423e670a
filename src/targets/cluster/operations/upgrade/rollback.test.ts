import { expect, test } from "vitest";
import type { Op } from "../../../../core/operations/index.ts";
import type { NodeMachine, NodeResult } from "../../../../nodes/access/node-access.ts";
import { kubeadm } from "../../../../nodes/layouts/kubeadm/index.ts";
import { kubeadmUpgrade } from "../../../../nodes/layouts/kubeadm/upgrade.ts";
import {
  UPGRADE_CHANGED,
  UPGRADE_DISCARD,
  UPGRADE_END_KUBEADM,
  UPGRADE_MARK_RESTORED,
  UPGRADE_RESTORE,
  UPGRADE_STATE,
} from "../../../../nodes/layouts/kubeadm/upgrade-scripts.ts";
import type { Json } from "../../../../util/json.ts";
import { defaultMember } from "../../places.ts";
import { rollBack } from "./rollback.ts";

const signal = new AbortController().signal;
const op = {
  op: "upgrade.rollBack",
  tag: "fd-ab12-1",
  controlPlanes: ["cp-1", "cp-2"],
  workers: ["w-1"],
  snapshot: "/snapshots/a.db",
  bumpRevision: 1000,
} as const satisfies Op;

type State = "none" | "copied" | "begun" | "restored";
type Files = "changed" | "unchanged" | "changed as kubeadm ends" | "unreadable";

/**
 * Nodes with copies in these states; `did` is everything that was done, in order. `failAt` makes
 * the first operation of that name fail.
 */
function cluster(
  states: Record<string, State>,
  failAt: string | null = null,
  files: Record<string, Files> = {},
) {
  const did: string[] = [];
  let failing = failAt;
  const ok = (stdout = ""): NodeResult => ({ exitCode: 0, stdout, stderr: "", tookMs: 1 });
  const machineOf = (name: string): NodeMachine => {
    const script = async (text: string): Promise<NodeResult> => {
      if (text === UPGRADE_STATE) return ok(`${states[name] ?? "none"}\n`);
      if (text === UPGRADE_CHANGED) {
        const now = files[name] ?? "changed";
        if (now === "unreadable") return { ...ok(), exitCode: 1 };
        return ok(now === "changed" ? "changed" : "unchanged");
      }
      if (text === UPGRADE_END_KUBEADM && files[name] === "changed as kubeadm ends")
        files[name] = "changed";
      const names = {
        [UPGRADE_RESTORE]: "restore",
        [UPGRADE_DISCARD]: "discard",
        [UPGRADE_END_KUBEADM]: "end",
      };
      const what = names[text] ?? "?";
      did.push(`${what} ${name}`);
      if (text === UPGRADE_MARK_RESTORED) states[name] = "restored";
      if (text === UPGRADE_DISCARD) states[name] = "none";
      return ok();
    };
    const exec = async (argv: readonly string[]): Promise<NodeResult> => {
      did.push(`${argv.slice(1).join(" ")} ${name}`);
      return ok();
    };
    return {
      name,
      controlPlane: name.startsWith("cp"),
      address: "",
      access: { script, exec, via: "" },
    } as unknown as NodeMachine;
  };
  const perform = async (one: Op): Promise<Json> => {
    const member = "member" in one ? one.member : "";
    const on = "component" in one ? one.component : member;
    did.push(`${one.op} ${on}`.trim());
    if (one.op !== failing) return {};
    failing = null;
    throw new Error("interrupted");
  };
  return {
    did,
    run: async () =>
      rollBack(
        op,
        {
          upgrade: kubeadmUpgrade,
          machineOf,
          members: ["cp-1", "cp-2"].map((name) => defaultMember(machineOf(name), kubeadm)),
        },
        signal,
        perform,
      ),
  };
}

test("a rollback without copies only removes the snapshot", async () => {
  const { did, run } = cluster({});
  expect(await run()).toMatchObject({ did: "nothing: no upgrade was begun" });
  expect(did).toEqual(["snapshot.remove"]);
});

test("an upgrade that never began only discards its copies and leaves etcd alone", async () => {
  const { did, run } = cluster({ "cp-1": "copied", "cp-2": "copied", "w-1": "copied" });
  await run();
  expect(did).toEqual(["discard cp-1", "discard cp-2", "discard w-1", "snapshot.remove"]);
});

test("a kubeadm that changed nothing is ended, and etcd is left alone", async () => {
  const { did, run } = cluster({ "cp-1": "begun", "cp-2": "copied" }, null, {
    "cp-1": "unchanged",
  });
  await run();
  expect(did).toEqual(["end cp-1", "discard cp-1", "discard cp-2", "snapshot.remove"]);
});

test("a change in kubeadm's last moment is rolled back", async () => {
  const { did, run } = cluster({ "cp-1": "begun" }, null, { "cp-1": "changed as kubeadm ends" });
  await run();
  expect(did).toContain("data.restore cp-1");
});

test("if the files can't be checked, nothing is restored or discarded", async () => {
  const { did, run } = cluster({ "cp-1": "begun" }, null, { "cp-1": "unreadable" });
  await expect(run()).rejects.toThrow("checking what kubeadm changed");
  expect(did).toEqual(["end cp-1"]);
});

test("an unchanged worker is left alone while the upgraded control plane is rolled back", async () => {
  const { did, run } = cluster({ "cp-1": "begun", "w-1": "begun" }, null, { "w-1": "unchanged" });
  await run();
  expect(did).toContain("data.restore cp-1");
  expect(did.filter((one) => one.endsWith("w-1"))).toEqual(["end w-1", "discard w-1"]);
});

test("etcd is restored on all members, in order, even if only one node began upgrading", async () => {
  const { did, run } = cluster({ "cp-1": "begun", "cp-2": "copied", "w-1": "copied" });
  await run();
  expect(did[0]).toBe("end cp-1");
  const first = (what: string): number => did.findIndex((one) => one.startsWith(what));
  const last = (what: string): number => did.findLastIndex((one) => one.startsWith(what));
  const order = [
    "component.stop controller-manager-cp-1",
    "component.stop apiserver-cp-1",
    "member.stop",
    "restore cp-1",
    "restart kubelet cp-1",
    "data.setAside",
    "data.restore",
    "member.start",
    "wait.answers",
    "component.start apiserver",
    "wait.apiReady",
    "component.start controller-manager",
    "component.start scheduler",
  ];
  for (const [index, what] of order.entries()) {
    expect(first(what), what).toBeGreaterThan(index === 0 ? 0 : first(order[index - 1] ?? ""));
  }
  // No member starts until all are restored, or they would form the old cluster again.
  expect(last("data.restore")).toBeLessThan(first("member.start"));
  expect(did.filter((one) => one.startsWith("data.restore"))).toEqual([
    "data.restore cp-1",
    "data.restore cp-2",
  ]);
  expect(did.filter((one) => one.startsWith("restore "))).toEqual(["restore cp-1"]);
  expect(did.slice(-4)).toEqual(["discard cp-1", "discard cp-2", "discard w-1", "snapshot.remove"]);
});

test("an interrupted rollback starts over, keeping the copies and snapshot until the end", async () => {
  const states: Record<string, State> = { "cp-1": "begun", "cp-2": "begun", "w-1": "begun" };
  const { did, run } = cluster(states, "data.restore");
  await expect(run()).rejects.toThrow("interrupted");
  expect(states).toEqual({ "cp-1": "begun", "cp-2": "begun", "w-1": "begun" });
  expect(did.some((one) => one.startsWith("discard ") || one === "snapshot.remove")).toBe(false);
  did.length = 0;
  await run();
  expect(did.indexOf("data.discardAside cp-1")).toBeLessThan(did.indexOf("data.setAside cp-1"));
  expect(did).toContain("restore w-1");
});

test("a rollback that was interrupted after its restore only starts the control plane", async () => {
  const { did, run } = cluster({ "cp-1": "begun", "w-1": "begun" }, "wait.apiReady");
  await expect(run()).rejects.toThrow("interrupted");
  did.length = 0;
  await run();
  expect(did.filter((one) => /stop|setAside|data\.restore/.test(one))).toEqual([]);
  expect(did).toEqual(
    expect.arrayContaining(["member.start cp-2", "component.start scheduler-cp-2", "restore w-1"]),
  );
});

test("when the first copy is gone etcd is not restored a second time", async () => {
  const { did, run } = cluster({ "cp-2": "begun", "w-1": "begun" });
  await run();
  expect(did.some((one) => one.startsWith("data.") || one.startsWith("member."))).toBe(false);
  expect(did).toContain("discard cp-2");
});
