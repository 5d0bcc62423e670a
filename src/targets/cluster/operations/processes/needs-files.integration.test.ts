import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { scratchFolder } from "../../../../../test/support/scratch-folder.ts";
import { messageText } from "../../../../text/say.ts";
import { needsStartFiles } from "./needs-files.ts";

// The script reads /proc.
test.runIf(process.platform === "linux")(
  "a process needs its input files, and not its logs",
  async () => {
    const dir = scratchFolder();
    const [key, cert] = [join(dir, "sa.pub"), join(dir, "peer.crt")];
    for (const file of [key, cert]) writeFileSync(file, "");
    const flags = [
      `--service-account-key-file=${key}`,
      `--log-file=${dir}/a`,
      `--audit-log-path=${dir}/b`,
    ];
    const child = spawn("sh", ["-c", "echo; read -r line", "sh", ...flags], {
      env: { ETCD_PEER_CERT_FILE: cert },
    });
    onTestFinished(() => void child.kill());
    await once(child.stdout, "data");
    const script = async (text: string, args: string[]) => ({
      ...(await promisify(execFile)("sh", ["-c", text, "sh", ...args])),
      exitCode: 0,
    });
    const check = needsStartFiles(
      { role: "apiserver", machine: { name: "cp-1", access: { script } } } as never,
      {
        scan: async () => ({ processes: [{ role: "apiserver", pid: child.pid }] }) as never,
      },
    );
    const { find } = "find" in check ? check : expect.unreachable();
    const { signal } = new AbortController();
    expect((await find(signal)).ok).toBe(true);
    for (const file of [key, cert]) rmSync(file);
    const { ok, found } = await find(signal);
    expect([ok, messageText(found)]).toEqual([false, `missing ${cert} and ${key}`]);
  },
);
