import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { fakePrograms } from "../../../../test/support/fake-programs.ts";
import { scratchFolder } from "../../../../test/support/scratch-folder.ts";
import { UNITS } from "../../../nodes/layouts/timer-units.ts";
import { NODE_FOLDER } from "../../backups/core/rebuild.ts";
import { claimNodes } from "./stock.ts";

test("a spare machine's wipe is enabled in unit files, which a reboot keeps", async () => {
  using fake = fakePrograms();
  for (const name of ["systemctl", "systemd-run", "nft", "ip", "iptables-save", "curl", "sync"])
    fake.add(name, "");
  const root = scratchFolder();
  const [units, folder] = [join(root, "units"), join(root, "copy")];
  mkdirSync(units);
  const script = async (text: string, [tag = ""]: readonly string[]) => {
    const input = text.replaceAll(UNITS, units).replaceAll(NODE_FOLDER, folder);
    // The real wipe would read this machine's own folders.
    execFileSync("sh", ["-s", tag, "true"], { input });
    return { exitCode: 0, stdout: "", stderr: "" };
  };
  const nodes = [{ name: "first", sshPort: 22, access: { script } }];
  const stock = { distribution: { procedures: { nodeFunctions: "" } }, files: [] };
  await claimNodes(nodes as never, "tag", stock as never, new AbortController().signal);

  expect(readdirSync(folder)).toContain("lease");
  const read = (kind: string) => readFileSync(join(units, `firedrill-wipe.${kind}`), "utf8");
  expect(read("service")).toContain(`ExecStart=/bin/sh ${folder}/wipe.sh due`);
  expect(read("timer")).toContain("WantedBy=timers.target");
  expect(fake.calls()).toContain("systemctl enable --no-reload firedrill-wipe.timer");
});
