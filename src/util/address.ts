/** Name or address in a URL, without IPv6's brackets; empty for what is not a URL. */
export function hostOf(url: string): string {
  return URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, "") : "";
}

/** The port that a URL names; undefined when it names none. `URL` would drop 443. */
export function portOf(url: string): number | undefined {
  const port = /:(\d+)\/?$/.exec(url)?.[1];
  return port === undefined ? undefined : Number(port);
}

/** Whether a host stands for whichever machine dials it. */
export function isLocalHost(host: string): boolean {
  return /^(localhost|127\.[\d.]+|0\.0\.0\.0|::1?)$/.test(host);
}
