import { once } from "node:events";
import { createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { expect, test, vi } from "vitest";
import { sleep } from "../util/clock.ts";
import { openLink } from "./http2-link.ts";

// The clock is frozen, so every connection appears to end instantly.
vi.mock("../util/clock.ts", async (original) => {
  const clock = await original<typeof import("../util/clock.ts")>();
  return { ...clock, monoMs: () => 0, sleep: vi.fn<typeof sleep>(clock.sleep) };
});

test("a peer that hangs up at once is dialled again after a pause", async () => {
  let sessions = 0;
  const server = createServer().on("session", (session) => {
    sessions += 1;
    session.close();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  {
    using _link = openLink(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, {});
    await expect.poll(() => sessions, { timeout: 20_000 }).toBeGreaterThan(3);
  }
  server.close();
  expect(vi.mocked(sleep).mock.calls.length).toBeGreaterThanOrEqual(sessions - 1);
});
