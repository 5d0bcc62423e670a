import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { fakeBucket } from "../support/fake-bucket.ts";
import { createReader } from "../support/reader.ts";
import { freeHost } from "../support/store-servers.ts";
import { tempCli } from "./support/cli.ts";

test("the guide's command serves a bucket until it is stopped", async () => {
  await using cli = tempCli();
  using store = await fakeBucket();
  const url = new URL(`http://${await freeHost()}`);
  const reader = createReader(cli, store.env);
  // Bash replaces itself with a single command, so its pid is the server's.
  const env = { BASH_ENV: cli.file("save-pid.sh", "echo $$ > pid\nexec > printed\n") };
  const ended = reader.runLine("docs/guides/reports-in-a-bucket.md", "report serve", {
    values: { "8080": url.port },
    env,
  });
  const readLink = (): string =>
    /http:\S+/.exec(readFileSync(join(cli.dir, "printed"), "utf8"))?.[0] ?? "";
  const response = await vi.waitFor(() => fetch(readLink()), { timeout: 60_000, interval: 200 });
  expect((await fetch(url)).status).toBe(403);
  expect(await response.text()).toContain("Drills on all clusters");
  process.kill(Number(readFileSync(join(cli.dir, "pid"), "utf8")), "SIGTERM");
  await ended;
});
