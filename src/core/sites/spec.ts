// A playbook's sites, and the type of the probe that covers both.

export const SITE_LEDGER = "site-ledger";

export interface SiteSpec {
  readonly name: string;
  /**
   * IP addresses and networks at which customers reach it, and values of a probe's `siteHeader`.
   */
  readonly addresses: readonly string[];
}
