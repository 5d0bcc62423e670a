// Reads and writes small objects under one prefix, each in a single request.
import { createHash } from "node:crypto";
import { createError } from "../../core/errors.ts";
import { joinTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { parseDuration } from "../../util/duration.ts";
import { trimVariables } from "../../util/pasted.ts";
import type { Env } from "./aws-settings.ts";
import { CONDITION_CODES, type Conditions, learnConditions, type PendingWrite, type StoredObject } from "./conditions.ts";
import { listObjects, withBucketRetries } from "./objects.ts";
import { bucketPlace, openBucketServer } from "./request.ts";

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
  readonly now: () => Date;
  /** Keys that begin with `start`, with that prefix removed. Folders end in a slash. */
  readonly list: (start: string, signal: AbortSignal) => Promise<readonly string[]>;
  readonly get: (key: string, signal: AbortSignal) => Promise<StoredObject | null>;
  /** Returns the new ETag, or null if another writer won. */
  readonly put: (key: string, body: Buffer, options: PutOptions, signal: AbortSignal) => Promise<string | null>;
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
  if (place === null) throw createError("USAGE", say`"${address}" is not the address of a bucket`, say`write it as s3://BUCKET/PREFIX`);
  const { bucket } = place;
  const prefix = place.key.replace(/\/*$/, "/").replace(/^\//, "");
  const { encryption, lock } = writeSettings(trimVariables(env));
  const server = openBucketServer(env);
  const url = `s3://${bucket}/${prefix}`.slice(0, -1);
  const conditions = learnConditions();
  const get: Bucket["get"] = (key, signal) =>
    withBucketRetries(async (inner) => {
      const answer = await server.ask({ bucket, key: prefix + key }, { expected: ["NoSuchKey"] }, inner);
      return typeof answer === "string" ? null : { body: Buffer.from(await answer.arrayBuffer()), etag: answer.headers.get("etag") ?? "" };
    }, signal);
  const put: Bucket["put"] = async (key, body, { replaces, isEvidence }, signal) => {
    const send: PendingWrite["send"] = (condition) =>
      withBucketRetries(async (inner) => {
        const headers = {
          "content-type": CONTENT_TYPES[key.split(".").at(-1) ?? ""] ?? "text/plain; charset=utf-8",
          // Required by buckets with object lock.
          "content-md5": createHash("md5").update(body).digest("base64"),
          ...encryption,
          ...condition,
          ...(isEvidence === true && lock(server.now())),
        };
        const expected = Object.keys(condition).length === 0 ? [] : CONDITION_CODES;
        const answer = await server.ask({ bucket, key: prefix + key }, { headers, body, expected }, inner);
        if (typeof answer === "string") return answer;
        await answer.arrayBuffer();
        return { etag: answer.headers.get("etag") ?? "" };
      }, signal);
    if (replaces !== undefined)
      return conditions.write({ address: `${url}/${key}`, body, send, read: () => get(key, signal) }, replaces, signal);
    const answer = await send({});
    return typeof answer === "string" ? null : answer.etag;
  };
  return {
    url,
    now: server.now,
    list: async (start, signal) => {
      const listed = await listObjects(server, { bucket, key: prefix + start }, true, signal);
      return listed.map(({ key }) => key.slice(prefix.length + start.length)).filter((name) => name !== "");
    },
    get,
    conditions,
    put,
    [Symbol.dispose]: () => server[Symbol.dispose](),
  };
}

type Headers = Readonly<Record<string, string>>;

const LOCK_MODES: Headers = { governance: "GOVERNANCE", strict: "COMPLIANCE" };
const ENCRYPTIONS = ["AES256", "aws:kms", "aws:kms:dsse"];

function writeSettings(env: Env): { readonly encryption: Headers; readonly lock: (now: Date) => Headers } {
  const { FIREDRILL_S3_KMS_KEY: key, FIREDRILL_S3_LOCK: period, FIREDRILL_S3_LOCK_MODE: mode = "governance" } = env;
  const sse = env["FIREDRILL_S3_ENCRYPTION"] ?? (key === undefined ? undefined : "aws:kms");
  const lockMs = period === undefined ? 0 : (parseDuration(period) ?? Number.NaN);
  const problems: Text[] = [
    ...(sse === undefined || ENCRYPTIONS.includes(sse)
      ? []
      : [say`${"FIREDRILL_S3_ENCRYPTION"} "${sse}" is none of ${ENCRYPTIONS.join(", ")}`]),
    ...(Object.hasOwn(LOCK_MODES, mode) ? [] : [say`${"FIREDRILL_S3_LOCK_MODE"} "${mode}" is none of ${"governance, strict"}`]),
    ...(Number.isNaN(lockMs) ? [say`${"FIREDRILL_S3_LOCK"} "${period ?? ""}" is not a duration such as 400d`] : []),
  ];
  if (problems.length > 0)
    throw createError("USAGE", say`the bucket's settings are wrong: ${joinTexts(problems, ";")}`, say`correct or unset them`);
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
