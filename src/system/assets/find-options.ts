import type { TargetHost } from "../../core/target/target-type.ts";
import type { Text } from "../../text/say.ts";
import { cacheFolder } from "../../util/files/user-folders.ts";

export interface FindOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Cache for downloaded programs. */
  readonly cacheDir: string;
  readonly isRoot: boolean;
  /** Called with a message before each slow step. */
  readonly onProgress: (what: Text) => void;
}

/** This process's options for finding or downloading programs. */
export function findOptions(
  { env, mayInstall }: TargetHost,
  onProgress: (what: Text) => void,
): FindOptions {
  return { env, cacheDir: cacheFolder(env), isRoot: mayInstall, onProgress };
}
