import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { afterAll, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { captureIo, invokeCommand } from "../../../test/support/run-cli.ts";
import * as rbac from "./rbac.ts";

const cwd = mkdtempSync(`${tmpdir()}/fd-rbac-`);
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
const run = (...args: readonly string[]) => invokeCommand(captureIo(cwd), rbac, args);

interface Rule {
  readonly resources?: readonly string[];
  readonly verbs: readonly string[];
}

test("rbac prints roles with the reason for each rule, and the same objects as JSON", async () => {
  const { code, out } = await run("workloads/pod-loss", "--service-account", "drills/runner");
  expect(code).toBe(0);
  const objects = parseAllDocuments(out).map(
    (document) => document.toJS() as { kind: string; metadata: object; rules?: readonly Rule[] },
  );
  expect(objects.map(({ kind }) => kind)).toEqual([
    "Namespace",
    "ServiceAccount",
    "Namespace",
    "ClusterRole",
    "ClusterRoleBinding",
    "Role",
    "RoleBinding",
    "Role",
    "RoleBinding",
    "Role",
    "RoleBinding",
  ]);
  expect(out).toContain(
    '  # drill "pod-kill": pick pods and check that they are gone; delete pods\n  # assertion "workloads-available": see whether pods are ready\n  # probe "workload-ready": see whether pods are ready\n  # probe "service": find the Services to probe\n  - { apiGroups: [""], resources: ["pods"], verbs: ["list", "watch", "delete"] }\n',
  );
  expect(objects.flatMap(({ rules = [] }) => rules).flatMap(({ verbs }) => verbs)).not.toContain(
    "*",
  );
  const json = JSON.parse(
    (await run("workloads/pod-loss", "--service-account", "drills/runner", "--json")).out,
  ) as { objects: unknown };
  expect(json.objects).toEqual(objects);
});

const printedRules = async (...args: readonly string[]) => {
  const { objects } = JSON.parse((await run(...args, "--json")).out) as {
    objects: readonly { metadata: object; rules?: readonly Rule[] }[];
  };
  return objects.flatMap(({ metadata, rules = [] }) =>
    rules.map((rule) => ({ ...metadata, ...rule })),
  );
};

test("the role for check is read-only, and a backup in a PVC needs only its namespace", async () => {
  const checked = await printedRules("--check");
  expect(new Set(checked.flatMap(({ verbs }) => verbs))).toEqual(new Set(["get", "list"]));
  expect(checked.flatMap(({ resources = [] }) => resources)).toEqual(
    expect.arrayContaining(["services", "apiservices", "nodes/proxy"]),
  );
  const backup = await printedRules(
    "etcd/backup-rehearsal",
    "--set",
    "backup=pvc://backups/etcd/daily",
  );
  expect(backup.map(({ resources }) => resources)).toEqual([
    ["persistentvolumeclaims"],
    ["pods"],
    ["pods/exec"],
  ]);
  expect(backup).toMatchObject(Array.from({ length: 3 }, () => ({ namespace: "backups" })));
});

test("the client probe may run pods only in its own namespace", async () => {
  const rules = await printedRules("workloads/pod-loss");
  const writes = rules.filter(
    ({ resources, verbs }) =>
      resources?.some((each) => each.startsWith("pods")) && verbs.includes("create"),
  );
  expect(writes).toMatchObject([
    { namespace: "firedrill-probes" },
    { namespace: "firedrill-probes" },
  ]);
  expect(
    JSON.stringify(await printedRules("workloads/pod-loss", "--set", "service=none")),
  ).not.toContain("firedrill-probes");
});

test("two playbooks share rules, and names are escaped in YAML", async () => {
  const { out } = await run(
    "workloads/pod-loss",
    "workloads/dns-outage",
    "--name",
    "a: [b",
    "--user",
    'x"y',
  );
  const [, role, binding] = parseAllDocuments(out).map((document) => document.toJS() as object);
  expect(role).toMatchObject({ kind: "ClusterRole", metadata: { name: "a: [b" } });
  expect(binding).toMatchObject({ subjects: [{ kind: "User", name: 'x"y' }] });
  expect(out.match(/resources: \["statefulsets"\]/g)).toHaveLength(1);
});

test("--sudoers warns about the root shell, and prints a rule only if nodes are accessed", async () => {
  expect((await run("etcd/leader-crash", "--sudoers", "ops")).out).toMatch(
    /grants full root access[^]*etcd-member-crash[^]*\nops ALL=\(root\) NOPASSWD: \/bin\/sh ""\n$/,
  );
  expect((await run("workloads/pod-loss", "--sudoers", "ops")).out).not.toContain("NOPASSWD");
  for (const bad of ["ops ALL=(ALL) ALL", "a\nb", ""])
    expect(await run("etcd/leader-crash", "--sudoers", bad)).toMatchObject({ code: "USAGE" });
});

test("rbac rejects an invalid service account and two subjects at once", async () => {
  for (const bad of ["runner", "a/b/c", "Drills/runner"])
    expect(await run("workloads/pod-loss", "--service-account", bad)).toMatchObject({
      code: "USAGE",
    });
  expect(await run("workloads/pod-loss", "--user", "a", "--group", "b")).toMatchObject({
    code: "USAGE",
  });
  expect(await run()).toMatchObject({ code: "USAGE" });
});

test.each([
  ["kubernetes/api-overload", "impersonate"],
  ["data/gitops-rebuild", "escalate"],
])("every rule for %s has its verbs, such as %s", async (playbook, verb) => {
  const verbs = (await printedRules(playbook)).map((rule) => rule.verbs);
  expect([verbs.filter(({ length }) => length === 0), verbs.flat()]).toEqual([
    [],
    expect.arrayContaining([verb]),
  ]);
});

test("a drill that could silence a node may list the nodes' leases", async () => {
  expect((await run("etcd/leader-stop")).out).toMatch(
    /kube-node-lease.*heartbeats\n.{0,60}resources: \["leases"\], verbs: \["list"\]/s,
  );
});

test("roles may write Services only if the playbook checks the clients' paths", async () => {
  const rule = 'resources: ["services"], verbs: ["create", "patch"]';
  expect((await run("etcd/leader-stop")).out).toContain(rule);
  expect((await run("etcd/leader-stop", "--set", "clientPaths=false")).out).not.toContain(rule);
});

test("rbac grants what a check needs, but no optional access to Secrets or to all pods", async () => {
  const listGranted = async (playbook: string): Promise<readonly string[]> => {
    const { objects } = JSON.parse((await run(playbook, "--json")).out) as {
      objects: readonly { kind: string; rules?: readonly Rule[] }[];
    };
    return (objects.find(({ kind }) => kind === "ClusterRole")?.rules ?? []).flatMap(
      ({ resources = [], verbs }) => verbs.map((verb) => `${verb} ${resources.join()}`),
    );
  };
  expect(await listGranted("workloads/node-drain")).toContain("get jobs");
  expect(await listGranted("databases/cloudnative-pg")).toEqual(
    expect.arrayContaining(["list services", "list events"]),
  );
  expect(await listGranted("workloads/pod-loss")).not.toContain("list pods");
  expect(await listGranted("data/velero-restore")).not.toContain("list secrets");
});
