// A file that could not be written: which one, why, and what to do about that cause.
import { type Message, messageText, say } from "../../text/say.ts";

const NO_ROOM: ReadonlySet<string> = new Set(["ENOSPC", "EDQUOT", "EFBIG"]);
const NOT_ALLOWED: ReadonlySet<string> = new Set(["EACCES", "EPERM", "EROFS"]);

/** The code of an error of the system's ("ENOSPC"); null for any other. */
export function systemCode(error: unknown): string | null {
  const code = error instanceof Error && "code" in error ? error.code : null;
  return typeof code === "string" && /^E[A-Z0-9]+$/.test(code) ? code : null;
}

/** What helps against a system's error while writing. `another` names what can be chosen instead. */
export function writeHint(code: string | null, another = say`another path`): Message {
  if (code !== null && NO_ROOM.has(code)) return say`free some space, or name ${another}`;
  if (code !== null && NOT_ALLOWED.has(code)) return say`writing there is not allowed: check permissions and mount, or name ${another}`;
  if (code === "ENOENT") return say`the folder does not exist and cannot be created: name ${another}`;
  if (code === "ENOTDIR") return say`part of the path is a file, not a folder: name ${another}`;
  if (code === "EISDIR") return say`it is a folder: name a file`;
  return say`check the path, or name ${another}`;
}

/** Whether the system refused for want of space or permission. */
export function isSystemRefusal(error: unknown): error is Error {
  const code = systemCode(error) ?? "";
  return NO_ROOM.has(code) || NOT_ALLOWED.has(code);
}

/** Not a bug: the disk, or whoever named the path. Nothing half-written has the name. */
export class FileWriteError extends Error {
  /** As the system's own errors have it. */
  readonly code: string;
  readonly said: Message;
  readonly cure: Message;
  constructor(file: string, code: string, cause: unknown) {
    const said = say`"${file}" cannot be written (${code})`;
    super(messageText(said), { cause });
    this.said = said;
    this.name = "FileWriteError";
    this.code = code;
    this.cure = writeHint(code);
  }
}
