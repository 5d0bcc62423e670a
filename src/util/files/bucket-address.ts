// Addresses in Amazon S3, Google Cloud Storage and Azure Blob Storage.

export const BUCKET_SCHEMES = ["s3", "gs", "az"] as const;
export type BucketScheme = (typeof BUCKET_SCHEMES)[number];
/** The schemes as alternatives of a regular expression. */
export const ANY_BUCKET_SCHEME: string = BUCKET_SCHEMES.join("|");

export interface BucketPlace {
  readonly scheme: BucketScheme;
  /** On Azure, the container. */
  readonly bucket: string;
  /** A key or key prefix. */
  readonly key: string;
}

export function hasBucketScheme(text: string): boolean {
  return BUCKET_SCHEMES.some((scheme) => text.startsWith(`${scheme}://`));
}

/** Parses a bucket's address. Null for any other. */
export function bucketPlace(address: string): BucketPlace | null {
  const [, written, bucket = "", key = ""] = /^(\w+):\/\/([^/]+)\/?(.*)$/s.exec(address) ?? [];
  const scheme = BUCKET_SCHEMES.find((each) => each === written);
  return scheme === undefined ? null : { scheme, bucket, key };
}

export function bucketAddress({ scheme, bucket, key }: BucketPlace): string {
  return `${scheme}://${bucket}/${key}`;
}

export function isBucket(reports: string | undefined): reports is `${string}:${string}` {
  return hasBucketScheme(reports ?? "");
}

/** A run's address as commands print it: the bucket URL, then the run id. */
export const RUN_ADDRESS: RegExp = new RegExp(
  String.raw`^((?:${ANY_BUCKET_SCHEME})://.+)/(\d{8}T\d{6}Z-[\w-]+)(/[\w.-]*)?$`,
);
