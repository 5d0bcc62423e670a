import { errorLine } from "../../../core/errors.ts";
import type { Env } from "../../../util/files/user-folders.ts";
import { redactOutput } from "../../../util/redact.ts";

const MAX_LENGTH = 300;

/**
 * An SDK's error as one line without secrets. JSON.parse quotes its input, and Amazon and Google
 * quote a login program's command or output.
 */
export function describeSdkError(error: unknown, env: Env): string {
  return redactOutput(errorLine(error), env)
    .replace(/Command failed: .*/s, "credential_process failed")
    .replace(
      /(The executable failed with exit code: \S+|(?:executable returned|output file contained) an invalid response).*/s,
      "$1",
    )
    .replace(/Provided command: .*/s, "the executable's command could not be parsed")
    .replace(/(Unexpected token|").*is not valid JSON/s, "invalid JSON")
    .replace(/\s*RequestId:.*/s, "")
    .replace(/\s+/g, " ")
    .slice(0, MAX_LENGTH)
    .replace(/[. ]+$/, "");
}
