import type { Text } from "../../text/say.ts";

/** Expiry of Firedrill's credentials for a target. Contains no secret. */
export interface CredentialEnd {
  /** Such as `the token of user "sre"`. */
  readonly what: Text;
  readonly at: Date;
  /** It is read from a file that another program appears to keep current. */
  readonly mayBeRenewed: boolean;
}
