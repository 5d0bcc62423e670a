// The runner asks every guard before it touches the cluster. Each guard's own rules are tested
// beside it.
import { expect, test } from "vitest";
import { createError } from "../../src/core/errors.ts";
import type { Playbook } from "../../src/core/playbook.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import type { Target } from "../../src/core/target/target.ts";
import { approvalUsedBy } from "../../src/runner/guards/used-approvals.ts";
import type { RunOptions } from "../../src/runner/run-options.ts";
import { say } from "../../src/text/say.ts";
import { loggingPrecautions } from "../support/watched-run.ts";
import { type Scenario, type Stage, simulate } from "./simulate.ts";

const withTarget = (over: Partial<Target>): Scenario => ({
  before: ({ target }) => ({ target: { ...target, ...over } }),
});
const edited = (change: (playbook: Playbook) => Partial<Playbook>): Scenario => ({
  edit: (playbook) => ({ ...playbook, ...change(playbook) }),
});
const listRefusals = (events: readonly RunEvent[]) =>
  events.flatMap(({ type, data }) => (type === "guard.checked" && !data.ok ? data.guard : []));

const PRECAUTIONS = loggingPrecautions([]);
const ROLLOUT = { clocks: [], underWay: ["a rollout"], healers: [], notAsked: [] };
const LONG_AGO = new Date(0);

test.each<[string, Scenario]>([
  ["capabilities", withTarget({ capabilities: new Set() })],
  ["permissions", withTarget({ permissions: { own: [], refused: async (asked) => asked } })],
  ["environment", edited(() => ({ environments: ["staging"] }))],
  ["identity", withTarget({ identity: { ok: false, detail: "another cluster" } })],
  ["consent", { environment: "staging", ...edited(() => ({ environments: ["staging"] })) }],
  [
    "claim",
    withTarget({
      precautions: {
        ...PRECAUTIONS,
        claim: () => Promise.reject(createError("LOCKED", say`in use`)),
      },
    }),
  ],
  [
    "clean target",
    withTarget({ residue: async () => [{ kind: "rule", what: "a rule", fix: [] }] }),
  ],
  [
    "requires.etcd.version",
    edited(({ requires }) => ({ requires: { ...requires, etcdVersion: ">=9" } })),
  ],
  ["approved plan", { before: () => ({ approvedPlan: "another" }) }],
  ["freeze", withTarget({ freeze: (from, until) => [{ from, until, reason: "sale" }] })],
  [
    "credentials",
    withTarget({
      credentialEnds: async () => [{ what: say`the token`, at: LONG_AGO, mayBeRenewed: false }],
    }),
  ],
  [
    "maxUnavailableMembers",
    edited(({ guards }) => ({ guards: { ...guards, maxUnavailableMembers: 0 } })),
  ],
  [
    "tools and space",
    withTarget({
      needs: async () => [{ on: "m1", what: "tar", purpose: "undo", found: "none", ok: false }],
    }),
  ],
  [
    "changes under way",
    withTarget({ precautions: { ...PRECAUTIONS, findings: async () => ROLLOUT } }),
  ],
])("the guard '%s' refuses a run before its first step", async (guard, scenario) => {
  using run = await simulate("etcd/leader-crash", scenario);
  expect(listRefusals(run.events)).toEqual([guard]);
  expect(run.events.filter(({ type }) => type.startsWith("step."))).toEqual([]);
});

test("a cluster that is not in its steady state is refused", async () => {
  const steadyState = [{ assertion: "etcd-members", params: { voting: 5 }, withinMs: 0 }];
  using run = await simulate(
    "etcd/leader-crash",
    edited(() => ({ steadyState })),
  );
  expect(run.events.at(-2)).toMatchObject({ data: { outcome: "refused" } });
});

test("production takes a second person's approval once, and today's rules judge the run", async () => {
  const onProduction = (options: (stage: Stage) => Partial<RunOptions>) =>
    simulate("etcd/leader-crash", {
      environment: "production",
      ...edited(() => ({ environments: ["production"] })),
      before: (stage) => ({
        target: { ...stage.target, approvers: { allowedSigners: "", revokedKeys: null } },
        ...options(stage),
      }),
    });
  using unapproved = await onProduction(() => ({ approvedPlan: "another" }));
  expect(listRefusals(unapproved.events)).toEqual(["approved plan", "approval"]);

  const plan = unapproved.events.find((event) => event.type === "plan.resolved")?.data.digest ?? "";
  const signer = (name: string) => ({ name, key: name, signature: "" });
  const approved = {
    plan,
    playbook: "",
    cluster: unapproved.target.fingerprint,
    notBefore: "2000",
    notAfter: "2100",
    nonce: "n",
  };
  const signed = {
    approvedPlan: plan,
    approval: { approved, approver: signer("ada"), operator: signer("bob") },
  };
  using first = await onProduction(() => signed);
  expect([listRefusals(first.events), approvalUsedBy(first.home, "n")]).toEqual([[], first.runId]);

  using second = await onProduction(() => ({ ...signed, home: first.home }));
  expect(listRefusals(second.events)).toEqual(["approval"]);
});

test("sampling goes on until an objective has enough requests", async () => {
  const promise = { kind: "availability", atLeast: 0.99 } as const;
  const slow = edited(({ probes }) => ({
    objectives: [{ id: "up", promise, probes: [], step: null, source: null }],
    probes: probes.map((probe) => ({ ...probe, everyMs: 1000, deadlineMs: 9000 })),
    method: [
      {
        kind: "drill",
        name: "Crash",
        drill: "etcd-member-crash",
        with: { member: "follower" },
        holdMs: 0,
        deadlineMs: null,
      },
    ],
  }));
  using run = await simulate("etcd/leader-crash", slow);
  expect(run.events.at(-2)).toMatchObject({ data: { verdicts: { up: "met" } } });
  expect(run.events.map(({ data }) => data)).toContainEqual(
    expect.objectContaining({ kind: "evidence", text: expect.stringContaining("enough requests") }),
  );
});

test("a check that can't work refuses the run", async () => {
  const expectGone = [
    { assertion: "workloads-available", params: { namespace: "gone" }, withinMs: 0 },
  ];
  using run = await simulate(
    "workloads/node-drain",
    edited(({ after }) => ({ after: { ...after, expect: expectGone } })),
  );
  expect(listRefusals(run.events)).toEqual(["measurable"]);
});

test("a manual step refuses an unattended run", async () => {
  const method = [
    {
      kind: "drill",
      name: "Pull",
      drill: "manual",
      with: { prompt: "Pull" },
      holdMs: 0,
      deadlineMs: null,
    },
  ] as const;
  const before = () => ({ shell: { cwd: ".", env: {}, isUnattended: true } });
  using run = await simulate("etcd/leader-crash", { ...edited(() => ({ method })), before });
  expect(JSON.stringify(run.events.at(-2))).toContain("needs a person at a terminal");
});
