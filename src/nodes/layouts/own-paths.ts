// Paths that Firedrill uses on a machine while a fault is active.

/** Firedrill's folder on a machine, with a subfolder per tag or id. Survives a reboot. */
export const OWN = "/var/lib/firedrill";

/** Temporary location for programs extracted from an image. */
export const IMAGE_FILES: string = `${OWN}/image`;
/** A file `fd-NODE` for each other machine that a drill has switched off. */
export const SWITCHED_OFF: string = `${OWN}/switched-off`;
/** One folder per armed or fired undo timer, named after its unit. */
export const UNDO_TIMERS_DIR: string = `${OWN}/dead-men`;
/**
 * One folder per tag with the undo and effect check of a user's command. access/pod/usage.sh knows
 * this name too.
 */
export const NODE_COMMANDS: string = `${OWN}/commands`;

/** Comment of packet filter rules that belong to a tag. */
export function ruleComment(tag: string): string {
  return `firedrill:${tag}`;
}

/**
 * Marks that Firedrill may have packet filter rules; its only line is "iptables" or "nft". Written
 * before the first rule and removed after the last. Like the rules, it doesn't survive a reboot.
 */
export const CUTS_MARKER = "/run/firedrill-cuts";
/**
 * State files of the process that delays each peer link; see delay-holder.ts. Cleared by a reboot,
 * like the rules and processes.
 */
export const DELAYS = "/run/firedrill-delays";
/**
 * One folder per tag with the node's routes and rules from before a drill. Cleared by a reboot,
 * which recreates them.
 */
export const KEPT_ROUTES = "/run/firedrill-routes";
/**
 * One folder per tag with the networks cut off from a dependency and the process holding their
 * packets. Cleared by a reboot, like the rules.
 */
export const OUTAGES = "/run/firedrill-outages";
/**
 * Family and name of the table that holds our rules where the filter is nft; with iptables they are
 * in its filter table.
 */
export const NFT_TABLE = "inet firedrill";

/** Copies of a node's certificates and kubeconfigs, a folder for each tag. */
export const PKI_ASIDES: string = `${OWN}/pki`;

/** Name of a receipt beside those copies, before the tag. It shows that a copy was put back. */
export const PKI_RECEIPT = ".back-";

/** The certificate copy for a tag (`fd-<run>-<step>`). */
export function pkiAside(tag: string): string {
  return `${PKI_ASIDES}/${tag}`;
}

/** Copies of an API server's certificate that people are to renew, a file for each tag. */
export const KEPT_CERTIFICATES: string = `${OWN}/certificates`;

/** Copies of what an upgrade changes, a folder for each tag. */
export const UPGRADE_ASIDES: string = `${OWN}/upgrade`;

export function upgradeAside(tag: string): string {
  return `${UPGRADE_ASIDES}/${tag}`;
}

/**
 * Copies of etcd's data from before a restore by people, a folder for each tag. No undo uses them.
 */
export const RETIRED_COPIES: string = `${OWN}/before-restore`;
/** Holds a marker while people may work on this machine's stopped member. */
export const HANDED_OVER: string = `${OWN}/handed-over`;
