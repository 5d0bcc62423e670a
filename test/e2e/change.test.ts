// A team's own change on real etcd. Its command runs once, however the run ends.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { type Cli, tempCli } from "./support/cli.ts";

const PATIENT = { timeout: 120_000 };
const SUITE = `apiVersion: firedrill.dev/v1
kind: Suite
metadata: { name: evening, title: An evening }
spec: { playbooks: [migrate.yaml, later.yaml] }
`;
const LATER = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: later, title: A later drill }
spec:
  baseline: 1s
  method: [{ name: Go on, drill: change, with: { command: echo later >>log } }]
  after: { recoveredFor: 1s, soak: 1s }
`);

function writePlaybook(cli: Cli, params: object, more = ""): string {
  cli.file("log", "");
  return cli.file(
    "migrate.yaml",
    `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: migrate }
spec:
  target: { type: local }
  baseline: 1s
  method: [{ name: Migrate, drill: change, with: ${JSON.stringify(params)} }]
  after: { recoveredFor: 1s, soak: 1s }
  ${more}
`,
  );
}

const readLog = (cli: Cli) => readFileSync(join(cli.dir, "log"), "utf8").trim().split("\n");

async function expectExit(cli: Cli, code: number, ...args: string[]): Promise<string> {
  const ended = await cli.run(args);
  const output = ended.stdout + ended.stderr;
  expect(ended.code, output).toBe(code);
  return output.replace(/\s+/g, " ");
}

test("after kill -9 the command goes on, and neither recover nor its exercise repeats it", async () => {
  await using cli = tempCli();
  writePlaybook(cli, {
    command:
      "echo begun >>log; while [ -e log ] && [ ! -e go ]; do echo waiting; sleep 0.2; done; echo done >>log",
    rollback: "echo reverted >>log",
  });
  cli.file("later.yaml", LATER);
  const plan = join(cli.dir, "exercise.json");
  await expectExit(cli, 0, "up", "--name", "lab");
  await expectExit(
    cli,
    0,
    "plan",
    "--target",
    "local:lab",
    "--out",
    plan,
    cli.file("suite.yaml", SUITE),
  );
  const { child, ended } = cli.start(["run", "--plan", plan]);
  await cli.untilEvent(({ type, data }) => type === "note" && data.processGroup !== undefined, {
    runner: child,
    timeoutMs: PATIENT.timeout,
  });
  child.kill("SIGKILL");
  await ended;
  const warning = /may be half done or still running \(process group \d+\).*echo reverted/;
  expect(await expectExit(cli, 4, "status")).toMatch(warning);
  expect(await expectExit(cli, 0, "recover")).toMatch(warning);
  cli.file("go", "");
  await expect.poll(() => readLog(cli), PATIENT).toContain("done");
  await expectExit(cli, 3, "run", "--plan", plan);
  expect(readLog(cli)).toEqual(["begun", "done", "later"]);
});

test("a guard ends the command's children, and then runs the rollback once", async () => {
  await using cli = tempCli();
  const file = writePlaybook(
    cli,
    {
      // Clients have no login yet, so this locks them out.
      command: `(trap 'sleep 1; echo ended >>log; exit' TERM; sleep 600 & wait) &
        etcdctl user add root:x; etcdctl auth enable; echo begun >>log; wait`,
      rollback: 'echo reverted >>log; etcdctl --user "$(cat login)" auth disable',
    },
    `probes: { writes: { type: etcd-write, ${WIDE_PROBE} } }
  guards: { stopWhen: [{ probe: writes, downFor: 10s }] }`,
  );
  cli.file("login", "root:x");
  expect(await expectExit(cli, 5, "run", file)).toContain('"Migrate" was rolled back');
  expect(readLog(cli)).toEqual(["begun", "ended", "reverted"]);
  await expectExit(cli, 0, "report", "verify", cli.newestRun());
});

test("--repeat refuses a change, and --retry doesn't repeat it", async () => {
  await using cli = tempCli();
  // A check that can't start leaves the run without a verdict.
  const file = writePlaybook(cli, {
    command: "echo begun >>log # no-check",
    check: ["./no-check"],
  });
  expect(await expectExit(cli, 5, "run", "--repeat", "2", file)).toContain("would repeat it");
  await expectExit(cli, 3, "run", "--retry", file);
  expect(readLog(cli)).toEqual(["begun"]);
});
