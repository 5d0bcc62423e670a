// What is released, and where to. The package's name and the repository's address stand only in
// package.json.
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { parseArgs } from "node:util";

export const USAGE = `usage: npm run release -- [OPTION...]
  --out FOLDER            a new or empty folder for the files (default: release)
  --publish               also upload the image, the chart and the npm package
  --tag TAG               the git tag that is released (default: v and the version)
  --registry HOST/PATH    gets the image as firedrill, and the chart as charts/firedrill
  --npm-registry URL      gets the package (default: npm's own setting)
  --docker-option=OPTION  passed to docker build; may be repeated`;

/** A reason not to go on, with what to do about it. */
export class Refusal extends Error {}

export interface Release {
  readonly name: string;
  readonly version: string;
  /** The repository's address, without git+ and .git. */
  readonly address: string | undefined;
  readonly tag: string;
  readonly out: string;
  readonly publish: boolean;
  readonly registry: string | undefined;
  /** The image's name, without its tag. */
  readonly image: string;
  readonly npmOptions: readonly string[];
  readonly dockerOptions: readonly string[];
}

/** Reads the command line, and package.json in the working folder. */
export function readRelease(args: string[]): Release {
  const { values } = parseArgs({
    args,
    options: {
      out: { type: "string", default: "release" },
      publish: { type: "boolean", default: false },
      tag: { type: "string" },
      registry: { type: "string" },
      "npm-registry": { type: "string" },
      "docker-option": { type: "string", multiple: true },
    },
  });
  const { name, version, repository } = JSON.parse(readFileSync("package.json", "utf8")) as {
    name: string;
    version: string;
    repository?: string | { url?: string };
  };
  const url = typeof repository === "string" ? repository : repository?.url;
  const { registry, "npm-registry": npmRegistry } = values;
  return {
    name,
    version,
    address: url?.replaceAll(/^git\+|\.git$/g, ""),
    tag: values.tag ?? `v${version}`,
    out: resolve(values.out),
    publish: values.publish,
    registry,
    image: registry === undefined ? "firedrill" : `${registry}/firedrill`,
    npmOptions: npmRegistry === undefined ? [] : [`--registry=${npmRegistry}`],
    dockerOptions: values["docker-option"] ?? [],
  };
}
