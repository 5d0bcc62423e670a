// Data that stays on a node's disk when a drain moves the pods that wrote it.

import { abbreviateList } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";

const MAX_NAMED = 5;

export type DiskWriter = {
  /** "shop/cart-0" */
  readonly pod: string;
  /** Paths on the node, and the names of claims whose volumes are there. */
  readonly places: readonly string[];
};

export type NodeData = {
  readonly node: string;
  readonly writers: readonly DiskWriter[];
  /** Pods that write to claims whose volumes could not be read. */
  readonly unchecked?: readonly string[];
};

export function describeWriter({ pod, places }: DiskWriter): Text {
  return say`${pod} (${abbreviateList(places)})`;
}

/** Names the pods that leave data behind. Null if none is known to. */
export function describeLeftData({ node, writers }: NodeData): Text | null {
  if (writers.length === 0) return null;
  const pods = abbreviateList(writers.map(describeWriter), MAX_NAMED);
  return say`These drained pods write to the disk of ${node}, so their data stays behind: ${pods}.`;
}

export function describeUncheckedData({ node, unchecked = [] }: NodeData): Text | null {
  if (unchecked.length === 0) return null;
  const pods = abbreviateList(unchecked, MAX_NAMED);
  return say`Firedrill could not list PersistentVolumes, so it did not check whether these pods leave data on ${node}: ${pods}.`;
}

export const NODE_DATA_ADVICE = say`If the drained pods need that data, move it to a volume that other nodes can attach, or replicate it.`;
