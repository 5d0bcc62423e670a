// Flags that deploy a team's application to a kind cluster.

import { DEPLOY_FLAGS, type DeploySource, type DeploySpec } from "../core/application/deploy.ts";
import { createError } from "../core/errors.ts";
import { say } from "../text/say.ts";
import { parseDuration } from "../util/duration.ts";
import type { OptionHelp, ParsedOptions } from "./command.ts";

export const DEPLOY_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "deploy",
    value: "PATH",
    multiple: true,
    description:
      "kind: manifests, a Kustomize folder or a Helm chart; several are deployed in order",
  },
  {
    flag: "values",
    value: "FILE",
    multiple: true,
    description: "a values file for the chart of the last --deploy before it",
  },
  {
    flag: "helm-set",
    value: "NAME=VALUE",
    multiple: true,
    description: "a value for that chart, as helm --set takes it",
  },
  {
    flag: "release",
    value: "NAME",
    multiple: true,
    description: "the release name of that chart",
    default: "the chart's name",
  },
  {
    flag: "namespace",
    value: "NAME",
    multiple: true,
    description: "the namespace of that --deploy, for objects that name none",
    default: "default",
  },
  {
    flag: "load-image",
    value: "IMAGE",
    multiple: true,
    description: "kind: copy an image of the local Docker, or a .tar file, to the nodes",
  },
  {
    flag: "deploy-timeout",
    value: "DURATION",
    description: "give up on a deployment when no further pod has become ready for this long",
    default: "3m",
  },
];

const SOURCE_FLAGS: readonly string[] = ["values", "helm-set", "release", "namespace"];

/** Undefined if none of the flags is given. */
export function deployFlags(options: ParsedOptions): DeploySpec | undefined {
  if (!DEPLOY_FLAGS.some(options.on)) return undefined;
  const stray = SOURCE_FLAGS.find(options.on);
  if (stray !== undefined && !options.on("deploy"))
    throw createError(
      "USAGE",
      say`--${stray} only applies to a --deploy`,
      say`add --deploy PATH; a playbook's parameters are set with --set NAME=VALUE`,
    );
  return {
    sources: options.list("deploy").map((path, index) => readSource(options, path, index)),
    images: options.list("load-image"),
    withinMs: timeoutFlag(options.text("deploy-timeout")),
  };
}

/** A setting belongs to the last --deploy before it, or else to the first. */
function readSource({ inOrder }: ParsedOptions, path: string, index: number): DeploySource {
  let seen = 0;
  const own = inOrder.filter(({ flag }) => {
    if (flag === "deploy") seen += 1;
    return Math.max(0, seen - 1) === index;
  });
  const list = (wanted: string): readonly string[] =>
    own.flatMap(({ flag, value }) => (flag === wanted ? [value] : []));
  return {
    path,
    namespace: list("namespace").at(-1) ?? null,
    release: list("release").at(-1) ?? null,
    values: list("values"),
    set: list("helm-set"),
  };
}

function timeoutFlag(text: string | undefined): number | null {
  const ms = text === undefined ? null : parseDuration(text);
  if (ms !== undefined && ms !== 0) return ms;
  throw createError(
    "USAGE",
    say`--deploy-timeout "${text ?? ""}" is not a duration with a unit`,
    say`for example: --deploy-timeout 10m`,
  );
}
