// Flags that deploy a team's application to a kind cluster.

import { ALLOWED_HOST_FORM, parseAllowedHost } from "../core/application/allowed-host.ts";
import {
  DEPLOY_FLAGS,
  type DeploySource,
  type DeploySpec,
  type ImageMap,
  UPGRADE_FLAGS,
} from "../core/application/deploy.ts";
import { completeOldSources, findInheritedImage } from "../core/application/old-release.ts";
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
    flag: "replace-image",
    value: "NAME=IMAGE",
    multiple: true,
    description: "kind: run this local image wherever the manifests name NAME, with any tag",
  },
  {
    flag: "allow-host",
    value: "HOST:PORT",
    multiple: true,
    description: "kind: let deployed pods reach this host outside the cluster",
  },
  { flag: "unsealed", description: "kind: let deployed pods reach whatever this machine can" },
  { flag: "sealed", description: "kind: seal the cluster even without --deploy" },
  {
    flag: "deploy-timeout",
    value: "DURATION",
    description: "give up on a deployment when no further pod has become ready for this long",
    default: "3m",
  },
];

const SEAL_FLAGS: readonly string[] = ["allow-host", "unsealed", "sealed"];

/** The sections of a command's help that hold `DEPLOY_OPTIONS`. */
export const DEPLOY_GROUPS = {
  "Your application": DEPLOY_FLAGS.filter((flag) => !SEAL_FLAGS.includes(flag)),
  "Its seal": SEAL_FLAGS,
};

export const UPGRADE_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "upgrade-from",
    value: "PATH",
    multiple: true,
    description: "kind: install this old release first, and drill the upgrade to the last --deploy",
  },
  {
    flag: "from-values",
    value: "FILE",
    multiple: true,
    description: "a values file for that old chart, instead of --values and --helm-set",
  },
  {
    flag: "from-helm-set",
    value: "NAME=VALUE",
    multiple: true,
    description: "a value for that old chart, instead of --helm-set",
  },
  {
    flag: "from-replace-image",
    value: "NAME=IMAGE",
    multiple: true,
    description: "as --replace-image, for the old release",
  },
];

const SOURCE_FLAGS: readonly string[] = ["values", "helm-set", "release", "namespace"];

/** Parses the flags into a spec. Undefined if none of them is given. */
export function deployFlags(options: ParsedOptions): DeploySpec | undefined {
  if (![...DEPLOY_FLAGS, ...UPGRADE_FLAGS].some(options.on)) return undefined;
  const stray = SOURCE_FLAGS.find(options.on);
  if (stray !== undefined && !options.on("deploy"))
    throw createError(
      "USAGE",
      say`--${stray} only applies to a --deploy`,
      say`add --deploy PATH; a playbook's parameters are set with --set NAME=VALUE`,
    );
  const sources = options.list("deploy").map((path, index) => readSource(options, path, index));
  return {
    sources,
    ...(UPGRADE_FLAGS.some(options.on) && { upgradeFrom: readOldSources(options, sources) }),
    images: options.list("load-image"),
    ...(options.on("replace-image") && { replaceImages: readImageMap(options, "replace-image") }),
    ...(options.on("from-replace-image") && {
      replaceOldImages: readImageMap(options, "from-replace-image"),
    }),
    ...readSeal(options),
    withinMs: timeoutFlag(options.text("deploy-timeout")),
  };
}

function readImageMap(options: ParsedOptions, flag: string): ImageMap {
  return Object.fromEntries(
    options.list(flag).map((pair) => {
      const [, name, image] = /^([^=]+)=([^=]+)$/.exec(pair) ?? [];
      if (name !== undefined && image !== undefined) return [name, image];
      throw createError(
        "USAGE",
        say`--${flag} "${pair}" is not a name in the manifests and a local image`,
        say`for example: --${flag} ghcr.io/acme/shop=shop:dev`,
      );
    }),
  );
}

function readSeal(options: ParsedOptions): Pick<DeploySpec, "seal"> {
  const allowedHosts = options.list("allow-host");
  const bad = allowedHosts.find((each) => parseAllowedHost(each) === null);
  if (bad !== undefined)
    throw createError("USAGE", say`--allow-host "${bad}" is not ${ALLOWED_HOST_FORM}`);
  const sealing = ["allow-host", "sealed"].find(options.on);
  if (!options.on("unsealed")) return sealing === undefined ? {} : { seal: { allowedHosts } };
  if (sealing === undefined) return { seal: null };
  throw createError("USAGE", say`--${sealing} contradicts --unsealed`, say`give only one of them`);
}

/** A setting belongs to the last `owner` flag before it, or else to the first. */
function readSettings(
  { inOrder }: ParsedOptions,
  owner: string,
  index: number,
): (flag: string) => readonly string[] {
  let seen = 0;
  const own = inOrder.filter(({ flag }) => {
    if (flag === owner) seen += 1;
    return Math.max(0, seen - 1) === index;
  });
  return (wanted) => own.flatMap(({ flag, value }) => (flag === wanted ? [value] : []));
}

function readSource(options: ParsedOptions, path: string, index: number): DeploySource {
  const list = readSettings(options, "deploy", index);
  return {
    path,
    namespace: list("namespace").at(-1) ?? null,
    release: list("release").at(-1) ?? null,
    values: list("values"),
    set: list("helm-set"),
  };
}

function readOldSources(
  options: ParsedOptions,
  sources: readonly DeploySource[],
): readonly DeploySource[] {
  const old = options.list("upgrade-from").map((path, index) => {
    const [values, set] = ["from-values", "from-helm-set"]
      .map(readSettings(options, "upgrade-from", index))
      .map((given) => (given.length > 0 ? given : undefined));
    return { path, values, set };
  });
  if (old.length === 0)
    throw createError(
      "USAGE",
      say`--${UPGRADE_FLAGS.find(options.on) ?? ""} only applies to an --upgrade-from`,
      say`add --upgrade-from PATH with the old release`,
    );
  if (old.length > sources.length)
    throw createError(
      "USAGE",
      say`each --upgrade-from needs a --deploy to upgrade to`,
      say`add --deploy PATH with the new release`,
    );
  refuseMisplacedValues(options);
  const image = findInheritedImage(old, sources);
  if (image !== undefined)
    throw createError(
      "USAGE",
      say`--helm-set ${image} would also give the old release the new image`,
      say`name the old one: --from-helm-set ${image}=VALUE`,
    );
  return completeOldSources(old, sources);
}

/** In `--upgrade-from old --values a --deploy new`, the file looks like the old release's. */
function refuseMisplacedValues({ inOrder }: ParsedOptions): void {
  const flags = inOrder.map(({ flag }) => flag);
  const misplaced = flags.find(
    (flag, index) =>
      (flag === "values" || flag === "helm-set") &&
      flags.lastIndexOf("upgrade-from", index) > flags.lastIndexOf("deploy", index) &&
      flags.includes("deploy", index),
  );
  if (misplaced !== undefined)
    throw createError(
      "USAGE",
      say`--${misplaced} follows an --upgrade-from, but belongs to a --deploy`,
      say`use --from-${misplaced} for the old release, or move it after its --deploy`,
    );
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
