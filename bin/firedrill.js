#!/usr/bin/env node
// Starts what is built, or says why not. It imports nothing of ours before it knows that this Node can read it.
import { createRequire } from "node:module";

const require = createRequire(import.meta.url);

// As `engines` in package.json.
if (Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(
    `firedrill: Node 26 or newer is needed, and this is ${process.version} (${process.execPath})\n  next: install a newer Node, or put it first on PATH\n`,
  );
  process.exitCode = 2;
} else if (require("node:fs").existsSync(new URL("../dist/cli/main.cjs", import.meta.url))) {
  // Node keeps compiled code beside the source, under the same permissions. A read-only package goes without.
  require("node:module").enableCompileCache(
    require("node:url").fileURLToPath(new URL("../dist/.compiled", import.meta.url)),
  );
  await require("../dist/cli/main.cjs").main();
} else {
  process.stderr.write(
    "firedrill: it is not built yet\n  next: run `npm ci` in its folder, and `npm run build` where npm runs no scripts\n",
  );
  process.exitCode = 2;
}
