// What Firedrill leaves on a machine while a fault is in.

/** What Firedrill keeps on a machine, each tag or id in a folder of its own; survives a reboot. */
export const OWN = "/var/lib/firedrill";

/** Where programs are for a moment, on their way out of an image. */
export const IMAGE_FILES: string = `${OWN}/image`;
/** One folder an armed or fired dead-man, named by its unit. */
export const UNDO_TIMERS_DIR: string = `${OWN}/dead-men`;
/** A file that says that etcd was started with --force-new-cluster and does not have all its voters back yet. */
export const FORCED_MARK = "forced";

/** Comment of packet filter rules that belong to a tag. */
export function ruleComment(tag: string): string {
  return `firedrill:${tag}`;
}

/**
 * Says that there may be rules of ours in the packet filter, and which one: its only line is "iptables" or "nft". Written before the first rule and
 * removed after the last. Like the rules, it does not outlive a boot.
 */
export const CUTS_MARKER = "/run/firedrill-cuts";
/** Who holds packets of which peer link, a few small files for each; see delay-holder.ts. Gone after a boot, as the rules and processes are. */
export const DELAYS = "/run/firedrill-delays";
/** One folder a tag: routes and rules of the node from before a drill. Gone after a boot, which makes them anew. */
export const KEPT_ROUTES = "/run/firedrill-routes";
/** One folder a tag: the networks that have lost a dependency, and who holds their packets. Gone after a boot, as the rules are. */
export const OUTAGES = "/run/firedrill-outages";
/** Family and name of the table that holds our rules where the filter is nft; with iptables they are in its filter table. */
export const NFT_TABLE = "inet firedrill";

/** Copies of a node's certificates and kubeconfigs, a folder for each tag. */
export const PKI_ASIDES: string = `${OWN}/pki`;

/** One of them. A tag is `fd-<run>-<step>`. */
export function pkiAside(tag: string): string {
  return `${PKI_ASIDES}/${tag}`;
}

/** Copies of what an upgrade changes, a folder for each tag. */
export const UPGRADE_ASIDES: string = `${OWN}/upgrade`;

export function upgradeAside(tag: string): string {
  return `${UPGRADE_ASIDES}/${tag}`;
}
