// Publishes a copy of this checkout to registries on this machine, and uses it as a stranger would.
// The tests run in order. Playbooks keep their shipped limits, so the demo needs an idle machine.
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import manifest from "../../package.json" with { type: "json" };
import { selectCommands } from "../support/documented-commands.ts";
import { needs } from "../support/needs.ts";
import { reservePort } from "../support/ports.ts";
import { startNpmRegistry } from "./support/npm-registry.ts";

const DIR = process.env["FIREDRILL_RELEASE_BED"] ?? "";
const SOURCE = join(DIR, "source");
const OUT = join(SOURCE, "release");
const VERSION = "99.0.0";
const NPM_REGISTRY = `http://127.0.0.1:${await reservePort()}`;
/** The registry keeps its data, so each run has a path of its own. */
const REGISTRY = `localhost:5001/release-${Date.now()}`;
const IMAGE = `${REGISTRY}/firedrill:${VERSION}`;
const SCRIPT_WARNING = /warn.*script/i;

async function publish(npmrc: string): Promise<string> {
  rmSync(OUT, { recursive: true, force: true });
  const docker = ["--network=host", "--build-arg=npm_config_ca"];
  // An offline supplier has only one image of etcd.
  if (process.env["FIREDRILL_BED_SUPPLIER"] !== undefined)
    docker.push("--build-arg=EXTRA_ETCD_IMAGE=quay.io/coreos/etcd:v3.6.16");
  const options = docker.map((option) => `--docker-option=${option}`);
  const env = { npm_config_userconfig: join(DIR, npmrc), GITHUB_REPOSITORY: undefined };
  const { all } = await execa({
    cwd: SOURCE,
    env,
    all: true,
    reject: false,
  })`npm run release -- --publish --registry ${REGISTRY} --npm-registry ${NPM_REGISTRY} ${options}`;
  return all;
}

/** Runs a script in a user's container, in a new folder that also takes global installs. */
async function runAsUser(container: "plain" | "git", npm: string, script: string): Promise<string> {
  const lines = `[ "$(id -u)" != 0 ]
    cd "$(mktemp -d)"
    mkdir bin lib
    for name in npm npx; do ln -s ${DIR}/node_modules/${npm}/bin/$name-cli.js bin/$name; done
    export npm_config_prefix=$PWD PATH=$PWD/bin:$PATH
    ${container === "plain" ? `export npm_config_registry=${NPM_REGISTRY} npm_config_cache=$PWD/cache` : ""}
    ${script}`;
  const { all } = await execa({
    all: true,
  })`docker exec firedrill-user-${container} bash -ec ${lines}`;
  return all;
}

function documentedCommand(part: string): string {
  const found = selectCommands("docs/start/install.md", part, "Line");
  return found.join("").replaceAll("https://HOST/OWNER/firedrill.git", `file://${SOURCE}`);
}

describe("a release", needs(DIR === "" ? "it needs registries: .ci/full release" : null), () => {
  beforeAll(() => startNpmRegistry(DIR, NPM_REGISTRY));

  test("is finished by a repeat, after the last upload failed", async () => {
    expect(await publish("no-login")).toContain("ENEEDAUTH");
    expect(await publish("npmrc")).toContain(`Published ${manifest.name}@${VERSION}`);
  });

  test("can be repeated once the package is published", async () => {
    expect(await publish("npmrc")).toContain(`Published ${manifest.name}@${VERSION}`);
  });

  test("has checksums for its files, which are those in the registries", async () => {
    const inOut = execa({ cwd: OUT });
    expect((await inOut`sha256sum --check SHA256SUMS`).stdout.match(/: OK/g)).toHaveLength(5);
    expect((await inOut`tar -tf site-${VERSION}.tar.gz`).stdout).toContain("site/index.html");
    await execa`helm pull oci://${REGISTRY}/charts/firedrill --version ${VERSION} --plain-http --destination ${DIR}`;
    await inOut`cmp chart-${VERSION}.tgz ${DIR}/firedrill-${VERSION}.tgz`;
    const values = await inOut`helm show values chart-${VERSION}.tgz`;
    expect(parse(values.stdout)).toMatchObject({ image: { repository: `${REGISTRY}/firedrill` } });
    await runAsUser(
      "plain",
      "npm-10",
      `npm pack --silent ${manifest.name}; cmp *.tgz ${OUT}/firedrill-*.tgz`,
    );
  });

  test("has an image that can be pulled and run", async () => {
    await execa`docker rmi --no-prune ${IMAGE}`;
    await execa`docker pull ${IMAGE}`;
    expect((await execa`docker run --rm ${IMAGE} --version`).stdout).toContain(VERSION);
    await execa`docker run --rm ${IMAGE} validate etcd/leader-crash`;
    await execa`docker rmi ${IMAGE}`;
  });

  test("passes the demo from the registry, with only Node and etcd", async () => {
    const output = await runAsUser(
      "plain",
      "npm-newest",
      `FIREDRILL_OFFLINE=1 npx ${manifest.name} demo`,
    );
    expect(output).toContain("PASSED");
    expect(output).not.toMatch(SCRIPT_WARNING);
  });

  describe.each(["npm-newest", "npm-10"])("with %s", (npm) => {
    test("is not installed by npx --no", async () => {
      await expect(runAsUser("plain", npm, `npx --no ${manifest.name} list`)).rejects.toThrow(
        "npx canceled",
      );
    });

    test.each([
      ["the registry", "plain", () => `npm install -g ${manifest.name}`],
      ["the tarball", "plain", () => `cp ${OUT}/* .\n${documentedCommand("SHA256SUMS")}`],
      ["a git URL", "git", () => documentedCommand("git+https")],
      [
        "a clone",
        "git",
        () =>
          `git clone -q ${SOURCE} clone; cd clone\n${documentedCommand("npm pack")}\nnpx --no firedrill list\ncd ..; rm -rf clone`,
      ],
    ] as const)(
      "installs from %s without a warning about scripts",
      async (_from, container, install) => {
        const output = await runAsUser(
          container,
          npm,
          `${install()}\nfiredrill list --all\nfiredrill --version`,
        );
        expect(output).not.toMatch(SCRIPT_WARNING);
        expect(output).toContain("leader-crash");
        expect(output.split("\n").at(-1)).toContain(VERSION);
      },
    );
  });

  test("has an Action that installs from the tag's files", async () => {
    const { runs } = parse(readFileSync(join(SOURCE, "action.yml"), "utf8")) as {
      runs: { steps: { id?: string; run?: string }[] };
    };
    const script = `export GITHUB_ACTION_PATH=$PWD/action RUNNER_TEMP=$PWD
      git -C ${SOURCE} archive --prefix=action/ v${VERSION} | tar -x
      ${runs.steps.find(({ id }) => id === "install")?.run}
      node "$RUNNER_TEMP/firedrill/bin/firedrill.js" --version`;
    expect(await runAsUser("git", "npm-10", script)).toContain(VERSION);
  });
});
