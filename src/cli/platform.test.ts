import { expect, test } from "vitest";
import { commands } from "./commands/index.ts";
import { requirePlatform } from "./platform.ts";

test("off Linux, cluster commands are refused and file commands work", () => {
  const refused = (platform: string): readonly string[] =>
    commands.flatMap(({ name }) => {
      try {
        requirePlatform(name, platform);
        return [];
      } catch {
        return [name];
      }
    });
  expect(refused("linux")).toEqual([]);
  expect(refused("darwin")).toEqual(["demo", "run", "plan", "recover", "stop", "up", "status", "down"]);
  expect(() => requirePlatform("run", "darwin")).toThrow('"firedrill run" needs Linux, and this is macOS');
});
