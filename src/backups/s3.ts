// Lists and downloads backups in a bucket.

import type { Env } from "../clients/s3/aws-settings.ts";
import { listObjects, withBucketRetries } from "../clients/s3/objects.ts";
import { type BucketPlace, type BucketServer, bucketPlace, openBucketServer, REACHABILITY_HINT } from "../clients/s3/request.ts";
import { createError, FiredrillError, recodeError } from "../core/errors.ts";
import { say } from "../text/say.ts";
import { firstBytes, type Peek } from "./content.ts";
import { download } from "./download.ts";
import type { FoundBackup } from "./found.ts";

/** The object at the key, or all objects below it; empty if there are none. Throws BACKUP_UNREACHABLE. */
export async function listBackupObjects(place: BucketPlace, env: Env, signal: AbortSignal): Promise<readonly FoundBackup[]> {
  const listed = await withServer(env, (server) => listObjects(server, place, false, signal));
  // "backup" matches "backup" and "backup/…", but not "backup-of-something-else".
  const isBelow = place.key === "" || place.key.endsWith("/");
  return (
    listed
      // Consoles create empty objects as folder placeholders.
      .filter(({ key }) => !key.endsWith("/") && (isBelow || key === place.key || key.startsWith(`${place.key}/`)))
      .map(({ key, sizeBytes, modifiedAt, etag }) => ({ file: `s3://${place.bucket}/${key}`, sizeBytes, takenAt: modifiedAt, etag }))
  );
}

/** Writes an object to `file`. Throws BACKUP_UNREACHABLE. */
export async function fetchObject(object: FoundBackup, file: string, env: Env, signal: AbortSignal): Promise<void> {
  await withServer(env, (server) => {
    const read = async (fromByte: number, inner: AbortSignal): Promise<AsyncIterable<Uint8Array>> => {
      const { status, body } = await readRange(server, object, fromByte === 0 ? null : `${fromByte}-`, inner);
      if (fromByte > 0 && status !== 206) throw createError("DOWNLOAD_FAILED", say`the server does not go on where the line broke`);
      return body;
    };
    return download({ name: object.file, sizeBytes: object.sizeBytes, read, cure: REACHABILITY_HINT }, file, signal);
  });
}

export function peekObject(object: FoundBackup, env: Env, signal: AbortSignal): Peek {
  return (sizeBytes) =>
    withServer(env, (server) =>
      withBucketRetries(
        async (inner) => firstBytes((await readRange(server, object, `0-${sizeBytes - 1}`, inner)).body, sizeBytes),
        signal,
      ),
    );
}

async function readRange(
  server: BucketServer,
  { file, etag }: FoundBackup,
  range: string | null,
  signal: AbortSignal,
): Promise<{ readonly status: number; readonly body: AsyncIterable<Uint8Array> }> {
  const place = bucketPlace(file) ?? { bucket: "", key: file };
  // The ETag keeps a resumed download from joining two versions of the object.
  const { status, body } = (await server.ask(
    place,
    { headers: range === null ? {} : { range: `bytes=${range}` }, etag },
    signal,
  )) as Response;
  return { status, body: (body ?? []) as AsyncIterable<Uint8Array> };
}

async function withServer<T>(env: Env, work: (server: BucketServer) => Promise<T>): Promise<T> {
  try {
    using server = openBucketServer(env);
    return await work(server);
  } catch (error) {
    throw error instanceof FiredrillError && error.code === "BUCKET_UNREACHABLE" ? recodeError("BACKUP_UNREACHABLE", error) : error;
  }
}
