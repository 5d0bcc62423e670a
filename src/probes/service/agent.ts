// Entry point of the probing pod: `node -e THIS TOKEN_DIGEST SILENCE_MS`. It stops sending after
// SILENCE_MS without contact from the runner, and exits KEEP_MS later.
import { readFileSync } from "node:fs";
import { clusterLookup } from "./cluster-dns.ts";
import { AGENT_PORT } from "./protocol.ts";
import { createAgent } from "./serve.ts";

/** Time for `recover` to collect the samples. */
const KEEP_MS = 3_600_000;

const [tokenDigest = "", silenceMs] = process.argv.slice(-2);
const resolvConf = readFileSync("/etc/resolv.conf", "utf8");
const expiry = new AbortController();
const expire = (): void => {
  expiry.abort();
  setTimeout(() => process.exit(0), KEEP_MS);
};
let silence = setTimeout(expire, Number(silenceMs));
// Process 1 of a container ignores signals that it doesn't handle.
process.on("SIGTERM", () => process.exit(0));

// The node tracks an unanswered connection for two minutes, and routes the next one from that port
// to the same dead pod. Rotating ports keeps one failed request from failing a later one. The range
// lies above mesh listeners and below the kernel's ephemeral ports.
const [FIRST_PORT, PORTS] = [16_384, 16_384];
let connections = 0;

createAgent({
  tokenDigest,
  lookup: (deadlineMs) => clusterLookup(resolvConf, deadlineMs),
  nextPort: () => FIRST_PORT + (connections++ % PORTS),
  expiry: expiry.signal,
  onContact: () => silence.refresh(),
  onReset: (ms) => {
    clearTimeout(silence);
    silence = setTimeout(expire, ms);
  },
}).listen(AGENT_PORT, "127.0.0.1");
