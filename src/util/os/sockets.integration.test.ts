import { type ChildProcess, spawn } from "node:child_process";
import { createServer, type Server, type Socket } from "node:net";
import { afterEach, describe, expect, test } from "vitest";
import { missingPrograms, needs } from "../../../test/support/needs.ts";
import { linuxSockets, parsePortRows } from "./linux-sockets.ts";
import { macosSockets } from "./macos-sockets.ts";

let child: ChildProcess | undefined;
let server: Server | undefined;
let socket: Socket | undefined;

afterEach(async () => {
  child?.kill("SIGKILL");
  socket?.destroy();
  await new Promise<void>((resolve) =>
    server === undefined ? resolve() : server.close(() => resolve()),
  );
  child = server = socket = undefined;
});

const TABLE = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:1F90 0100007F:C350 01 00000000:00000000 00:00000000 00000000  1000        0 123456 1 0000000000000000 20 4 30 10 -1
   1: 00000000000000000000000000000000:0016 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 99 1
   2: 0100007F:C350 0100007F:1F90 06 00000000:00000000 03:00000F5B 00000000     0        0 0 3 0000000000000000
`;

test("rows of the kernel's TCP table are matched by local port, not remote port", () => {
  expect(parsePortRows(TABLE, 8080)).toEqual([
    { localPort: 8080, remotePort: 50_000, listening: false, inode: 123_456 },
  ]);
  expect(parsePortRows(TABLE, 22)).toEqual([
    { localPort: 22, remotePort: 0, listening: true, inode: 99 },
  ]);
  expect(parsePortRows(TABLE, 50_000)).toEqual([
    { localPort: 50_000, remotePort: 8080, listening: false, inode: 0 },
  ]);
  expect(parsePortRows(TABLE, 1)).toEqual([]);
});

// lsof is the same program on Linux as on macOS.
const SYSTEMS = [
  ...(process.platform === "linux" ? [["/proc", linuxSockets, null] as const] : []),
  ["lsof", macosSockets, missingPrograms("lsof")] as const,
];

for (const [name, { findDialler, isListening, listenerOn }, missing] of SYSTEMS)
  describe(name, needs(missing), () => {
    test("requests made during a table read share one further read", async () => {
      server = createServer();
      const asked = Array.from({ length: 50 }, () => isListening(1, process.pid));
      const port = await new Promise<number>((resolve) => {
        server?.listen(0, "127.0.0.1", () => {
          const address = server?.address();
          resolve(typeof address === "object" && address !== null ? address.port : 0);
        });
      });
      // Requested after it listens, while reads are in flight, so a stale result would be wrong.
      expect(await isListening(port, process.pid)).toBe(true);
      expect(await Promise.all(asked)).toEqual(asked.map(() => false));
    });

    test("the dialling process is found by source port, only among the given pids", async () => {
      const arrived = Promise.withResolvers<Socket>();
      server = createServer((each) => arrived.resolve(each));
      const port = await new Promise<number>((resolve) => {
        server?.listen(0, "127.0.0.1", () => {
          const address = server?.address();
          resolve(typeof address === "object" && address !== null ? address.port : 0);
        });
      });
      child = spawn(process.execPath, ["-e", `require("node:net").connect(${port}, "127.0.0.1")`], {
        stdio: "ignore",
      });
      const pid = child.pid ?? 0;
      socket = await arrived.promise;
      const sourcePort = socket.remotePort ?? 0;
      expect(await findDialler(sourcePort, port, [process.pid, pid])).toEqual({ kind: "pid", pid });
      expect(await findDialler(sourcePort, port, [process.pid])).toEqual({ kind: "other" });
      expect(await findDialler(1, port, [process.pid, pid])).toEqual({ kind: "gone" });
      expect(await isListening(port, process.pid)).toBe(true);
      expect(await listenerOn(port)).toMatch(new RegExp(`^[^{}]+ \\(pid ${process.pid}\\)$`));
    });
  });
