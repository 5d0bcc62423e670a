import { ANY_BUCKET_SCHEME, hasBucketScheme } from "../../../util/files/bucket-address.ts";

export function isBucket(reports: string | undefined): reports is string {
  return hasBucketScheme(reports ?? "");
}

/** A run's address as commands print it: the bucket URL, then the run id. */
export const RUN_ADDRESS: RegExp = new RegExp(
  String.raw`^((?:${ANY_BUCKET_SCHEME})://.+)/(\d{8}T\d{6}Z-[\w-]+)(/[\w.-]*)?$`,
);
