import { expect, test } from "vitest";
import { resourceStack } from "./resource-stack.ts";

test("resources are disposed in reverse order even if one fails, and kept ones only on request", async () => {
  const gone: string[] = [];
  const thing = (name: string, fails = false): AsyncDisposable => ({
    [Symbol.asyncDispose]: async () => {
      gone.push(name);
      if (fails) throw new Error(`${name} hangs`);
    },
  });
  const use = async (
    fails: boolean,
    keeps: boolean,
  ): Promise<(() => Promise<void>) | undefined> => {
    await using all = resourceStack();
    all.use(thing("shell"));
    all.use(thing("keys", fails));
    all.use({ [Symbol.dispose]: () => void gone.push("client") });
    return keeps ? all.keep() : undefined;
  };
  await use(false, false);
  expect(gone.splice(0)).toEqual(["client", "keys", "shell"]);
  await expect(use(true, false)).rejects.toThrow("keys hangs");
  expect(gone.splice(0)).toEqual(["client", "keys", "shell"]);
  const close = await use(false, true);
  expect(gone).toEqual([]);
  await close?.();
  expect(gone).toEqual(["client", "keys", "shell"]);
});
