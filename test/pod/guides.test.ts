// The documented commands that need real pods and nodes, starting from an administrator's
// kubeconfig.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { type Cli, packageDir, tempCli } from "../e2e/support/cli.ts";
import { offerVolume } from "../ssh/support/lab.ts";
import { needs } from "../support/needs.ts";
import { createReader, type Reader } from "../support/reader.ts";
import { ON_EACH_NODE, webService } from "../support/shop.ts";
import {
  admin,
  applyIn,
  docker,
  KUBECONFIG,
  loadProbeImage,
  nodesWith,
  ourObjects,
  PATIENTLY,
  provideDefaultImage,
  whyNoCluster,
  whyNoProbeImage,
} from "./support/lab.ts";
import { claim } from "./support/velero.ts";

function createAdministrator(cli: Cli): Reader {
  const reader = createReader(cli);
  reader.useCluster(KUBECONFIG, "admin");
  return reader;
}

/** Pods don't move back after a drill, and losing an empty node shows nothing. */
function spreadPods(): void {
  admin("-n", "cart", "rollout", "restart", "deployment/front");
  admin("-n", "cart", "rollout", "status", "deployment/front", "--timeout=180s");
}

/** A new cluster may have all DNS on one worker, whose loss would rightly stop these drills. */
function moveDnsOff(workers: readonly string[]): void {
  admin("cordon", ...workers);
  try {
    admin("-n", "kube-system", "rollout", "restart", "deployment/coredns");
    admin("-n", "kube-system", "rollout", "status", "deployment/coredns", "--timeout=180s");
  } finally {
    admin("uncordon", ...workers);
  }
}

describe("the guides", needs(whyNoCluster ?? whyNoProbeImage()), () => {
  let workers: readonly string[];
  beforeAll(() => {
    workers = nodesWith("!node-role.kubernetes.io/control-plane");
    moveDnsOff(workers);
    // A reader's cluster lacks the workload that playbooks default to.
    admin("delete", "namespace", "demo", "--ignore-not-found");
    applyIn("cart", ...webService("front", 2, ON_EACH_NODE));
    provideDefaultImage();
    loadProbeImage(workers);
    admin("-n", "cart", "rollout", "status", "deployment/front", "--timeout=180s");
  });
  afterAll(() => void admin("delete", "namespace", "cart"));

  test("three commands take a managed cluster to its first report", async () => {
    await using cli = tempCli();
    const pods = (): readonly string[] =>
      admin("-n", "cart", "get", "pods", "-o", "name").split("\n");
    const before = pods();
    const output = await createAdministrator(cli).runBlock(
      "docs/guides/managed.md",
      "target add staging",
    );
    expect(output).toContain("firedrill plan --target cluster:staging workloads/pod-loss");
    expect(cli.record(), output).toMatchObject({
      outcome: "passed",
      residue: [],
      customers: [{ subject: "cart/front" }],
    });
    expect(output).toContain("report.html");
    expect(readFileSync(join(cli.newestRun(), "report.html"), "utf8")).toContain("cart/front");
    await expect
      .poll(() => pods().filter((pod) => before.includes(pod)), PATIENTLY)
      .toHaveLength(1);
  });

  test("a snapshot is rehearsed with the cluster's keys, and from a volume claim", async () => {
    await using cli = tempCli();
    const reader = createAdministrator(cli);
    const [plane] = nodesWith("node-role.kubernetes.io/control-plane");
    const tls = ["cacert=ca.crt", "cert=server.crt", "key=server.key"].map(
      (pair) => `--${pair.replace("=", "=/etc/kubernetes/pki/etcd/")}`,
    );
    admin(
      "-n",
      "kube-system",
      "exec",
      `etcd-${plane}`,
      "--",
      "etcdctl",
      ...tls,
      "snapshot",
      "save",
      "/var/lib/etcd/backup.db",
    );
    await reader.shell(`mkdir daily; docker cp ${plane}:/var/lib/etcd/backup.db daily; chmod -R a+rX daily
      docker exec ${plane} rm /var/lib/etcd/backup.db
      docker cp ${plane}:/etc/kubernetes/pki .`);
    const values = { "/mnt/safe/pki": "pki", "/var/backups/etcd": "daily" };
    await reader.runBlock("docs/guides/etcd-backups.md", "--kit", { values });
    expect(JSON.stringify(cli.record().steps[0]?.effect?.backup)).toContain("match this snapshot");

    using _volume = offerVolume({ kubeconfig: KUBECONFIG, workers });
    using _claim = { [Symbol.dispose]: () => void admin("delete", "namespace", "backups") };
    docker(
      "cp",
      join(cli.dir, "daily"),
      `${workers[0]}:${admin("get", "pv", "offered", "-o", "jsonpath={.spec.local.path}")}`,
    );
    applyIn("backups", claim("etcd"));
    admin("-n", "backups", "patch", "pvc", "etcd", "-p", '{"spec":{"volumeName":"offered"}}');
    admin(
      "-n",
      "backups",
      "wait",
      "pvc/etcd",
      "--for=jsonpath={.status.phase}=Bound",
      "--timeout=120s",
    );
    await reader.runBlock("docs/guides/backups.md", "pvc://");
    expect(cli.record().steps[0]?.effect?.backup?.source).toBe(
      "pvc://backups/etcd/daily/backup.db",
    );
    await expect
      .poll(() => admin("-n", "backups", "get", "pods", "-o", "name"), PATIENTLY)
      .toBe("");
  });

  test("a kubelet is stopped through a pod", async () => {
    await using cli = tempCli();
    spreadPods();
    await createAdministrator(cli).runBlock("docs/guides/nodes-without-ssh.md", "target inspect", {
      values: { front: "cart" },
    });
    expect(cli.record().steps[0]).toMatchObject({
      drill: "kubelet-stop",
      effect: { proved: true },
    });
    expect(
      admin(
        "auth",
        "can-i",
        "create",
        "pods",
        "-n",
        "firedrill-nodes",
        "--as=ada",
        "--as-group=sre",
      ),
    ).toBe("yes");
    expect(ourObjects()).toBe("");
  });

  test("the report of a lost worker says what customers saw", async () => {
    await using cli = tempCli();
    const reader = createAdministrator(cli);
    spreadPods();
    admin("delete", "namespace", "firedrill-nodes", "--ignore-not-found");
    await reader.shell("firedrill target add staging --environment staging --no-ssh");
    await reader.runBlock("docs/guides/customers.md", "target add");
    await reader.runBlock("docs/guides/customers.md", "firedrill run");
    expect(cli.record().customers?.[0]?.outages[0]?.summary).toContain(
      "of requests to cart/front failed",
    );
  });

  test("nodes/node-command passes, and a copy whose undo leaves the Service cut off fails", async () => {
    await using cli = tempCli();
    const reader = createAdministrator(cli);
    spreadPods();
    await reader.shell(
      "firedrill rbac nodes/node-command --nodes-by pod --group sre | kubectl apply -f -",
    );
    await reader.shell("firedrill target add shop --nodes-by pod --environment disposable");
    const run = "firedrill run --target cluster:shop --set hold=3s";
    await reader.shell(`${run} nodes/node-command`);
    const rule = "FORWARD -p tcp --dport 8080 -j DROP";
    onTestFinished(() => {
      for (const node of workers) docker("exec", node, "sh", "-c", `iptables -D ${rule} || true`);
    });
    const copy = readFileSync(join(packageDir, "playbooks/nodes/node-command.yaml"), "utf8")
      .replace(/argv: .*/, `argv: [sh, -c, "touch /run/fault; iptables -I ${rule}"]`)
      .replace(/undo: \[.*/, "undo: [rm, /run/fault]")
      .replace(/effect: .*/, "effect: { argv: [test, -e, /run/fault] }")
      .replace("  after:\n", "$&    recoverWithin: 30s\n");
    await reader.shell(`${run} --set rto=20s ${cli.file("copy.yaml", copy)}`, { code: 1 });
    expect(cli.record().objectives.map(({ verdict }) => verdict)).toEqual(["missed", "met", "met"]);
  });
});
