// Bad input and control plane failures: checks the messages, and that nothing is lost.

import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { createServer } from "node:net";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { openKube } from "../../src/clients/kube/client.ts";
import { openLocal } from "../../src/targets/local/open.ts";
import { needs } from "../support/needs.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { pause } from "./support/cli.ts";
import { isHolding, KILLED_HOLD, killAt } from "./support/killing.ts";
import {
  type KubeLab,
  type KubeLabState,
  startKubeLab,
  whyNoKubernetes,
} from "./support/kube-lab.ts";
import { shareLab } from "./support/share-lab.ts";

const missing = await whyNoKubernetes();

const playbook = (spec: string): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: trouble, title: Trouble }
spec:
  requires: { kubernetes: { apiServers: 3 } }
  baseline: 500ms
${spec}`);

const KILLED_DRAIN = `  after: { recoveredFor: 1s, soak: 1s }
  method:
    - { name: Drain, drill: node-drain, with: { node: one }, ${KILLED_HOLD} }
`;

describe("control plane failures", needs(missing), () => {
  let lab: KubeLab;
  let before: KubeLabState;
  const signal = AbortSignal.timeout(1_500_000);
  shareLab(startKubeLab, async (started) => {
    lab = started;
    before = await lab.see();
  });

  const act = async (
    op: "component.stop" | "component.start" | "component.pause" | "component.resume",
  ): Promise<void> => {
    await using target = await openLocal({ home: lab.cli.home, name: "lab" }, signal);
    for (const n of [1, 2, 3]) {
      const component = `apiserver-${n}`;
      await target.perform(
        op === "component.stop" ? { op, component, how: "kill" } : { op, component },
        signal,
      );
    }
    if (op === "component.start" || op === "component.resume") {
      await target.perform(
        { op: "wait.apiReady", components: ["apiserver-1", "apiserver-2", "apiserver-3"] },
        signal,
      );
    }
  };

  const pki = (file: string): string => join(lab.cli.home, "targets", "lab", "pki", file);

  /** Sends a request as the administrator, for resources that Firedrill never touches. */
  const asAdmin = async (method: "POST" | "DELETE", path: string, body?: object): Promise<void> => {
    const credentials = {
      ca: readFileSync(pki("ca.crt")),
      cert: readFileSync(pki("kube-admin.crt")),
      key: readFileSync(pki("kube-admin.key")),
    };
    const headers = { "content-type": "application/json" };
    const status = await new Promise<number | undefined>((resolve, reject) => {
      const sent = request(
        `${lab.connection.front}${path}`,
        { method, headers, ...credentials },
        (answer) => {
          answer.resume().on("end", () => resolve(answer.statusCode));
        },
      );
      sent.on("error", reject).end(body === undefined ? undefined : JSON.stringify(body));
    });
    expect(status, `${method} ${path}`).toBeOneOf([200, 201]);
  };

  /**
   * Runs `act` while the runner's kubeconfig holds a different certificate from the cluster's CA.
   */
  const withCertificate = async <T>(
    wanted: { readonly subject: string; readonly days: number },
    act: () => Promise<T>,
  ): Promise<T> => {
    const run = (...args: readonly string[]): void => {
      const { status, stderr } = spawnSync("openssl", args, { cwd: lab.cli.dir, encoding: "utf8" });
      expect(status, stderr).toBe(0);
    };
    run(
      "req",
      "-new",
      "-newkey",
      "ec",
      "-pkeyopt",
      "ec_paramgen_curve:P-256",
      "-nodes",
      "-keyout",
      "l.key",
      "-subj",
      wanted.subject,
      "-out",
      "l.csr",
    );
    run(
      "x509",
      "-req",
      "-in",
      "l.csr",
      "-CA",
      pki("ca.crt"),
      "-CAkey",
      pki("ca.key"),
      "-days",
      String(wanted.days),
      "-out",
      "l.crt",
    );
    const { kubeconfig } = lab.connection;
    const own = readFileSync(kubeconfig, "utf8");
    const [cert, key] = ["l.crt", "l.key"].map((file) =>
      readFileSync(join(lab.cli.dir, file)).toString("base64"),
    );
    const other = own
      .replace(/(client-certificate-data: ).*/, `$1${cert}`)
      .replace(/(client-key-data: ).*/, `$1${key}`);
    expect(other).not.toBe(own);
    writeFileSync(kubeconfig, other);
    try {
      return await act();
    } finally {
      writeFileSync(kubeconfig, own);
    }
  };

  test("a freshly started status command reports no healthy component as unresponsive", async () => {
    for (let times = 0; times < 5; times++) {
      const status = await lab.cli.run(["status"]);
      expect([status.code, /.*(not answering|not ready).*/.exec(status.stdout)?.[0]]).toEqual([
        0,
        undefined,
      ]);
    }
  });

  test("a run is refused untouched with exit 5 if an API server is down, and recover starts the server", async () => {
    await act("component.stop");
    const ended = await lab.cli.run([
      "run",
      "--target",
      "local:lab",
      "playbooks/workloads/pod-loss.yaml",
    ]);
    expect(ended.code, ended.stdout + ended.stderr).toBe(5);
    expect(ended.stdout).toContain("apiserver-1 is down");
    expect(lab.cli.record().steps.flatMap(({ acts }) => acts)).toEqual([]);
    expect((await lab.cli.run(["status"])).code).toBe(4);
    const recovered = await lab.cli.run(["recover", "--target", "local:lab", "--sweep"]);
    expect(recovered.code, recovered.stdout + recovered.stderr).toBe(0);
    expect(await lab.differs(before, 60_000)).toEqual([]);
  });

  test("for a leftover that is in no journal, recover prints a sweep command that fixes it", async () => {
    await pause(1000);
    await killAt(lab.cli, isHolding, playbook(KILLED_DRAIN));
    {
      await using target = await openLocal({ home: lab.cli.home, name: "lab" }, signal);
      await target.perform({ op: "component.stop", component: "scheduler-1", how: "kill" }, signal);
    }
    const recovered = await lab.cli.run(["recover"]);
    expect(recovered.code, recovered.stdout + recovered.stderr).toBe(4);
    expect(recovered.stdout).toMatch(/STILL BROKEN: scheduler-1 is down/);
    const command = "firedrill recover --target local:lab --sweep";
    expect(recovered.stdout).toContain(command);
    // While a run is open, status offers only `recover`, which must lead to the sweep again.
    expect((await lab.cli.run(["status"])).stdout).toMatch(/: firedrill recover$/m);
    expect((await lab.cli.run(["recover"])).stdout).toContain(command);
    const swept = await lab.cli.run(["recover", "--target", "local:lab", "--sweep"]);
    expect(swept.code, swept.stdout + swept.stderr).toBe(0);
    expect((await lab.cli.run(["status"])).code).toBe(0);
    expect(await lab.differs(before, 60_000)).toEqual([]);
  });

  test("after a kill during a drain with all API servers down, the sweep starts them before replaying the journal", async () => {
    await pause(1000);
    await killAt(lab.cli, isHolding, playbook(KILLED_DRAIN));
    await act("component.stop");
    const swept = await lab.cli.run(["recover", "--target", "local:lab", "--sweep"]);
    expect(swept.code, swept.stdout + swept.stderr).toBe(0);
    expect(swept.stdout).toMatch(/apiserver-1 is down.*\n[^]*undoing "Drain"/);
    expect((await lab.cli.run(["status"])).code).toBe(0);
    expect(await lab.differs(before, 60_000)).toEqual([]);
    // The undo ran once and succeeded at the first attempt.
    const uncordoned =
      lab.cli.record().steps[0]?.acts.filter(({ exact }) => exact.includes("removed")) ?? [];
    expect(uncordoned.map(({ ok }) => ok)).toEqual([true]);
  });

  test("a drain retries until its timeout while the API hangs, and is undone once the API is back", async () => {
    await pause(1000);
    const file = lab.cli.file(
      "hang.yaml",
      playbook(
        "  after: { recoveredFor: 1s, soak: 1s }\n  method:\n    - { name: Drain, drill: node-drain, with: { node: one, timeout: 8s }, hold: 1s }\n",
      ),
    );
    // A budget that allows nothing keeps the drain busy until the servers hang.
    const budget = {
      metadata: { name: "frozen", namespace: "demo" },
      spec: { maxUnavailable: 0, selector: { matchLabels: { app: "web" } } },
    };
    await lab.kube.remove("poddisruptionbudgets", "web", { namespace: "demo" }, signal);
    await lab.kube.create("poddisruptionbudgets", budget, { namespace: "demo" }, signal);
    await pause(2000);
    const earlier = lab.cli.newestRun();
    const started = lab.cli.start(["run", "--target", "local:lab", file]);
    await lab.cli.untilEvent(
      (event) => event.type === "act" && event.data.op.op === "kube.cordon",
      { after: earlier },
    );
    await pause(1000);
    await act("component.pause");
    await pause(10_000);
    await act("component.resume");
    const ended = await started.ended;
    expect(ended.code, ended.stdout + ended.stderr).toBe(1);
    expect(lab.cli.record().steps[0]?.undo?.verified).toBe(true);
    await lab.kube.remove("poddisruptionbudgets", "frozen", { namespace: "demo" }, signal);
    const web = {
      metadata: { name: "web", namespace: "demo" },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: "web" } } },
    };
    await lab.kube.create("poddisruptionbudgets", web, { namespace: "demo" }, signal);
    expect(await lab.differs(before, 60_000)).toEqual([]);
  });

  test("a stuck finalizer is named, fails the run and is undone", async () => {
    await pause(1000);
    const [pod] = (
      await lab.kube.list("pods", { namespace: "demo", labelSelector: "app=web" }, signal)
    ).items;
    const name = pod?.metadata.name ?? "";
    const node = (pod as { spec?: { nodeName?: string } } | undefined)?.spec?.nodeName ?? "";
    await lab.kube.patch(
      "pods",
      name,
      { metadata: { finalizers: ["example.com/never"] } },
      { namespace: "demo" },
      signal,
    );
    const file = lab.cli.file(
      "finalizer.yaml",
      playbook(
        `  after: { recoveredFor: 1s, recoverWithin: 10s, soak: 1s }\n  method:\n    - { name: Drain, drill: node-drain, with: { node: ${node}, timeout: 8s }, hold: 1s }\n`,
      ),
    );
    const ended = await lab.cli.run(["run", "--target", "local:lab", file]);
    await lab.kube.patch(
      "pods",
      name,
      { metadata: { finalizers: null } },
      { namespace: "demo" },
      signal,
    );
    expect(ended.code, ended.stdout + ended.stderr).toBe(1);
    expect(lab.cli.record().steps[0]?.effect?.because).toMatch(/example\.com\/never/);
    expect(await lab.differs(before, 60_000)).toEqual([]);
  });

  test("an unmanaged pod is refused without consent, before anything is touched", async () => {
    await pause(1000);
    const pod = {
      metadata: { name: "lonely", namespace: "demo" },
      spec: {
        nodeName: "node-1",
        automountServiceAccountToken: false,
        containers: [{ name: "x", image: "x" }],
      },
    };
    await lab.kube.create("pods", pod, { namespace: "demo" }, signal);
    const drain = (parameters: string): string =>
      lab.cli.file(
        "lonely.yaml",
        playbook(
          `  after: { recoveredFor: 1s, soak: 1s }\n  method:\n    - { name: Drain, drill: node-drain, with: { node: node-1${parameters} }, hold: 1s }\n`,
        ),
      );
    const refused = await lab.cli.run(["run", "--target", "local:lab", drain("")]);
    expect(refused.code, refused.stdout + refused.stderr).toBe(5);
    expect(refused.stdout).toMatch(/demo\/lonely/);
    expect(refused.stdout).toMatch(/force/);
    expect((await lab.see()).nodes.some(({ unschedulable }) => unschedulable)).toBe(false);
    await pause(1000);
    const forced = await lab.cli.run(["run", "--target", "local:lab", drain(", force: true")]);
    expect(forced.code, forced.stdout + forced.stderr).toBe(0);
    expect(await lab.differs(before, 60_000)).toEqual([]);
  });

  test("an RBAC denial mid-drain names the verb and resource, uncordons the node and exits 3", async () => {
    await pause(1000);
    const rules = [
      { apiGroups: ["*"], resources: ["*"], verbs: ["get", "list", "watch"] },
      {
        // Everything that a drain needs except eviction.
        apiGroups: ["", "apps"],
        resources: ["nodes", "namespaces", "configmaps", "deployments", "serviceaccounts", "pods"],
        verbs: ["create", "update", "patch", "delete"],
      },
    ];
    const path = "/apis/rbac.authorization.k8s.io/v1";
    const roleRef = { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "looker" };
    await asAdmin("POST", `${path}/clusterroles`, { metadata: { name: "looker" }, rules });
    await asAdmin("POST", `${path}/clusterrolebindings`, {
      metadata: { name: "looker" },
      roleRef,
      subjects: [{ kind: "User", name: "looker" }],
    });
    const file = lab.cli.file(
      "forbidden.yaml",
      playbook(
        "  after: { recoveredFor: 1s, soak: 1s }\n  method:\n    - { name: Drain, drill: node-drain, with: { node: one }, hold: 1s }\n",
      ),
    );
    const ended = await withCertificate({ subject: "/CN=looker", days: 1 }, () =>
      lab.cli.run(["run", "--target", "local:lab", file]),
    );
    expect(ended.code, ended.stdout + ended.stderr).toBe(3);
    expect(ended.stdout + ended.stderr).toMatch(
      /User "looker" cannot create resource "pods\/eviction"/,
    );
    const [step] = lab.cli.record().steps;
    expect(step?.acts.map(({ op, ok }) => [op.op, ok])).toEqual([
      ["kube.cordon", true],
      ["kube.drain", false],
      ["kube.cordon", true],
    ]);
    expect((await lab.see()).nodes.some(({ unschedulable }) => unschedulable)).toBe(false);
    expect((await lab.cli.run(["status"])).code).toBe(0);
    await asAdmin("DELETE", `${path}/clusterrolebindings/looker`);
    await asAdmin("DELETE", `${path}/clusterroles/looker`);
    expect(await lab.differs(before, 60_000)).toEqual([]);
  });

  test("status and run report an expired client certificate, and don't treat the unreadable cluster as clean", async () => {
    const [status, ended] = await withCertificate(
      { subject: "/O=system:masters/CN=late", days: -1 },
      async () => [
        await lab.cli.run(["status"]),
        await lab.cli.run(["run", "--target", "local:lab", "playbooks/workloads/pod-loss.yaml"]),
      ],
    );
    expect(status.code, status.stdout).toBe(4);
    expect(status.stdout).toMatch(
      /could not be searched for leftovers: .* does not accept the client certificate "[^"]*CN=late", which expired at/,
    );
    expect(ended.code, ended.stdout + ended.stderr).toBe(5);
    expect(ended.stdout.replace(/\s+/g, " ")).toMatch(
      /which expired at .*renew the client certificate/,
    );
    expect(lab.cli.record().steps.flatMap(({ acts }) => acts)).toEqual([]);
    expect((await lab.cli.run(["status"])).code).toBe(0);
  });

  test("a call to an address that accepts but never answers fails by its deadline with a one-sentence error", async () => {
    const server = createServer(() => undefined).listen(0, "127.0.0.1");
    await new Promise((resolve) => server.once("listening", resolve));
    const address = server.address();
    const port = typeof address === "object" && address !== null ? address.port : 0;
    using silent = openKube({ ...lab.connection, front: `https://127.0.0.1:${port}` });
    await expect(silent.list("nodes", { deadlineMs: 700 }, signal)).rejects.toMatchObject({
      code: "KUBE_UNREACHABLE",
    });
    server.close();
  });
});
