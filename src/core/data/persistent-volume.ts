import type { KubeObject, LabelSelector, Volume } from "../kube/objects.ts";

export interface PersistentVolume extends KubeObject {
  readonly spec?: {
    readonly claimRef?: {
      readonly namespace?: string;
      readonly name?: string;
      readonly uid?: string;
    };
    readonly hostPath?: Volume["hostPath"];
    readonly local?: { readonly path: string };
    readonly persistentVolumeReclaimPolicy?: "Retain" | "Delete" | "Recycle";
    /** Nodes that match any of the terms can attach it; all nodes if absent. */
    readonly nodeAffinity?: {
      readonly required?: { readonly nodeSelectorTerms?: readonly LabelSelector[] };
    };
  };
}
