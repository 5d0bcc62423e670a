// The flags that name a target, or say what a disposable one is made of.

import { resolveTarget, type TargetChoice, type TargetRequest } from "../app/target/use-target.ts";
import { errorOf } from "../core/errors.ts";
import type { TargetOverrides } from "../core/target/target-type.ts";
import { say } from "../text/say.ts";
import type { OptionHelp, ParsedOptions } from "./command.ts";
import { membersFlag } from "./parse-flags.ts";

/** The options that say what a kind cluster is made of. */
export const KIND_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "config",
    value: "LAYOUT",
    description: "kind: single, ha, ha-upgrade, ci-small, or a kind configuration file",
    default: "what the playbook says, else ha",
  },
  {
    flag: "image",
    value: "IMAGE",
    description: "kind: the node image",
    default: "what the playbook says, else FIREDRILL_KIND_IMAGE, else kind's own",
  },
];

/** Of every command that takes a cluster of the user's own. */
export const CONFIG_OPTION: OptionHelp = {
  flag: "config-file",
  value: "FILE",
  description: "the file that describes your clusters",
  default: "firedrill.config.yaml here or in a folder above",
};

/** The options of `run` and `plan` that say where an existing cluster is. */
export const WHERE_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "context",
    value: "CONTEXT",
    description: "with --target cluster: a context of your kubeconfig, where no file describes the cluster",
  },
  CONFIG_OPTION,
];

/** The options of `run` and `plan` that say so. */
export const OVERRIDE_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "members",
    value: "N",
    description: "etcd members of a disposable cluster: 1, 3 or 5",
    default: "what the playbook says, else 3",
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
  return { ...overrides, config: options.text("config"), image: options.text("image") };
}

/** `--with kubernetes`; the only thing there is to add. */
export function withKubernetesFlag(options: ParsedOptions): boolean {
  const text = options.text("with");
  if (text === undefined || text === "kubernetes") return text !== undefined;
  throw errorOf("USAGE", say`--with "${text}" is not something to add`, say`use --with kubernetes`);
}

export function targetChoice(options: ParsedOptions): TargetChoice {
  return { target: options.text("target"), context: options.text("context"), configFile: options.text("config-file") };
}

export function targetRequest(options: ParsedOptions): TargetRequest {
  return resolveTarget(targetChoice(options));
}
