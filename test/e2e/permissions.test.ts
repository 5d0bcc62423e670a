// Runs with only the permissions that `firedrill rbac` prints, on a real API server whose audit log
// records every call.

import { spawnSync } from "node:child_process";
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { assertions } from "../../src/assertions/index.ts";
import {
  coversAccess,
  formatAccess,
  type KubeAccess,
  mergeAccesses,
  splitPermission,
  subjectGroup,
  subjectResource,
} from "../../src/core/kube/permission.ts";
import { drills } from "../../src/drills/index.ts";
import { parsePlaybook } from "../../src/playbook/parse.ts";
import { probes } from "../../src/probes/index.ts";
import { requiredPermissions } from "../../src/runner/guards/permissions.ts";
import { leasePermissions } from "../../src/runner/node-leases/scope.ts";
import { findProgram } from "../../src/system/assets/etcd-probe.ts";
import { PROFILE_PERMISSIONS } from "../../src/targets/profile/permissions.ts";
import { needs } from "../support/needs.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { type Cli, tempCli } from "./support/cli.ts";
import { whyNoKubernetes } from "./support/kube-lab.ts";

const hasKubectl = (await findProgram((process.env["PATH"] ?? "").split(":"), "kubectl")) !== null;
const missing = (await whyNoKubernetes()) ?? (hasKubectl ? null : "kubectl is not on PATH");

const BOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: least, title: Least }
spec:
  requires: { kubernetes: { apiServers: ">=1" } }
  canaries: { namespace: drills }
  baseline: 1s
  probes: { writes: { type: api-write } }
  after: { recoveredFor: 1s, soak: 1s }
  method:
    - { name: kill, drill: pod-kill, with: { namespace: demo, selector: app=web }, hold: 0s }
    - { name: drain, drill: node-drain, with: { node: one }, hold: 0s }
`);
const POLICY =
  "apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules: [{ level: Metadata }]\n";
/** Renewal of the run's claim on the cluster. A run this short may end before the first one. */
const RENEWAL = 'patch leases "firedrill" in namespace kube-system';
/** Every user may query their own permissions. */
const REVIEWS = "selfsubjectaccessreviews.authorization.k8s.io";
const USER = "system:serviceaccount:firedrill:runner";

interface AuditEvent {
  readonly verb: string;
  readonly requestURI: string;
  readonly user: { readonly username: string };
  readonly objectRef?: {
    readonly resource?: string;
    readonly subresource?: string;
    readonly apiGroup?: string;
    readonly namespace?: string;
    readonly name?: string;
  };
}
type Manifest = {
  readonly kind: string;
  readonly rules?: readonly { readonly resources?: readonly string[]; verbs: readonly string[] }[];
};

describe("least privilege", needs(missing), () => {
  let cli: Cli;
  let env: NodeJS.ProcessEnv;
  let book: string;
  beforeAll(async () => {
    cli = tempCli();
    book = cli.file("least.yaml", BOOK);
    const audit = [
      `--audit-policy-file=${cli.file("policy.yaml", POLICY)}`,
      `--audit-log-path=${join(cli.dir, "audit.log")}`,
    ];
    const admin = join(cli.dir, "admin.conf");
    const up = [
      "up",
      "--name",
      "lab",
      "--with",
      "kubernetes",
      "--members",
      "1",
      "--kubeconfig",
      admin,
    ];
    expect(await cli.run([...up, ...audit.map((arg) => `--api-server-arg=${arg}`)])).toMatchObject({
      code: 0,
    });
    const config = join(cli.dir, "config");
    copyFileSync(admin, config);
    env = { ...cli.env, KUBECONFIG: config };
  });
  afterAll(() => cli?.[Symbol.asyncDispose]());

  const kubectl = (args: readonly string[], input = ""): string => {
    const { status, stdout, stderr } = spawnSync("kubectl", args, { env, input, encoding: "utf8" });
    expect(status, stderr).toBe(0);
    return stdout.trim();
  };
  const firedrill = (...args: readonly string[]) => cli.run(args, { env, cwd: cli.dir });
  const apply = (items: readonly object[]): string =>
    kubectl(
      ["--context", "firedrill-lab", "apply", "-f", "-"],
      JSON.stringify({ apiVersion: "v1", kind: "List", items }),
    );
  /** All of the runner's calls so far. */
  const calls = (): readonly KubeAccess[] =>
    readFileSync(join(cli.dir, "audit.log"), "utf8")
      .split("\n")
      .flatMap((line) =>
        line.startsWith("{") && line.endsWith("}") ? [JSON.parse(line) as AuditEvent] : [],
      )
      .filter(({ user }) => user.username === USER)
      .map(parseAccess);

  test("a run passes with the printed permissions, and uses exactly those", async () => {
    apply([{ apiVersion: "v1", kind: "Namespace", metadata: { name: "drills" } }]);
    const printed = await firedrill("rbac", book, "--service-account", "firedrill/runner");
    kubectl(["--context", "firedrill-lab", "apply", "-f", "-"], printed.stdout);
    const token = kubectl([
      "--context",
      "firedrill-lab",
      "-n",
      "firedrill",
      "create",
      "token",
      "runner",
    ]);
    kubectl(["config", "set-credentials", "runner", `--token=${token}`]);
    kubectl(["config", "set-context", "drills", "--user", "runner", "--cluster", "firedrill-lab"]);
    const added = await firedrill(
      "target",
      "add",
      "least",
      "--context",
      "drills",
      "--no-ssh",
      "--environment",
      "disposable",
    );
    expect(added.code, added.stderr).toBe(0);
    const ran = await firedrill("run", "--target", "cluster:least", book);
    expect(ran.code, ran.stdout + ran.stderr).toBe(0);

    const parsed = parsePlaybook(BOOK, "least.yaml", { drills, assertions, probes }, { set: {} });
    if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
    const declared = [
      ...leasePermissions(parsed.playbook, { drills, assertions, probes }),
      ...requiredPermissions(parsed.playbook, { drills, assertions, probes }, false),
      ...PROFILE_PERMISSIONS,
    ];
    const asked = calls().filter(({ on }) => on !== REVIEWS);
    const say = (accesses: readonly KubeAccess[]): readonly string[] => [
      ...new Set(accesses.map(formatAccess)),
    ];
    expect(
      say(
        asked.filter(
          (call) => !declared.flatMap(splitPermission).some((each) => coversAccess(each, call)),
        ),
      ),
    ).toEqual([]);
    const unused = mergeAccesses(declared).filter(
      ({ access }) => !asked.some((call) => coversAccess(access, call)),
    );
    // Ignore add-ons that this cluster doesn't have.
    const idle = say(unused.map(({ access }) => access).filter(({ on }) => !on.includes(".")));
    // A run lists events only if a workload stays down.
    const rare = new Set([RENEWAL, "list events in every namespace"]);
    expect(idle.filter((each) => !rare.has(each))).toEqual([]);
  });

  test("a run with too few permissions is refused before any change, naming all that are missing", async () => {
    const { objects } = JSON.parse((await firedrill("rbac", book, "--json")).stdout) as {
      objects: readonly Manifest[];
    };
    const without = (verb: string, resource: string): void => {
      for (const rule of objects.flatMap(({ rules = [] }) => rules)) {
        if (rule.resources?.includes(resource) === true)
          rule.verbs = rule.verbs.filter((each) => each !== verb);
      }
    };
    without("patch", "nodes");
    without("list", "nodes");
    without("delete", "configmaps");
    apply(objects);
    const before = calls().length;
    const { code, stdout, stderr } = await firedrill("run", "--target", "cluster:least", book);
    expect(code, stdout + stderr).toBe(5);
    const said = `${stdout}${stderr}`.replace(/\s+/g, " ");
    for (const each of ["list nodes", "patch nodes", "delete configmaps in namespace drills"])
      expect(said).toContain(`${each} (to `);
    expect(
      calls()
        .slice(before)
        .filter(({ verb, on }) => !["get", "list", "watch"].includes(verb) && on !== REVIEWS),
    ).toEqual([]);
  });
});

function parseAccess({ verb, requestURI, objectRef }: AuditEvent): KubeAccess {
  const { resource, subresource, apiGroup = "", namespace, name } = objectRef ?? {};
  if (resource === undefined)
    return { verb: verb as KubeAccess["verb"], on: requestURI.replace(/\?.*/, "") as `/${string}` };
  const known =
    subjectGroup(resource as KubeAccess["on"]) === apiGroup &&
    subjectResource(resource as KubeAccess["on"]) === resource;
  const on = `${resource}${known || apiGroup === "" ? "" : `.${apiGroup}`}${subresource === undefined ? "" : `/${subresource}`}`;
  return {
    verb: verb as KubeAccess["verb"],
    on: on as KubeAccess["on"],
    ...(namespace === undefined || resource === "namespaces" ? {} : { namespace }),
    ...(name === undefined ? {} : { name }),
  };
}
