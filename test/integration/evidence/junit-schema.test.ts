// Validates JUnit XML against a schema with xmllint.
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { renderJunit } from "../../../src/report/run/junit.ts";
import { failedRecord, hostileRecord, RECORDS } from "../../fixtures/record.ts";
import { needs } from "../../support/needs.ts";

describe("xmllint with a subset of Jenkins' schema", () => {
  const schema = fileURLToPath(new URL("../../schemas/junit-10-subset.xsd", import.meta.url));
  const validate = (xml: string): string =>
    spawnSync("xmllint", ["--noout", "--schema", schema, "-"], { input: xml, encoding: "utf8" })
      .stderr;
  const missing =
    spawnSync("xmllint", ["--version"]).error === undefined ? null : "xmllint is not on PATH";

  test("every outcome, and hostile names, validate", needs(missing), () => {
    const records = [
      ...Object.values(RECORDS).map((make) => make()),
      {
        ...hostileRecord("<x>]]>\u001b[31m\u0000\ud800\u202e"),
        startedAt: "2026-11-21T09:00:00.000Z",
      },
    ];
    for (const record of records) expect(validate(renderJunit(record))).toBe("- validates\n");
  });

  test("XML that Jenkins rejects fails validation", needs(missing), () => {
    const xml = renderJunit(failedRecord());
    expect(validate(xml.replace('time="20.900"', 'time="20.9001"'))).toContain("fails to validate");
    expect(validate(xml.replace("<testsuites ", '<testsuites skipped="0" '))).toContain(
      "fails to validate",
    );
    expect(validate(xml.replace("<testcase ", '<testcase file="x" '))).toContain(
      "fails to validate",
    );
  });
});
