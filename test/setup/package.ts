// Real tests run what users get: the packed package. Only its playbooks' limits are widened.
import { execFileSync } from "node:child_process";
import { chmodSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { extractSync } from "tar";
import { widenPlaybooks } from "../support/wide-limits.ts";

export default function setup(): (() => void) | undefined {
  // Several suites of one run share it.
  if (process.env["FIREDRILL_TEST_PACKAGE"] !== undefined) return undefined;
  const dir = mkdtempSync(join(tmpdir(), "fd-package-"));
  // Some tests run it as another user.
  chmodSync(dir, 0o755);
  const inCheckout = { cwd: join(import.meta.dirname, "../.."), stdio: "pipe" } as const;
  execFileSync(process.execPath, ["scripts/prepare.js"], inCheckout);
  execFileSync("npm", ["pack", "--ignore-scripts", "--pack-destination", dir], inCheckout);
  const [tarball = ""] = readdirSync(dir);
  extractSync({ file: join(dir, tarball), cwd: dir });
  widenPlaybooks(join(dir, "package"));
  process.env["FIREDRILL_TEST_PACKAGE"] = join(dir, "package");
  return () => rmSync(dir, { recursive: true, force: true });
}
