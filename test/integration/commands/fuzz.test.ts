import { expect, test } from "vitest";
import { FORMATS, fuzz } from "../../support/fuzz.ts";

test.each(Object.entries(FORMATS))(
  "damaged %s give no stack trace and no wrong verdict",
  async (name, format) => {
    expect(await fuzz(format, 1, name === "journals" ? 20 : 200)).toEqual([]);
  },
);

test.each([107, 270, 300, 378])(
  "a journal whose edited line lacks a field is reported as damaged: seed %i",
  async (seed) => {
    expect(await fuzz(FORMATS["journals"] ?? expect.unreachable(), seed, 1)).toEqual([]);
  },
);

test.each([376, 649])(
  "a malformed object skips one rule without failing the check: seed %i",
  async (seed) => {
    expect(await fuzz(FORMATS["API objects"] ?? expect.unreachable(), seed, 1)).toEqual([]);
  },
);
