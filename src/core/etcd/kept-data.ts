// Names of the copies of etcd's data that no undo, timer or sweep may use or delete.

const KEPT = "-kept";
const RESTORED = "-restored";

/** The tag of the data from before a restore, once that restore is past its point of no return. */
export function keptTag(tag: string): string {
  return `${tag}${KEPT}`;
}

/** The tag of the data of a restored cluster that failed, and was replaced by the old one. */
export function restoredTag(tag: string): string {
  return `${tag}${RESTORED}`;
}

export function isKeptTag(tag: string): boolean {
  return tag.endsWith(KEPT);
}

export function isRestoredTag(tag: string): boolean {
  return tag.endsWith(RESTORED);
}

/** Whether such data stays until a person deletes it. It says nothing about a later run. */
export function staysForPeople({ tag }: { readonly tag: string }): boolean {
  return isKeptTag(tag) || isRestoredTag(tag);
}
