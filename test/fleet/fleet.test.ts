// Tests the container image, and a management cluster that uses it to drill other clusters.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { tempCli } from "../e2e/support/cli.ts";
import { needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import {
  clusterSecret,
  deployDemoWorkloads,
  dnsReplicas,
  fleetLab,
  IMAGE,
  KEYS,
  killRunner,
  kindKubeconfig,
  kubectlOn,
  PATIENTLY,
  prepareAutoUndo,
  program,
  pushSnapshot,
  secret,
  whyNoFleet,
} from "./support/fleet.ts";

async function argoSecret(name: string, cluster: string): Promise<object> {
  type Parts = Record<string, string>;
  const { clusters, users } = parse(await kindKubeconfig(cluster)) as {
    clusters: [{ cluster: Parts }];
    users: [{ user: Parts }];
  };
  const [{ server, "certificate-authority-data": caData }, { user }] = [
    clusters[0].cluster,
    users[0],
  ];
  const config = JSON.stringify({
    tlsClientConfig: {
      caData,
      certData: user["client-certificate-data"],
      keyData: user["client-key-data"],
    },
  });
  return secret("argo", { name, server, config }, { "argocd.argoproj.io/secret-type": "cluster" });
}

describe("a fleet", needs(whyNoFleet), () => {
  beforeAll(deployDemoWorkloads);

  test("two clusters report and restore a snapshot, and an unreachable third is flagged and raises the alarm", async () => {
    const a = await kindKubeconfig("fleet-a");
    await using lab = await fleetLab(
      secret("alpha-kubeconfig", { value: a }, { "cluster.x-k8s.io/cluster-name": "alpha" }),
      await argoSecret("beta", "fleet-b"),
      clusterSecret("gamma", a.replace(":6443", ":6444")),
      secret("reader", KEYS),
    );
    await lab.firedrill("keys", "init", "--out", "run.key");
    await kubectlOn(
      "fleet",
      ["-n", lab.name, "create", "secret", "generic", "key", "--from-file=run.key=/dev/stdin"],
      readFileSync(join(lab.cli.dir, "run.key"), "utf8"),
    );
    await lab.install({
      clusters: {
        sources: [{ type: "kubeconfig" }, { type: "clusterApi" }, { type: "argocd" }],
        defaults: { environment: "staging" },
        // The pod has no sandbox: it may create no namespaces, and has one user.
        settings: { beta: { backup: { from: await pushSnapshot(lab, "fleet-b"), maxAge: "1d" } } },
      },
      playbooks: { run: ["workloads/pod-loss"] },
      waves: [["alpha"]],
      parallelism: 2,
      signingKey: { secret: "key" },
      reports: { lock: "1h" },
      serve: {
        enabled: true,
        hosts: ["drills.test"],
        secret: "reader",
        loginProxy: { podLabels: { app: "proxy" } },
      },
    });
    expect(await lab.helm("test", lab.name, "--logs")).toMatch(/✗ gamma .*\n✓ 2 of 3 clusters/);
    await lab.start();
    await lab.ended();

    const results = [];
    for (const [cluster, name] of [
      ["alpha", "pod-kill"],
      ["beta", "pod-kill"],
      ["beta", "backup-rehearsal"],
    ] as const) {
      const last = (await lab.attempts(cluster)).findLast(({ playbook }) => playbook === name);
      results.push([
        last?.outcome,
        (await lab.firedrill("report", "verify", "--key", "run.pub", last?.run ?? "")).code,
      ]);
    }
    expect(results).toEqual([
      ["passed", 0],
      ["passed", 0],
      ["passed", 0],
    ]);
    expect(await lab.outcomes("gamma")).toEqual(["error", "error"]);
    expect(await lab.firedrill("overdue")).toMatchObject({
      code: 1,
      stdout: expect.stringContaining("gamma, pod-kill (no result)") as string,
    });
    expect((await lab.firedrill("ledger", "verify")).code).toBe(0);
    // A NetworkPolicy always admits the pod's own node.
    const address = await lab.kubectl(
      "get",
      "service",
      `${lab.name}-serve`,
      "-o",
      "jsonpath={.spec.clusterIP}",
    );
    const get = (host: string, path: string) =>
      program("docker", [
        "exec",
        "fleet-control-plane",
        "curl",
        "-si",
        "-m",
        "60",
        "-H",
        `Host: ${host}`,
        `http://${address}/${path}`,
      ]);
    expect(await get("drills.test", "")).toMatch(/^HTTP\S+ 200.*gamma/s);
    expect(await get("drills.test", "cluster-alpha.html")).toMatch(/^HTTP\S+ 200.*pod-kill/s);
    expect(await get("other.test", "")).toMatch(/^HTTP\S+ 403/);
    await lab.push();
    await expect.poll(lab.alarms, PATIENTLY).toEqual(["FiredrillClusterNotDrilled gamma"]);
  });

  test("after a pod is killed mid-fault, the next one undoes it, closes its report and retries once", async () => {
    await using lab = await fleetLab(clusterSecret("alpha", await kindKubeconfig("fleet-a")));
    await lab.install({
      playbooks: { run: ["workloads/dns-outage"], set: { hold: "20s" } },
      clusters: { defaults: await prepareAutoUndo(lab, "fleet-a") },
    });
    // A failed attempt at this test may still be undoing its fault.
    await expect.poll(() => dnsReplicas("fleet-a"), PATIENTLY).toBe("2");
    await lab.start();
    await expect.poll(() => dnsReplicas("fleet-a"), { ...PATIENTLY, interval: 500 }).toBe("0");
    const pod = await lab.kubectl(
      "get",
      "pods",
      "-l",
      "app.kubernetes.io/component=drill",
      "-o",
      "name",
    );
    // The drilling container has one cluster's credentials, and no token to read the others.
    const files = await lab.kubectl(
      "exec",
      pod,
      "-c",
      "drill",
      "--",
      "sh",
      "-c",
      "ls /home/firedrill/credentials /run/secrets/kubernetes.io/serviceaccount /etc/firedrill",
    );
    expect(files.match(/^\w.*/gm)?.toSorted()).toEqual([
      "assignment.json",
      "ca.crt",
      "fleet",
      "kubeconfig",
    ]);
    await killRunner();
    await lab.ended();

    const [killed, second] = await lab.attempts("alpha");
    expect([killed?.hasResult, killed?.openOn, second?.outcome]).toEqual([
      false,
      undefined,
      "passed",
    ]);
    expect(
      (await lab.firedrill("report", "verify", killed?.run ?? "", second?.run ?? "")).code,
    ).toBe(0);
    expect((await lab.firedrill("overdue", "--json")).stdout).toContain('"isSecondTry":true');
    expect(await dnsReplicas("fleet-a")).toBe("2");
  });

  // Last, since clusters that have just started leave too little CPU to measure.
  test("the image runs the demo as the page for macOS says", async () => {
    await using cli = tempCli();
    expect(
      await createReader(cli).runLine("docs/start/install.md", "docker run", {
        values: { firedrill: IMAGE },
      }),
    ).toContain("PASSED");
  });

  test("the image runs the demo without root, capabilities or a writable root, and lists its components", async () => {
    const inside = (...args: readonly string[]) =>
      program("docker", [
        "run",
        "--rm",
        "--read-only",
        "--cap-drop=ALL",
        "--network=none",
        ...args,
      ]);
    expect(await inside(IMAGE, "demo")).toContain("PASSED");
    const script =
      "id -u; ssh -V 2>&1; git --version; kubectl version --client; which nsenter flock";
    expect(await inside("--entrypoint=sh", IMAGE, "-ec", script)).toMatch(
      /^1000\nOpenSSH.*\ngit version.*\nClient Version/,
    );
    const { components } = JSON.parse(
      await inside("--entrypoint=cat", IMAGE, "/opt/firedrill/sbom.cdx.json"),
    ) as {
      components: { name: string; version: string }[];
    };
    expect(components.map(({ name }) => name)).toEqual(
      expect.arrayContaining(["node", "zod", "openssh-client", "kubectl", "git"]),
    );
    expect(
      components.filter(({ name }) => name === "etcd").map(({ version }) => version.slice(0, 3)),
    ).toEqual(["3.4", "3.5", "3.6", ...(process.env["FIREDRILL_BED_SUPPLIER"] ? [] : ["3.7"])]);
  });
});
