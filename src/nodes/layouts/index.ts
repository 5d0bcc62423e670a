// The Kubernetes distributions whose nodes Firedrill knows, and the choice between them.
import { getString } from "../../core/kube/api-signs.ts";
import { parseJson } from "../../util/json.ts";
import { flagValue } from "../../util/os/flags.ts";
import { k3s } from "./k3s/index.ts";
import { kubeadm } from "./kubeadm/index.ts";
import type { Layout } from "./layout.ts";
import { rke2 } from "./rke2/index.ts";

/**
 * Registry of distributions. Those that take a data folder appear in the kubelet version, as in
 * "v1.35.1+k3s1".
 */
export const LAYOUTS = { kubeadm, k3s, rke2 } as const;

/** A cluster's layout, as stored in Firedrill's home. */
export type LayoutChoice =
  { readonly name: "kubeadm" } | { readonly name: "k3s" | "rke2"; readonly dataDir: string };

/** The folder is interpolated into scripts, so it must contain no shell metacharacters. */
export const PLAIN_FOLDER: RegExp = /^(\/[\w.-]+)+$/;

export function resolveLayout(choice: LayoutChoice): Layout {
  return choice.name === "kubeadm" ? LAYOUTS.kubeadm : LAYOUTS[choice.name](choice.dataDir);
}

/** Picks the layout from the cluster's first Node object. */
export function chooseLayout([node]: readonly unknown[]): LayoutChoice {
  const version = getString(node, "status", "nodeInfo", "kubeletVersion");
  const name = (["k3s", "rke2"] as const).find((each) => version.includes(`+${each}`));
  if (name === undefined) return { name: "kubeadm" };
  // The annotation also includes settings from the configuration file.
  const listed = parseJson(getString(node, "metadata", "annotations", `${name}.io/node-args`));
  const args = (Array.isArray(listed) ? listed : [])
    .map((each) => (typeof each === "string" ? each : ""))
    .map((each) => (each === "-d" ? "--data-dir" : each));
  const given = flagValue(args, "data-dir")?.replace(/\/+$/, "") ?? "";
  return { name, dataDir: PLAIN_FOLDER.test(given) ? given : `/var/lib/rancher/${name}` };
}
