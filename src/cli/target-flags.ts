// Flags that select a target or configure a disposable one.

import { resolveTarget, type TargetChoice, type TargetRequest } from "../app/target/use-target.ts";
import { createError } from "../core/errors.ts";
import { SITES_TYPE } from "../core/sites/sites.ts";
import type { TargetOverrides } from "../core/target/target-type.ts";
import { say } from "../text/say.ts";
import type { OptionHelp, ParsedOptions } from "./command.ts";
import { deployFlags } from "./deploy-flags.ts";
import { membersFlag } from "./parse-flags.ts";

/** Options that configure a kind cluster. */
export const KIND_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "config",
    value: "LAYOUT",
    description:
      "kind: single, ha, ha-disks, ha-upgrade, ci-small, application, or a kind configuration file",
    default: "the playbook's setting, else ha",
  },
  {
    flag: "image",
    value: "IMAGE",
    description: "kind: the node image",
    default: "the playbook's setting, else FIREDRILL_KIND_IMAGE, else kind's own",
  },
];

/** Shared by all commands that take one of the user's own clusters. */
export const CONFIG_OPTION: OptionHelp = {
  flag: "config-file",
  value: "FILE",
  description: "the file that describes your clusters",
  default: "firedrill.config.yaml here or in a folder above",
};

export const SITE_OPTION: OptionHelp = {
  flag: "site",
  value: "SITE=TARGET",
  multiple: true,
  description: "instead of --target: the target of each of the playbook's two sites",
};

/** Options of `run` and `plan` that locate an existing cluster. */
export const WHERE_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "context",
    value: "CONTEXT",
    description:
      "with --target cluster: the kubeconfig context of a cluster that is not in the config file",
  },
  CONFIG_OPTION,
];

/** Options of `run` and `plan` that configure a disposable cluster. */
export const OVERRIDE_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "members",
    value: "N",
    description: "etcd members of a disposable cluster: 1, 3 or 5",
    default: "the playbook's setting, else 3",
  },
  {
    flag: "with",
    value: "kubernetes",
    description: "put a Kubernetes control plane on a disposable cluster",
    default: "when the playbook needs one",
  },
  ...KIND_OPTIONS,
];

export function targetOverrides(options: ParsedOptions): TargetOverrides {
  const overrides = { members: membersFlag(options), withKubernetes: withKubernetesFlag(options) };
  const deploy = deployFlags(options);
  return { ...overrides, config: options.text("config"), image: options.text("image"), deploy };
}

/** Parses `--with`, whose only valid value is "kubernetes". */
export function withKubernetesFlag(options: ParsedOptions): boolean {
  const text = options.text("with");
  if (text === undefined || text === "kubernetes") return text !== undefined;
  throw createError("USAGE", say`--with "${text}" is not supported`, say`use --with kubernetes`);
}

export function targetChoice(options: ParsedOptions): TargetChoice {
  const sites = options.list("site");
  if (sites.length > 0 && options.on("target"))
    throw createError("USAGE", say`"--${"site"}" and "--${"target"}" can't be used together`);
  return {
    target: sites.length > 0 ? `${SITES_TYPE}:${sites.join()}` : options.text("target"),
    context: options.text("context"),
    configFile: options.text("config-file"),
  };
}

export function targetRequest(options: ParsedOptions): TargetRequest {
  return resolveTarget(targetChoice(options));
}
