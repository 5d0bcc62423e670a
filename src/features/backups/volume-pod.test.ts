import { join } from "node:path";
import { expect, test } from "vitest";
import { removeReader } from "./volume-pod.ts";

test("only a missing note means that no reader pod is left", async () => {
  expect(await removeReader(join(import.meta.dirname, "../../backups/no-such-note"))).toBe(false);
  await expect(removeReader(import.meta.dirname)).rejects.toMatchObject({ code: "EISDIR" });
});
