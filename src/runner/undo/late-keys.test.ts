import { expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import type { Op } from "../../core/operations/index.ts";
import type { Residue } from "../../core/target/target.ts";
import { removeLateKeys } from "./late-keys.ts";

const DELETE: Op = { op: "etcd.deletePrefix", prefix: "/firedrill/old/" };
const KEYS: Residue = { kind: "filler-keys", what: "3 keys", fix: [DELETE] };
const DOWN: Residue = {
  kind: "member-down",
  what: "m2 is down",
  fix: [{ op: "member.start", member: "m2" }],
};

test.each([
  [
    "late keys are deleted, and the target is scanned again",
    [DOWN, KEYS],
    [[DELETE], ["3 keys"], []],
  ],
  ["other residue is left alone", [DOWN], [[], [], [DOWN]]],
])("%s", async (_name, found, expected) => {
  const target = memoryTarget();
  const removed: unknown[] = [];
  const left = await removeLateKeys(
    target,
    found,
    (what) => removed.push(what),
    new AbortController().signal,
  );
  expect([target.performed, removed, left]).toEqual(expected);
});
