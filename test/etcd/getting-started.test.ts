// docs/start/getting-started.md as written, with the output that it shows.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root, tempCli } from "../e2e/support/cli.ts";
import { readFences } from "../support/documented-commands.ts";
import { createReader } from "../support/reader.ts";
import { expectShown } from "../support/shown-output.ts";

const PAGE = "docs/start/getting-started.md";

test("the tutorial passes, fails, survives kill -9 and verifies", async () => {
  await using cli = tempCli();
  const reader = createReader(cli, { FIREDRILL_REPORTS: "reports" });
  await reader.runBlock("docs/start/getting-started.md", "export PATH", { cwd: root });
  const cwd = join(reader.home, "first-drill");
  writeFileSync(join(cwd, "my.yaml"), readFences(PAGE, /^yaml$/)[0] ?? "");

  const outputs = {
    "firedrill up": await reader.runLine("docs/start/getting-started.md", "firedrill up", { cwd }),
    validate: await reader.runLine("docs/start/getting-started.md", "validate", { cwd }),
    "--out": await reader.runLine("docs/start/getting-started.md", "--out", { cwd }),
    "--plan": await reader.runLine("docs/start/getting-started.md", "--plan", { cwd }),
    "limit=": await reader.runLine("docs/start/getting-started.md", "limit=", { cwd, code: 1 }),
  };
  await reader.runBlock("docs/start/getting-started.md", "kill -9", { cwd });
  const later = {
    status: await reader.runLine("docs/start/getting-started.md", "status", { cwd, code: 4 }),
    recover: await reader.runLine("docs/start/getting-started.md", "recover", { cwd }),
    verify: await reader.runLine("docs/start/getting-started.md", "verify", { cwd }),
  };
  expect(await reader.shell("firedrill status", { cwd })).not.toMatch(/down|left behind/);
  const down = await reader.runLine("docs/start/getting-started.md", "down", { cwd });

  for (const [part, output] of Object.entries({ ...outputs, ...later, down }))
    expectShown(PAGE, part, output);
});
