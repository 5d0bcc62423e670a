// The SBOM and licence texts of the build, and the audit of that SBOM against a registry of our
// own.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { expect, test } from "vitest";
import { webServer } from "../support/web-server.ts";
import { root, tempCli } from "./support/cli.ts";

const read = (...path: readonly string[]): string => readFileSync(join(root, ...path), "utf8");
interface Package {
  readonly name: string;
  readonly version: string;
}
const label = ({ name, version }: Package): string => `${name} ${version}`;
const { components } = JSON.parse(read("dist", "sbom.cdx.json")) as {
  readonly components: readonly Package[];
};

test("the SBOM lists every package whose code is in dist", () => {
  // The bundle names each module in a comment above its code.
  const folders = globSync("dist/**/*.{js,cjs}", { cwd: root }).flatMap(
    (file) =>
      read(file).match(/(?<=^\/\/(?:#region)? )(?:node_modules\/(?:@[^/]+\/)?[^/]+\/)+/gm) ?? [],
  );
  const found = [...new Set(folders)].map((folder) =>
    label(JSON.parse(read(folder, "package.json")) as Package),
  );
  expect(found.length).toBeGreaterThan(100);
  expect(components.map(label)).toEqual(expect.arrayContaining(found));
});

test("a licence that is not SPDX is given by name", () => {
  const text = JSON.stringify(components);
  expect(
    ['{"expression":"BSD"}', '{"license":{"name":"BSD"}}', '{"expression":"MIT"}'].map((each) =>
      text.includes(each),
    ),
  ).toEqual([false, true, true]);
});

test("every package of the SBOM has the terms of its licence", () => {
  const texts = read("dist", "LICENSES.txt").split(`\n\n${"-".repeat(80)}\n\n`);
  const hasTerms = (name: string): boolean =>
    texts.some((text) => text.startsWith(`${name} (`) && /warrant/i.test(text));
  expect(components.map(label).filter((name) => !hasTerms(name))).toEqual([]);
});

const advisory = (range: string) => ({
  ws: [{ id: 1, title: "Test", url: "", severity: "low", vulnerable_versions: range }],
});

test.each([
  ["an advisory about a bundled version", 200, advisory(">=1"), 1],
  ["no advisory", 200, {}, 0],
  ["a refusal", 405, {}, 77],
])("the audit's exit code after %s", async (_name, status, body, code) => {
  await using cli = tempCli();
  using registry = await webServer(({ method }, response) => {
    response
      .writeHead(method === "POST" ? status : 404, { "content-type": "application/json" })
      .end(JSON.stringify(body));
  });
  const env = {
    PATH: process.env["PATH"],
    HOME: cli.dir,
    npm_config_registry: `http://${registry.host}`,
    npm_config_offline: "true",
  };
  const audit = spawn(process.execPath, [join(root, "scripts", "audit.ts")], {
    env,
    stdio: "ignore",
  });
  expect(await once(audit, "exit")).toEqual([code, null]);
});
