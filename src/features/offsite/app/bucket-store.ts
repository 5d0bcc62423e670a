// Opens a bucket by its URL for one piece of work.

import type { Io } from "../../../app/io.ts";
import type { FolderWork, Uploaded } from "../../../app/report-store.ts";
import { openBucket } from "../../buckets/clients/bucket.ts";
import { readFromBucket } from "./read-from-bucket.ts";
import { writeToBucket } from "./write-to-bucket.ts";

export async function readRunAt<T>(
  io: Io,
  url: string,
  run: string,
  work: FolderWork<T>,
): Promise<T> {
  using bucket = openBucket(url, io.env);
  return await readFromBucket(io, bucket, { runs: [run] }, work);
}

export async function writeRunsAt<T>(
  io: Io,
  url: string,
  cluster: string | null,
  work: FolderWork<T>,
): Promise<Uploaded<T>> {
  using bucket = openBucket(url, io.env);
  let unsent = null as string | null;
  const onUnsent = ({ message }: { readonly message: string }): void => {
    unsent = message;
  };
  const result = await writeToBucket(io, bucket, { cluster, onUnsent }, (inner, { reportsDir }) =>
    work(inner, reportsDir),
  );
  return { result, bucketUrl: unsent === null ? bucket.url : undefined, unsent };
}
