import { say } from "../text/say.ts";
import { createError, type FiredrillError } from "./errors.ts";

/** Only a build that leaves out features can throw this. */
export function missingFeature(what: string): FiredrillError {
  return createError(
    "TARGET_LACKS_CAPABILITY",
    say`this build of Firedrill does not support ${what}`,
  );
}
