// The library API as it is built, on a real etcd.

import { spawn } from "node:child_process";
import { appendFileSync, existsSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type * as Api from "../../src/api/types.ts";
import { listActive } from "../../src/runner/state.ts";
import { fakeBucket } from "../support/fake-bucket.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { root, tempCli } from "./support/cli.ts";

const entry = join(root, "dist", "api", "index.cjs");
const api = createRequire(import.meta.url)(entry) as typeof Api;
const cli = tempCli();
const here = { cwd: cli.dir, env: cli.env };
const onLab = { ...here, target: "local:lab" };
const held = { ...onLab, set: { hold: "2m" } };
const isBroken = (): boolean => existsSync(join(cli.dir, "flag"));
const WAIT = { timeout: 90_000 };

const FLAG = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: flag, title: A flag is set }
spec:
  parameters: { hold: { type: duration, default: 1s } }
  baseline: 1s
  objectives: [{ id: nothing-lost, rpo: 0 writes }]
  after: { recoveredFor: 1s, soak: 0s }
  method:
    - name: Set it
      drill: command
      with: { argv: [touch, flag], undo: [rm, -f, flag], effect: { argv: [test, -e, flag], exitCode: 0 } }
      hold: \${{ parameters.hold }}
`);

beforeAll(async () => {
  cli.file("flag.yaml", FLAG);
  expect(await cli.run(["up", "--name", "lab", "--members", "1"])).toMatchObject({ code: 0 });
});
afterAll(() => cli[Symbol.asyncDispose]());

test("the package exports five functions", () => {
  expect(Object.keys(api).toSorted()).toEqual(["plan", "recover", "run", "validate", "verify"]);
});

test("bad playbooks and options are refused with their place", async () => {
  cli.file("bad.yaml", FLAG.replace("drill: command", "drill: comand"));
  expect((await api.validate(["etcd/leader-crash", "bad.yaml"], here)).files).toHaveLength(2);
  expect(await api.validate("bad.yaml", here)).toMatchObject({
    ok: false,
    problems: [
      {
        code: "unknown-drill",
        line: FLAG.split("\n").findIndex((line) => line.includes("drill: command")) + 1,
      },
    ],
  });
  await expect(api.run("bad.yaml", onLab)).rejects.toMatchObject({ code: "PLAYBOOK_INVALID" });
  const unset: object = { target: undefined };
  await expect(api.run("flag.yaml", { ...here, ...unset })).rejects.toMatchObject({
    code: "USAGE",
  });
  await expect(api.recover({ ...here, reports: "s3:/drills" })).rejects.toMatchObject({
    code: "USAGE",
  });
  await expect(api.verify("any", { ...here, allowedSigners: "missing" })).rejects.toMatchObject({
    code: "USAGE",
  });
  await expect(api.run("suites/weekly", onLab)).rejects.toMatchObject({ code: "USAGE" });
  await expect(
    api.run("flag.yaml", { ...here, seed: -1, taget: "local:lab" } as Api.RunOptions),
  ).rejects.toThrow(/seed.*taget/);
});

test("a saved plan runs only as planned, and its report verifies until it is changed", async () => {
  expect(await api.plan("flag.yaml", { ...onLab, out: "plan.json" })).toMatchObject({
    ok: true,
    steps: [{ drill: "command" }, { drill: null }],
  });
  expect(await api.run("flag.yaml", { ...held, plan: "plan.json" })).toMatchObject({
    ok: false,
    outcome: "refused",
    exitCode: 5,
  });
  const types: string[] = [];
  const result = await api.run("flag.yaml", {
    ...onLab,
    plan: "plan.json",
    onEvent: ({ type }) => void types.push(type),
  });
  expect(result).toMatchObject({ ok: true, objectives: [{ id: "nothing-lost", verdict: "met" }] });
  expect(types).toEqual(expect.arrayContaining(["run.started", "step.injected", "step.undone"]));
  expect(await api.verify(result.id, here)).toMatchObject({ ok: true });
  appendFileSync(join(result.report ?? "", "report.md"), "changed");
  expect(await api.verify(result.id, here)).toMatchObject({ ok: false });
});

test("a run reports to a bucket, and verifies there", async () => {
  using bucket = await fakeBucket();
  const env = { ...cli.env, ...bucket.env, FIREDRILL_SEND_WITHIN: "1m" };
  const { id, report, unsent } = await api.run("flag.yaml", { ...onLab, env, reports: bucket.url });
  expect([report, unsent]).toEqual([`${bucket.url}/${id}`, null]);
  expect(await api.verify(report ?? "", { ...here, env })).toMatchObject({ ok: true });
});

test("a run whose login expires says so, and names its report on this machine", async () => {
  using bucket = await fakeBucket();
  const onEvent = ({ type }: Api.RunEvent): void => {
    if (type === "step.injected") bucket.trouble = () => [400, "ExpiredToken"];
  };
  const env = { ...cli.env, ...bucket.env };
  const { ok, report, unsent } = await api.run("flag.yaml", {
    ...onLab,
    env,
    reports: bucket.url,
    onEvent,
  });
  const isHere = existsSync(join(report ?? "", "report.html"));
  // A later `recover` would try to send it, without this bucket's endpoint.
  rmSync(join(cli.home, "outbox"), { recursive: true });
  expect([ok, unsent, isHere]).toEqual([
    false,
    expect.stringMatching(/ExpiredToken.*firedrill report send/),
    true,
  ]);
});

test("an old Node is refused before anything starts", async () => {
  using _old = vi
    .spyOn(process, "versions", "get")
    .mockReturnValue({ ...process.versions, node: "24.21.0" });
  await expect(api.validate("flag.yaml", here)).rejects.toThrow(
    "Node 26 or newer is needed, and this is 24.21.0",
  );
});

test("a listener's error is thrown even if it comes after the process has ended", async () => {
  const onEvent = async ({ type }: Api.RunEvent): Promise<void> => {
    if (type !== "step.injected") return;
    const [runner] = listActive(cli.home);
    await expect.poll(() => existsSync(`/proc/${runner?.pid}`), WAIT).toBe(false);
    throw new Error("late");
  };
  const listener: object = { onEvent };
  await expect(api.run("flag.yaml", { ...onLab, ...listener })).rejects.toThrow("late");
});

test("recover leaves a live run alone, and an abort undoes it", async () => {
  const stopping = new AbortController();
  const running = api.run("flag.yaml", { ...held, signal: stopping.signal });
  await expect.poll(isBroken, WAIT).toBe(true);
  const recovered = await api.recover(here).finally(() => stopping.abort());
  const { id, outcome } = await running;
  expect([recovered, outcome, isBroken()]).toEqual([
    { ok: false, running: [id], runs: [] },
    "aborted",
    false,
  ]);
});

test("a listener's error is thrown after the undo", async () => {
  const onEvent = ({ type }: Api.RunEvent): void => {
    if (type === "step.injected") throw new Error("mine");
  };
  await expect(api.run("flag.yaml", { ...held, onEvent })).rejects.toThrow("mine");
  expect([cli.record().outcome, isBroken()]).toEqual(["aborted", false]);
});

test("the fault is undone when the caller is killed", async () => {
  const script =
    'require(process.argv[1]).run("flag.yaml", { target: "local:lab", set: { hold: "2m" } })';
  const caller = spawn(process.execPath, ["-e", script, entry], {
    ...here,
    env: { ...cli.env, WATCH_REPORT_DEPENDENCIES: "1" },
    stdio: "ignore",
  });
  await expect.poll(isBroken, WAIT).toBe(true);
  caller.kill("SIGKILL");
  await expect.poll(() => existsSync(join(cli.newestRun(), "SHA256SUMS")), WAIT).toBe(true);
  expect([cli.record().outcome, isBroken()]).toEqual(["aborted", false]);
});

test("recover closes the run of a process that was killed", async () => {
  const running = api.run("flag.yaml", held);
  await expect.poll(isBroken, WAIT).toBe(true);
  for (const { pid } of listActive(cli.home)) process.kill(pid, "SIGKILL");
  await expect(running).rejects.toMatchObject({ code: "TOOL_FAILED" });
  expect(await api.recover(onLab)).toMatchObject({
    ok: true,
    runs: [{ target: "local:lab", left: [] }],
  });
  expect([listActive(cli.home), isBroken()]).toEqual([[], false]);
});
