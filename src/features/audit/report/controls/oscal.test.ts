import { readFileSync } from "node:fs";
import { Ajv } from "ajv";
import formats from "ajv-formats";
import { describe, expect, test } from "vitest";
import {
  failedRecord,
  hostileRecord,
  passedRecord,
  RECORDS,
  refusedRecord,
} from "../../../../../test/fixtures/record.ts";
import { unsafeCharacters } from "../../../../../test/support/markup-check.ts";
import { sha256 } from "../../../../util/digest.ts";
import { type OscalRun, renderOscal } from "./oscal.ts";

const ajv = new Ajv({ strict: false, allErrors: true });
formats.default(ajv);
const schema = new URL(
  "../../../../../test/schemas/oscal-ar-1.2.1-fields.schema.json",
  import.meta.url,
);
const validate = ajv.compile(JSON.parse(readFileSync(schema, "utf8")) as object);

function schemaErrors(text: string): readonly unknown[] {
  validate(JSON.parse(text));
  return validate.errors ?? [];
}

const FILES: OscalRun["files"] = [{ name: "run.json", href: "RUN/run.json", sha256: sha256("x") }];

describe.each(Object.entries(RECORDS))("%s", (_name, make) => {
  test("matches the OSCAL schema and is reproducible", () => {
    const text = renderOscal([{ record: make(), files: FILES }], null);
    expect(schemaErrors(text)).toEqual([]);
    expect(renderOscal([{ record: make(), files: FILES }], null)).toBe(text);
  });
});

test("the document has observations but no findings or control status", () => {
  const text = renderOscal([{ record: failedRecord(), files: [] }], null);
  expect(text).not.toMatch(/"findings"|"target"|"status"/);
  expect(text).toContain("Promised RTO ≤ 5 s, measured 20.9 s ± 20 ms: missed.");
  expect(text).toContain('"name": "measured-ms"');
});

test("controls follow from what the run did, and a refused run has only audit controls", () => {
  const controlIds = (text: string): readonly string[] =>
    [...text.matchAll(/"control-id": "([^"]+)"/g)].map((match) => match[1] ?? "");
  expect(controlIds(renderOscal([{ record: passedRecord(), files: [] }], null))).toEqual([
    "cp-4",
    "cp-4.4",
    "cp-4.5",
    "cp-10",
    "au-3",
    "au-8",
    "au-9.3",
  ]);
  expect(controlIds(renderOscal([{ record: refusedRecord(), files: [] }], null))).toEqual([
    "au-3",
    "au-8",
    "au-9.3",
  ]);
  const nothing = renderOscal(
    [{ record: { ...refusedRecord(), complete: false }, files: [] }],
    null,
  );
  expect(controlIds(nothing)).toEqual([]);
  expect(schemaErrors(nothing)).toEqual([]);
});

test("UUIDs are unique and every reference resolves", () => {
  const second = {
    ...failedRecord(),
    run: { ...failedRecord().run, run: "20261122T090000Z-etcd-leader-crash-000001" },
  };
  const text = renderOscal(
    [
      { record: passedRecord(), files: FILES },
      { record: second, files: FILES },
    ],
    "2026Q4",
  );
  expect(schemaErrors(text)).toEqual([]);
  const uuids = [...text.matchAll(/"uuid": "([^"]+)"/g)].map((match) => match[1] ?? "");
  expect(new Set(uuids).size).toBe(uuids.length);
  for (const [, id] of text.matchAll(/"href": "#([^"]+)"/g)) expect(uuids).toContain(id);
});

test("hostile names are sanitized, also in URIs and tokens", () => {
  for (const name of [
    "<script>\u001b[31m\u202e]]>\n\u0000",
    " ",
    "",
    "W".repeat(10_000),
    "../../ä#x?y z%",
  ]) {
    const text = renderOscal(
      [{ record: { ...hostileRecord(name), startedAt: "2026-11-21T09:00:00.000Z" }, files: [] }],
      "2026Q4",
    );
    expect(schemaErrors(text)).toEqual([]);
    expect(unsafeCharacters(text)).toEqual([]);
  }
});

test("the test schema rejects a bad date and an unknown key", () => {
  const text = renderOscal([{ record: passedRecord(), files: FILES }], null);
  expect(
    schemaErrors(text.replace('"end": "2026-11-21T09:00:41.310Z"', '"end": "2026-11-21"')),
  ).not.toEqual([]);
  expect(schemaErrors(text.replace('"import-ap"', '"import-app"'))).not.toEqual([]);
});
