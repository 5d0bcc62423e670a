// Carries every cloud's requests, so that proxies, certificate authorities and the server's clock
// work alike.
import { createError, errorText } from "../../../core/errors.ts";
import { openWebPool, webRequest } from "../../../system/web-request.ts";
import { say } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
import type { BucketScheme } from "../../../util/files/bucket-address.ts";

export interface Connection extends Disposable {
  readonly send: typeof webRequest;
  /** Offset of the server's clock, once it has responded. */
  readonly aheadMs: () => number;
  readonly now: () => Date;
}

const UNTRUSTED = /self.signed certificate|issuer certificate|verify the first certificate/;
/** Clock skew tolerance. The Date header has one-second resolution, and responses may be slow. */
const SAME_CLOCK_MS = 30_000;

export function openConnection(scheme: BucketScheme): Connection {
  const pool = openWebPool();
  let aheadMs = 0;
  const send: Connection["send"] = async (url, request) => {
    const response = await webRequest(url, { ...request, pool }).catch((error: unknown) => {
      if (!UNTRUSTED.test(String(error))) throw error;
      throw createError(
        "BUCKET_UNREACHABLE",
        say`the certificate of "${url.host}" is not trusted: ${errorText(error)}`,
        say`set ${scheme === "s3" ? "AWS_CA_BUNDLE" : "NODE_EXTRA_CA_CERTS"} to the server's CA certificate file`,
        error,
      );
    });
    const apartMs = Date.parse(response.headers.get("date") ?? "") - wallNow().getTime();
    if (Math.abs(apartMs - aheadMs) > SAME_CLOCK_MS) aheadMs = apartMs;
    return response;
  };
  return {
    send,
    aheadMs: () => aheadMs,
    now: () => new Date(wallNow().getTime() + aheadMs),
    [Symbol.dispose]: () => pool[Symbol.dispose](),
  };
}
