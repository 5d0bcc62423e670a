// Three k3s servers with embedded etcd, reached by SSH. runner-gone.test.ts has the runs whose
// runner dies.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { EXIT } from "../../src/core/outcome.ts";
import { tempCli } from "../e2e/support/cli.ts";
import { K3S_CASES, playbookYaml, tourYaml } from "../support/drill-cases.ts";
import { drillControls } from "../support/drill-controls.ts";
import { doesNotApply } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import { changes, onConsole, readState } from "./support/console.ts";
import { allClusters, kubectl, type Machines, type SshLab, startSshLab } from "./support/lab.ts";

const k3s = allClusters.find(({ isK3s }) => isK3s);

function withItsOwnSnapshots(machines: Machines): void {
  let lab: SshLab;
  let snapshot: string;
  beforeAll(async () => {
    lab = await startSshLab(machines);
    const save =
      'dir=$(mktemp -d) && k3s etcd-snapshot save --snapshot-compress --dir "$dir" >&2 && base64 "$dir"/*.zip && rm -r "$dir"';
    snapshot = join(lab.cli.dir, "on-demand.zip");
    writeFileSync(snapshot, await onConsole(machines, machines.hosts[0] ?? "", save), "base64");
  });
  afterAll(() => lab?.[Symbol.asyncDispose]());

  test.each([
    ["apiserver-kill", "server: one", "no part of it can fail alone"],
    ["etcd-member-replace", "member: follower", "k3s manages etcd's members itself"],
    ["etcd-nospace", "quota: 24MiB", "k3s overwrites etcd's settings"],
    ["kubelet-stop", "node: one-control-plane", "run the playbook kubernetes/server-crash"],
  ])("%s is refused, with the reason", async (drill, params, reason) => {
    const file = lab.cli.file(
      "refused.yaml",
      playbookYaml("refused", `    - { name: fault, drill: ${drill}, with: { ${params} } }\n`),
    );
    const { code, stdout, stderr } = await lab.cli.run(["plan", "--target", lab.target, file]);
    expect([code, (stdout + stderr).replaceAll(/\s+/g, " ")]).toEqual([
      EXIT.refused,
      expect.stringContaining(reason),
    ]);
  });

  test.each([
    ["/var/lib/rancher/k3s/server/cred/passwd", "x,ci,ci,k3s:agent", /cred\/passwd changed/],
    ["/etc/rancher/k3s/config.yaml", "disable-network-policy: true", /could not rejoin/],
  ])("a restore is refused while %s has an extra line", async (file, line, reason) => {
    const onLast = (command: string) => onConsole(machines, machines.hosts.at(-1) ?? "", command);
    const plan = () => lab.cli.run(["plan", "--target", lab.target, "kubernetes/restore"]);
    await onLast(`cp -p ${file} /root/original && echo '${line}' >> ${file}`);
    const { code, stdout } = await plan();
    await onLast(`mv /root/original ${file}`);
    expect([code, stdout]).toEqual([EXIT.refused, expect.stringMatching(reason)]);
    expect((await plan()).code).toBe(EXIT.passed);
  });

  test("rehearse-backup restores its zipped snapshot", async () => {
    const { code, stdout, stderr } = await lab.cli.run(["rehearse-backup", snapshot]);
    expect(code, stdout + stderr).toBe(EXIT.passed);
  });

  test("its zipped snapshot is restored by its own procedure, which leaves nothing on the servers", async () => {
    const before = await readState(machines);
    kubectl(machines.kubeconfig, ["-n", "demo", "create", "configmap", "after-the-snapshot"]);
    const restore = {
      tour: "nodes",
      drill: "etcd-snapshot-restore",
      how: "",
      with: `from: ${snapshot}`,
    } as const;
    const { code, stdout, stderr } = await lab.cli.run([
      "run",
      "--target",
      lab.target,
      lab.cli.file("restore.yaml", tourYaml("k3s", [restore])),
    ]);
    expect(code, stdout + stderr).toBe(EXIT.passed);
    expect(kubectl(machines.kubeconfig, ["-n", "demo", "get", "configmaps", "-o", "name"])).toBe(
      "configmap/kube-root-ca.crt\n",
    );
    const found = changes(before, await readState(machines));
    // A reset reissues these two with the API's four host names added (k3s, pkg/cluster/https.go).
    const isReissued = (line: string): boolean =>
      / tls\/etcd\/(peer-)?server-client\.crt /.test(line);
    expect(found.filter((line) => !line.startsWith("members") && !isReissued(line))).toEqual([]);
    // k3s gives every member a new name as it resets or joins.
    expect(found.filter((line) => /^members "name".* \(new\)$/.test(line))).toHaveLength(
      machines.hosts.length ** 2,
    );
  });
}

describe(
  "k3s over ssh",
  doesNotApply(k3s === undefined ? "FIREDRILL_MACHINES names no k3s cluster" : null),
  () => {
    if (k3s === undefined) return test("every drill", () => undefined);
    describe("drills", () =>
      drillControls({
        cases: K3S_CASES,
        without: ["killed", "nobody comes"],
        start: () => startSshLab(k3s),
      }));
    test("the guide's commands add the cluster and crash a server", async () => {
      await using cli = tempCli();
      const reader = createReader(cli);
      reader.useCluster(k3s.kubeconfig, "edge");
      reader.useSshConfig(k3s.sshConfig);
      await reader.runBlock("docs/guides/real-clusters.md", "target add edge");
      expect(cli.record().steps).toContainEqual(expect.objectContaining({ drill: "server-lost" }));
      expect(cli.record()).toMatchObject({ outcome: "passed", residue: [] });
    });
    describe("its own snapshots", () => withItsOwnSnapshots(k3s));
  },
);
