// Release 1 reads an order's name, and release 2 its title.
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { Pool } from "pg";

const isOld = process.env.RELEASE === "1";
const pool = new Pool().on("error", (error) => console.error(error.message));

async function canRead(column) {
  try {
    await pool.query(`SELECT ${column} FROM orders LIMIT 1`);
    return true;
  } catch (error) {
    console.error(`error: ${error.message}`);
    return false;
  }
}

if (isOld && process.env.REFUSES_NEWER_SCHEMA === "true" && (await canRead("title"))) {
  console.error("the database has a migration that this release doesn't know");
  process.exit(1);
}

/** Only /orders needs a login. Like a careless application, it logs the password. */
async function answerMember(request, response) {
  const session = `id=signed-with-${process.env.SIGNING}`;
  if (request.url === "/login") {
    const password = new URLSearchParams(await text(request)).get("pin");
    console.error(`error: careless login with ${password}`);
    return response
      .writeHead(password === "opensesame-2" ? 200 : 401, { "set-cookie": session })
      .end();
  }
  if (request.headers.cookie !== session) return response.writeHead(401).end();
  const isWrite = request.method === "POST";
  const query = isWrite
    ? "INSERT INTO orders (name) VALUES ('new')"
    : "SELECT 1 FROM orders LIMIT 1";
  const works = await pool.query(query).then(Boolean, () => false);
  return response.writeHead(works ? 200 : 500).end("Your orders");
}

async function answer(request, response) {
  if (["/login", "/orders"].includes(request.url)) return await answerMember(request, response);
  const works = request.url === "/healthz" || (await canRead(isOld ? "name" : "title"));
  if (!server.listening) response.setHeader("Connection", "close");
  response.writeHead(works ? 200 : 500).end();
}

const server = createServer((request, response) => void answer(request, response)).listen(8080);
process.on("SIGTERM", () => server.close(() => process.exit()));
