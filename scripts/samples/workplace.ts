// The folder in which one part of the samples is recorded.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";

export const ROOT = join(import.meta.dirname, "../..");
export const OPERATOR = "sre-on-call";
/** Journals record PATH, so these programs are linked into a neutral one. */
const PROGRAMS = ["docker", "etcd", "etcdctl", "etcdutl", "helm", "kind", "kubectl"];

export interface Workplace {
  readonly dir: string;
  readonly reports: string;
  readonly env: NodeJS.ProcessEnv;
  /** Runs a shell command in `dir`. Throws unless it exits with `code`. */
  readonly run: (line: string, code?: number) => void;
  readonly write: (name: string, text: string) => void;
}

/** Its path stays in the journals, so it is the same on every machine. */
export function createWorkplace(part: string): Workplace {
  const dir = `/tmp/firedrill-${part}`;
  if (existsSync(dir)) throw new Error(`"${dir}" is left from an earlier recording. Delete it.`);
  const bin = join(dir, "bin");
  const reports = join(dir, "reports");
  const path = (process.env["PATH"] ?? "").split(delimiter);
  mkdirSync(dir, { mode: 0o700 });
  mkdirSync(bin);
  symlinkSync(process.execPath, join(bin, "node"));
  symlinkSync(join(ROOT, "bin/firedrill.js"), join(bin, "firedrill"));
  for (const name of PROGRAMS) {
    const folder = path.find((each) => existsSync(join(each, name)));
    if (folder !== undefined) symlinkSync(join(folder, name), join(bin, name));
  }
  const env = {
    ...process.env,
    PATH: `${bin}:/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin`,
    FIREDRILL_HOME: join(dir, "home"),
    FIREDRILL_REPORTS: undefined,
    FIREDRILL_LANG: "en",
    // The demo's recording needs the live view and its colours.
    CI: undefined,
    NO_COLOR: undefined,
    TERM: "xterm-256color",
    LC_ALL: "C.UTF-8",
  };
  return {
    dir,
    reports,
    env,
    write: (name, text) => writeFileSync(join(dir, name), text),
    run: (line, code = 0) => {
      process.stdout.write(`$ ${line}\n`);
      const { status } = spawnSync("sh", ["-c", line], {
        cwd: dir,
        env,
        stdio: ["ignore", "inherit", "inherit"],
      });
      if (status !== code)
        throw new Error(`"${line}" exited with ${status}, not ${code}. See ${dir}.`);
    },
  };
}
