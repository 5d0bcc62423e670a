import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execa } from "execa";
import { expect, onTestFinished, test } from "vitest";
import { REWIND_FUNCTIONS } from "./rewind-functions.ts";

/** One of two members. */
async function rewind({ own, peer }: { readonly own: string; readonly peer: string }) {
  const data = mkdtempSync(join(tmpdir(), "firedrill-rewind-"));
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  onTestFinished(() => {
    server.close();
    rmSync(data, { recursive: true });
  });
  for (const folder of ["timer", "member", ".fd-1/member"])
    mkdirSync(join(data, folder), { recursive: true });
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  if (peer === "down") await once(server.close(), "close");
  const script = `fd_dir=$1/timer fd_data=$1
${REWIND_FUNCTIONS}
dm_scan() { echo "${own === "held" ? "h" : "m"} etcd"; }
sleep() { command sleep ${peer === "down" ? 0.3 : 0.01}; }
back() { echo rewound; }
dm_watch_members "http://127.0.0.1:$2"
said=$(dm_await_members)
dm_rewind back fd-1
wait`;
  return (await execa("sh", ["-c", script, "sh", data, String(port)])).stdout;
}

test.each([
  { own: "in service", peer: "down", result: "rewound" },
  { own: "in service", peer: "running", result: "keeps the data" },
  { own: "held", peer: "running", result: "rewound" },
])("etcd is $own and its peer $peer: $result", async (each) => {
  expect(await rewind(each)).toContain(each.result);
});
