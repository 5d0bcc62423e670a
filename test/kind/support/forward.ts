// forward.ts FROM TO [COMMAND...]: forwards connections, each end being a loopback port or a socket's
// path. With a command, it runs that once it listens, and ends with it.
import { spawn } from "node:child_process";
import { connect, createServer } from "node:net";

const [, , from = "", to = "", program, ...args] = process.argv;
const place = (end: string) =>
  /^\d+$/.test(end) ? { host: "127.0.0.1", port: Number(end) } : { path: end };

createServer((caller) => {
  const callee = connect(place(to));
  caller.on("error", () => callee.destroy()).pipe(callee);
  callee.on("error", () => caller.destroy()).pipe(caller);
}).listen(place(from), () => {
  if (program !== undefined)
    spawn(program, args, { stdio: "inherit" }).on("exit", (code) => process.exit(code ?? 1));
});
