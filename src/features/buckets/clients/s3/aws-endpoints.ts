// Amazon's addresses. Fixed keys must work without loading the SDK, so a test holds these domains
// against its partitions.
import type { Env } from "../../../../util/files/user-folders.ts";
import type { BucketAccess } from "./aws-settings.ts";

const MAIN_DOMAIN = "amazonaws.com";
const OTHER_DOMAINS = [
  ["cn-", "amazonaws.com.cn"],
  ["eusc-", "amazonaws.eu"],
  ["us-iso-", "c2s.ic.gov"],
  ["us-isob-", "sc2s.sgov.gov"],
  ["eu-isoe-", "cloud.adc-e.uk"],
  ["us-isof-", "csp.hci.ic.gov"],
] as const;

export function s3Endpoint({ endpoint, region, useFips, useDualStack }: BucketAccess): string {
  const domain = OTHER_DOMAINS.find(([prefix]) => region.startsWith(prefix))?.[1] ?? MAIN_DOMAIN;
  const service = `s3${useFips ? "-fips" : ""}${useDualStack ? ".dualstack" : ""}`;
  return endpoint ?? `https://${service}.${region}.${domain}`;
}

/** Where a web identity logs in. MinIO and Ceph issue credentials at their S3 address. */
export function stsSettings({ endpoint, useFips, useDualStack }: BucketAccess, env: Env) {
  const own = endpoint === null || isAmazon(endpoint) ? undefined : endpoint;
  const chosen = env["AWS_ENDPOINT_URL_STS"] ?? own;
  // The SDK rejects both switches beside an explicit address.
  return chosen === undefined
    ? { useFipsEndpoint: useFips, useDualstackEndpoint: useDualStack }
    : { useFipsEndpoint: false, useDualstackEndpoint: false, endpoint: chosen };
}

function isAmazon(endpoint: string): boolean {
  const { hostname } = new URL(endpoint);
  const domains = [MAIN_DOMAIN, ...OTHER_DOMAINS.map(([, domain]) => domain)];
  return domains.some((domain) => hostname.endsWith(`.${domain}`));
}
