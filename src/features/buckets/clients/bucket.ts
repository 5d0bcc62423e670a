// Reads and writes small objects under one prefix, each in a single request.
import { createHash } from "node:crypto";
import { createError } from "../../../core/errors.ts";
import { joinTexts } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { parseDuration } from "../../../util/duration.ts";
import {
  type BucketScheme,
  bucketAddress,
  bucketPlace,
} from "../../../util/files/bucket-address.ts";
import type { Env } from "../../../util/files/user-folders.ts";
import { trimVariables } from "../../../util/pasted.ts";
import { type Conditions, learnConditions, type PendingWrite } from "./conditions.ts";
import { listObjects, withBucketRetries } from "./objects.ts";
import { openStore } from "./open-store.ts";
import type { StoredObject } from "./store.ts";

export interface PutOptions {
  /** The ETag that the object must still have. Null means that it must not exist. */
  readonly replaces?: string | null;
  /** Under FIREDRILL_S3_LOCK, this version can't be deleted. */
  readonly isEvidence?: boolean;
}

/** Keys are relative to the prefix. Every call throws BUCKET_UNREACHABLE. */
export interface Bucket extends Disposable {
  /** Has no trailing slash. */
  readonly url: string;
  readonly scheme: BucketScheme;
  readonly now: () => Date;
  /** Keys that begin with `start`, with that prefix removed. Folders end in a slash. */
  readonly list: (start: string, signal: AbortSignal) => Promise<readonly string[]>;
  readonly get: (key: string, signal: AbortSignal) => Promise<StoredObject | null>;
  /** Returns the new ETag, or null if another writer won. */
  readonly put: (
    key: string,
    body: Buffer,
    options: PutOptions,
    signal: AbortSignal,
  ) => Promise<string | null>;
  readonly conditions: Pick<Conditions, "distrust" | "areTrusted">;
}

/** Browsers download files unless they recognise them as text. */
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  html: "text/html; charset=utf-8",
  json: "application/json",
  xml: "application/xml",
  sig: "application/octet-stream",
};

/** Sends no request yet. Throws USAGE for an invalid address or setting. */
export function openBucket(address: string, env: Env): Bucket {
  const place = bucketPlace(address.trim());
  if (place === null)
    throw createError(
      "USAGE",
      say`"${address}" is not the address of a bucket`,
      say`write it as s3://BUCKET/PREFIX, gs://BUCKET/PREFIX or az://CONTAINER/PREFIX`,
    );
  const prefix = place.key.replace(/\/*$/, "/").replace(/^\//, "");
  const { encryption, lock } = writeSettings(place.scheme, trimVariables(env));
  const store = openStore(place, env);
  const url = bucketAddress({ ...place, key: prefix }).slice(0, -1);
  const conditions = learnConditions();
  const get: Bucket["get"] = (key, signal) =>
    withBucketRetries(place, (inner) => store.get(prefix + key, inner), signal);
  const put: Bucket["put"] = async (key, body, { replaces, isEvidence }, signal) => {
    const contentType = CONTENT_TYPES[key.split(".").at(-1) ?? ""] ?? "text/plain; charset=utf-8";
    // Required by buckets with object lock.
    const md5 = createHash("md5").update(body).digest("base64");
    const protect = (): Headers => ({
      ...encryption,
      ...(isEvidence === true && lock(store.now())),
    });
    const send: PendingWrite["send"] = (condition) =>
      withBucketRetries(
        place,
        (inner) =>
          store.put(
            prefix + key,
            { body, contentType, md5, condition, protection: protect() },
            inner,
          ),
        signal,
      );
    if (replaces !== undefined)
      return conditions.write(
        { address: `${url}/${key}`, body, send, read: () => get(key, signal) },
        replaces,
        signal,
      );
    const answer = await send({});
    return typeof answer === "string" ? null : answer.etag;
  };
  return {
    url,
    scheme: place.scheme,
    now: store.now,
    list: async (start, signal) => {
      const listed = await listObjects(store, { ...place, key: prefix + start }, true, signal);
      return listed
        .map(({ key }) => key.slice(prefix.length + start.length))
        .filter((name) => name !== "");
    },
    get,
    conditions,
    put,
    [Symbol.dispose]: () => store[Symbol.dispose](),
  };
}

type Headers = Readonly<Record<string, string>>;

const LOCK_MODES: Headers = { governance: "GOVERNANCE", strict: "COMPLIANCE" };
const S3_ONLY = ["FIREDRILL_S3_ENCRYPTION", "FIREDRILL_S3_KMS_KEY", "FIREDRILL_S3_LOCK"];
const ENCRYPTIONS = ["AES256", "aws:kms", "aws:kms:dsse"];

function writeSettings(
  scheme: BucketScheme,
  env: Env,
): { readonly encryption: Headers; readonly lock: (now: Date) => Headers } {
  const {
    FIREDRILL_S3_KMS_KEY: key,
    FIREDRILL_S3_LOCK: period,
    FIREDRILL_S3_LOCK_MODE: mode = "governance",
  } = env;
  const sse = env["FIREDRILL_S3_ENCRYPTION"] ?? (key === undefined ? undefined : "aws:kms");
  const lockMs = period === undefined ? 0 : (parseDuration(period) ?? Number.NaN);
  const problems: Text[] = [
    // Ignoring them would leave evidence unprotected.
    ...S3_ONLY.filter((name) => scheme !== "s3" && name in env).map(
      (name) => say`${name} works only with s3://`,
    ),
    ...(sse === undefined || ENCRYPTIONS.includes(sse)
      ? []
      : [say`${"FIREDRILL_S3_ENCRYPTION"} "${sse}" is not one of ${ENCRYPTIONS.join(", ")}`]),
    ...(Object.hasOwn(LOCK_MODES, mode)
      ? []
      : [say`${"FIREDRILL_S3_LOCK_MODE"} "${mode}" is not one of ${"governance, strict"}`]),
    ...(Number.isNaN(lockMs)
      ? [say`${"FIREDRILL_S3_LOCK"} "${period ?? ""}" is not a duration such as 400d`]
      : []),
  ];
  if (problems.length > 0)
    throw createError(
      "USAGE",
      say`the bucket's settings are wrong: ${joinTexts(problems, ";")}`,
      say`correct or unset them`,
    );
  return {
    encryption: {
      ...(sse !== undefined && { "x-amz-server-side-encryption": sse }),
      ...(key !== undefined && { "x-amz-server-side-encryption-aws-kms-key-id": key }),
    },
    lock: (now) =>
      lockMs === 0
        ? {}
        : {
            "x-amz-object-lock-mode": LOCK_MODES[mode] ?? "",
            "x-amz-object-lock-retain-until-date": new Date(now.getTime() + lockMs).toISOString(),
          },
  };
}
