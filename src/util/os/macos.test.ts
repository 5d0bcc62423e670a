// Output in the formats of Apple's ps (adv_cmds, ps/print.c) and of lsof(8).
import { expect, test } from "vitest";
import { parseCommands } from "./macos-commands.ts";
import { parseLsof } from "./macos-sockets.ts";

test("a command line keeps the spaces and letters of its paths", () => {
  const listing = [
    "    1 /sbin/launchd",
    "  512 /opt/homebrew/bin/etcd --name=m1 --data-dir=/Users/Ren M-CM-)e/M-fM^UM-0/m1 --x=TOM-XM-Y",
    "98304 /usr/local/bin/node /a b/supervisor.js /Users/voilM-C\\240/lab",
    "  600 (etcd)",
  ];
  expect(parseCommands(listing.join("\n"))).toEqual([
    { pid: 1, args: ["/sbin/launchd"] },
    {
      pid: 512,
      args: [
        "/opt/homebrew/bin/etcd",
        "--name=m1",
        "--data-dir=/Users/Ren ée/数/m1",
        "--x=TOM-XM-Y",
      ],
    },
    { pid: 98_304, args: ["/usr/local/bin/node /a b/supervisor.js /Users/voilà/lab"] },
    { pid: 600, args: ["(etcd)"] },
  ]);
});

test("lsof's fields give each socket's process and ports", () => {
  const listing =
    "p512\ncetcd\nf7\nn127.0.0.1:12380\nf12\nn127.0.0.1:50632->127.0.0.1:22380\n" +
    "p77\ncGoogle Chrome Helper\nf3\nn*:3000\nf4\nn[::1]:50000->[::1]:443\nf5\nn*:*\n";
  expect(parseLsof(listing)).toEqual([
    { pid: 512, command: "etcd", localPort: 12_380, remotePort: null },
    { pid: 512, command: "etcd", localPort: 50_632, remotePort: 22_380 },
    { pid: 77, command: "Google Chrome Helper", localPort: 3000, remotePort: null },
    { pid: 77, command: "Google Chrome Helper", localPort: 50_000, remotePort: 443 },
  ]);
});
