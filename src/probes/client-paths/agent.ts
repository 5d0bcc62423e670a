// Entry point of a pod that tries the clients' paths: `node -e THIS TOKEN_DIGEST SILENCE_MS`. It
// sends only when the runner asks, and exits after SILENCE_MS without a question.
import { Resolver } from "node:dns/promises";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { AGENT_PORT } from "../service/protocol.ts";
import { serveLines } from "../service/serve-lines.ts";
import { PAGE, PAGE_PORT, type PathQuestion, REQUEST_MS, TOKEN_FOLDER } from "./protocol.ts";
import { type PodSettings, tryPaths } from "./try-paths.ts";

const [tokenDigest = "", silenceMs] = process.argv.slice(-2);
const silence = setTimeout(() => process.exit(0), Number(silenceMs));
// Process 1 of a container ignores signals that it doesn't handle.
process.on("SIGTERM", () => process.exit(0));

const pod: PodSettings = {
  readCredentials: () => ({
    token: readFileSync(`${TOKEN_FOLDER}/token`, "utf8"),
    ca: readFileSync(`${TOKEN_FOLDER}/ca.crt`, "utf8"),
  }),
  api: {
    host: process.env["KUBERNETES_SERVICE_HOST"] ?? "",
    port: Number(process.env["KUBERNETES_SERVICE_PORT"] ?? 443),
  },
  resolvConf: readFileSync("/etc/resolv.conf", "utf8"),
  resolveSrv: (name) => new Resolver({ timeout: REQUEST_MS, tries: 1 }).resolveSrv(name),
};

createServer((_, response) => response.end(PAGE)).listen(PAGE_PORT);
serveLines(tokenDigest, (question: PathQuestion) => {
  silence.refresh();
  return tryPaths(question, pod);
}).listen(AGENT_PORT, "127.0.0.1");
