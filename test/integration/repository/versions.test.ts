// Holds the files that can't import src/core/versions.ts to its values.

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { globSync } from "tinyglobby";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import {
  DOWNLOADS,
  HELM_VERSION,
  IMAGES,
  KIND_NODES,
  KIND_VERSION,
  minorVersion,
  NODE_JS,
  SUPPORTED,
} from "../../../src/core/versions.ts";
import { listReleases } from "../../../src/features/runbooks/tool-table.ts";

const root = join(import.meta.dirname, "../../..");
const readText = (file: string): string => readFileSync(join(root, file), "utf8");

const CI_FILES = ["action.yml", "templates/*", "examples/**", ".github/**", "Dockerfile"];
const SHIPPED = [
  ...CI_FILES,
  "README.md",
  "{docs,kind-configs,playbooks,charts,bin,src}/**/*.{md,yaml,js,ts}",
];

/** Every match of a pattern's first group, with its file. */
function findAll(patterns: readonly string[], pattern: RegExp) {
  const found = globSync(patterns, { cwd: root, dot: true, ignore: ["**/*.test.ts"] }).flatMap(
    (file) => [...readText(file).matchAll(pattern)].map(([, value = ""]) => ({ file, value })),
  );
  expect(found, `nothing matches ${pattern}`).not.toEqual([]);
  return found;
}

function listMinors({ oldest, newest }: { oldest: string; newest: string }): string[] {
  const [major, first = 0] = oldest.split(".").map(Number);
  const length = Number(newest.split(".")[1]) - first + 1;
  return Array.from({ length }, (_, index) => `${major}.${first + index}`);
}

const nodeImages = Object.values(KIND_NODES).map(({ image }) => image);

test.each<[string, readonly string[], RegExp, readonly (string | undefined)[]]>([
  [
    "kind",
    [...CI_FILES, "test/bed/fetch"],
    /(?:kind-version:[^$]*?default: |kind\/releases\/download\/)v([\d.]+)/g,
    [KIND_VERSION],
  ],
  [
    "the default node image",
    ["action.yml", "templates/*"],
    /(kindest[\w/:.]+\d)/g,
    [KIND_NODES[SUPPORTED.Kubernetes.usual]?.image],
  ],
  ["helm", ["templates/*"], /helm-version: \{ default: v([\d.]+)/g, [HELM_VERSION]],
  [
    "kubectl",
    ["templates/*"],
    /kubectl-version: \{ default: v(\d+\.\d+)/g,
    [SUPPORTED.Kubernetes.usual],
  ],
  ["node images", SHIPPED, /(kindest\/node:v\d+\.\d+\.\d+)/g, nodeImages],
  ["kwok", ["test/bed/fetch"], /kwok\/releases\/download\/v(\d+\.\d+)/g, [SUPPORTED.kwok.usual]],
  ["the image's etcd", ["Dockerfile"], /^ARG ETCD_IMAGE=.*:v(\d+\.\d+)/gm, [SUPPORTED.etcd.usual]],
  [
    "the image's newest etcd",
    ["Dockerfile"],
    /(?:^ARG EXTRA_ETCD_IMAGE=.*:v|default:\/opt\/etcd\/)(\d+\.\d+)/gm,
    [SUPPORTED.etcd.newest],
  ],
  ["the Node of workflows", SHIPPED, /node-version: (\d+)/g, [NODE_JS.runner]],
  [
    "the Node of images that we build or run in",
    ["Dockerfile", "templates/*", "examples/**"],
    /\bnode:(\d+)/g,
    [NODE_JS.runner],
  ],
  ["the probing image", ["docs/**"], /\b(node:\d[\w-]+)/g, [basename(IMAGES.serviceProbe)]],
  ["engines", ["package.json"], /"node": ">=(.*)"/g, [NODE_JS.runner]],
  [
    "the oldest Node",
    [...SHIPPED, "scripts/*.js"],
    /Node\s(\d+(?:\.\d+)?)\sor\snewer/g,
    // A released hint about zstd is still translated.
    [NODE_JS.runner, NODE_JS.probingPod, "22.15"],
  ],
  [
    "images in playbooks",
    ["playbooks/**"],
    /\bimage: \{.*default: "([^"]+)"/gi,
    Object.values(IMAGES),
  ],
])("%s: every file agrees with the table", (_what, files, pattern, allowed) => {
  expect(findAll(files, pattern).filter(({ value }) => !allowed.includes(value))).toEqual([]);
});

test("images that run in a cluster name their registry", () => {
  expect(Object.values(IMAGES).filter((image) => !/^[\w-]+\.[\w.-]+\//.test(image))).toEqual([]);
});

test("every supported Kubernetes has a node image and a download", () => {
  const minors = listMinors(SUPPORTED.Kubernetes);
  const downloads = DOWNLOADS.filter(({ program }) => program === "Kubernetes");
  expect(Object.keys(KIND_NODES)).toEqual(minors);
  expect(nodeImages.map((image) => minorVersion(image.split(":")[1] ?? ""))).toEqual(minors);
  expect(downloads.map(({ version }) => minorVersion(version))).toEqual(minors);
});

test.each([
  ["etcd", SUPPORTED.etcd],
  ["etcdctl", SUPPORTED.etcd],
  ["etcdutl", { ...SUPPORTED.etcd, oldest: "3.5" }],
  ["kubeadm", SUPPORTED.Kubernetes],
  ["kubectl", SUPPORTED.Kubernetes],
])("the runbook checks know every supported %s", (tool, range) => {
  expect(listReleases(tool).map(({ version }) => minorVersion(version))).toEqual(listMinors(range));
});

test("no digest is cut short or used twice", () => {
  const digests = DOWNLOADS.flatMap(({ program, digests: each }) =>
    Object.values(each).map((digest) => ({ digest, length: program === "Kubernetes" ? 128 : 64 })),
  );
  for (const { digest, length } of digests)
    expect(digest).toMatch(new RegExp(`^[0-9a-f]{${length}}$`));
  expect(new Set(digests.map(({ digest }) => digest)).size).toBe(digests.length);
});

const { steps } = (
  parse(readText("action.yml")) as {
    runs: { steps: { name?: string; if?: string; run?: string }[] };
  }
).runs;

/** Runs a step of the Action among stand-ins, and returns the command lines that they got. */
function runStep(name: string, kindOnPath: string): string {
  const dir = mkdtempSync(join(tmpdir(), "firedrill-action-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, "bin"));
  for (const program of ["kind", "curl", "sha256sum", "install", "dpkg", "docker", "sudo"]) {
    const answer = program === "kind" ? `echo ${kindOnPath}` : "";
    const script = `#!/bin/sh\necho "${program} $*" >>"$RUNNER_TEMP/calls"\n${answer}\n`;
    writeFileSync(join(dir, "bin", program), script, { mode: 0o755 });
  }
  const env = {
    PATH: `${dir}/bin:${process.env["PATH"]}`,
    RUNNER_TEMP: dir,
    GITHUB_PATH: join(dir, "path"),
    KIND_VERSION: `v${KIND_VERSION}`,
  };
  const script = steps.find((step) => step.name === name)?.run ?? "false";
  expect(spawnSync("bash", ["-eo", "pipefail", "-c", script], { env }).status).toBe(0);
  return readFileSync(join(dir, "calls"), "utf8");
}

test("the Action installs its kind unless the runner has that very release", () => {
  expect(runStep("Install kind and the node image", "0.32.0")).toContain(
    `/download/v${KIND_VERSION}/kind-linux-`,
  );
  expect(runStep("Install kind and the node image", KIND_VERSION)).not.toContain("curl");
});

test("the Action lifts AppArmor's ban on sandboxes, on hosted runners only", () => {
  expect(runStep("Allow sandboxes", "")).toContain("apparmor_restrict_unprivileged_userns=0");
  expect(steps.find(({ name }) => name === "Allow sandboxes")?.if).toMatch(
    /^runner\.environment == 'github-hosted' &&/,
  );
});
