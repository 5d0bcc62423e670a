import { expect, it } from "vitest";
import { decimalId, hexId, keyAfter, prefixRange } from "./wire.ts";

it("turns 64-bit ids to hex and back without losing a bit", () => {
  expect(hexId("18446744073709551615")).toBe("ffffffffffffffff");
  expect(decimalId("8e9e05c52164694d")).toBe("10276657743932975437");
  expect(hexId(decimalId("9007199254740993"))).toBe("9007199254740993");
  expect(hexId("0")).toBeNull();
});

it("ends a prefix's range before the next sibling", () => {
  expect(prefixRange("/a/")).toEqual({ key: Buffer.from("/a/"), range_end: Buffer.from("/a0") });
  // "ÿ" ends in a byte below 0xff in UTF-8, so only the empty prefix reaches the end of all keys.
  expect(prefixRange("")).toEqual({ key: Buffer.from([0]), range_end: Buffer.from([0]) });
  expect(keyAfter(Buffer.from("a"))).toEqual(Buffer.from([0x61, 0]));
});
