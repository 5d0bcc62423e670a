// ETags, as servers and proxies spell them.

/** The value alone. A proxy that compresses marks an ETag as weak, and some servers leave out the quotes. */
export function bareEtag(etag: string): string {
  return etag.replace(/^W\//, "").replace(/^"(.*)"$/, "$1");
}
