// A small shop in one program. With CATALOG_URL it is the front end, and without it the catalog.
import { createServer, get } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

const { CATALOG_URL } = process.env;
const PRODUCTS = ["Helmet", "Hose", "Ladder"];

function fetchProducts() {
  return new Promise((resolve, reject) => {
    // A kept connection would hang for minutes if the catalog's node were lost.
    const options = { agent: false, signal: AbortSignal.timeout(1500) };
    get(CATALOG_URL, options, (response) => resolve(text(response))).on("error", reject);
  });
}

async function showShop(response) {
  try {
    response.end(`For sale: ${await fetchProducts()}\n`);
  } catch (error) {
    console.error(`the catalog did not answer: ${error.message}`);
    response.writeHead(502).end();
  }
}

const server = createServer((request, response) => {
  if (request.url === "/healthz") response.end("ok\n");
  else if (CATALOG_URL === undefined) response.end(PRODUCTS.join(", "));
  else void showShop(response);
});

// Finishes the requests that it has, and takes no new ones.
process.on("SIGTERM", () => server.close(() => process.exit(0)));

// Stands for the time that a real application needs to start.
await sleep(3000);
server.listen(8080, () => console.log("listening on port 8080"));
