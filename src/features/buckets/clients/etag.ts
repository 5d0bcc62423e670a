// Normalises ETags across servers and proxies.

/** Strips quotes, which some servers omit, and the weak marker that compressing proxies add. */
export function bareEtag(etag: string): string {
  return etag.replace(/^W\//, "").replace(/^"(.*)"$/, "$1");
}
