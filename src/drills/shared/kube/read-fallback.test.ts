import { expect, test } from "vitest";
import { createError } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { say } from "../../../text/say.ts";
import { withReadFallback } from "./read-fallback.ts";

const never = new AbortController().signal;
const silent = (): never => {
  throw createError("KUBE_UNREACHABLE", say`no answer`, say``);
};

/**
 * `front` handles calls through the load balancer; `servers` handle calls to each server by name.
 */
function fake(
  front: (signal: AbortSignal) => unknown,
  servers: Readonly<Record<string, () => unknown>>,
): { readonly kube: KubeClient; readonly asked: readonly string[] } {
  const asked: string[] = [];
  const kube = {
    servers: Object.keys(servers),
    get: async (
      _resource: string,
      _name: string,
      { server }: { readonly server?: string },
      signal: AbortSignal,
    ) => {
      asked.push(server ?? "front");
      return server === undefined ? front(signal) : servers[server]?.();
    },
  } as unknown as KubeClient;
  return { kube: withReadFallback(kube, 20), asked };
}

test("only the front is asked if it answers, even with an error", async () => {
  const well = fake(() => "front", { a: silent, b: silent });
  expect(await well.kube.get("nodes", "n", {}, never)).toBe("front");
  expect(well.asked).toEqual(["front"]);
  const refused = fake(
    () => {
      throw createError("KUBE_FORBIDDEN", say`not you`, say``);
    },
    { a: () => "a", b: () => "b" },
  );
  await expect(refused.kube.get("nodes", "n", {}, never)).rejects.toMatchObject({
    code: "KUBE_FORBIDDEN",
  });
  expect(refused.asked).toEqual(["front"]);
});

test("if the front doesn't answer, each server is asked and a hanging call is aborted", async () => {
  expect(await fake(silent, { a: silent, b: () => "b" }).kube.get("nodes", "n", {}, never)).toBe(
    "b",
  );
  let aborted = false;
  const hangs = async (signal: AbortSignal): Promise<never> =>
    new Promise((_, reject) => {
      signal.addEventListener("abort", () => {
        aborted = true;
        reject(new Error("aborted"));
      });
    });
  expect(await fake(hangs, { a: () => "a", b: silent }).kube.get("nodes", "n", {}, never)).toBe(
    "a",
  );
  expect(aborted).toBe(true);
});

test("if no server answers the first error is thrown, and a call to a named server has no fallback", async () => {
  const none = fake(silent, { a: silent, b: silent });
  await expect(none.kube.get("nodes", "n", {}, never)).rejects.toMatchObject({
    code: "KUBE_UNREACHABLE",
  });
  expect(none.asked).toEqual(["front", "a", "b"]);
  const named = fake(() => "front", { a: silent, b: () => "b" });
  await expect(named.kube.get("nodes", "n", { server: "a" }, never)).rejects.toMatchObject({
    code: "KUBE_UNREACHABLE",
  });
  expect(named.asked).toEqual(["a"]);
});
