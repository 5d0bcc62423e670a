// Records `firedrill demo` in a terminal, at its real speed, as docs/images/demo.svg.
//   node scripts/record-demo.ts      (needs etcd, and Debian's termtosvg)
import { copyFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createWorkplace, ROOT } from "./samples/workplace.ts";

const SCREEN = "100x30";
const LAST_FRAME_MS = 12_000;
const MIN_FRAME_MS = 300;

const { dir, run, write } = createWorkplace("demo");
// The recorder ignores its command's exit code.
write("demo.sh", "echo '$ firedrill demo'\nfiredrill demo && touch passed\n");
// It also stops at the end of its input, which a pipe that it holds open never reaches.
run(`mkfifo input && termtosvg record demo.cast -g ${SCREEN} -c 'sh demo.sh' <> input`);
run("test -e passed");
// The default theme draws bold green, and so the verdict, in nearly its background colour.
run(`termtosvg render demo.cast demo.svg -t ubuntu -m ${MIN_FRAME_MS} -D ${LAST_FRAME_MS}`);
copyFileSync(join(dir, "demo.svg"), join(ROOT, "docs/images/demo.svg"));
rmSync(dir, { recursive: true });
