// A distribution's procedure for rebuilding a cluster on new machines.

import { type AnyObject, getObjects, getString } from "../../../../core/kube/api-signs.ts";
import type { Text } from "../../../../text/say.ts";
import type { NewNodeName } from "../../core/rebuild.ts";

/** The objects that record how a cluster was set up, from its snapshot or its API. */
export interface ClusterSetup {
  readonly nodes: readonly AnyObject[];
  /** Mirrors of the static pods in kube-system. */
  readonly staticPods: readonly AnyObject[];
  /** ConfigMaps of kube-system, by name. */
  readonly settings: ReadonlyMap<string, AnyObject>;
  /** The snapshot's size, if etcd had reached its quota. */
  readonly fullAtBytes: number | null;
}

export interface KitFile {
  /** Its path on a new control plane, and below the kit's root. */
  readonly path: string;
  /** Its path on the original, if that differs. */
  readonly source?: string;
  readonly why: Text;
  /** Set for a file that a flag names. Maps a path inside that file to the machine's. */
  readonly toHostPath?: (path: string) => string;
  /** The flag that names it directly. */
  readonly flag?: string;
  /** A rebuild does without it. */
  readonly isOptional?: true;
  readonly isForWorkers?: true;
}

/** A file of the kit, with its path relative to the kit. */
export type PlacedFile = KitFile & { readonly inKit: string };

export interface RebuildStep {
  /** Without the machines' names. */
  readonly title: string;
  readonly on: readonly NewNodeName[];
  readonly prose: string;
  /** Bash, without secrets. */
  readonly code: string;
}

/** One use of an API server's flag that describes the cluster, and not a machine. */
export interface ApiSetting {
  readonly name: string;
  readonly value: string;
  /** The files that it names. */
  readonly files: readonly string[];
  /** A copy can't have the same value. */
  readonly isLeftOut: boolean;
  /** The distribution sets it without being asked. */
  readonly isDefault?: boolean;
}

export interface Blueprint {
  readonly version: string;
  readonly files: readonly KitFile[];
  /** Address ranges of pods and Services. */
  readonly networks: readonly string[];
  readonly dnsDomain: string;
  /** Names and addresses at which the original's API was reached. */
  readonly apiHosts: readonly string[];
  /** Their files have the paths of `files`. */
  readonly apiSettings: readonly ApiSetting[];
  /** Settings that the copy doesn't get, by name. */
  readonly leftOut: readonly string[];
  /** Why this cluster can't be rebuilt; null if it can. */
  readonly obstacle: Text | null;
  /** Arguments of `fit_container`, before two lists of images: Kubernetes' own, and all. */
  readonly fitArguments: readonly string[];
  /** What `fit_container` and `fit_cluster` change unseen by the procedure; null if nothing. */
  readonly fitNote: Text | null;
  /**
   * The steps until the API serves, and those that join the other nodes once the old ones are gone.
   */
  readonly steps: (
    files: readonly PlacedFile[],
  ) => Readonly<Record<"restore" | "join", readonly RebuildStep[]>>;
}

export interface RebuildProcedures {
  readonly title: string;
  readonly blueprint: (setup: ClusterSetup) => Blueprint;
  /** From a new API server's command line and its Node. Null if those don't show them. */
  readonly readApiSettings: (
    words: readonly string[],
    node: AnyObject,
  ) => readonly ApiSetting[] | null;
  /** Repository of public node images, tagged by version; null if there is none. */
  readonly nodeImages: string | null;
  readonly needsEtcdutl: boolean;
  /** Manual preparations, as items of a Markdown list. */
  readonly prerequisites: readonly string[];
  /**
   * Shell functions for a new node: `print_version`, `load_images FILE`,
   * `use_mirror URL REGISTRY…`, `fit_container ARGUMENT…`, which prints the images that it found a
   * stand-in for, `fit_cluster`, which runs in a container once the API serves, `stop_cluster`,
   * and `print_api_server`, which prints its root folder and its command line, a word a line.
   */
  readonly nodeFunctions: string;
}

export function nodeAddresses(nodes: readonly AnyObject[]): readonly string[] {
  return nodes.flatMap((node) =>
    getObjects(node, "status", "addresses").map((each) => getString(each, "address")),
  );
}
