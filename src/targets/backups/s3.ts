// Backups in a bucket: found page by page, and fetched into a file.

import { isIP } from "node:net";
import { errorOf, errorText, FiredrillError } from "../../core/errors.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { deadline, sleep, wallNow } from "../../util/clock.ts";
import { webRequest } from "../tools/web-request.ts";
import { type BucketAccess, bucketAccess, type Env } from "./aws-settings.ts";
import { firstBytes, type Peek } from "./content.ts";
import { download, isFinal, PAUSE_MS, reasonOf, TRIES } from "./download.ts";
import type { FoundBackup } from "./found.ts";
import { encodePart, signedHeaders } from "./sign-v4.ts";

export interface BucketPlace {
  readonly bucket: string;
  /** A key, or what keys begin with. */
  readonly key: string;
}

/** Longest until an answer begins. */
const ANSWER_MS = 60_000;
/** A million objects: more is another bucket than one of backups. */
const MOST_PAGES = 1_000;

/** Null: it is no address of a bucket. */
export function bucketPlace(from: string): BucketPlace | null {
  const [, bucket, key = ""] = /^s3:\/\/([^/]+)\/?(.*)$/s.exec(from) ?? [];
  return bucket === undefined ? null : { bucket, key };
}

/** Every object that the key stands for: itself, or all that lie below it. Empty: there is none. Throws BACKUP_UNREACHABLE. */
export async function objectsAt({ bucket, key }: BucketPlace, env: Env, signal: AbortSignal): Promise<readonly FoundBackup[]> {
  const access = bucketAccess(env);
  const found: FoundBackup[] = [];
  let token: string | null = null;
  for (let page = 0; page < MOST_PAGES; page++) {
    const query = { "list-type": "2", "encoding-type": "url", prefix: key, ...(token === null ? {} : { "continuation-token": token }) };
    const text = await patiently(async (inner) => (await ask({ bucket, key: "" }, query, {}, access, inner)).text(), signal);
    found.push(...contentsOf(text, bucket));
    token = textIn(text, "NextContinuationToken");
    if (token === null || textIn(text, "IsTruncated") !== "true") {
      // "backup" stands for "backup" and "backup/…", and not for "backup-of-something-else".
      const isBelow = key === "" || key.endsWith("/");
      const exact = `s3://${bucket}/${key}`;
      return found.filter(({ file }) => isBelow || file === exact || file.startsWith(`${exact}/`));
    }
  }
  throw errorOf(
    "BACKUP_UNREACHABLE",
    say`more than a million objects are below "${`s3://${bucket}/${key}`}"`,
    say`name the backup, or a longer prefix`,
  );
}

/** Writes an object to `file`. Throws BACKUP_UNREACHABLE. */
export async function fetchObject(place: BucketPlace, sizeBytes: number, file: string, env: Env, signal: AbortSignal): Promise<void> {
  const access = bucketAccess(env);
  const read = async (fromByte: number, inner: AbortSignal): Promise<AsyncIterable<Uint8Array>> => {
    const response = await ask(place, {}, fromByte === 0 ? {} : { range: `bytes=${fromByte}-` }, access, inner);
    if (fromByte > 0 && response.status !== 206) throw errorOf("DOWNLOAD_FAILED", say`the server does not go on where the line broke`);
    return (response.body ?? []) as AsyncIterable<Uint8Array>;
  };
  await download({ name: `s3://${place.bucket}/${place.key}`, sizeBytes, read, cure: REACH }, file, signal);
}

export function peekObject(place: BucketPlace, env: Env, signal: AbortSignal): Peek {
  return (sizeBytes) =>
    patiently(async (inner) => {
      const { body } = await ask(place, {}, { range: `bytes=0-${sizeBytes - 1}` }, bucketAccess(env), inner);
      return firstBytes((body ?? []) as AsyncIterable<Uint8Array>, sizeBytes);
    }, signal);
}

async function patiently<T>(attempt: (signal: AbortSignal) => Promise<T>, signal: AbortSignal): Promise<T> {
  for (let failures = 1; ; failures++) {
    using limit = deadline(say`an answer of the bucket`, ANSWER_MS, signal);
    try {
      return await attempt(limit.signal);
    } catch (error) {
      signal.throwIfAborted();
      if (isFinal(error)) throw error;
      if (failures >= TRIES) throw errorOf("BACKUP_UNREACHABLE", say`the bucket does not answer: ${reasonOf(error)}`, REACH);
    }
    await sleep(PAUSE_MS * failures, signal);
  }
}

const UNTRUSTED = /self.signed certificate|issuer certificate|verify the first certificate/;
const REACH = say`check AWS_ENDPOINT_URL, and that this machine reaches it`;

async function ask(
  place: BucketPlace,
  query: Readonly<Record<string, string>>,
  headers: Readonly<Record<string, string>>,
  access: BucketAccess,
  signal: AbortSignal,
): Promise<Response> {
  const { credentials, region } = access;
  const url = addressOf(place, access);
  url.search = Object.entries(query)
    .map(([name, value]) => `${encodePart(name)}=${encodePart(value)}`)
    .join("&");
  const signed = credentials === null ? headers : signedHeaders({ method: "GET", url, headers, region, at: wallNow() }, credentials);
  const response = await webRequest(url, { headers: signed, signal, ca: access.ca ?? undefined }).catch((error: unknown) => {
    if (!UNTRUSTED.test(String(error))) throw error;
    throw errorOf(
      "BACKUP_UNREACHABLE",
      say`the certificate of "${url.host}" is not trusted: ${errorText(error)}`,
      say`set AWS_CA_BUNDLE to the file with its certificate authority`,
      error,
    );
  });
  if (response.ok) return response;
  // Busy, or in trouble: asked again.
  if (response.status >= 500 || response.status === 429) throw errorOf("DOWNLOAD_FAILED", say`status ${`${response.status}`}`);
  throw refused(place, response, await response.text(), access);
}

/** Alibaba OSS, Tencent COS, Huawei OBS and Volcengine TOS take buckets only as host names. */
const VIRTUAL_ONLY = /\.(aliyuncs|myqcloud|myhuaweicloud|volces)\.com$/;

/** The bucket is part of the host name where settings or the provider want that, else the first part of the path. */
export function addressOf({ bucket, key }: BucketPlace, { endpoint, region, addressingStyle }: BucketAccess): URL {
  const path = key.split("/").map(encodePart).join("/");
  const server = new URL(endpoint ?? `https://s3.${region}.amazonaws.com${region.startsWith("cn-") ? ".cn" : ""}`);
  const isUsual = (endpoint === null || VIRTUAL_ONLY.test(server.hostname)) && !bucket.includes(".");
  const isWanted = addressingStyle === "virtual" || (addressingStyle !== "path" && isUsual);
  const isVirtual = isWanted && /^[a-z0-9.-]+$/.test(bucket) && isIP(server.hostname.replace(/[[\]]/g, "")) === 0;
  if (isVirtual && !server.hostname.startsWith(`${bucket}.`)) server.hostname = `${bucket}.${server.hostname}`;
  return new URL(`${server.href.replace(/\/+$/, "")}/${isVirtual ? "" : `${encodePart(bucket)}/`}${path}`);
}

const USE_VIRTUAL = say`run: aws configure set s3.addressing_style virtual`;

/** What to do about refusals that say what is wrong. */
const CURES: Readonly<Record<string, Message>> = {
  SignatureDoesNotMatch: say`check AWS_SECRET_ACCESS_KEY, or the secret key in your AWS profile`,
  InvalidAccessKeyId: say`check AWS_ACCESS_KEY_ID, or the key in your AWS profile, and that AWS_ENDPOINT_URL is the server that it is for`,
  ExpiredToken: say`these credentials have expired: get new ones`,
  RequestTimeTooSkewed: say`set the clock of this machine`,
  SecondLevelDomainForbidden: USE_VIRTUAL,
  PathStyleDomainForbidden: USE_VIRTUAL,
  NoSuchBucket: say`check the name of the bucket, and AWS_ENDPOINT_URL`,
};

function refused({ bucket }: BucketPlace, response: Response, body: string, { credentials, region }: BucketAccess): FiredrillError {
  const code = textIn(body, "Code");
  const said = [code, textIn(body, "Message")].filter((text) => text !== null).join(": ");
  const why: Text = said.slice(0, 300) || say`status ${`${response.status}`}`;
  const other = response.headers.get("x-amz-bucket-region");
  const cure: Message =
    other !== null && other !== region
      ? say`set AWS_REGION=${other}`
      : credentials === null
        ? say`set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE`
        : (CURES[code ?? ""] ??
          say`check the name of the bucket, and that these credentials may list and read it (s3:ListBucket, s3:GetObject)`);
  return errorOf("BACKUP_UNREACHABLE", say`the bucket "${bucket}" refuses: ${why}`, cure);
}

function contentsOf(text: string, bucket: string): readonly FoundBackup[] {
  const isEncoded = textIn(text, "EncodingType") === "url";
  return [...text.matchAll(/<Contents>([\s\S]*?)<\/Contents>/g)].flatMap(([, entry = ""]) => {
    const written = textIn(entry, "Key") ?? "";
    const key = isEncoded ? decodeURIComponent(written.replaceAll("+", " ")) : written;
    // Consoles make empty objects that stand for folders.
    if (key.endsWith("/")) return [];
    const takenAt = new Date(textIn(entry, "LastModified") ?? 0);
    return [{ file: `s3://${bucket}/${key}`, sizeBytes: Number(textIn(entry, "Size") ?? 0), takenAt }];
  });
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/** What is in the first element of that name. */
function textIn(xml: string, name: string): string | null {
  const found = new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1];
  if (found === undefined) return null;
  return found.replace(/&(?:#(\d+)|#x([0-9a-f]+)|(\w+));/gi, (whole, decimal?: string, hex?: string, named?: string) => {
    if (named !== undefined) return ENTITIES[named] ?? whole;
    return String.fromCodePoint(decimal === undefined ? Number.parseInt(hex ?? "20", 16) : Number(decimal));
  });
}
