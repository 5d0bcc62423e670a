import { describe, expect, test } from "vitest";
import { FULL_REGISTRY, playbookWith, rulings } from "../../../test/support/guarded.ts";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { saying } from "../../../test/support/message-values.ts";
import type { Plan } from "../../core/plan.ts";
import {
  checkAttended,
  checkBlastRadius,
  checkNeeds,
  checkRequires,
  findDangers,
  refuse,
} from "./guards.ts";

const readView = (options = {}) => memoryTarget(options).readState(new AbortController().signal);

describe.each([
  ["etcd", "members"],
  ["kubernetes", "apiServers"],
  ["kubernetes", "nodes"],
])("with three of %s.%s", (group, key) => {
  test.each([
    [">=2", "allows"],
    [">=3", "allows"],
    [">=4", "refuses"],
    ["=2", "refuses"],
    ["=3", "allows"],
  ])("%s %s", async (rule, ruling) => {
    const playbook = playbookWith({ requires: { [group]: { [key]: rule } } });
    const findings = checkRequires(playbook, await readView({ kubernetes: "own" }), undefined, 3);
    expect(rulings(findings)).toEqual(saying(`requires.${group}.${key} ${ruling}: 3`));
  });
});

test.each([
  ["3.5.0", "allows"],
  ["3.4.9", "refuses"],
  [undefined, "refuses"],
])("etcd %s, where 3.5 is required: %s", async (version, ruling) => {
  const findings = checkRequires(
    playbookWith({ requires: { etcd: { version: ">=3.5" } } }),
    await readView(),
    version,
    0,
  );
  expect(rulings(findings)).toEqual(saying(`requires.etcd.version ${ruling}: etcd`));
});

test("a manual step needs a person", () => {
  const plain = playbookWith({});
  const manual = {
    ...plain,
    method: plain.method.flatMap((step) => [
      step,
      { ...step, drill: "manual", with: { prompt: "Pull", undo: "Plug" } },
    ]),
  };
  expect(rulings(checkAttended(manual, FULL_REGISTRY, true))).toEqual(
    saying("capabilities refuses: a manual step"),
  );
  expect([checkAttended(manual, FULL_REGISTRY), checkAttended(plain, FULL_REGISTRY, true)]).toEqual(
    [[], []],
  );
});

test("every missing tool is named", () => {
  const need = (what: string, ok: boolean) => ({
    on: "cp-1",
    what,
    purpose: "undo",
    found: "none",
    ok,
  });
  const check = (...needs: object[]) => rulings([checkNeeds({ needs } as unknown as Plan)]).join();
  expect(check(need("tar", true))).toContain("tools and space allows: all prerequisites");
  expect(check(need("tar", true), need("nft", false), need("tc", false))).toMatch(
    /refuses: cp-1 needs nft.*needs tc/,
  );
});

test.each([
  ["capabilities", "TARGET_LACKS_CAPABILITY"],
  ["quorum", "GUARD_REFUSED"],
])("a refusal by %s has the code %s", (guard, code) => {
  expect(() => refuse([{ guard, ok: false, detail: "" }])).toThrow(
    expect.objectContaining({ code }),
  );
});

const step = (victims: string[], more = {}) => ({
  name: victims.join(),
  kind: "drill",
  drill: "etcd-member-crash",
  undoes: null,
  recovers: [],
  victims,
  ...more,
});
const planOf = (...steps: object[]) => ({ steps }) as unknown as Plan;
const SERVERS = ["apiserver-1", "apiserver-2", "apiserver-3"];

test.each<[string, object[], string[]]>([
  ["a member and two API servers", [step(["m1", ...SERVERS.slice(1)])], []],
  ["two members", [step(["m1"]), step(["m2"])], ["quorum"]],
  [
    "two members with a runbook between",
    [step(["m1"]), step([], { kind: "runbook", drill: null }), step(["m2"])],
    [],
  ],
  ["a rise, and then another member", [step(["m1"], { rise: {} }), step(["m2"])], []],
  [
    "the worst moment, not the last",
    [step(["m1", "m2"], { recovers: ["r"] }), step(["m3"])],
    ["quorum"],
  ],
  ["a drained member, and another down", [step(["m1"], { drill: "node-drain" }), step(["m2"])], []],
  ["all API servers", [step(SERVERS)], ["api"]],
  ["a restore", [step(["m1"]), step([], { drill: "etcd-snapshot-restore" })], ["data"]],
])("the dangers of %s", async (_name, steps, dangers) => {
  expect(
    findDangers(FULL_REGISTRY, planOf(...steps), await readView({ kubernetes: "own" })),
  ).toEqual(dangers);
});

test("a target without etcd or API servers has none to lose", async () => {
  const view = { ...(await readView()), members: [] };
  expect(findDangers(FULL_REGISTRY, planOf(step([])), view)).toEqual([]);
  expect(checkBlastRadius(playbookWith({}), FULL_REGISTRY, planOf(step([])), view)).toEqual([]);
});

test("a refused blast radius names the setting that allows it", async () => {
  const playbook = playbookWith({ guards: { maxUnavailableMembers: 1 } });
  const view = await readView({ kubernetes: "own" });
  const check = (...steps: object[]) =>
    rulings(checkBlastRadius(playbook, FULL_REGISTRY, planOf(...steps), view));
  const restore = step(["m1", "m2", ...SERVERS], { drill: "etcd-snapshot-restore" });
  expect(check(restore)).toEqual(
    saying("allowApiOutage", "allowQuorumLoss", "the playbook allows 1", "allowDataLoss"),
  );
  expect(check(step(["m1", "apiserver-1"])).join("|")).toMatch(
    /1 of 3 API servers\|.*a quorum needs 2\|/,
  );
});
