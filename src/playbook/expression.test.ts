import * as fc from "fast-check";
import { expect, test } from "vitest";
import { substitute } from "./expression.ts";

const values = new Map<string, string | number | boolean | undefined>([
  ["n", 3],
  ["on", true],
  ["hold", "20s"],
  ["broken", undefined],
]);

test("a lone expression keeps the parameter's type, and an embedded one becomes text", () => {
  expect(substitute("${{ parameters.n }}", values)).toEqual({ kind: "value", value: 3 });
  expect(substitute("  ${{parameters.on}} ", values)).toEqual({ kind: "value", value: true });
  expect(substitute("a${{ parameters.n }}b${{ parameters.hold }}", values)).toEqual({
    kind: "value",
    value: "a3b20s",
  });
});

test("an invalid parameter makes the value unknown without another problem", () => {
  expect(substitute("x${{ parameters.broken }}", values)).toEqual({ kind: "unknown" });
});

test.each([
  "${{ env.HOME }}",
  "${{ }}",
  "${{ parameters }}",
  "${{ parameters.n + 1 }}",
  "${{ parameters['n'] }}",
  "${{ parameters.__proto__ }}",
  "${{ parameters.n",
  "${{",
])("%s is refused", (text) => {
  expect(substitute(text, values)).toMatchObject({
    kind: "problems",
    problems: [{ code: "bad-expression" }],
  });
});

test("all mistakes in one text are reported", () => {
  const result = substitute("${{ parameters.m }} ${{ a }}", values);
  expect(result).toMatchObject({
    kind: "problems",
    problems: [{ code: "unknown-parameter" }, { code: "bad-expression" }],
  });
});

test("a text without an expression is never changed", async () => {
  await fc.assert(
    fc.property(
      fc.string({ unit: "binary" }).filter((text) => !text.includes("${{")),
      (text) => {
        expect(substitute(text, values)).toEqual({ kind: "value", value: text });
      },
    ),
  );
});

test("substituted values are inserted literally and never re-expanded", async () => {
  await fc.assert(
    fc.property(
      fc.string(),
      fc.string(),
      fc.constantFrom("${{ parameters.n }}", "$&", "$1", "}}", "plain"),
      (before, after, value) => {
        fc.pre(!`${before}${after}`.includes("{") && !before.endsWith("$"));
        const result = substitute(`${before}\${{ parameters.v }}${after}`, new Map([["v", value]]));
        expect(result).toEqual({
          kind: "value",
          value: before.trim() === "" && after.trim() === "" ? value : `${before}${value}${after}`,
        });
      },
    ),
  );
});

test("substitute never throws", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.constantFrom("${{", "}}", " ", "parameters.", "n", "$", "{", "x")),
      (parts) => {
        expect(["value", "unknown", "problems"]).toContain(substitute(parts.join(""), values).kind);
      },
    ),
  );
});
