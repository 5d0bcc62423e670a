import { expect, test } from "vitest";
import { inertText, ownAnnotation, ownCodes, styled } from "./terminal-text.ts";

const ACTING = [
  ["a\u001b[2Jb", String.raw`a\u001b[2Jb`],
  ["\u001b[32mpassed", String.raw`\u001b[32mpassed`],
  ["\u001b]52;c;eA==\u0007", String.raw`\u001b]52;c;eA==\u0007`],
  ["\u009b2J\u007f\b\0", String.raw`\u009b2J\u007f\u0008\u0000`],
  ["\u202eab\u2028", String.raw`\u202eab\u2028`],
  ["failed\rpassed", String.raw`failed\u000dpassed`],
  ["a\n::error::b", "a\n\\u003a:error::b"],
  [" \t\u00a0::Add-Mask x=1::b", " \t\u00a0\\u003a:Add-Mask x=1::b"],
  [
    "a ##[error]b ###[set-output name=c]",
    String.raw`a #\u0023[error]b ##\u0023[set-output name=c]`,
  ],
  ["a ##vso[task.complete]", String.raw`a #\u0023vso[task.complete]`],
  ["a ##teamcity[buildStatus]", String.raw`a #\u0023teamcity[buildStatus]`],
  ["section_start:1:a\r\u001b[0K", String.raw`section_start:1:a\u000d\u001b[0K`],
] as const;

test.each(ACTING)("%j is spelled out", (text, printed) => {
  expect(inertText(text)).toBe(printed);
});

test("JSON keeps its values", () => {
  const value = Object.fromEntries(ACTING.map(([text]) => [text, `\\${text}`]));
  expect(JSON.parse(inertText(JSON.stringify(value, null, 1)))).toEqual(value);
});

test.each(["a,b\r\n\tc\n", "::1 and ::2", "a ::error::b", "## 标题 👩‍💻", `echo \${v##[a-z]}`])(
  "%j stays as it is",
  (text) => {
    expect(inertText(text)).toBe(text);
  },
);

test("our own codes and annotations act, but not the text inside them", () => {
  expect(inertText(`${ownCodes("\u001b[H")}${styled(31, "\u001b[0m")}`)).toBe(
    "\u001b[H\u001b[31m\\u001b[0m\u001b[0m",
  );
  expect(inertText(ownAnnotation("::error::##vso[a]\n::error::b"))).toBe(
    "::error::#\\u0023vso[a]\n\\u003a:error::b",
  );
});
