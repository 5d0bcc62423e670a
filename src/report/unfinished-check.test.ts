// A data check that read nothing stores "lost: 0", which no report may show as a count.
import { expect, test } from "vitest";
import { passedRecord } from "../../test/fixtures/record.ts";
import { SENTINEL_OK } from "../../test/support/synthetic-run.ts";
import { renderOscal } from "../features/audit/report/controls/oscal.ts";
import { messageJson } from "../text/say.ts";
import { dataPart } from "./run/sections/data.ts";

test.each([
  { complete: true, lost: 0, isShown: true },
  { complete: false, lost: 2, isShown: true },
  { complete: false, lost: 0, isShown: false },
])("$lost lost writes, complete: $complete", ({ isShown, ...found }) => {
  const record = { ...passedRecord(), data: { ...SENTINEL_OK, ...found } };
  expect(renderOscal([{ record, files: [] }], null).includes("writes-lost")).toBe(isShown);
  expect(messageJson(dataPart(record) ?? {}).includes("not measured")).toBe(!isShown);
});
