// Rehearses a backup of a real Kubernetes API with encrypted Secrets, as an operator would.

import { randomBytes } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { backupEvidence } from "../../src/features/backups/core/evidence.ts";
import { readInspection } from "../../src/features/backups/core/inspection.ts";
import { startScratchApi } from "../../src/features/backups/targets/rehearsal/api.ts";
import { backupEntry } from "../../src/features/backups/targets/rehearsal/rehearse.ts";
import { startScratchMember } from "../../src/operations/etcd/scratch/member.ts";
import type { EtcdTools } from "../../src/system/assets/etcd-probe.ts";
import type { KubeTools } from "../../src/system/assets/kube.ts";
import { runTool } from "../../src/system/exec.ts";
import { kubePaths } from "../../src/targets/local/target-kubernetes.ts";
import { messageText } from "../../src/text/say.ts";
import { skipBecause } from "../support/needs.ts";
import { toolsOnPath } from "../support/one-etcd.ts";
import { createReader } from "../support/reader.ts";
import { processesNaming, tempCli } from "./support/cli.ts";
import { findLocalKubernetes } from "./support/kubernetes-here.ts";

const signal = AbortSignal.timeout(280_000);
const HIDDEN = "what-nobody-may-read";

/** Starts an API server on an empty etcd, creates a Secret, and takes a snapshot. */
async function makeBackup(
  dir: string,
  etcd: EtcdTools,
  kubernetes: KubeTools,
  encryptionConfig: string,
): Promise<string> {
  const started = await startScratchMember(etcd, dir, join(dir, "data"), signal);
  if (!("member" in started)) throw new Error(messageText(started.why));
  await using member = started.member;
  const folder = join(dir, "api");
  const options = {
    program: kubernetes.apiServer,
    etcdUrl: member.url,
    folder,
    etcdPrefix: "/registry",
    serviceRange: "10.43.0.0/16",
  };
  const api = await startScratchApi({ ...options, encryptionConfig }, signal);
  if ("why" in api) throw new Error(messageText(api.why));
  await using _api = api;
  const kubeconfig = `--kubeconfig=${kubePaths(folder).kubeconfig("admin")}`;
  const args = [
    "create",
    "secret",
    "generic",
    "login",
    `--from-literal=password=${HIDDEN}`,
    "--namespace=kube-system",
  ];
  await runTool(
    kubernetes.kubectl ?? "kubectl",
    [kubeconfig, ...args],
    { timeoutMs: 60_000 },
    signal,
  );
  const file = join(dir, "backup.db");
  await member.ctl(["snapshot", "save", file], 60_000, signal);
  return file;
}

test("a Kubernetes backup is booted, decrypted, reported and deleted, and a missing key is reported", async (context) => {
  const kubernetes = await findLocalKubernetes(signal);
  if (typeof kubernetes === "string")
    return skipBecause(context, `the Kubernetes programs are not on this machine: ${kubernetes}`);
  const tools = await toolsOnPath();
  await using cli = tempCli();
  const keys = [{ name: "key1", secret: randomBytes(32).toString("base64") }];
  const resources = [
    { resources: ["secrets"], providers: [{ aescbc: { keys } }, { identity: {} }] },
  ];
  const config = cli.file(
    "encryption.json",
    JSON.stringify({
      apiVersion: "apiserver.config.k8s.io/v1",
      kind: "EncryptionConfiguration",
      resources,
    }),
  );
  const backup = await makeBackup(cli.dir, tools, kubernetes, config);

  const values = {
    "/etc/kubernetes/enc/enc.yaml": config,
    "/var/backups/etcd/snapshot.db": backup,
  };
  await createReader(cli).runBlock("docs/guides/etcd-backups.md", "--encryption-config", {
    values,
  });
  const [step] = cli.record().steps;
  expect(step?.effect?.backup?.answers.map(({ answer }) => answer)).toEqual([
    "yes",
    "yes",
    "yes",
    "yes",
    "unknown",
  ]);
  expect(readInspection(step?.acts[0]?.evidence)?.datedBy).toBe("content");
  const found = backupEvidence(step?.acts[0]?.evidence);
  expect(found).toMatchObject({
    source: backup,
    problem: null,
    kubernetes: { encryptedWith: "aescbc", unreadable: [], notServed: null },
  });
  expect(found?.kubernetes?.objects).toMatchObject({
    secrets: 1,
    "customresourcedefinitions.apiextensions.k8s.io": 0,
  });
  expect(found?.kubernetes?.cluster).toMatch(/^[0-9a-f-]{36}$/);
  for (const name of readdirSync(cli.newestRun()))
    expect(readFileSync(join(cli.newestRun(), name), "utf8"), name).not.toContain(HIDDEN);
  expect([
    existsSync(join(cli.home, "targets")) ? readdirSync(join(cli.home, "targets")) : [],
    processesNaming(cli.home),
  ]).toEqual([[], []]);

  const entry = backupEntry({
    tools: async () => tools,
    scratchDir: join(cli.dir, "scratch"),
    rehearsal: { env: {}, kubeTools: async () => kubernetes },
  });
  const op = {
    op: "backup.rehearse",
    tag: "fd-a-1",
    from: backup,
    apiServer: true,
    encryptionConfig: null,
    compareWith: null,
  } as const;
  const evidence = await entry.perform(op, signal);
  expect(
    readInspection(evidence)?.findings.filter(
      ({ answer }) => answer === "unknown" || answer === "no",
    ),
  ).toMatchObject([
    {
      question: "whole",
      answer: "unknown",
      cure: "provide the encryption key with --encryption-config FILE",
    },
  ]);
  const locked = backupEvidence(evidence);
  expect(locked?.kubernetes).toMatchObject({
    encryptedWith: "aescbc",
    certificates: null,
    unreadable: [{ what: "secrets" }],
    notServed: null,
  });
  expect(readdirSync(join(cli.dir, "scratch"))).toEqual([]);
});
