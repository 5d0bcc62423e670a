// Real drills whose reports go to a bucket, and the GitHub Action's own steps.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import type { RunRecord } from "../../src/core/records/record.ts";
import { fakeBucket } from "../support/fake-bucket.ts";
import { flagPlaybook } from "../support/flag-playbook.ts";
import { createReader } from "../support/reader.ts";
import { eventsOfType, root, tempCli } from "./support/cli.ts";

test("the undo reaches the bucket before the fault, and a later bucket failure does not stop the run", async () => {
  await using cli = tempCli();
  using bucket = await fakeBucket();
  const journal = (): string =>
    String([...bucket.objects].find(([key]) => key.endsWith("/events.jsonl"))?.[1]);
  let beforeFault: string | null = null;
  bucket.trouble = () => {
    if (existsSync(join(cli.dir, "flag"))) beforeFault ??= journal();
    return beforeFault === null ? null : [503, "SlowDown"];
  };
  const options = { cwd: cli.dir, env: { ...bucket.env, FIREDRILL_REPORTS: bucket.url } };
  const ran = await cli.run(
    ["run", "--json", "--members", "1", cli.file("flag.yaml", flagPlaybook())],
    options,
  );
  expect(ran.code, ran.stdout + ran.stderr).toBe(3);
  expect(beforeFault).toContain('"type":"step.intent"');
  expect(ran.stderr).toContain("not in the bucket yet");
  const unsent = JSON.parse(ran.stdout.trim().split("\n").at(-1) ?? "") as { readonly dir: string };
  expect(unsent).toMatchObject({
    type: "unsent",
    message: expect.stringContaining("firedrill report send") as string,
  });
  const [, run = ""] = /"dir":"s3:\/\/drills\/fleet\/([^"]+)/.exec(ran.stdout) ?? [];
  expect(existsSync(join(unsent.dir, run, "report.html"))).toBe(true);

  bucket.trouble = () => null;
  await cli.run(["report", "index"], options);
  expect(bucket.objects.get("index.json")?.includes('"passed"')).toBe(false);
  expect((await cli.run(["report", "verify", run], options)).code).not.toBe(0);
  expect((await cli.run(["report", "send"], options)).code).toBe(0);
  expect(await cli.run(["report", "verify", run], options)).toMatchObject({ code: 0 });
});

test("the guide's commands sign a run into a bucket, and index, verify and pack it", async () => {
  await using cli = tempCli();
  using bucket = await fakeBucket();
  const reader = createReader(cli, { ...bucket.env, FIREDRILL_SEND_WITHIN: "1m" });
  await reader.runLine("docs/guides/reports-in-a-bucket.md", "keys init");
  // This playbook has no time limit for a busy machine to miss.
  const own = cli.file("flag.yaml", flagPlaybook());
  await reader.runLine("docs/guides/reports-in-a-bucket.md", "firedrill run", {
    values: { "etcd/leader-crash": own },
  });
  const { run } = (
    JSON.parse(
      String([...bucket.objects].find(([key]) => key.endsWith("/run.json"))?.[1]),
    ) as RunRecord
  ).run;
  await reader.runLine(
    "docs/guides/reports-in-a-bucket.md",
    "firedrill report index s3://drills/fleet",
  );
  const [, cluster = ""] =
    /^clusters\/(.+)\.json$/m.exec([...bucket.objects.keys()].join("\n")) ?? [];
  await reader.runLine("docs/guides/reports-in-a-bucket.md", "--cluster", {
    values: { shop: cluster },
  });
  for (const page of ["index.html", `cluster-${cluster}.html`])
    expect.soft(String(bucket.objects.get(page)), page).toContain(run);
  expect
    .soft(
      await reader.runLine("docs/guides/reports-in-a-bucket.md", "report verify", {
        values: { "7f3a9c": run.slice(-6) },
      }),
    )
    .toMatch(/signature/);
  const quarter = `${run.slice(0, 4)}Q${Math.ceil(Number(run.slice(4, 6)) / 3)}`;
  expect
    .soft(
      await reader.runLine("docs/guides/reports-in-a-bucket.md", "report pack", {
        values: { "2026Q4": quarter },
      }),
    )
    .toMatch(/\b1 run\b/);
  expect
    .soft(await reader.runLine("docs/guides/reports-in-a-bucket.md", "overdue"))
    .toContain("1 of 1 cluster passed");
});

interface Step {
  readonly id?: string;
  readonly run?: string;
}

const { steps } = (
  parse(readFileSync(join(root, "action.yml"), "utf8")) as { runs: { steps: readonly Step[] } }
).runs;

test("the action retries an inconclusive run once, marks it and sets its outputs", async () => {
  await using cli = tempCli();
  // Simulates a restored cache.
  cpSync(join(root, "dist"), join(cli.dir, "firedrill", "dist"), { recursive: true });
  // The first attempt only leaves a trace, and the second sets the flag.
  cli.file(
    "flag.yaml",
    flagPlaybook('[sh, -c, "test -e tried && touch flag; touch tried"]', "[test, -e, flag]"),
  );
  const github = {
    GITHUB_ACTION_PATH: root,
    RUNNER_TEMP: cli.dir,
    GITHUB_OUTPUT: cli.file("outputs", ""),
    GITHUB_STEP_SUMMARY: cli.file("summary", ""),
  };
  const env = {
    ...cli.env,
    ...github,
    PLAYBOOKS: "flag.yaml\n",
    TARGET: "local",
    SET: "",
    REPORTS: cli.reports,
    NODE_IMAGE: "",
  };
  for (const { run = "" } of steps.filter(({ id }) => id !== undefined && id !== "recover")) {
    const { status, stdout, stderr } = spawnSync("bash", ["-eo", "pipefail", "-c", run], {
      cwd: cli.dir,
      env,
      encoding: "utf8",
    });
    expect(status, stdout + stderr).toBe(0);
  }
  const outputs = Object.fromEntries(
    readFileSync(github.GITHUB_OUTPUT, "utf8")
      .split("\n")
      .map((line) => line.split(/=(.*)/, 2) as [string, string]),
  );
  expect(outputs).toMatchObject({
    outcome: "passed",
    "worst-limit": expect.stringMatching(/^flag\/nothing-lost: /) as string,
  });
  expect(
    readFileSync(join(cli.reports, "ledger.jsonl"), "utf8").match(/(?<="outcome":")\w+/g),
  ).toEqual(["inconclusive", "passed"]);
  expect(eventsOfType(cli.newestRun(), "note").map(({ data }) => data.text)).toContainEqual(
    expect.stringContaining("second try"),
  );
  expect(readFileSync(join(cli.newestRun(), "report.html"), "utf8")).toContain("second try");
});

test("the action undoes the fault of a step that was killed", async () => {
  await using cli = tempCli();
  symlinkSync(root, join(cli.dir, "firedrill"));
  const lasting = flagPlaybook().replace("hold: 1s", "hold: 2m");
  cli.file("flag.yaml", lasting.replace("type: local", "type: local, members: 1"));
  const inputs = { PLAYBOOKS: "flag.yaml", TARGET: "local", SET: "", REPORTS: cli.reports };
  const options = {
    cwd: cli.dir,
    env: { ...cli.env, ...inputs, RUNNER_TEMP: cli.dir, GITHUB_OUTPUT: cli.file("outputs", "") },
  };
  const script = (wanted: string): string[] => [
    "-eo",
    "pipefail",
    "-c",
    steps.find(({ id }) => id === wanted)?.run ?? "",
  ];
  const drill = spawn("bash", script("drill"), { ...options, stdio: "ignore" });
  try {
    await expect.poll(() => existsSync(join(cli.dir, "flag")), { timeout: 120_000 }).toBe(true);
  } finally {
    drill.kill("SIGKILL");
  }
  await once(drill, "exit");
  const { status, stdout, stderr } = spawnSync("bash", script("recover"), {
    ...options,
    encoding: "utf8",
  });
  expect([status, existsSync(join(cli.dir, "flag"))], stdout + stderr).toEqual([0, false]);
  expect(cli.record().leftBroken).toBe(false);
});
