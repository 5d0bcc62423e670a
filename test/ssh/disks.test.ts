// Stalled and full disks where systemd runs etcd: on hosts of its own, and inside k3s. test/disks
// has the static pods.
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { EXIT } from "../../src/core/outcome.ts";
import { playbookYaml } from "../support/drill-cases.ts";
import { doesNotApply } from "../support/needs.ts";
import { changes, onConsole, readState, type State } from "./support/console.ts";
import { allClusters, type Machines, type SshLab, startSshLab } from "./support/lab.ts";

const PATIENTLY = { timeout: 240_000, interval: 1000 };
const MOUNT_DISK = `mkfs.ext4 -q -d "$data" /var/lib/etcd.img 1G
rm -r "$data"/*
device=$(losetup -f | cut -d' ' -f1)
[ -e "$device" ] || mknod "$device" b 7 "$(cut -d: -f2 "/sys/block/$(basename "$device")/dev")"
mount -o loop /var/lib/etcd.img "$data"
rmdir "$data/lost+found"`;
const UNMOUNT_DISK = `cp -a "$data" /var/lib/etcd.moved
umount "$data"
mv /var/lib/etcd.moved/* "$data"
rm -r /var/lib/etcd.moved /var/lib/etcd.img`;

function withOwnDisks(machines: Machines): void {
  const { unit, data, hosts } = machines.isK3s
    ? { unit: "k3s", data: "/var/lib/rancher/k3s/server/db", hosts: machines.hosts }
    : { unit: "etcd", data: "/var/lib/etcd", hosts: machines.stores };
  let lab: SshLab;
  let before: State;
  const moveData = async (script: string): Promise<void> => {
    for (const host of hosts)
      await onConsole(
        machines,
        host,
        `set -e; data=${data}; systemctl stop ${unit}\n${script}\nsystemctl start ${unit}`,
      );
    await lab.whole();
  };
  const listChanges = async (): Promise<string> =>
    changes(before, await readState(machines)).join("\n");
  const start = async (playbook: string, flags: readonly string[] = []) => {
    const { code, stdout, stderr } = await lab.cli.run([
      "plan",
      playbook,
      "--target",
      lab.target,
      "--out",
      "plan.json",
      ...flags,
    ]);
    expect(code, stdout + stderr).toBe(EXIT.passed);
    return lab.cli.start([
      "run",
      playbook,
      "--target",
      lab.target,
      "--plan",
      "plan.json",
      ...flags,
    ]);
  };
  const drill = async (
    playbook: string,
    exit: number = EXIT.passed,
    flags: readonly string[] = [],
  ): Promise<string> => {
    const run = await start(playbook, flags);
    expect((await run.ended).code, run.output()).toBe(exit);
    expect(lab.cli.record(), run.output()).toMatchObject({
      data: { complete: true, lost: 0 },
      residue: [],
    });
    return run.output().replaceAll(/\s+/g, " ");
  };
  beforeAll(async () => {
    lab = await startSshLab(machines, "staging");
    before = await readState(machines);
    await moveData(MOUNT_DISK);
  });
  afterEach(async () => {
    await expect.poll(listChanges, PATIENTLY).toBe("");
    await lab.whole();
  });
  afterAll(async () => {
    await moveData(UNMOUNT_DISK);
    await lab[Symbol.asyncDispose]();
  });

  test("a stalled leader is replaced without loss, but the API suffers until the undo", async () => {
    // Both layouts keep sending requests to the stalled member: k3s's balancer checks only TCP, and
    // with external etcd each API server lists every member.
    const output = await drill("disks/disk-stall", EXIT.inconclusive, ["--set", "hold=40s"]);
    const headline = machines.isK3s
      ? /INCONCLUSIVE The API's load balancer /
      : /INCONCLUSIVE "api-/;
    // Some requests reach a healthy member, so the last failure can come before the undo.
    const apiDown = /"api-[a-z]+" failed until (just before )?Firedrill undid the fault/;
    for (const part of [headline, apiDown, /took over as leader/, /Writes recovered/])
      expect(output).toMatch(part);
  });

  test("a full disk ends a member, which comes back by itself", async () => {
    // Earlier tests leave free pages in the database, and etcd would live on those.
    const step = "    - { name: defrag, drill: etcd-defrag }\n";
    await drill(lab.cli.file("defrag.yaml", playbookYaml("defrag", step)));
    const output = await drill("disks/disk-full");
    expect(output).toMatch(/redundancy lost: .* data checked: \d+ acknowledged/);
    expect(output).toMatch(/no space left on device.*came back by itself/);
  });

  test("after kill -9 the node's timer lifts a stall", async () => {
    const step = "    - { name: stall, drill: disk-stall, with: { member: follower }, hold: 5m }\n";
    const run = await start(lab.cli.file("stall.yaml", playbookYaml("stall", step)));
    await expect.poll(run.output, PATIENTLY).toContain("holding for");
    expect(await listChanges()).toContain("disk limit");
    run.child.kill("SIGKILL");
    await expect.poll(listChanges, PATIENTLY).not.toContain("disk limit");
    expect((await lab.cli.run(["recover"])).code).toBe(EXIT.passed);
  });
}

const found = allClusters.filter(({ isK3s, stores }) => isK3s || stores.length > 0);
const whyNoCluster =
  found.length > 0 ? null : "FIREDRILL_MACHINES names neither k3s nor a cluster with external etcd";

describe("disks over ssh", doesNotApply(whyNoCluster), () => {
  if (found.length === 0) test("every fault", () => undefined);
  for (const machines of found) describe(machines.name, () => withOwnDisks(machines));
});
