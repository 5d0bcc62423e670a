// Parses an exception to a cluster's seal.

export interface AllowedHost {
  /** A name or an IPv4 address. */
  readonly host: string;
  readonly port: number;
}

export const ALLOWED_HOST_FORM =
  'a name or an IPv4 address with its port, such as "api.example.com:443"';

const HOST_NAME = /^(?=.{1,253}$)(?:[a-z\d_][\w-]{0,62}\.)*[a-z\d_][\w-]{0,62}$/i;
const MAX_PORT = 65_535;

export function isHostName(text: string): boolean {
  return HOST_NAME.test(text);
}

/** Null unless the text is HOST:PORT. */
export function parseAllowedHost(text: string): AllowedHost | null {
  const [, host = "", digits] = /^(.*):(\d+)$/.exec(text) ?? [];
  const port = Number(digits);
  return isHostName(host) && port > 0 && port <= MAX_PORT
    ? { host: host.toLowerCase(), port }
    : null;
}
