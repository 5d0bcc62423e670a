// Makes the tokens that replace removed values in `report pack --redact`. A token is a digest of a
// salt and the value. Given both, anyone can check it; the token alone reveals nothing.
import { hmacSha256, sha256 } from "../../../../util/digest.ts";

export interface Disclosure {
  readonly value: string;
  /** 64 hex digits, unique per value, so that disclosing one reveals nothing about the others. */
  readonly salt: string;
  /** The replacement in the redacted copy. */
  readonly token: string;
}

export interface Tokens {
  readonly tokenOf: (value: string) => string;
  /** 64 hex digits in place of a digest that must not leave. */
  readonly standIn: (digest: string) => string;
  /** Every replaced value, sorted by token, for the owner to keep. */
  readonly disclosures: () => readonly Disclosure[];
}

/**
 * Returns a maker of tokens that remembers what each replaced. `secret` is 64 hex digits that stay
 * with the owner; the same secret gives the same tokens.
 */
export function makeTokens(secret: string): Tokens {
  const known = new Map<string, Disclosure>();
  return {
    tokenOf: (value) => {
      const before = known.get(value);
      if (before !== undefined) return before.token;
      const salt = hmacSha256(secret, value);
      const token = `redacted:sha256:${sha256(`${salt}${value}`)}`;
      known.set(value, { value, salt, token });
      return token;
    },
    // Another key than the salts', which may be disclosed.
    standIn: (digest) => hmacSha256(sha256(secret), digest),
    disclosures: () => [...known.values()].sort((a, b) => (a.token < b.token ? -1 : 1)),
  };
}
