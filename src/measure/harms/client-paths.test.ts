import { expect, test } from "vitest";
import { mentions } from "../../../test/support/message-values.ts";
import { inEnglish, measureCrash, runWith } from "../../../test/support/run-facts.ts";
import type { ClientPath, PathsChecked } from "../../core/records/client-paths.ts";
import {
  describeUnanswered,
  describeUndecided,
  listBrokenPaths,
  pathCaveats,
} from "./client-paths.ts";

const [, EVIDENCE] = measureCrash();
const path = (name: ClientPath, isStillBroken = false, brokenMs = 7000) => ({
  path: name,
  names: ["n1", "n2"],
  brokenMs,
  isStillBroken,
});

function checked(more: Partial<PathsChecked>): PathsChecked {
  return {
    step: "s1",
    phase: "fault",
    working: [],
    broken: [],
    undecided: [],
    unknown: [],
    ...more,
  };
}

test.each<[Partial<PathsChecked>, boolean, object, string]>([
  [{}, false, {}, "m2"],
  [{}, true, { untilUndo: true }, "m2"],
  [{ step: "other" }, false, { step: "other" }, "after the drill"],
  [{ phase: "after" }, false, {}, "after the drill"],
  [{ phase: "after" }, true, { lasts: true }, "after the drill"],
])("a broken path with %j, still broken: %s", (more, isStillBroken, fields, when) => {
  const checks = [checked({ ...more, broken: [path("dns", isStillBroken)] })];
  expect(inEnglish(listBrokenPaths(checks, EVIDENCE))).toEqual([
    {
      kind: "broken-path",
      subject: "client-paths",
      path: "dns",
      step: "s1",
      durationMs: 7000,
      count: 2,
      summary: mentions("n1 and n2", "7 s", when, "Check"),
      parts: { what: mentions("7 s"), advice: mentions("DNS pods") },
      ...fields,
    },
  ]);
});

test("a check is undecided for the longest time and the longest hold of any path", () => {
  const undecided = [
    { ...path("dns", true, 9000), neededHoldMs: 30_000 },
    { ...path("api", true, 2000), neededHoldMs: 45_000 },
  ];
  const what = mentions("DNS", "API", "9 s", "45 s");
  expect(inEnglish(describeUndecided(checked({ undecided })))).toEqual({
    what,
    neededHoldMs: 45_000,
  });
  expect(inEnglish(pathCaveats(runWith({ paths: [checked({ undecided })] })))).toEqual([what]);
  expect(describeUndecided(checked({}))).toBeNull();
});

const UNKNOWN = { unknown: [path("route")] };

test.each<[Partial<PathsChecked>, string[]]>([
  [{ working: [path("dns")] }, []],
  [UNKNOWN, ["tokens, Service routes and DNS during the fault"]],
  [{ ...UNKNOWN, working: [path("dns")] }, ["Service routes on n1 and n2 during"]],
  [{ ...UNKNOWN, phase: "after", broken: [path("dns")] }, ["n2 after the drill"]],
])(
  "skipped paths are caveats, and those that gave no answer are not measured (%#)",
  (more, parts) => {
    const caveats = pathCaveats(runWith({ paths: [checked(more)], skippedPaths: ["IPv6"] }));
    expect(inEnglish(caveats)).toEqual([mentions("Not checked", "IPv6")]);
    expect(inEnglish([describeUnanswered(checked(more)) ?? []].flat())).toEqual(
      parts.map((part) => mentions("not measured", part)),
    );
  },
);
