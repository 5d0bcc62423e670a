import { expect, test } from "vitest";
import { notePause } from "./sessions.ts";

test("a password is given up when it was rejected three times, whatever errors came between", () => {
  const session = { pauseMs: 500, rejections: 0 };
  const pauses = ["401", "503", "403", "503", "401"].map((detail) =>
    notePause(session, { detail }),
  );
  expect(pauses).toEqual([4000, 500, 15_000, 500, Infinity]);
});
