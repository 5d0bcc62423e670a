// The release script on a tiny repository, with stand-ins for npm, Docker and Helm.
// test/release runs it with the real ones.
import { createHash } from "node:crypto";
import { chmodSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { execaSync } from "execa";
import { expect, test } from "vitest";
import { tempFiles } from "../../support/temp-files.ts";

const SCRIPT = join(import.meta.dirname, "../../../scripts/release/main.ts");
const ADDRESS = "https://release.test/team/drill";
const PUBLISH = ["--publish", "--registry=localhost:1/team"];
const STAND_IN = `#!/bin/bash
last=\${!#}
case "\${0##*/} $1 $2" in
"$BROKEN"*) exit 1 ;;
*" push "* | "npm publish "*) echo "\${0##*/}" >>../uploads ;;
"npm pack "*) mkdir package; cp package.json package; tar -czf "$last/p.tgz" package; rm -r package
  [ -d .git ] || cp package.json "$last/p.tgz" ;;
"npm run site") mkdir "$last" ;;
"npm view "*) echo "$PUBLISHED" ;;
"helm package "*) touch "$last/firedrill-1.2.3.tgz" ;;
esac`;

function createRepository(repository?: string | { url: string }) {
  const programs = ["npm", "docker", "helm"].map((name) => `bin/${name}`);
  const dir = tempFiles({
    ...Object.fromEntries(programs.map((file) => [file, STAND_IN])),
    "repo/package.json": JSON.stringify({
      name: "@team/drill",
      version: "1.2.3",
      repository,
      scripts: { prepare: "true" },
    }),
    "repo/.gitignore": "release*",
    "repo/dist/sbom.cdx.json": "{}",
    "repo/charts/firedrill/Chart.yaml": "name: firedrill",
    "repo/charts/firedrill/values.yaml": "image: {}",
    uploads: "",
  });
  for (const file of programs) chmodSync(join(dir, file), 0o755);
  const cwd = join(dir, "repo");
  const env = { PATH: `${dir}/bin:${process.env["PATH"]}`, BROKEN: "nothing" };
  const git = (...args: string[]): void => {
    execaSync("git", ["-c", "user.name=test", "-c", "user.email=test@example.com", ...args], {
      cwd,
      env,
      extendEnv: false,
    });
  };
  git("init");
  git("add", ".");
  git("commit", "-m", "first");
  git("tag", "-m", "release", "v1.2.3");
  const release = (args: readonly string[], more: Record<string, string> = {}) => {
    const options = { cwd, env: { ...env, ...more }, extendEnv: false, reject: false };
    const { exitCode, stderr } = execaSync(process.execPath, [SCRIPT, ...args], options);
    return { exitCode, stderr, uploads: readFileSync(join(dir, "uploads"), "utf8") };
  };
  return { cwd, git, release };
}

const refusal = (text: string): object => ({
  exitCode: 2,
  stderr: expect.stringContaining(text),
  uploads: "",
});

test("without an address it builds a package without scripts, and uploads nothing", () => {
  const { cwd, release } = createRepository();
  expect(release([])).toEqual({ exitCode: 0, stderr: "", uploads: "" });
  expect(readdirSync(join(cwd, "release"))).toHaveLength(6);
  // The stand-in's package is just its manifest.
  const packed = readFileSync(join(cwd, "release/firedrill-1.2.3.tgz"), "utf8");
  expect(Object.keys(JSON.parse(packed) as object)).toEqual(["name", "version", "gitHead"]);
});

test("it lists all problems in one pass", () => {
  const { cwd, release } = createRepository();
  writeFileSync(join(cwd, "untracked"), "");
  const ended = release(["--publish", "--tag=v2.0.0", "--out=dist"], { BROKEN: "helm" });
  for (const problem of [
    'the tag "v2.0.0" differs from the version "1.2.3"',
    "is not an empty folder",
    '"helm version" fails',
    'package.json has no "repository"',
    "have no registry",
    'not tagged "v2.0.0"',
    "the working tree has changes",
  ])
    expect(ended).toEqual(refusal(problem));
});

test("it refuses a commit after the tag", () => {
  const { git, release } = createRepository(ADDRESS);
  git("commit", "--allow-empty", "-m", "second");
  expect(release(PUBLISH)).toEqual(refusal('not tagged "v1.2.3"'));
});

test("it refuses an address with a password, and doesn't print it", () => {
  const ended = createRepository("https://me:hunter2@release.test/drill").release(PUBLISH);
  expect(ended).toEqual(refusal("without a login"));
  expect(ended.stderr).not.toContain("hunter2");
});

test.each<[string, string[], Record<string, string>]>([
  ["not a valid registry", ["--registry=team"], {}],
  ["usage: npm run release", ["--dry-run"], {}],
  [
    "not this workflow's repository",
    [],
    { GITHUB_SERVER_URL: "https://release.test", GITHUB_REPOSITORY: "fork/drill" },
  ],
  ['"@team/drill@1.2.3" is already published with other contents', [], { PUBLISHED: "sha512-x" }],
  ["npm can't tell whether", [], { BROKEN: "npm view" }],
])("it refuses with: %s", (text, args, env) => {
  expect(createRepository(ADDRESS).release([...PUBLISH, ...args], env)).toEqual(refusal(text));
});

test("the package is published last, and only once", () => {
  const { cwd, release } = createRepository({ url: `git+${ADDRESS}.git` });
  const env = { GITHUB_SERVER_URL: "https://release.test", GITHUB_REPOSITORY: "team/drill" };
  expect(release(PUBLISH, env)).toMatchObject({ exitCode: 0, uploads: "docker\nhelm\nnpm\n" });
  const hash = createHash("sha512").update(readFileSync(join(cwd, "release/firedrill-1.2.3.tgz")));
  expect(
    release([...PUBLISH, "--out=release-2"], { PUBLISHED: `sha512-${hash.digest("base64")}` }),
  ).toMatchObject({ exitCode: 0, uploads: "docker\nhelm\nnpm\ndocker\nhelm\n" });
});
