import { expect, test } from "vitest";
import { rulings } from "../../../test/support/guarded.ts";
import { saying } from "../../../test/support/message-values.ts";
import { createError } from "../../core/errors.ts";
import type { Target } from "../../core/target/target.ts";
import { say } from "../../text/say.ts";
import { checkFreeze } from "./freeze-guards.ts";

const minute = (count: number) => new Date(count * 60_000);
const check = (freeze: NonNullable<Target["freeze"]>) =>
  rulings(checkFreeze({ freeze }, minute(10), 5 * 60_000));

test.each([
  [[], "freeze allows"],
  [[1, 16], "freeze allows"],
  [[9], "freeze refuses: a change freeze is in effect"],
  [[14], "freeze refuses: a change freeze begins"],
  [[14, 12], "begins at 1970-01-01T00:12"],
])("a run from minute 10 to 15, and freezes of two minutes from %j", (starts, ruling) => {
  const windows = starts.map((start) => ({
    from: minute(start),
    until: minute(start + 2),
    reason: "sale",
  }));
  expect(
    check((from, until) => windows.filter((each) => each.from < until && each.until > from)),
  ).toEqual(saying(ruling));
});

test("no calendar allows a run, and an unreadable one refuses it", () => {
  const failing = (error: Error) => () => {
    throw error;
  };
  expect(checkFreeze({}, minute(0), 1)).toEqual([]);
  expect(check(failing(createError("USAGE", say`it is cut`)))).toEqual(
    saying("freeze refuses: the freeze windows cannot be read"),
  );
  expect(() => check(failing(new TypeError("a bug")))).toThrow("a bug");
});
