import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { attempt } from "../../test/support/attempts.ts";
import { fakeBucket } from "../../test/support/fake-bucket.ts";
import { captureIo } from "../../test/support/run-cli.ts";
import { openTarget } from "../app/target/open-target.ts";
import { createError } from "../core/errors.ts";
import { openBucket } from "../features/buckets/clients/bucket.ts";
import { addAttempts } from "../features/offsite/records.ts";
import { say } from "../text/say.ts";
import { calls } from "./calls.ts";

vi.mock("../app/target/open-target.ts", { spy: true });

test("recover lists a bucket's run whose runner still holds the cluster", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fd-api-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  using server = await fakeBucket();
  using bucket = openBucket(server.url, server.env);
  const { io } = captureIo(dir, { env: server.env });
  const open = {
    ...attempt("2026-01-05", null),
    openOn: { type: "cluster", name: "shop", fingerprint: "f" },
  };
  await addAttempts(bucket, "shop", [open], io.interrupted);
  vi.mocked(openTarget).mockRejectedValue(
    createError("LOCKED", say`this exercise is already running`),
  );
  expect(await calls.recover(io, { reports: server.url })).toEqual({
    ok: false,
    running: [open.run],
    runs: [],
  });
});
