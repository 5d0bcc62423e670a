// `validate` and `init` with a Markdown runbook.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { captureIo, invokeCommand } from "../../../../test/support/run-cli.ts";
import { fence } from "../../../../test/support/runbook-text.ts";
import { loadRegistry } from "../../../app/registry.ts";
import * as init from "../../../cli/commands/init.ts";
import * as validate from "../../../cli/commands/validate.ts";

// Compiling every drill would otherwise count against the first test's time.
await loadRegistry();

function folderWith(text: string): string {
  const cwd = mkdtempSync(join(tmpdir(), "fd-runbook-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, "a.md"), text);
  return cwd;
}

const step = (command: string): string =>
  `1. Fix: "it"\r\n   ~~~console\r\n   $ ${command}\r\n   ~~~\r\n`;

test("points at a rotten command, also through its playbook", async () => {
  const cwd = folderWith(step("etcdctl snapshot restore <file> --password=hunter2secret"));
  const io = captureIo(cwd, { env: { GITHUB_STEP_SUMMARY: "summary" } });
  const alone = await invokeCommand(io, validate, ["a.md", "--set", "file=x", "--json"]);
  expect(JSON.parse(alone.out)).toMatchObject({
    ok: false,
    problems: [{ line: 3, column: 23, code: "unknown-command" }],
  });
  expect(alone.err).toContain("::error file=a.md,line=3,");
  await invokeCommand(captureIo(cwd), init, ["--runbook", "a.md"]);
  const linked = await invokeCommand(captureIo(cwd), validate, []);
  expect(linked).toMatchObject({ code: 2, err: expect.stringContaining("a.md:3:23") });
  expect(linked.err).not.toContain("hunter2secret");
});

test.each([
  ["etcdutl snapshot restore <snapshot>", "etcd-snapshot"],
  ["etcd --force-new-cluster", "etcd-cluster-damage"],
  ["etcdctl member remove <id>", "etcd-member-damage"],
  ["kubeadm certs renew all", "certificate-expiry"],
  ["etcdctl alarm disarm", "etcd-nospace"],
  ["kubectl scale deploy/coredns --replicas 2", "coredns-outage"],
  ["systemctl start kubelet", "kubelet-stop"],
  ["systemctl start etcd", "etcd-member-crash"],
  ["etcdutl  snapshot   restore s.db", "etcd-snapshot"],
  ["etcdctl defrag # or else snapshot restore", "etcd-nospace"],
  ["vault operator raft snapshot restore s", "manual"],
  ["kubectl rollout undo deploy/shop", "manual"],
])("init writes a valid playbook for %s", async (command, drill) => {
  const cwd = folderWith(step(command));
  await invokeCommand(captureIo(cwd), init, ["--runbook", "a.md"]);
  expect(readFileSync(join(cwd, "playbooks/a.yaml"), "utf8")).toContain(`drill: ${drill}`);
  const { code, err } = await invokeCommand(captureIo(cwd), validate, []);
  expect(code, err).toBe(0);
});

test.each([
  ["no-steps", "# Title\nTo do."],
  ["too-large", `${">".repeat(100)} x`],
  ["too-large", step(`ls ${"$(".repeat(300)}`)],
  ["unreadable", "x".repeat(300_000)],
])("refuses a runbook with %s", async (problem, text) => {
  const cwd = folderWith(text);
  expect(await invokeCommand(captureIo(cwd), validate, ["a.md"])).toMatchObject({
    code: 2,
    err: expect.stringContaining(problem),
  });
  await invokeCommand(captureIo(cwd), init, ["--runbook", "a.md"]);
  expect(readdirSync(cwd)).toEqual(["a.md"]);
});

test.each([
  ["sudo cp DIR/etcd.yaml DIR/etcd.yaml.bak", 2],
  ["mv DIR/etcd.yaml{,.off}", 2],
  ["sed -i.orig s/a/b/ DIR/etcd.yaml", 2],
  ["sed -Ei.bak s/a/b/ DIR/etcd.yaml", 2],
  ["cp etcd.yaml DIR/etcd.bak", 2],
  ["cp -t /root DIR/etcd.yaml.bak", 0],
  ["kubectl apply -Rf shop; kubectl -nshop get pods --all_namespaces", 0],
  ["sed -i s/a/b/ DIR/etcd.yaml", 0],
  ["cp DIR/etcd.yaml DIR/.etcd.yaml.bak", 0],
  ["cp DIR/etcd.yaml /root/etcd.yaml.bak", 0],
  ["mv /root/etcd.yaml.bak DIR/etcd.yaml", 0],
])("validate of %s exits with %i", async (command, code) => {
  const cwd = folderWith(step(command.replaceAll("DIR", "/etc/kubernetes/manifests")));
  const ended = await invokeCommand(captureIo(cwd), validate, ["a.md"]);
  expect([ended.code, ended.err.includes("second-manifest")]).toEqual([code, code === 2]);
});

test.each([
  fence("etcdctl  snapshot restore s.db", ""),
  fence("etcdctl\tsnapshot restore s.db", "console"),
  fence("ETCDCTL_API=3  etcdctl snapshot restore s.db", "text"),
  fence("etcdctl\u2003snapshot restore s.db"),
  fence("etcdctl\\\n snapshot restore s.db", ""),
  fence("      $  etcdctl snapshot restore s.db", "console"),
  fence("cp1 $  etcdctl snapshot restore s.db"),
  fence("/opt/bin/etcdctl snapshot restore s.db", ""),
  fence("etcdctl snapshot restore s.db").replace(/^/gm, "    "),
])("validate finds the removed restore in %j", async (block) => {
  const cwd = folderWith(`## 1. Restore\n${block}`);
  const { code, err } = await invokeCommand(captureIo(cwd), validate, ["a.md"]);
  expect([code, err.includes("unknown-command")]).toEqual([2, true]);
});
