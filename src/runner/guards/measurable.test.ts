import { describe, expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import { FULL_REGISTRY, playbookWith, rulings } from "../../../test/support/guarded.ts";
import { saying } from "../../../test/support/message-values.ts";
import type { Playbook } from "../../core/playbook.ts";
import { checkMeasurable, measurableLimits } from "./measurable.ts";

const { signal } = new AbortController();
const PROBES = {
  fast: { type: "etcd-write", every: "100ms" },
  slow: { type: "etcd-read", every: "1s" },
  inner: { type: "etcd-status", every: "5s" },
};
const withLimit = (limit: object, more = {}) =>
  playbookWith({ probes: PROBES, objectives: [{ id: "goal", source: "BIA", ...limit }], ...more });
const RTO_PARAMETER = {
  parameters: { rto: { type: "duration", default: "1s", find: "rto.measurable" } },
};

test.each([
  [{ rto: "2001ms" }, "staging", {}, []],
  [{ rto: "2s" }, "staging", {}, ['measurable refuses: objective "goal"']],
  [{ rto: "2s" }, "disposable", {}, ["measurable allows"]],
  [{ rto: "2s", probes: ["fast"] }, "staging", {}, []],
  [{ rto: "2s", of: "redundancyRestored" }, "staging", {}, []],
  [{ rpo: "1s" }, "staging", {}, []],
  [
    { rto: "2s" },
    "staging",
    RTO_PARAMETER,
    ["(--set rto=3s) or sample more often (gentle: false)"],
  ],
  [{ rto: "2s" }, "staging", { gentle: false }, ["(rto: 3s) or sample more often (every: 500ms)"]],
] as const)(
  "a limit must span two samples: %j on %s, %j",
  async (limit, environment, more, expected) => {
    const findings = await checkMeasurable(
      withLimit(limit, more),
      FULL_REGISTRY,
      { kube: null, environment },
      signal,
    );
    expect(rulings(findings)).toEqual(saying(...expected));
  },
);

test("a default limit grows with a gentler pace, and a limit that the user set doesn't", () => {
  const written = withLimit({ rto: "1s" }, RTO_PARAMETER);
  const paced = {
    ...written,
    probes: written.probes.map((probe) => ({ ...probe, everyMs: 2 * probe.everyMs })),
  };
  const withLookup = (over: object): Playbook => ({
    ...written,
    lookups: (written.lookups ?? []).map((each) => ({ ...each, ...over })),
  });
  expect(measurableLimits(written, paced)).toEqual({ rto: "5s" });
  expect(measurableLimits(written, written)).toStrictEqual({});
  for (const over of [{ isSet: true }, { value: "9s" }, { find: "other" }])
    expect(measurableLimits(withLookup(over), paced)).toStrictEqual({});
});

describe("a workload that doesn't exist", () => {
  const CHECKS = [{ "workloads-available": { namespace: "gone" } }];
  const CHECK = { name: "Check", check: CHECKS };
  const CRASH = { name: "Crash", drill: "etcd-member-crash" };
  const DEPLOY = {
    name: "Deploy",
    drill: "command",
    with: { argv: ["a"], undo: ["b"], effect: { argv: ["c"] } },
  };
  const REFUSED = 'measurable refuses: check "workloads-available" can\'t work';
  const check = async (spec: object, kube = fakeKube()) =>
    rulings(
      await checkMeasurable(
        playbookWith(spec),
        FULL_REGISTRY,
        { kube, environment: "disposable" },
        signal,
      ),
    );

  test.each([
    ["in the steady state", { steadyState: CHECKS, method: [DEPLOY] }, [REFUSED]],
    ["after a fault", { method: [CRASH, CHECK] }, [REFUSED]],
    ["at the end", { after: { expect: CHECKS } }, [REFUSED]],
    [
      "twice, and in a probe",
      {
        steadyState: CHECKS,
        method: [CRASH, CHECK],
        probes: { ...PROBES, pods: { type: "workload-ready", namespace: "gone" } },
      },
      ['refuses: probe "pods"', REFUSED],
    ],
    ["after a command that may create it", { method: [DEPLOY, CHECK] }, []],
    [
      "after a runbook that may",
      { method: [CRASH, { name: "Repair", runbook: "r.md", limit: "5m" }, CHECK] },
      [],
    ],
  ])("%s", async (_name, spec, expected) => {
    expect(await check(spec)).toEqual(saying(...expected));
  });

  test("is not claimed while the API is down", async () => {
    expect(await check({ steadyState: CHECKS }, fakeKube([]))).toEqual([]);
  });
});

const UNPROBED = ['measurable refuses: no probe measures objective "goal"'];

test.each<[string, object, object, string[]]>([
  ["a time", { rto: "1m" }, {}, UNPROBED],
  ["a share of requests", { availability: "99%" }, {}, UNPROBED],
  ["not lost writes", { rpo: "1s" }, {}, []],
  ["not one that names its probe", { rto: "1m", probes: ["inner"] }, {}, []],
  ["not with a client beside it", { rto: "1m" }, { probes: withLimit({ rto: "1m" }).probes }, []],
  ["not with sites, whose probes come later", { rto: "1m" }, { sites: [] }, []],
])("an objective needs a client's probe: %s", async (_name, limit, over, expected) => {
  const written = withLimit(limit);
  const playbook = {
    ...written,
    probes: written.probes.slice(2),
    ...over,
  } as unknown as Playbook;
  const target = { kube: null, environment: "staging" } as const;
  expect(rulings(await checkMeasurable(playbook, FULL_REGISTRY, target, signal))).toEqual(
    saying(...expected),
  );
});

test("a bug in a probe's check is not taken for a failed read", async () => {
  const bug = new Error("a bug");
  const probes = [{ id: "etcd-write", obstacle: () => Promise.reject(bug) }];
  const registry = { ...FULL_REGISTRY, probes } as unknown as typeof FULL_REGISTRY;
  const target = { kube: fakeKube(), environment: "staging" } as const;
  await expect(checkMeasurable(withLimit({ rto: "1m" }), registry, target, signal)).rejects.toBe(
    bug,
  );
});
