import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { vi } from "vitest";
import { stringify } from "yaml";

/**
 * Starts Verdaccio without an uplink, so it serves only what the test publishes. Writes a login to
 * `npmrc` in the folder, and returns what stops it.
 */
export async function startNpmRegistry(dir: string, url: string): Promise<() => void> {
  const config = join(dir, "verdaccio.yaml");
  writeFileSync(
    config,
    stringify({
      listen: url,
      storage: "./storage",
      max_body_size: "100mb",
      auth: { htpasswd: { file: "./htpasswd" } },
      uplinks: {},
      packages: { "**": { access: "$all", publish: "$authenticated" } },
    }),
  );
  const server = execa(join(dir, "node_modules/.bin/verdaccio"), ["--config", config], {
    reject: false,
  });
  await vi.waitFor(() => fetch(`${url}/-/ping`), { timeout: 120_000, interval: 250 });
  const reply = await fetch(`${url}/-/user/org.couchdb.user:testbed`, {
    method: "PUT",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ name: "testbed", password: "testbed" }),
  });
  const { token } = (await reply.json()) as { token: string };
  writeFileSync(join(dir, "npmrc"), `//${new URL(url).host}/:_authToken=${token}\n`);
  return () => {
    server.kill();
  };
}
