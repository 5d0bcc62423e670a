// A team's application: `migrate` creates its table, and `serve` answers if it can read that.
const { createServer } = require("node:http");
const { connect } = require("node:net");

const url = new URL(process.env.DATABASE_URL);

function frame(type, text) {
  const length = Buffer.alloc(4);
  length.writeInt32BE(text.length + 4);
  return Buffer.concat([Buffer.from(type), length, Buffer.from(text)]);
}

/** Sends one statement to a PostgreSQL that trusts its clients. */
async function query(sql) {
  const socket = connect(url.port || 5432, url.hostname);
  socket.write(frame("", `\0\x03\0\0user\0${url.username}\0database\0${url.pathname.slice(1)}\0\0`));
  socket.write(Buffer.concat([frame("Q", `${sql}\0`), frame("X", "")]));
  const answer = (await socket.toArray()).join("");
  if (/ERROR|FATAL/.test(answer) || answer === "") throw new Error(`the database said: ${answer}`);
}

if (process.argv[2] === "migrate") {
  void query(process.env.MIGRATION ?? "CREATE TABLE IF NOT EXISTS notes (text text)");
} else {
  fetch(process.env.TELEMETRY_URL).catch(() => {});
  createServer((request, response) => {
    const work = request.url === "/notes" ? query("SELECT 1 FROM notes") : Promise.resolve();
    work.then(
      () => response.end("ok"),
      () => response.writeHead(500).end(),
    );
  }).listen(8080);
  process.on("SIGTERM", () => process.exit());
}
