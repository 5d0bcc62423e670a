import { describe, expect, test } from "vitest";
import { goodRebuild } from "../../../test/support/inspections.ts";
import {
  KEYS,
  kitOf,
  kubeadm,
  node,
  originalOf,
  pod,
  READY,
} from "../../../test/support/lost-cluster.ts";
import { messageText } from "../../text/say.ts";
import { redact } from "../../util/redact.ts";
import { findProcedureProblem, findRebuildProblem, LEVELS } from "../backups/core/rebuild.ts";
import { findDistribution } from "../backups/kit/original.ts";
import type { CheckContext } from "./levels/checks.ts";
import { followWorkloads, judgeWorkloads } from "./levels/workloads.ts";
import { findSpareProblems } from "./new-nodes/spares.ts";
import { prepareCopy, requireFilterable, requireMemory, requireRebuildable } from "./prepare.ts";
import { planProcedure, writeRunbook } from "./procedure.ts";

describe("the kit", () => {
  test.each(KEYS)("lacks %s by name", async (name) => {
    const { missing } = await kubeadm([], kitOf(KEYS.filter((each) => each !== name)));
    expect(missing.map(({ path }) => path)).toEqual([`/etc/kubernetes/pki/${name}`]);
  });

  test("needs what hand-edited flags name, and what those files name", async () => {
    const flags = [
      "--oidc-ca-file=/site/ca.crt",
      "--admission-control-config-file",
      "/site/a.yaml",
      "--audit-log-path=/site/log",
      "--tls-cert-file=/etc/kubernetes/pki/apiserver.crt",
    ];
    const { missing } = await kubeadm(
      flags,
      kitOf(KEYS, {
        "a.yaml": "kind: AdmissionConfiguration\nplugins:\n- path: pods.yaml\n# path: /old",
      }),
    );
    expect(missing.map(({ path }) => path)).toEqual(["/etc/site/ca.crt", "/etc/site/pods.yaml"]);
  });

  test.each([["audit-policy-file=/a"], ["--audit-policy-file=/a"], ["--audit-policy-file", "/a"]])(
    "needs k3s's %s",
    async (...words) => {
      const args = JSON.stringify(["server", "--kube-apiserver-arg", ...words, "--cluster-init"]);
      const { blueprint } = await findDistribution(
        originalOf({ nodes: [node("old", "v1.35.1+k3s1", { "k3s.io/node-args": args })] }),
      );
      expect([blueprint.files[1]?.path, blueprint.leftOut]).toEqual(["/a", []]);
    },
  );
});

describe("the procedure", () => {
  test("leaves out secrets and old addresses, repoints the network plugin, and passes the journal unchanged", async () => {
    const cilium = pod("DaemonSet", "cilium", {
      containers: [{ env: [{ name: "KUBERNETES_SERVICE_HOST", value: "api.shop.test" }] }],
    });
    const { original, distribution, placed } = await kubeadm(
      [
        "--hook=https://a:hunter2@b",
        "--external-hostname=10.0.0.5",
        "--kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt",
      ],
      undefined,
      [cilium],
    );
    const text = writeRunbook(
      planProcedure(original, distribution, placed),
      distribution,
      "containers",
    );
    expect(text).not.toMatch(/hunter2|10\.0\.0\.5/);
    expect(text).toContain("left out: `apiServer --hook`, `apiServer --external-hostname`.");
    expect(text).toContain('set env daemonset/cilium KUBERNETES_SERVICE_HOST="$API_ADDRESS"');
    expect(text).toContain("kubelet-certificate-authority");
    expect(redact(text)).toBe(text);
  });

  test("says which preflight checks were ignored, if it ran in containers", async () => {
    const { original, distribution, placed } = await kubeadm([]);
    const procedure = planProcedure(original, distribution, placed);
    const [, ignored = "none"] =
      /--ignore-preflight-errors=(\S+)/.exec(distribution.procedures.nodeFunctions) ?? [];
    expect(writeRunbook(procedure, distribution, "containers")).toContain(
      ignored.replaceAll(",", ", "),
    );
    expect(writeRunbook(procedure, distribution, "machines")).not.toContain("NumCPU");
  });

  test("gives an etcd that was full more room, and clears its alarm", async () => {
    const { original, placed } = await kubeadm([]);
    const start = async (fullAtBytes: number | null) =>
      (await findDistribution({ ...original, fullAtBytes })).blueprint.steps(placed).restore[2]
        ?.code;
    expect(await start(2 * 1024 ** 3)).toMatch(
      /quota-backend-bytes"\s+value: "4294967296".*alarm disarm.*kubeadm init/s,
    );
    expect(await start(null)).not.toMatch(/quota|alarm/);
  });

  test("gives k3s the cluster's settings, but not its bucket", async () => {
    const args = [
      "server",
      "--disable",
      "traefik",
      "--disable=servicelb",
      "--etcd-s3",
      "--token",
      "********",
      "--cluster-cidr",
      "10.1.0.0/16",
    ];
    const { blueprint } = await findDistribution(
      originalOf({
        nodes: [node("old", "v1.35.1+k3s1", { "k3s.io/node-args": JSON.stringify(args) })],
      }),
    );
    expect(blueprint).toMatchObject({
      leftOut: ["--etcd-s3"],
      networks: ["10.1.0.0/16", "10.43.0.0/16"],
    });
    expect(blueprint.steps([]).restore[0]?.code).toContain(
      'disable:\n  - "traefik"\n  - "servicelb"\ncluster-cidr',
    );
  });
});

describe("before a node is made", () => {
  test("5,001 pods and a key service are both named", async () => {
    const pods = Array.from({ length: 5000 }, (_each, index) => pod("StatefulSet", `s${index}`));
    const inputs = await kubeadm(
      ["--encryption-provider-config=/site/e.yaml"],
      kitOf(KEYS, { "e.yaml": "providers:\n- kms: {}" }),
      pods,
    );
    expect(() => requireRebuildable(inputs)).toThrow(/key service.*5.?001 pods/);
  });

  test.each([
    ["ciliumnodes.cilium.io", {}],
    ["felixconfigurations.crd.projectcalico.org", { spec: { bpfEnabled: true } }],
    [
      "pods",
      pod("DaemonSet", "agent", { containers: [{ image: "mirror.test/cilium/cilium:v1" }] }),
    ],
  ])("a plugin that goes past the filter is found in %s", (kind, object) => {
    expect(() => requireFilterable(originalOf({ [kind]: [object] }))).toThrow(
      "bypass the packet filter that isolates",
    );
  });

  // Without etcdutl, no case gets as far as a node.
  test.each([
    ["in containers", {}, null, "does not include an etcdutl"],
    [
      "with a mirror",
      { mirror: "http://127.0.0.1" },
      null,
      "bypass the packet filter that isolates",
    ],
    ["on spare machines", {}, { hosts: [] }, "bypass the packet filter that isolates"],
  ])("such a plugin, %s", async (_where, op, spares, why) => {
    const inputs = await kubeadm([], undefined, [
      pod("DaemonSet", "agent", { containers: [{ image: "cilium/cilium:v1" }] }),
    ]);
    const given = [
      op,
      { ...inputs, tools: { version: "3.4", etcdutl: null } },
      { spares },
    ] as unknown as Parameters<typeof prepareCopy>;
    await expect(prepareCopy(...given)).rejects.toThrow(why);
  });

  test("too little memory and another distribution are refused", async () => {
    expect(() => requireMemory(2 * 1024 ** 3, 1024 ** 3)).toThrow(
      "needs 3 GiB of memory, but only 2 GiB is free",
    );
    await expect(
      findDistribution(originalOf({ nodes: [node("old", "v1.34.4+rke2r1")] })),
    ).rejects.toThrow("only kubeadm and k3s");
  });

  test.each([
    [{}, /^$/],
    [{ machineId: "id-old" }, /node old of the original cluster/],
    [{ hostName: "old" }, /node old of the original cluster/],
    [{ addresses: ["10.9.0.1", "10.0.0.5"] }, /node old of the original cluster/],
    [{ machineId: "known" }, /one of your clusters/],
    [{ machineId: "a" }, /machine id as "a"/],
    [{ hostName: "a" }, /machine id as "a"/],
    [{ addresses: ["fd00::1"] }, /not connected over IPv4/],
    [{ freeBytes: 0 }, /free memory/],
    [{ inUse: ["tcp/5432"] }, /not empty: it has tcp\/5432/],
  ])("a spare machine with %o", (facts, expected) => {
    const spare = (host: string) => ({
      host,
      hostName: host,
      machineId: host,
      addresses: ["10.9.0.1"],
      freeBytes: 2,
      inUse: [],
    });
    const problems = findSpareProblems([spare("a"), { ...spare("b"), ...facts }], {
      oldNodes: [node("old")],
      knownIds: ["known"],
      neededBytes: 1,
    });
    expect(problems.map((each) => messageText(each)).join()).toMatch(expected);
  });
});

describe("the verdict", () => {
  test.each(LEVELS)("needs the level %s", (level) => {
    const good = goodRebuild();
    const without = { ...good, levels: good.levels.filter((each) => each.level !== level) };
    const results = [
      good,
      without,
      goodRebuild({ [level]: "unknown" }),
      goodRebuild({ [level]: "no" }),
    ].map(findRebuildProblem);
    expect(results.map((each) => each?.isFailure)).toEqual([undefined, false, false, true]);
  });

  test("blames a runbook for a token, but not for a lost volume or the limit", () => {
    const late = { ...goodRebuild(), limitMs: 1 };
    expect(findRebuildProblem(late)?.isFailure).toBe(true);
    expect(
      [goodRebuild({ token: "no" }), goodRebuild({ workloads: "no" }), late].map(
        (each) => findProcedureProblem(each) === null,
      ),
    ).toEqual([false, true, true]);
  });

  const crashed = {
    restartCount: 1,
    lastState: {
      terminated: { startedAt: "2026-01-01T00:00:00Z", finishedAt: "2026-01-01T00:00:42Z" },
    },
  };
  const web = (nodeName: string, status: object = READY, more = {}) =>
    pod("StatefulSet", "web", { nodeName, ...more }, status);
  const local = { volumes: [{ persistentVolumeClaim: { claimName: "data" } }] };
  test.each([
    ["is ready", [web("old")], [web("new")], "runs"],
    [
      "has no room for its second pod",
      [web("old"), web("old")],
      [web("new"), web("", {})],
      "StatefulSet kube-system/web 1/2",
    ],
    [
      "has a second pod that crashes",
      [web("old"), web("old")],
      [web("new"), web("new", { containerStatuses: [crashed] })],
      "unknown",
    ],
    [
      "crashes every 42 s",
      [web("old")],
      [web("new", { ...READY, containerStatuses: [crashed] })],
      "unknown",
    ],
    ["was down in the snapshot too", [web("old", {})], [], "unknown"],
    ["was restarting, on a local volume", [web("old", {}, local)], [web("new")], "no"],
  ])("a workload that %s", async (_what, before, after, expected) => {
    const persistentvolumes = [
      { spec: { local: {}, claimRef: { namespace: "kube-system", name: "data" } } },
    ];
    const lists: Record<string, unknown> = {
      "/api/v1/nodes": [node("new")],
      "/api/v1/pods": after,
    };
    const copy = { original: originalOf({ pods: before, persistentvolumes }), mirror: null };
    let nowMs = 0;
    const read = followWorkloads(
      {
        api: { list: async (path: string) => lists[path] ?? [] },
        copy,
        ignore: [],
      } as unknown as CheckContext,
      () => nowMs,
    );
    expect((await read()).runningSinceMs).toEqual([]);
    nowMs = 40_000;
    const { stopped, reduced } = await read();
    expect(stopped[0]?.answer ?? reduced[0] ?? "runs").toBe(expected);
  });

  test("doesn't count a pod whose status says ready on an old node, and names the network plugin", async () => {
    const old = [
      pod("DaemonSet", "calico-node", { nodeName: "old" }),
      pod("StatefulSet", "web", { nodeName: "old" }),
    ];
    const lists: Record<string, unknown> = {
      "/api/v1/nodes": [node("old"), { ...node("new"), status: {} }],
      "/api/v1/pods": [...old, pod("StatefulSet", "web", {}, {})],
    };
    const copy = { original: originalOf({ nodes: [node("old")], pods: old }), mirror: null };
    const found = await followWorkloads({
      api: { list: async (path: string) => lists[path] ?? [] },
      copy,
      ignore: [],
    } as unknown as CheckContext)();
    expect(found.stopped.map(({ note }) => note)).toEqual([
      "the workload's controller did not create a pod on any new node",
      "no node can become ready without the network plugin (DaemonSet kube-system/calico-node)",
    ]);
    expect(judgeWorkloads(found).answer).toBe("unknown");
  });
});
