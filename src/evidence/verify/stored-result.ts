// Compares the result in another version's run.json with the one that its runner journaled.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { say } from "../../text/say.ts";
import { isObject, parseJson } from "../../util/json.ts";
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
  const file = join(dir, "run.json");
  const record = existsSync(file) ? parseJson(readFileSync(file, "utf8")) : undefined;
  const { outcome, leftBroken, verdicts } = finished;
  const ok = isDeepStrictEqual(readResult(record), { outcome, leftBroken, verdicts });
  const detail = ok
    ? say`its outcome and verdicts are the journal's`
    : say`the outcome or a verdict in run.json is not the journal's, whose outcome is "${String(outcome)}"`;
  return [{ name: "run.json", ok, detail }];
}

function readResult(record: unknown): unknown {
  if (!isObject(record) || !Array.isArray(record["objectives"])) return null;
  const verdicts = record["objectives"].map((objective: unknown) =>
    isObject(objective) && isObject(objective["spec"])
      ? [objective["spec"]["id"], objective["verdict"]]
      : [],
  );
  const { outcome, leftBroken } = record;
  return { outcome, leftBroken, verdicts: Object.fromEntries(verdicts) as unknown };
}
