import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { memoryTarget } from "../../test/support/memory-target.ts";
import { withoutDefaults } from "../../test/support/without-defaults.ts";
import { assertions } from "../assertions/index.ts";
import type { Op } from "../core/operations/index.ts";
import type { Playbook, Registry } from "../core/playbook.ts";
import { drills } from "../drills/index.ts";
import { parsePlaybook } from "../playbook/parse.ts";
import { checkExpectation } from "./check.ts";
import { requireTargetContext } from "./inherited-kubeconfig.ts";
import { bindStep } from "./plan/bind-step.ts";
import { planDigest } from "./plan/digest.ts";
import { makePlan } from "./plan/plan.ts";
import { readContext } from "./plan/read-context.ts";
import {
  type PlaybookContext,
  resolveSurroundings,
  type Shell,
  surroundCommands,
  withCommands,
} from "./surroundings.ts";

const signal = new AbortController().signal;
const registry: Registry = { drills, assertions, probes: [] };
let cwd = "";
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "firedrill-test-"));
  mkdirSync(join(cwd, "drills"));
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

function playbook(parameters: string): Playbook {
  const text = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: mine, title: Mine }
spec:
  steadyState: [{ command: { argv: [has, x] } }]
  method: [{ name: Mine, drill: command, with: { ${parameters} } }]
`);
  const parsed = parsePlaybook(text, "drills/mine.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  return parsed.playbook;
}

const playbookContext = (parameters: string, env: Shell["env"] = {}): PlaybookContext => ({
  playbook: playbook(parameters),
  registry,
  target: memoryTarget(),
  shell: { cwd, env },
});

test("a step's recorded commands and a check's commands carry the command environment", async () => {
  const performed: Op[] = [];
  const plain = playbookContext("argv: [set, x], undo: [unset, x]", { PATH: "/usr/bin" });
  const target = { ...plain.target, perform: async (op: Op) => (performed.push(op), null) };
  const run = surroundCommands({ ...plain, target }, resolveSurroundings(plain, "run-1"));
  const [step] = run.playbook.method;
  if (step?.kind !== "drill") throw new Error("no drill");
  const bound = bindStep(run.registry, step);
  const planned = bound.plan(
    await bound.prepare(readContext(run.target, "run-1", 0, 1, new Map(), signal)),
  );
  const surroundings = {
    folder: join(cwd, "drills"),
    kubeconfig: null,
    path: "/usr/bin",
    variables: {
      FIREDRILL_RUN: "run-1",
      FIREDRILL_PLAYBOOK: "mine",
      FIREDRILL_TARGET: `${target.type}:${target.name}`,
    },
  };
  expect(planned.breaks).toEqual([
    { op: "command.run", argv: ["set", "x"], timeoutMs: 30_000, surroundings },
  ]);
  expect(planned.undo).toEqual([
    { op: "command.run", argv: ["unset", "x"], timeoutMs: 30_000, surroundings },
  ]);
  const [expectation] = run.playbook.steadyState;
  if (expectation === undefined) throw new Error("no expectation");
  const context = { target: run.target, runId: "run-1", baseline: null, output: () => undefined };
  await checkExpectation(run.registry, expectation, context, "before", null, signal);
  expect(performed).toEqual([
    { op: "command.run", argv: ["has", "x"], timeoutMs: 30_000, surroundings },
  ]);
});

test("an inherited kubeconfig is recorded by absolute paths", () => {
  writeFileSync(join(cwd, "prod"), "");
  const request = (env: Shell["env"]) =>
    resolveSurroundings(playbookContext("argv: [x], inheritKubeconfig: true", env), "run")
      .shellKubeconfig;
  expect(request({ KUBECONFIG: "prod:/other" })).toBe(`${join(cwd, "prod")}:/other`);
  expect(request({ KUBECONFIG: "", HOME: cwd })).toBe("");
  mkdirSync(join(cwd, ".kube"));
  writeFileSync(join(cwd, ".kube", "config"), "");
  expect(request({ HOME: cwd })).toBe(join(cwd, ".kube", "config"));
});

test("commands run in the playbook's folder, or where Firedrill was started when they name files that are only there", () => {
  const folder = () =>
    resolveSurroundings(playbookContext("argv: [sh, scripts/break.sh]"), "run").own.folder;
  expect(folder()).toBe(join(cwd, "drills"));
  mkdirSync(join(cwd, "scripts"));
  writeFileSync(join(cwd, "scripts", "break.sh"), "");
  expect(folder()).toBe(cwd);
  mkdirSync(join(cwd, "drills", "scripts"));
  writeFileSync(join(cwd, "drills", "scripts", "break.sh"), "");
  expect(folder()).toBe(join(cwd, "drills"));
});

test("commands of a shipped playbook run where Firedrill was started", () => {
  const request = playbookContext("argv: [x]");
  const shipped = {
    ...request,
    playbook: { ...request.playbook, file: "firedrill/playbooks/custom/command.yaml" },
  };
  expect(resolveSurroundings(shipped, "run").own.folder).toBe(cwd);
});

test("a plan shows the command environment without changing its digest", async () => {
  const request = playbookContext("argv: [set, x]");
  const plan = await makePlan(request.playbook, registry, request.target, 1, signal);
  const shown = withCommands(plan, request);
  expect(shown.commands?.folder).toBe(join(cwd, "drills"));
  expect(planDigest(shown)).toBe(planDigest(plan));
});

test("a plan shows a command probe's program without changing its digest", async () => {
  const plain = playbookContext("argv: [set, x], undo: [unset, x]");
  const probes = [
    {
      id: "load",
      type: "command",
      everyMs: 100,
      deadlineMs: 1000,
      params: { argv: ["k6", "run"] },
    },
  ];
  const plan = await makePlan(plain.playbook, registry, plain.target, 1, signal);
  const shown = withCommands(plan, { ...plain, playbook: { ...plain.playbook, probes } });
  expect([shown.commands?.probes, planDigest(shown)]).toEqual([
    { load: ["k6", "run"] },
    planDigest(plan),
  ]);
});

test("an inherited kubeconfig must reach the target, unless the command names its cluster", async () => {
  for (const [name, port] of Object.entries({ target: 1, staging: 1, production: 2 })) {
    const config = {
      "current-context": name,
      contexts: [{ name, context: { cluster: name, user: name } }],
      clusters: [{ name, cluster: { server: `https://127.0.0.1:${port}` } }],
      users: [{ name, user: { token: "invented" } }],
    };
    writeFileSync(join(cwd, name), JSON.stringify(config));
  }
  const check = (file: string, argv = "deploy", hasSites = false): Promise<void> => {
    const drilled = playbookContext(`argv: [${argv}], inheritKubeconfig: true`, {
      KUBECONFIG: file,
    });
    const kube = {
      kubeconfig: join(cwd, "target"),
      context: null,
      front: "https://127.0.0.1:3",
      servers: [],
    };
    const cluster = { ...drilled.target, connection: () => ({ kube }) };
    const target = hasSites ? { sites: { targets: new Map([["primary", cluster]]) } } : cluster;
    return requireTargetContext({ ...drilled, target } as unknown as PlaybookContext);
  };
  await expect(check("staging")).resolves.toBeUndefined();
  await expect(check("production", "kubectl, --context=hub")).resolves.toBeUndefined();
  await expect(check("staging", "deploy", true)).resolves.toBeUndefined();
  await expect(check("production", "deploy", true)).rejects.toThrow("is not the target's");
  for (const file of ["production", "missing"])
    await expect(check(file)).rejects.toMatchObject({ code: "GUARD_REFUSED" });
});
