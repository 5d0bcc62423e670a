import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { REWIND_FUNCTIONS } from "./rewind-functions.ts";

test.each([
  { own: "in service", peer: "down", result: "rewound" },
  { own: "in service", peer: "running", result: "keeps the data" },
  { own: "held", peer: "running", result: "rewound" },
])("etcd is $own and its peer $peer: $result", async ({ own, peer, result }) => {
  const dir = mkdtempSync(join(tmpdir(), "firedrill-rewind-"));
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  onTestFinished(() => {
    server.close();
    rmSync(dir, { recursive: true });
  });
  for (const folder of ["member", ".tag/member"]) mkdirSync(join(dir, folder), { recursive: true });
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  if (peer === "down") await once(server.close(), "close");
  const script = `fd_dir=$1 fd_data=$1
${REWIND_FUNCTIONS}
dm_scan() { echo "${own === "held" ? "h" : "m"} etcd"; }
sleep() { command sleep ${peer === "down" ? 0.3 : 0.01}; }
back() { echo rewound; }
dm_watch_members "127.0.0.1:$2"
dm_await_members
dm_rewind back tag
wait`;
  expect(execFileSync("sh", ["-c", script, "sh", dir, String(port)], { encoding: "utf8" })).toContain(result);
});
