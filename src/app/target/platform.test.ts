import { expect, test } from "vitest";
import { targetTypes } from "../../targets/index.ts";
import { requireSupportedType } from "./platform.ts";

test.each(targetTypes.map(({ type }) => type))(
  "a %s target is refused only where it can't work, with the way out",
  (type) => {
    const on = (platform: string) => () => requireSupportedType({ type, name: "a" }, platform);
    const refusal = (hint: string): Error =>
      expect.objectContaining({
        code: "PLATFORM_UNSUPPORTED",
        hint: expect.stringContaining(hint) as string,
      }) as Error;
    expect(on("linux")).not.toThrow();
    expect(on("win32")).toThrow(refusal("WSL"));
    if (type !== "standalone") expect(on("darwin")).not.toThrow();
    else expect(on("darwin")).toThrow(refusal("image"));
  },
);
