// Who may read the metrics of `overdue --listen`.
import { tmpdir } from "node:os";
import { expect, onTestFinished, test, vi } from "vitest";
import { fakeBucket } from "../../../../test/support/fake-bucket.ts";
import { captureIo, invokeCli } from "../../../../test/support/run-cli.ts";
import { freeHost } from "../../../../test/support/store-servers.ts";
import { runCli } from "../../../cli/main.ts";

async function listen(address: string): Promise<URL> {
  const store = await fakeBucket();
  const { port } = new URL(`http://${await freeHost()}`);
  const [stop, printed] = [new AbortController(), Promise.withResolvers<string>()];
  const ended = runCli(["overdue", "--listen", `${address}${port}`, store.url], {
    ...captureIo(tmpdir(), { env: store.env }).io,
    interrupted: stop.signal,
    stderr: { columns: 80, write: printed.resolve },
  });
  onTestFinished(async () => {
    stop.abort();
    await ended;
    store[Symbol.dispose]();
  });
  const link = new URL(/http:\S+/.exec(await printed.promise)?.[0] ?? "");
  await vi.waitFor(async () => expect((await fetch(link)).status).toBe(200), { timeout: 20_000 });
  return link;
}

test("a port alone serves on loopback, and only at the secret link", async () => {
  const link = await listen("");
  expect(link.href).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/[\da-f]{32}\/metrics$/);
  expect((await fetch(new URL("/metrics", link))).status).toBe(404);
});

test("a named address serves /metrics", async () => {
  expect((await listen("127.0.0.1:")).pathname).toBe("/metrics");
});

test.each(["0", "70000", "shop:9090", "1.2:9090", "10.0.0.5"])("%s is refused", async (value) => {
  const { code, err } = await invokeCli(tmpdir(), "overdue", "--listen", value, "s3://drills");
  expect([code, err]).toEqual([2, expect.stringContaining(`--listen "${value}" must be a port`)]);
});
