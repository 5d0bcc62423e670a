import { expect, test } from "vitest";
import { etcdTurns } from "./etcd-turns.ts";

const never = new AbortController().signal;
const member = (name: string) => ({ name, peerUrl: "https://127.0.0.1:2380" });

test("concurrent starts run in turn, each after the previous member serves its peers", async () => {
  const seen: string[] = [];
  let asked = 0;
  const inTurn = etcdTurns(async ({ name }) => {
    seen.push(`${name}?`);
    asked += 1;
    return asked % 2 === 0;
  });
  const start = (name: string) => inTurn(member(name), async () => seen.push(name), never);
  await Promise.all([start("a"), start("b"), start("c")]);
  expect(seen).toEqual(["a", "a?", "a?", "b", "b?", "b?", "c"]);
});

test("a start waits neither for the same member nor for one that failed for good", async () => {
  const seen: string[] = [];
  const inTurn = etcdTurns(async ({ name }) => {
    seen.push(`${name}?`);
    return true;
  });
  const failing = inTurn(member("a"), () => Promise.reject(new Error("no node")), never);
  await expect(failing).rejects.toThrow("no node");
  await inTurn(member("a"), async () => seen.push("a"), never);
  expect(seen).toEqual(["a"]);
  await inTurn(member("b"), async () => seen.push("b"), never);
  expect(seen).toEqual(["a", "a?", "b"]);
});
