// The calls that each cloud's adapter implements for one bucket.

export interface StoredObject {
  readonly body: Buffer;
  /** Identifies the version. On Google Cloud Storage it is the generation. */
  readonly etag: string;
}

export interface ListedObject {
  /** A folder's key ends in a slash. */
  readonly key: string;
  readonly sizeBytes: number;
  readonly modifiedAt: Date;
  /** Empty if the server lists none. */
  readonly etag: string;
}

export interface PageRequest {
  readonly prefix: string;
  /** Groups deeper keys into folders. */
  readonly folders: boolean;
  /** Null for the first page. */
  readonly token: string | null;
}

export interface Page {
  readonly objects: readonly ListedObject[];
  readonly nextToken: string | null;
}

export interface WriteCondition {
  readonly "if-match"?: string;
  readonly "if-none-match"?: "*";
}

export interface Upload {
  readonly body: Buffer;
  readonly contentType: string;
  /** In base64. */
  readonly md5: string;
  readonly condition: WriteCondition;
  /** S3's headers for encryption and object lock. */
  readonly protection: Readonly<Record<string, string>>;
}

export interface ObjectPart {
  /** The version that must be read. Empty means any. */
  readonly etag: string;
  readonly fromByte: number;
  /** Absent means up to the end. */
  readonly sizeBytes?: number;
}

export interface PartContent {
  /** False if the server sends the object from its start. */
  readonly isRange: boolean;
  readonly body: AsyncIterable<Uint8Array>;
}

/**
 * Each call is one try. It throws BUCKET_UNREACHABLE for a refusal; any other error is transient.
 */
export interface StoreCalls {
  readonly listPage: (request: PageRequest, signal: AbortSignal) => Promise<Page>;
  readonly get: (key: string, signal: AbortSignal) => Promise<StoredObject | null>;
  /** Returns the new ETag, or one of CONDITION_CODES. */
  readonly put: (
    key: string,
    upload: Upload,
    signal: AbortSignal,
  ) => Promise<{ readonly etag: string } | string>;
  readonly read: (key: string, part: ObjectPart, signal: AbortSignal) => Promise<PartContent>;
}

export function rangeHeader({ fromByte, sizeBytes }: ObjectPart): Readonly<Record<string, string>> {
  if (sizeBytes !== undefined) return { range: `bytes=${fromByte}-${fromByte + sizeBytes - 1}` };
  return fromByte === 0 ? {} : { range: `bytes=${fromByte}-` };
}

export function listedFolder(key: string): ListedObject {
  return { key, sizeBytes: 0, modifiedAt: new Date(0), etag: "" };
}
