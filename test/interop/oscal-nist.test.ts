// Validates OSCAL against NIST's own model, version 1.2.1, using the classes that
// compliance-trestle generates from NIST's schema. If the package is not on python3's path,
// FIREDRILL_TEST_PYTHONPATH may name a folder that has it; .ci/full gets one from PyPI.

import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readRunRecord } from "../../src/evidence/read-run.ts";
import { renderRun } from "../../src/evidence/reports.ts";
import { type OscalRun, renderOscal } from "../../src/features/audit/report/controls/oscal.ts";
import { ENGLISH } from "../../src/text/say.ts";
import { sha256 } from "../../src/util/digest.ts";
import { hostileRecord, RECORDS } from "../fixtures/record.ts";
import { needs } from "../support/needs.ts";
import { SAMPLES } from "../support/sample-runs.ts";

const script = fileURLToPath(new URL("../support/oscal-nist.py", import.meta.url));
const folders = [
  "../../reports/samples/",
  "../fixtures/recorded/",
  "../fixtures/recorded/suite/",
].map((path) => fileURLToPath(new URL(path, import.meta.url)));
const runs = [...folders, SAMPLES].flatMap((folder) =>
  readdirSync(folder)
    .map((name) => join(folder, name))
    .filter((dir) => existsSync(join(dir, "events.jsonl"))),
);

function python(
  args: readonly string[],
  input: string,
): { readonly out: string; readonly problem: string | null } {
  const { FIREDRILL_TEST_PYTHONPATH: path, ...env } = process.env;
  const { status, stdout, stderr, error } = spawnSync("python3", [script, ...args], {
    input,
    encoding: "utf8",
    maxBuffer: 1 << 26,
    env: {
      ...env,
      ...(path === undefined ? {} : { PYTHONPATH: path }),
      PYTHONDONTWRITEBYTECODE: "1",
    },
  });
  const last = (stderr ?? "").trim().split("\n").at(-1) ?? "";
  return { out: stdout ?? "", problem: status === 0 ? null : (error?.message ?? last) };
}

const { out: model, problem: missing } = python(["--version"], "");

/** The model's error for each document; null if it is accepted. */
function refusals(
  documents: Readonly<Record<string, unknown>>,
): Readonly<Record<string, string | null>> {
  const { out, problem } = python([], JSON.stringify(documents));
  if (problem !== null) throw new Error(problem);
  return JSON.parse(out) as Record<string, string | null>;
}

function allAccepted(names: readonly string[]): Readonly<Record<string, null>> {
  return Object.fromEntries(names.map((name) => [name, null]));
}

test("the model is NIST's 1.2.1", needs(missing), () => {
  expect(model).toContain("OSCAL 1.2.1");
});

test(
  "the model accepts each sample's document, and a combined one with files",
  needs(missing),
  () => {
    expect(runs.length).toBeGreaterThan(6);
    const files: OscalRun["files"] = [
      { name: "run.json", href: "RUN/run.json", sha256: sha256("x") },
    ];
    const all = runs.map((dir): OscalRun => ({ record: readRunRecord(dir), files }));
    const documents = {
      ...Object.fromEntries(
        runs.map((dir) => [basename(dir), JSON.parse(renderRun(dir, "oscal", ENGLISH)) as unknown]),
      ),
      quarter: JSON.parse(renderOscal(all, "2026Q4")) as unknown,
    };
    expect(refusals(documents)).toEqual(allAccepted(Object.keys(documents)));
  },
);

test("the model accepts every outcome and hostile names", needs(missing), () => {
  const hostile = [
    "<script>\u001b[31m\u202e]]>\n\u0000",
    " ",
    "",
    "W".repeat(10_000),
    "../../ä#x?y z%",
  ].map((name) => ({
    ...hostileRecord(name),
    startedAt: "2026-11-21T09:00:00.000Z",
  }));
  const records = [...Object.values(RECORDS).map((make) => make()), ...hostile];
  const documents = Object.fromEntries(
    records.map((record, index) => [
      `record ${index}`,
      JSON.parse(renderOscal([{ record, files: [] }], null)) as unknown,
    ]),
  );
  expect(refusals(documents)).toEqual(allAccepted(Object.keys(documents)));
});

interface Document {
  "assessment-results": {
    metadata: Record<string, unknown>;
    results: Record<string, unknown>[];
    [key: string]: unknown;
  };
}

/** A valid document with one defect. */
function brokenDocument(spoil: (document: Document) => void): unknown {
  const document = JSON.parse(renderRun(runs[0] ?? "", "oscal", ENGLISH)) as Document;
  spoil(document);
  return document;
}

test(
  "the model rejects unknown keys, bad dates, missing fields and bad UUIDs",
  needs(missing),
  () => {
    const found = refusals({
      good: brokenDocument(() => undefined),
      key: brokenDocument(({ "assessment-results": results }) => (results["import-app"] = {})),
      date: brokenDocument(
        ({ "assessment-results": { metadata } }) => (metadata["last-modified"] = "2026-11-21"),
      ),
      controls: brokenDocument(
        ({ "assessment-results": { results } }) => delete results[0]?.["reviewed-controls"],
      ),
      uuid: brokenDocument(({ "assessment-results": results }) => (results["uuid"] = "1")),
    });
    expect(found).toEqual({
      good: null,
      key: expect.stringContaining("import-app"),
      date: expect.stringContaining("last-modified"),
      controls: expect.stringContaining("reviewed-controls"),
      uuid: expect.stringContaining("uuid"),
    });
  },
);
