// AWS Signature Version 4 for S3 and compatible servers. Source:
// docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-header-based-auth.html
import { createHash, createHmac } from "node:crypto";

export interface Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Null unless the credentials are temporary. */
  readonly sessionToken: string | null;
}

export interface ToSign {
  readonly method: "GET" | "HEAD" | "PUT";
  readonly body?: Buffer | undefined;
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  readonly region: string;
  readonly at: Date;
}

/** All headers to send, the signature among them. */
export function signedHeaders(
  { method, url, headers, body, region, at }: ToSign,
  credentials: Credentials,
): Readonly<Record<string, string>> {
  const payload = createHash("sha256")
    .update(body ?? "")
    .digest("hex");
  const stamp = at.toISOString().replace(/[-:]|\.\d+/g, "");
  const scope = `${stamp.slice(0, 8)}/${region}/s3/aws4_request`;
  const all: Readonly<Record<string, string>> = {
    ...headers,
    "x-amz-content-sha256": payload,
    "x-amz-date": stamp,
    ...(credentials.sessionToken === null
      ? {}
      : { "x-amz-security-token": credentials.sessionToken }),
  };
  const signed = Object.entries({ ...all, host: url.host })
    .map(([name, value]) => [name.toLowerCase(), value.trim()] as const)
    .toSorted(([one], [other]) => (one < other ? -1 : 1));
  const names = signed.map(([name]) => name).join(";");
  const request = [
    method,
    url.pathname,
    canonicalQuery(url),
    ...signed.map(([name, value]) => `${name}:${value}`),
    "",
    names,
    payload,
  ].join("\n");
  const text = [
    "AWS4-HMAC-SHA256",
    stamp,
    scope,
    createHash("sha256").update(request).digest("hex"),
  ].join("\n");
  const key = scope
    .split("/")
    .reduce<Buffer | string>(
      (secret, part) => hmac(secret, part),
      `AWS4${credentials.secretAccessKey}`,
    );
  const signature = hmac(key, text).toString("hex");
  const credential = `${credentials.accessKeyId}/${scope}`;
  return {
    ...all,
    authorization: `AWS4-HMAC-SHA256 Credential=${credential},SignedHeaders=${names},Signature=${signature}`,
  };
}

function hmac(key: Buffer | string, text: string): Buffer {
  return createHmac("sha256", key).update(text).digest();
}

function canonicalQuery({ searchParams }: URL): string {
  return [...searchParams]
    .map(([name, value]) => `${encodePart(name)}=${encodePart(value)}`)
    .toSorted()
    .join("&");
}

/** RFC 3986 encoding, which also escapes characters that encodeURIComponent skips. */
export function encodePart(text: string): string {
  return encodeURIComponent(text).replace(
    /[!'()*]/g,
    (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}
