// Compares the result in another version's run.json with the one that its runner journaled.
import { join } from "node:path";
import { say } from "../../text/say.ts";
import { isObject } from "../../util/json.ts";
import { hasResult, readJson } from "../other-version.ts";
import type { Check } from "./check.ts";
import type { FilesCompared } from "./files.ts";

/**
 * `finished` is the data of the journal's last `run.finished`. A run.json that was regenerated
 * needs no such check.
 */
export function checkStoredResult(
  dir: string,
  finished: unknown,
  { reworded }: FilesCompared,
): readonly Check[] {
  if (!reworded.includes("run.json") || !isObject(finished)) return [];
  const ok = hasResult(readJson(join(dir, "run.json")), finished);
  const detail = ok
    ? say`its outcome and verdicts are the journal's`
    : say`the outcome or a verdict in run.json is not the journal's, whose outcome is "${String(finished["outcome"])}"`;
  return [{ name: "run.json", ok, detail }];
}
