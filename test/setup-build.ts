// Builds dist if the source has changed: real tests run what users run.
import { execFileSync } from "node:child_process";
import { join } from "node:path";

export default function setup(): void {
  execFileSync(process.execPath, [join(import.meta.dirname, "../scripts/prepare.js")]);
}
