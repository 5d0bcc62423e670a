import { expect, test } from "vitest";
import { smallRegistry } from "../../test/support/small-registry.ts";
import { DEFAULT_CANARIES } from "../core/kube/canary/canaries.ts";
import { sha256 } from "../util/digest.ts";
import { parsePlaybook } from "./parse.ts";

const MINIMAL = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: least, title: The least there can be }
spec:
  method:
    - { name: Kill, drill: crash }
`;

const FULL = `# every key there is
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: most
  title: The most there can be
  description: Because.
  owner: sre
  cadence: quarterly
  controls: ["soc2:A1.3", "nist-800-53:CP-4(5)"]
spec:
  requires: { etcd: { members: ">=3", version: ">=3.5" }, kubernetes: { apiServers: 3, nodes: ">=2" } }
  environments: [staging, production]
  gentle: false
  target: { type: local, members: 5, etcd: { quota: 16MiB, args: ["--snapshot-count=1000"] }, kubernetes: { nodes: 7, etcd: all, sample: false, scheduler: { args: [--v=2] } } }
  parameters:
    hold: { type: duration, default: 20s, description: How long. }
    who: { type: member, default: leader }
    n: { type: int, default: 2 }
    loss: { type: boolean, default: true }
  objectives:
    - { id: back, rto: 5s, probes: [writes], step: Kill it, source: BIA row 4 }
    - { id: redundant, rto: 1m30s, of: redundancyRestored }
    - { id: none-lost, rpo: 0 writes }
    - { id: little-lost, rpo: 500ms }
    - { id: up, availability: 99.9%, probes: [site] }
    - { id: told, detection: 2m, alert: 'EtcdDown{cluster="prod"}', step: Kill it }
  alerting: { prometheus: "http://127.0.0.1:1/", receiver: "[::1]:9099", tokenFile: token }
  probes:
    writes: { type: etcd-write, every: 20ms, deadline: 500ms, through: one }
    site: { type: http, url: "http://127.0.0.1:1/" }
  lifelines:
    registry: { type: http, url: "http://127.0.0.1:1/v2/" }
  sentinel: { every: 10ms }
  steadyState:
    - etcd-healthy
    - etcd-members: { voting: "\${{ parameters.n }}" }
      within: 10s
  guards:
    maxUnavailableMembers: 1
    allowQuorumLoss: false
    allowDataLoss: \${{ parameters.loss }}
    maxDuration: 10m
    stopWhen: [{ probe: writes, downFor: 30s }]
  canaries:
    namespace: drills
    image: mirror.example.org/pause:3.9
    labels: { team: platform, example.org/tier: "" }
    annotations: { example.org/contact: "sre, day and night" }
    resources: { limits: { cpu: 0.5, memory: 64Mi } }
  baseline: 1s
  method:
    - name: Kill it
      drill: crash
      with: { member: "\${{ parameters.who }}", wait: 3s }
      hold: \${{ parameters.hold }}
      deadline: 1m
    - name: Look
      check: [{ keys: { prefix: "/n-\${{ parameters.n }}/" } }, etcd-healthy:]
    - { name: Wait, hold: 2s }
    - { name: Mend, undo: Kill it }
  after: { recoveredFor: 3s, recoverWithin: 1m, soak: 0s, expect: [{ etcd-members: { healthy: 3 } }] }
`;

function parseValid(text: string, set: Readonly<Record<string, string>> = {}) {
  const result = parsePlaybook(text, "p.yaml", smallRegistry, { set });
  if ("problems" in result)
    throw new Error(
      result.problems.map(({ line, column, message }) => `${line}:${column} ${message}`).join("\n"),
    );
  return result.playbook;
}

test("fills in every default of the smallest playbook", () => {
  const checks = ["etcd-healthy", "etcd-members", "etcd-consistent", "api-ready"].map(
    (assertion): unknown => expect.objectContaining({ assertion }),
  );
  expect(parseValid(MINIMAL)).toEqual({
    file: "p.yaml",
    sha256: sha256(MINIMAL),
    specDigest: expect.any(String),
    name: "least",
    title: "The least there can be",
    description: null,
    owner: null,
    cadence: null,
    controls: [],
    parameters: {},
    requires: { members: null, etcdVersion: null, apiServers: null, nodes: null },
    environments: ["disposable", "staging"],
    gentle: true,
    target: null,
    objectives: [],
    probes: [],
    lifelines: [],
    sentinel: { everyMs: 50, deadlineMs: 1000 },
    steadyState: [],
    guards: {
      maxUnavailableMembers: null,
      allowQuorumLoss: false,
      allowDataLoss: false,
      allowApiOutage: false,
      maxDurationMs: 1_800_000,
      stopWhen: [],
      stopWhenTrue: [],
    },
    canaries: DEFAULT_CANARIES,
    alerting: null,
    baselineMs: 3000,
    method: [
      { kind: "drill", name: "Kill", drill: "crash", with: {}, holdMs: 0, deadlineMs: null },
    ],
    after: { recoveredForMs: 3000, recoverWithinMs: 120_000, soakMs: 3000, expect: [] },
    offered: {
      probes: [{ id: "etcd-write", type: "etcd-write", everyMs: 20, deadlineMs: 1000, params: {} }],
      steadyState: checks,
      expect: checks,
    },
    supplied: { parts: [], unwatched: [], turnedOff: [] },
  });
});

test("reads every key", () => {
  expect(parseValid(FULL, { hold: "5s", n: "4" })).toEqual({
    file: "p.yaml",
    sha256: sha256(FULL),
    specDigest: expect.any(String),
    name: "most",
    title: "The most there can be",
    description: "Because.",
    owner: "sre",
    cadence: "quarterly",
    controls: ["soc2:A1.3", "nist-800-53:CP-4(5)"],
    parameters: {
      hold: { type: "duration", value: "5s", default: "20s", description: "How long." },
      who: { type: "member", value: "leader", default: "leader", description: null },
      n: { type: "int", value: 4, default: 2, description: null },
      loss: { type: "boolean", value: true, default: true, description: null },
    },
    requires: {
      members: { op: ">=", count: 3 },
      etcdVersion: ">=3.5",
      apiServers: { op: "=", count: 3 },
      nodes: { op: ">=", count: 2 },
    },
    environments: ["staging", "production"],
    gentle: false,
    target: {
      type: "local",
      members: 5,
      quotaBytes: 16_777_216,
      etcdArgs: ["--snapshot-count=1000"],
      kubernetes: {
        nodes: 7,
        etcd: "all",
        sample: false,
        apiServerArgs: [],
        controllerManagerArgs: [],
        schedulerArgs: ["--v=2"],
      },
    },
    objectives: [
      {
        id: "back",
        promise: { kind: "rto", limitMs: 5000, of: "serviceRestored" },
        probes: ["writes"],
        step: "Kill it",
        source: "BIA row 4",
      },
      {
        id: "redundant",
        promise: { kind: "rto", limitMs: 90_000, of: "redundancyRestored" },
        probes: [],
        step: null,
        source: null,
      },
      {
        id: "none-lost",
        promise: { kind: "rpo-writes", limit: 0 },
        probes: [],
        step: null,
        source: null,
      },
      {
        id: "little-lost",
        promise: { kind: "rpo-time", limitMs: 500 },
        probes: [],
        step: null,
        source: null,
      },
      {
        id: "up",
        promise: { kind: "availability", atLeast: 0.999 },
        probes: ["site"],
        step: null,
        source: null,
      },
      {
        id: "told",
        promise: {
          kind: "detection",
          limitMs: 120_000,
          of: "received",
          alert: 'EtcdDown{cluster="prod"}',
        },
        probes: [],
        step: "Kill it",
        source: null,
      },
    ],
    probes: [
      {
        id: "writes",
        type: "etcd-write",
        everyMs: 20,
        deadlineMs: 500,
        params: { through: "one" },
      },
      {
        id: "site",
        type: "http",
        everyMs: 100,

        deadlineMs: 1000,
        params: { url: "http://127.0.0.1:1/", timeout: 2000 },
      },
    ],
    lifelines: [
      {
        id: "registry",
        type: "http",
        everyMs: 5000,
        deadlineMs: 5000,
        params: { url: "http://127.0.0.1:1/v2/", timeout: 2000 },
      },
    ],
    sentinel: { everyMs: 10, deadlineMs: 1000 },
    steadyState: [
      { assertion: "etcd-healthy", params: {}, withinMs: 0 },
      { assertion: "etcd-members", params: { voting: 4 }, withinMs: 10_000 },
    ],
    guards: {
      maxUnavailableMembers: 1,
      allowQuorumLoss: false,
      allowDataLoss: true,
      allowApiOutage: false,
      maxDurationMs: 600_000,
      stopWhen: [{ probe: "writes", downForMs: 30_000 }],
      stopWhenTrue: [],
    },
    canaries: {
      namespace: "drills",
      image: "mirror.example.org/pause:3.9",
      labels: { team: "platform", "example.org/tier": "" },
      annotations: { "example.org/contact": "sre, day and night" },
      resources: { requests: {}, limits: { cpu: "0.5", memory: "64Mi" } },
    },
    alerting: {
      prometheus: "http://127.0.0.1:1/",
      alertmanager: null,
      receiver: { host: "::1", port: 9099 },
      tokenFile: "token",
      caFile: null,
    },
    baselineMs: 1000,
    method: [
      {
        kind: "drill",
        name: "Kill it",
        drill: "crash",
        with: { member: "leader", wait: "3s" },
        holdMs: 5000,
        deadlineMs: 60_000,
      },
      {
        kind: "check",
        name: "Look",
        expect: [
          { assertion: "keys", params: { prefix: "/n-4/" }, withinMs: 0 },
          { assertion: "etcd-healthy", params: {}, withinMs: 0 },
        ],
      },
      { kind: "hold", name: "Wait", holdMs: 2000 },
      { kind: "undo", name: "Mend", of: "Kill it" },
    ],
    after: {
      recoveredForMs: 3000,
      recoverWithinMs: 60_000,
      soakMs: 0,
      expect: [
        { assertion: "etcd-members", params: { healthy: 3 }, withinMs: 0 },
        { assertion: "etcd-healthy", params: {}, withinMs: 60_000 },
        { assertion: "etcd-members", params: { voting: 4 }, withinMs: 60_000 },
      ],
    },
    offered: { probes: [], steadyState: [], expect: [] },
    supplied: { parts: [], unwatched: [], turnedOff: [] },
  });
});

test("after.expect defaults to the steady state, and an empty list checks nothing", () => {
  const steady = `${MINIMAL}  steadyState: [etcd-healthy]\n`;
  expect(parseValid(steady).after.expect).toEqual([
    { assertion: "etcd-healthy", params: {}, withinMs: 0 },
  ]);
  expect(parseValid(`${steady}  after: { expect: [] }\n`).after.expect).toEqual([]);
});

test("sentinel: false turns the sentinel off", () => {
  expect(parseValid(`${MINIMAL}  sentinel: false\n`).sentinel).toBeNull();
});

test("drill parameters stay as written, for the drill to parse", () => {
  const playbook = parseValid(MINIMAL.replace("drill: crash", "drill: fill, with: { upTo: 8MiB }"));
  expect(playbook.method[0]).toMatchObject({ with: { upTo: "8MiB" } });
});

test("aliases resolve to their anchor's value", () => {
  const text = MINIMAL.replace(
    "drill: crash }",
    "drill: crash, with: &with { member: one } }\n    - { name: Again, drill: crash, with: *with }",
  );
  expect(parseValid(text).method).toMatchObject([
    { with: { member: "one" } },
    { with: { member: "one" } },
  ]);
});

test("a byte order mark and Windows line ends change nothing but the digest", () => {
  const { sha256: plain, ...rest } = parseValid(FULL);
  const { sha256: other, ...same } = parseValid(`\ufeff${FULL.replaceAll("\n", "\r\n")}`);
  expect(same).toEqual(rest);
  expect(other).not.toBe(plain);
});

test("an invalid override is reported without follow-on problems", () => {
  const result = parsePlaybook(FULL, "p.yaml", smallRegistry, {
    set: { hold: "soon", n: "two", hld: "1s", loss: "yes" },
  });
  expect(
    "problems" in result
      ? result.problems.map(({ file, code, message, hint }) => ({ file, code, message, hint }))
      : [],
  ).toEqual([
    {
      file: "--set",
      code: "bad-parameter",
      message: '"hold" cannot be "soon": its type is duration',
      hint: "for example --set hold=20s",
    },
    {
      file: "--set",
      code: "bad-parameter",
      message: '"loss" cannot be "yes": its type is boolean',
      hint: "for example --set loss=true",
    },
    {
      file: "--set",
      code: "bad-parameter",
      message: '"n" cannot be "two": its type is int',
      hint: "for example --set n=3",
    },
    {
      file: "--set",
      code: "unknown-parameter",
      message: 'no parameter "hld"',
      hint: 'did you mean "hold"?',
    },
  ]);
});

function listProblems(text: string): readonly string[] {
  const result = parsePlaybook(text, "p.yaml", smallRegistry, { set: {} });
  return "problems" in result
    ? result.problems.map(
        ({ line, column, endColumn, message }) => `${line}:${column}-${endColumn} ${message}`,
      )
    : [];
}

test("an unknown key is reported even if the drill's schema would allow it", () => {
  const text = MINIMAL.replace("drill: crash", "drill: fill, with: { upTo: 1MiB, uptO: 2MiB }");
  expect(listProblems(text)).toEqual(['6:54-58 unknown key "uptO"']);
});

test("a problem in an aliased value is reported once, at its anchor", () => {
  const text = MINIMAL.replace(
    "drill: crash }",
    "drill: crash, with: &w { membr: one } }\n    - { name: Again, drill: crash, with: *w }",
  );
  expect(listProblems(text)).toEqual(['6:46-51 unknown key "membr"']);
});

test("a problem's range ends before a Windows line ending", () => {
  const text =
    "apiVersion: firedrill.dev/v2\r\nkind: Playbook\r\nmetadata: { name: n, title: t }\r\nspec:\r\n  method:\r\n    - name: Kill\r\n";
  expect(listProblems(text)).toEqual(["6:7-17 this step does nothing"]);
});

test("a kind target has its own keys, and keys of a local target are reported", () => {
  const withTarget = (target: string): string =>
    MINIMAL.replace("spec:\n", `spec:\n  target: ${target}\n`);
  expect(parseValid(withTarget("{ type: kind }")).target).toEqual({
    type: "kind",
    config: "ha",
    image: null,
    name: null,
  });
  expect(
    parseValid(withTarget("{ type: kind, config: single, image: kindest/node:v1.34.0, name: lab }"))
      .target,
  ).toEqual({
    type: "kind",
    config: "single",
    image: "kindest/node:v1.34.0",
    name: "lab",
  });
  const problems = (target: string) => {
    const result = parsePlaybook(withTarget(target), "p.yaml", smallRegistry, { set: {} });
    return "problems" in result
      ? result.problems.map(({ line, message }) => `${line}: ${message}`)
      : [];
  };
  expect(problems("{ type: kind, members: 3 }")).toEqual([
    expect.stringMatching(/^5: .*"members" is for a local target, and this one is kind/),
  ]);
  expect(problems("{ image: x }")).toEqual([
    expect.stringMatching(/"image" is for a kind target, and this one is local/),
  ]);
  expect(problems("{ type: kind, name: UPPER }")).toHaveLength(1);
});

test.each([
  ["labels: { -team: x }", "expected a key"],
  ["labels: { team: two words }", "a label's value must be"],
  ["labels: { firedrill.dev/run: mine }", "reserved for Firedrill"],
  ["namespace: Drills", "a namespace must be"],
  ['image: "my image"', "expected an image"],
  ["resources: { limits: { memory: 64 MB } }", "expected a quantity"],
  ["label: {}", 'unknown key "label"'],
])(
  "canary settings that Kubernetes would refuse are reported with their position: %s",
  (canaries, message) => {
    const problems = listProblems(
      MINIMAL.replace("spec:\n", `spec:\n  canaries: { ${canaries} }\n`),
    );
    expect(problems).toEqual([expect.stringMatching(new RegExp(`^5:.*${message}`))]);
  },
);

test("the digest of the spec changes with its values, and not with how they are written", () => {
  const digest = (from: string, to: string) => parseValid(MINIMAL.replace(from, to)).specDigest;
  const step = "- { name: Kill, drill: crash }";
  const usual = parseValid(MINIMAL).specDigest;
  expect(digest(step, '# Ask first.\n    - drill: "crash"\n      name: Kill')).toBe(usual);
  expect(digest("The least", "All")).toBe(usual);
  expect(digest("drill: crash", "drill: crash, hold: 9s")).not.toBe(usual);
});
