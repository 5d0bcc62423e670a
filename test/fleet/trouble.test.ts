// Fleet failures and guards.
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { seededRandom } from "../../src/util/random.ts";
import { pause } from "../e2e/support/cli.ts";
import { playbookYaml } from "../support/drill-cases.ts";
import { needs } from "../support/needs.ts";
import {
  apply,
  clusterSecret,
  deployDemoWorkloads,
  dnsReplicas,
  fleetLab,
  forProduction,
  IMAGE,
  killRunner,
  kindKubeconfig,
  kubectlOn,
  PATIENTLY,
  PULL_SECRET,
  playbooks,
  prepareAutoUndo,
  program,
  pushSnapshot,
  secret,
  whyNoFleet,
} from "./support/fleet.ts";
import { GIT_LOGIN, pushArtifact, serveGit } from "./support/sources.ts";

const FIREDRILL_LABEL = "app.kubernetes.io/name=firedrill";

async function bothClusterSecrets(): Promise<readonly object[]> {
  return [
    clusterSecret("alpha", await kindKubeconfig("fleet-a")),
    clusterSecret("beta", await kindKubeconfig("fleet-b")),
  ];
}

const HANG = playbookYaml(
  "hang",
  '    - { name: fault, drill: command, with: { argv: [sleep, "600"], timeout: 10m }, deadline: 20m }\n',
);

/** Its undo leaves the file in place. */
const STUCK = playbookYaml(
  "stuck",
  '    - { name: fault, drill: node-command, with: { node: fleet-b-worker, argv: [touch, /run/stuck], undo: ["false"], effect: { argv: [test, -e, /run/stuck] } } }\n',
);

const NODE_PODS = { nodes: { by: "pod", pullSecret: "registry" } };

function prepareNodePods(): Promise<void> {
  const metadata = { name: "firedrill-nodes" };
  const namespace = { apiVersion: "v1", kind: "Namespace", metadata };
  return apply("fleet-b", metadata.name, namespace, PULL_SECRET);
}

describe("a fleet in trouble", needs(whyNoFleet), () => {
  beforeAll(deployDemoWorkloads);

  test("when no pod comes, the node's own timer undoes the fault; the next pod closes the report", async () => {
    await prepareNodePods();
    const stop = playbookYaml(
      "stop",
      "    - { name: fault, drill: kubelet-stop, hold: 20s, deadline: 100s }\n",
    );
    await using lab = await fleetLab(
      clusterSecret("beta", await kindKubeconfig("fleet-b")),
      playbooks({ "stop.yaml": stop }),
    );
    await lab.install({
      playbooks: { run: ["stop.yaml"], configMap: "drills" },
      clusters: { defaults: NODE_PODS },
    });
    await lab.start();
    const kubelet = () =>
      program("docker", [
        "exec",
        "fleet-b-worker",
        "sh",
        "-c",
        "systemctl is-active kubelet; true",
      ]);
    await expect.poll(kubelet, PATIENTLY).toBe("inactive");
    expect(
      await kubectlOn("fleet-b", [
        "-n",
        "firedrill-nodes",
        "get",
        "pods",
        "-o",
        "jsonpath={..spec.containers[0].image}",
      ]),
    ).toBe(IMAGE);
    await lab.kubectl("cordon", "fleet-control-plane");
    await killRunner();
    await expect.poll(kubelet, PATIENTLY).toBe("active");
    expect(await lab.outcomes("beta")).toEqual([null]);
    await lab.kubectl("uncordon", "fleet-control-plane");
    await expect
      .poll(async () => (await lab.attempts("beta"))[0], PATIENTLY)
      .not.toHaveProperty("openOn");
    await lab.ended();
    expect(
      (
        await lab.firedrill(
          "report",
          "verify",
          ...(await lab.attempts("beta")).map(({ run }) => run),
        )
      ).code,
    ).toBe(0);
    expect(
      await kubectlOn("fleet-b", [
        "get",
        "pods,secrets",
        "-A",
        "-l",
        "firedrill.dev/node-access",
        "-o",
        "name",
      ]),
    ).toBe("");
  });

  test("a fault made through the API is undone by a pod in the cluster, with only the roles that rbac prints", async () => {
    const dns = playbookYaml(
      "dns",
      "    - { name: fault, drill: coredns-outage, hold: 20s, deadline: 70s }\n",
    );
    await using lab = await fleetLab(
      clusterSecret("beta", await kindKubeconfig("fleet-b")),
      playbooks({ "dns.yaml": dns }),
    );
    const roles = await lab.firedrill(
      "rbac",
      lab.cli.file("dns.yaml", dns),
      "--auto-undo",
      "undo",
      "--service-account",
      "undo/runner",
    );
    await kubectlOn("fleet-b", ["apply", "-f", "-"], roles.stdout);
    await kubectlOn("fleet-b", [
      "label",
      "namespace",
      "undo",
      "--overwrite",
      "pod-security.kubernetes.io/enforce=restricted",
    ]);
    await apply("fleet-b", "undo", PULL_SECRET);
    const autoUndo = { namespace: "undo", serviceAccount: "runner", pullSecret: "registry" };
    await lab.install({
      playbooks: { run: ["dns.yaml"], configMap: "drills" },
      clusters: { defaults: { autoUndo } },
    });
    await lab.start();
    await expect.poll(() => dnsReplicas("fleet-b"), PATIENTLY).toBe("0");
    await lab.kubectl("cordon", "fleet-control-plane");
    await killRunner();
    await expect.poll(() => dnsReplicas("fleet-b"), PATIENTLY).toBe("2");
    expect(await lab.outcomes("beta")).toEqual([null]);
    await lab.kubectl("uncordon", "fleet-control-plane");
    await lab.ended();
    expect(await lab.attempts("beta")).not.toContainEqual(
      expect.objectContaining({ openOn: expect.anything() as unknown }),
    );
    expect(await kubectlOn("fleet-b", ["-n", "undo", "get", "pods", "-o", "name"])).toBe("");
  });

  const seed = Number(process.env["FIREDRILL_SEED"] ?? 1);
  test(`pods deleted, their node drained and the API killed at random moments leave nothing open (FIREDRILL_SEED=${seed})`, async () => {
    await using lab = await fleetLab(...(await bothClusterSecrets()));
    await lab.install({
      playbooks: { run: ["workloads/dns-outage", "workloads/pod-loss"], set: { hold: "15s" } },
      clusters: { defaults: await prepareAutoUndo(lab, "fleet-a", "fleet-b") },
      parallelism: 2,
    });
    await lab.start();
    const random = seededRandom(seed);
    const troubles = [
      () => lab.kubectl("delete", "pods", "-l", FIREDRILL_LABEL, "--force", "--grace-period=0"),
      () =>
        program("docker", [
          "exec",
          "fleet-control-plane",
          "pkill",
          "-KILL",
          "-f",
          "^kube-apiserver ",
        ]),
      async () => {
        await lab.kubectl(
          "drain",
          "fleet-control-plane",
          "--pod-selector",
          FIREDRILL_LABEL,
          "--delete-emptydir-data",
        );
        return lab.kubectl("uncordon", "fleet-control-plane");
      },
    ];
    for (const trouble of troubles) {
      await pause(15_000 + random() * 30_000);
      await expect.poll(trouble, PATIENTLY).toBeDefined();
    }
    await lab.ended();
    const attempts = [...(await lab.attempts("alpha")), ...(await lab.attempts("beta"))];
    expect(
      attempts.filter(({ outcome, openOn }) => outcome === null || openOn !== undefined),
    ).toEqual([]);
    expect(attempts.filter(({ outcome }) => outcome === "passed").length).toBeGreaterThanOrEqual(2);
    expect(
      (
        await lab.firedrill(
          "report",
          "verify",
          ...attempts.filter(({ hasFolder }) => hasFolder).map(({ run }) => run),
        )
      ).code,
    ).toBe(0);
    expect([await dnsReplicas("fleet-a"), await dnsReplicas("fleet-b")]).toEqual(["2", "2"]);
  });

  test("a hung drill ends at its deadline without blocking others, and later silence raises an alarm", async () => {
    await using lab = await fleetLab(
      ...(await bothClusterSecrets()),
      playbooks({ "hang.yaml": HANG }),
    );
    const values = {
      playbooks: { run: ["workloads/pod-loss"], configMap: "drills" },
      clusters: { settings: { alpha: { playbooks: ["hang.yaml"] } } },
      deadlines: { clusterMinutes: 1 },
      overdueAfter: { drill: "1s" },
    };
    await lab.install(values);
    await lab.start();
    await lab.ended();
    expect([await lab.outcomes("alpha"), (await lab.outcomes("beta")).at(-1)]).toEqual([
      ["aborted", "aborted"],
      "passed",
    ]);
    // The CronJob is suspended, so beta's next drill never comes.
    await lab.push();
    await expect
      .poll(lab.alarms, PATIENTLY)
      .toEqual(
        expect.arrayContaining(["FiredrillDrillOverdue beta", "FiredrillClusterNotDrilled alpha"]),
      );

    await lab.install({ ...values, image: { tag: "missing" }, alarms: { staleAfterMinutes: 1 } });
    await lab.kubectl("create", "job", "--from", `cronjob/${lab.name}-overdue`, "never");
    await expect
      .poll(() => lab.kubectl("get", "pods", "-l", "job-name=never"), PATIENTLY)
      .toMatch(/ImagePull/);
    await expect.poll(lab.alarms, PATIENTLY).toContain("FiredrillSilent");
  });

  test("a cluster that is left broken stops the fleet", async () => {
    await prepareNodePods();
    await using lab = await fleetLab(
      ...(await bothClusterSecrets()),
      playbooks({ "stuck.yaml": STUCK }),
    );
    await lab.install({
      playbooks: { run: ["stuck.yaml"], configMap: "drills" },
      clusters: { settings: { beta: NODE_PODS } },
      waves: [["beta"]],
      continueAfterFailedWave: true,
    });
    await lab.start();
    await lab.ended();
    expect(await lab.attempts("beta")).toMatchObject([{ exitCode: 4 }]);
    expect(await lab.attempts("alpha")).toMatchObject([
      { hasFolder: false, text: expect.stringContaining("was left broken") as string },
    ]);
    expect((await lab.firedrill("overdue")).code).toBe(4);
    await lab.push();
    await expect.poll(lab.alarms, PATIENTLY).toContain("FiredrillClusterLeftBroken beta");
    expect(
      (await lab.firedrill("recover", "--forget", (await lab.attempts("beta"))[0]?.run ?? "")).code,
    ).toBe(0);
    expect((await lab.firedrill("overdue")).code).toBe(1);
  });

  test("production runs a plan that a second person approved in git, once; the fleet's own cluster is refused", async () => {
    await using lab = await fleetLab(
      clusterSecret("alpha", await kindKubeconfig("fleet-a"), "production"),
      clusterSecret("beta", await kindKubeconfig("fleet-b"), "production"),
      clusterSecret("home", await kindKubeconfig("fleet")),
      secret("git", GIT_LOGIN),
    );
    const { dir, file } = lab.cli;
    for (const name of ["ada", "fleet"])
      await program("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", join(dir, name)]);
    const allowedSigners = ["ada", "fleet"]
      .map((name) => `${name}@example.org ${readFileSync(join(dir, `${name}.pub`), "utf8")}`)
      .join("");
    mkdirSync(join(dir, "git", "approvals"), { recursive: true });
    // Its plan, unlike one that names a pod, still fits in the second round.
    file("git/dns.yaml", forProduction("workloads/dns-outage"));
    const kubeconfig = file("alpha", await kindKubeconfig("fleet-a", "here"));
    for (const args of [
      ["target", "add", "alpha", "--no-ssh", "--kubeconfig", kubeconfig],
      ["plan", "--target", "cluster:alpha", "--out", "git/approvals/alpha.json", "git/dns.yaml"],
      ["approve", "--key", "ada", "git/approvals/alpha.json"],
    ])
      expect(await lab.firedrill(...args)).toMatchObject({ code: 0 });
    using git = await serveGit(join(dir, "git"));
    await apply(
      "fleet",
      lab.name,
      secret("operator", { "ssh-privatekey": readFileSync(join(dir, "fleet"), "utf8") }),
    );
    await lab.install({
      playbooks: { run: ["dns.yaml"], git: { url: git.url, secret: "git" } },
      clusters: { defaults: await prepareAutoUndo(lab, "fleet-a") },
      approvals: { allowedSigners, operatorKeySecret: "operator", folder: "approvals" },
      parallelism: 3,
    });
    for (const round of ["first", "second"]) {
      await lab.start(round);
      await lab.ended(round);
    }
    const texts = async (cluster: string) =>
      (await lab.attempts(cluster)).map(({ outcome, text }) => `${outcome}: ${text}`);
    expect(await texts("alpha")).toEqual([
      expect.stringMatching(/^passed/),
      expect.stringMatching(/^refused.*can't be used again/),
    ]);
    expect((await texts("beta"))[0]).toMatch(/^refused.*no approved plan/);
    expect((await texts("home"))[0]).toMatch(/^refused.*ownCluster/);
  });

  test("an exercise runs from a registry, and a backup is restored after it", async () => {
    await using lab = await fleetLab(clusterSecret("alpha", await kindKubeconfig("fleet-a")));
    const { dir, file } = lab.cli;
    mkdirSync(join(dir, "artifact", "weekly"), { recursive: true });
    const spec = { exercise: { scenario: "A bad release" }, playbooks: ["kill.yaml", "dns.yaml"] };
    file(
      "artifact/weekly/suite.yaml",
      JSON.stringify({
        apiVersion: "firedrill.dev/v1",
        kind: "Suite",
        metadata: { name: "evening", title: "Evening" },
        spec,
      }),
    );
    file("artifact/weekly/kill.yaml", forProduction("workloads/pod-loss"));
    file("artifact/weekly/dns.yaml", forProduction("workloads/dns-outage"));
    await lab.install({
      playbooks: {
        run: ["suite.yaml"],
        oci: {
          reference: await pushArtifact(join(dir, "artifact")),
          plainHttp: true,
          path: "weekly",
          secret: "registry",
        },
      },
      clusters: {
        defaults: await prepareAutoUndo(lab, "fleet-a"),
        settings: { alpha: { backup: await pushSnapshot(lab, "fleet-a") } },
      },
      alarms: { pushgateway: "" },
    });
    await lab.start();
    await lab.ended();
    const attempts = await lab.attempts("alpha");
    expect(attempts.map(({ playbook, outcome }) => `${playbook} ${outcome}`)).toEqual([
      "evening null",
      "pod-kill passed",
      "coredns-outage passed",
      "backup-rehearsal passed",
    ]);
    expect((await lab.firedrill("report", "verify", attempts[0]?.run ?? "")).code).toBe(0);
    expect(await lab.firedrill("overdue", "--openmetrics")).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("firedrill_backup_due_timestamp_seconds{") as string,
    });
    const exporter = await lab.kubectl(
      "get",
      "pods",
      "-l",
      "app.kubernetes.io/component=overdue",
      "-o",
      "jsonpath={..metadata.name}",
    );
    expect(
      await lab.kubectl(
        "get",
        "--raw",
        `/api/v1/namespaces/${lab.name}/pods/${exporter}:9090/proxy/metrics`,
      ),
    ).toContain("firedrill_fleet_clusters");
  });
});
