import type { Io } from "../app/io.ts";
import type { KnownKey } from "../evidence/known-keys.ts";
import type { ParsedOptions } from "./command.ts";

/** The public keys of --key, --review-key and --keys. Throws KEY_UNUSABLE. */
export async function loadVerifyKeys(io: Pick<Io, "cwd">, options: Pick<ParsedOptions, "text">): Promise<readonly KnownKey[]> {
  const { readKnownKeys, singleKey } = await import("../evidence/known-keys.ts");
  const [key, reviewKey, list] = [options.text("key"), options.text("review-key"), options.text("keys")];
  return [
    ...(key === undefined ? [] : [singleKey(key, io.cwd, "run")]),
    ...(reviewKey === undefined ? [] : [singleKey(reviewKey, io.cwd, "review")]),
    ...(list === undefined ? [] : readKnownKeys(list, io.cwd)),
  ];
}
