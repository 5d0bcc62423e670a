import { copyFileSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type Cli, tempCli } from "../e2e/support/cli.ts";
import { needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import {
  deployment,
  expectSealedShop,
  lastRebuild,
  leftovers,
  listenOutside,
  type Outside,
  PATIENTLY,
  sh,
  startOriginal,
  whyNoBed,
} from "./support/lost.ts";
import { followAsPeople, tamperWith } from "./support/runbooks.ts";
import { startSpares } from "./support/spares.ts";

const storage = { storageClassName: "", accessModes: ["ReadWriteOnce"] };
const inLegacy = (kind: string, name: string, spec: object) => ({
  apiVersion: "v1",
  kind,
  metadata: { name, namespace: "legacy" },
  spec,
});
const LEGACY = [
  { apiVersion: "v1", kind: "Namespace", metadata: { name: "legacy" } },
  inLegacy("PersistentVolume", "data", {
    ...storage,
    capacity: { storage: "1Mi" },
    hostPath: { path: "/tmp/data", type: "DirectoryOrCreate" },
  }),
  inLegacy("PersistentVolumeClaim", "data", {
    ...storage,
    resources: { requests: { storage: "1Mi" } },
  }),
  inLegacy("Service", "policy", { selector: { app: "policy" }, ports: [{ port: 443 }] }),
  deployment("legacy", "db", {
    volumes: [{ name: "data", persistentVolumeClaim: { claimName: "data" } }],
  }),
  deployment("legacy", "pinned", { nodeSelector: { disk: "ssd" } }),
  deployment("legacy", "policy"),
  deployment("legacy", "packed", {}, "images.test/packed:1"),
  deployment("legacy", "private", {}, "images.test/private:1"),
];
const WEBHOOK = {
  apiVersion: "admissionregistration.k8s.io/v1",
  kind: "ValidatingWebhookConfiguration",
  metadata: { name: "policy" },
  webhooks: [
    {
      name: "policy.shop.test",
      admissionReviewVersions: ["v1"],
      sideEffects: "None",
      clientConfig: { service: { namespace: "legacy", name: "policy" } },
      objectSelector: { matchLabels: { app: "policy" } },
      rules: [
        { apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods"] },
      ],
    },
  ],
};

describe("a lost kubeadm cluster", needs(whyNoBed), () => {
  let cli: Cli;
  let outside: Outside;
  let spares: Awaited<ReturnType<typeof startSpares>>;
  let snapshot: string;
  const args = (kit: string, ...flags: readonly string[]) => [
    "rehearse-backup",
    snapshot,
    "--kit",
    kit,
    "--rebuild",
    ...flags,
  ];
  const rebuild = (...flags: readonly string[]) =>
    cli.run(args("kit.tar.gz", "--ignore", "Namespace legacy", ...flags), { cwd: cli.dir });
  const written = (): string => readFileSync(join(cli.dir, "rebuild.md"), "utf8");
  beforeAll(async () => {
    cli = tempCli();
    outside = await listenOutside();
    // Started later, one would get the original's address and be refused.
    spares = await startSpares(cli);
  });
  afterAll(async () => {
    await spares[Symbol.asyncDispose]();
    await cli[Symbol.asyncDispose]();
  });

  test("its kit follows from its flags, and is collected privately", async () => {
    const original = await startOriginal(cli, "kubeadm", outside);
    const tag =
      "ctr -n k8s.io images tag docker.io/library/busybox:1.35 images.test/packed:1 images.test/private:1 >&2";
    await sh(
      'docker exec lost-kubeadm-control-plane sh -c "$1"; docker tag busybox:1.35 "$3"; docker save -o "$2" "$3"; docker rmi "$3"',
      tag,
      join(cli.dir, "shop.tar"),
      "images.test/packed:1",
    );
    await original.kubectl("label", "nodes", "--all", "disk=ssd");
    await original.apply(...LEGACY);
    await original.kubectl(
      "-n",
      "shop",
      "create",
      "configmap",
      "settings",
      "--from-literal=tax=19",
    );
    const listed = await createReader(cli).runBlock("docs/guides/rebuild.md", "--out kit.tar.gz");
    expect(listed).toMatch(
      /\/etc\/site\/encryption.yaml +kube-apiserver reads it as --encryption-provider-config/,
    );
    expect(statSync(join(cli.dir, "kit.tar.gz")).mode & 0o777).toBe(0o600);
    await original.settle();
    await original.apply(WEBHOOK);
    snapshot = await original.lose(join(cli.dir, "dying.db"));
  });

  test.each(["sa.key", "encryption.yaml", "audit.yaml"])(
    "a kit without %s fails by name in every rehearsal, before any node is made",
    async (name) => {
      const kit = join(cli.dir, `without-${name.length}`);
      await sh(
        'mkdir -p "$1"; tar -xf "$2" -C "$1" --exclude "$3"',
        kit,
        join(cli.dir, "kit.tar.gz"),
        name,
      );
      for (const flags of [["--rebuild"], [], ["--etcd-only"]]) {
        const { code, stdout } = await cli.run([
          "rehearse-backup",
          snapshot,
          "--kit",
          kit,
          ...flags,
        ]);
        expect(code, stdout).toBe(1);
        expect(cli.record().reasons[0]).toMatch(new RegExp(`lacks \\S*${name}`));
        expect(stdout).not.toContain("empty nodes");
      }
    },
  );

  test("a kit from before a rotation of the encryption key doesn't fit", async () => {
    const kit = join(cli.dir, "rotated");
    await sh(
      'mkdir -p "$1"; tar -xf "$2" -C "$1"; sed -i "s/name: one/name: old/" "$1/etc/site/encryption.yaml"',
      kit,
      join(cli.dir, "kit.tar.gz"),
    );
    const { code, stdout } = await cli.run(args(kit));
    expect([code, cli.record().steps[0]?.effect?.backup?.answers.at(-1)?.answer], stdout).toEqual([
      1,
      "no",
    ]);
  });

  test("is rebuilt, and each workload that doesn't run has its cause", async () => {
    const output = await createReader(cli).runLine("docs/guides/rebuild.md", "--images", {
      values: { "/var/backups/etcd": snapshot },
      code: 1,
    });
    const { unreached, stopped } = lastRebuild(cli);
    expect(unreached, output).toEqual(["workloads no"]);
    copyFileSync(join(cli.newestRun(), "rebuild.md"), join(cli.dir, "rebuild.md"));
    expect(stopped?.map(({ name, answer, note }) => `${name} ${answer}: ${note}`)).toEqual([
      "Deployment legacy/db no: the workload's local volume legacy/data was lost with the old node",
      "Deployment legacy/pinned no: none of the new nodes has the label disk=ssd",
      "Deployment legacy/policy no: deadlock: this workload serves webhook policy.shop.test, but its pods can't be created while that webhook is down",
      "Deployment legacy/private unknown: the workload's image images.test/private:1 is not available",
    ]);
    expect([await leftovers(), ...outside.callers]).toEqual([""]);
    const secrets = await sh(
      `tar -xOf "$1" --wildcards '*.key' '*.jwt' '*encryption.yaml' | grep -oE '[A-Za-z0-9+/_-]{40,}'`,
      join(cli.dir, "kit.tar.gz"),
    );
    expect(await sh('grep -rlF -e "$1" "$2" "$3" || true', secrets, cli.reports, cli.home)).toBe(
      "",
    );
    expect((await cli.run(["report", "verify", cli.newestRun()])).code).toBe(0);
  });

  test("its written runbook passes on new nodes", async () => {
    await createReader(cli).runLine("docs/guides/rebuild.md", "--runbook", {
      values: { "/var/backups/etcd": snapshot },
    });
    expect(cli.record().runbooks).toMatchObject([{ result: "repaired" }]);
    expect(lastRebuild(cli)).toMatchObject({ by: "runbook", unreached: ["workloads warning"] });
  });

  test("its written runbook passes when people follow it", async () => {
    const kit = `kit=${join(cli.dir, "kit.tar.gz")}`;
    const { code, stdout } = await followAsPeople(
      cli,
      `backup=${snapshot}`,
      kit,
      "ignore=Namespace legacy",
    );
    expect([code, cli.record().runbooks?.[0]?.result], stdout).toEqual([0, "repaired"]);
  });

  test("its last backup, with no ready pod, excuses neither a label nor an image", async () => {
    const { code, stdout } = await cli.run(
      ["rehearse-backup", "dying.db", "--kit", "kit.tar.gz", "--rebuild"],
      { cwd: cli.dir },
    );
    const stopped = lastRebuild(cli).stopped?.map(({ name, answer }) => `${name} ${answer}`);
    expect(code, stdout).toBe(1);
    expect(stopped).toContain("Deployment legacy/pinned no");
    expect(stopped).toContain("Deployment legacy/private unknown");
    expect(stopped?.join()).not.toContain("shop/");
  });

  test("a runbook that changes data and drops flags fails, and no value is reported", async () => {
    const { code, stdout } = await rebuild("--runbook", cli.file("bad.md", tamperWith(written())));
    const failed = lastRebuild(cli).levels?.filter(({ answer }) => answer === "no");
    expect([code, ...(failed ?? []).map(({ note }) => note)], stdout).toEqual([
      1,
      "the data of ConfigMap shop/settings, Secret shop/page differs from the snapshot",
      "the API server on new-cp-1 and new-cp-2 lacks --audit-log-path, --audit-policy-file",
    ]);
    const page = "the shop is ope";
    const search = 'grep -rlF -e "$1" -e "$2" "$3" "$4" || true';
    expect(await sh(search, page, btoa(page), cli.reports, cli.home)).toBe("");
  });

  test("after kill -9 the copy is deleted, although it was to be kept", async () => {
    const { child, output } = cli.start(args("kit.tar.gz", "--keep"), { cwd: cli.dir });
    await expect.poll(output, PATIENTLY).toContain("the new nodes are sealed");
    expect(await leftovers()).not.toBe("");
    child.kill("SIGKILL");
    await expect.poll(leftovers, PATIENTLY).toBe("");
    expect((await cli.run(["recover"])).code).toBe(0);
  });

  test("a runbook that removes the seal ends the run, even if a kubelet's start has put it back", async () => {
    const { code, stdout } = await rebuild(
      "--keep",
      "--runbook",
      cli.file(
        "flush.md",
        "## Reset\n\n```sh\nnft flush ruleset\nsh /var/lib/firedrill-rebuild/reseal.sh\n```\n",
      ),
    );
    expect(code, stdout).toBe(5);
    expect(cli.record().reasons[0]).toContain("removed or changed the isolation rules on new-cp-1");
    expect(await leftovers()).toBe("");
  });

  test.each([
    ["skips the restore", /^etcdutl snapshot/m, ": ", "objects no"],
    ["changes the token issuer", /https:\/\/kubernetes\.default/, "https://other", "token no"],
    ["leaves kube-proxy its old address", /s#server: /, "s#nothing: ", "dns no"],
  ])(
    "a runbook that %s fails, although every command works",
    async (_what, line, instead, level) => {
      const { code, stdout } = await rebuild(
        "--runbook",
        cli.file("flawed.md", written().replace(line, instead)),
      );
      expect(
        [code, lastRebuild(cli).unreached?.[0], cli.record().runbooks?.[0]?.result],
        stdout,
      ).toEqual([1, level, "failed"]);
    },
  );

  test("spare machines must be empty, serve the shop sealed, and wipe themselves when their lease ends", async () => {
    await sh(
      "docker exec spare-server-1 sh -c 'mkdir /etc/site; echo own >/etc/site/encryption.yaml'",
    );
    const before = await spares.readState();
    await sh("docker exec spare-server-2 mkdir -p /var/lib/etcd/member");
    const refused = await rebuild(...spares.flags);
    expect([refused.code, cli.record().reasons[0]]).toEqual([
      5,
      expect.stringContaining('"server-2" is not empty'),
    ]);
    await sh("docker exec spare-server-2 rm -r /var/lib/etcd");
    const { code, stdout } = await rebuild("--keep", ...spares.flags);
    expect(code, stdout).toBe(0);
    await expectSealedShop("spare-server-1", "/etc/kubernetes/admin.conf", outside);
    // A virtual address, as kube-vip leaves it, and one from DHCP.
    await sh(
      "docker exec spare-server-1 ip address add 198.18.9.9/32 dev eth0 valid_lft 900 preferred_lft 900",
    );
    await sh(
      "docker exec spare-server-2 ip address add 198.18.8.8/24 dev eth0 valid_lft 900 preferred_lft 900",
    );
    await sh("docker exec spare-server-3 touch /var/lib/firedrill-rebuild/lease");
    await expect
      .poll(() => sh("docker exec spare-server-3 ls /var/lib"), PATIENTLY)
      .not.toContain("firedrill-rebuild");
    const swept = await cli.run(["recover", "--target", "standalone:dr", "--sweep"]);
    await sh("docker exec spare-server-2 ip address delete 198.18.8.8/24 dev eth0");
    expect(await spares.readState(), swept.stdout + swept.stderr).toBe(before);
    expect([...outside.callers]).toEqual([]);
  });
});
