// Keeps temporary AWS credentials fresh. Amazon's SDK is loaded when the first are needed.

import { say } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { deadline, wallNow } from "../../../../util/clock.ts";
import type { Env } from "../../../../util/files/user-folders.ts";
import { trimVariables } from "../../../../util/pasted.ts";
import { unlessAborted } from "../../../../util/unless-aborted.ts";
import type { BucketAccess } from "./aws-settings.ts";
import type { Credentials } from "./sign-v4.ts";

export interface AwsLogin {
  /**
   * Null if there are none. Throws BUCKET_UNREACHABLE for a refusal; any other error is transient.
   */
  readonly credentials: (signal: AbortSignal) => Promise<Credentials | null>;
  /** Drops credentials that the server calls expired. */
  readonly forget: () => void;
}

const LOGIN_MS = 50_000;
const RENEW_BEFORE_MS = 300_000;
const MIN_RENEWAL_GAP_MS = 30_000;

/** A command opens its bucket many times, and a credential_process may prompt on every call. */
const logins = new WeakMap<Env, AwsLogin>();

export function sharedLogin(access: BucketAccess, env: Env): AwsLogin {
  const login = logins.get(env) ?? createLogin(access, trimVariables(env));
  logins.set(env, login);
  return login;
}

function createLogin(access: BucketAccess, env: Env): AwsLogin {
  // Expiry goes by the wall clock, which keeps running while a laptop sleeps.
  const nowMs = (): number => wallNow().getTime();
  let held: Credentials | null = null;
  let [expiresMs, askedMs] = [0, 0];
  let pending: Promise<void> | null = null;
  const renew = async (): Promise<void> => {
    askedMs = nowMs();
    using limit = deadline(say`the AWS login`, LOGIN_MS);
    const { fetchIdentity } = await import("./aws-sdk.ts");
    const identity = await unlessAborted(fetchIdentity(access, env, limit.signal), limit.signal);
    if (identity === null && nowMs() < expiresMs) return;
    held = identity && { ...identity, sessionToken: identity.sessionToken ?? null };
    expiresMs =
      identity === null
        ? nowMs() + MIN_RENEWAL_GAP_MS
        : (identity.expiration?.getTime() ?? Number.POSITIVE_INFINITY);
  };
  const renewOnce = (): Promise<void> =>
    (pending ??= renew().finally(() => {
      pending = null;
    }));
  return {
    credentials: async (signal) => {
      signal.throwIfAborted();
      if (nowMs() >= expiresMs) await unlessAborted(renewOnce(), signal);
      // Credentials outlive their session, so an early renewal may fail.
      else if (nowMs() > Math.max(expiresMs - RENEW_BEFORE_MS, askedMs + MIN_RENEWAL_GAP_MS))
        void bestEffort(renewOnce());
      return held;
    },
    forget: () => {
      expiresMs = 0;
    },
  };
}
