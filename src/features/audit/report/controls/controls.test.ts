import { expect, test } from "vitest";
import {
  failedRecord,
  hostileRecord,
  passedRecord,
  RECORDS,
  refusedRecord,
} from "../../../../../test/fixtures/record.ts";
import { audit } from "../../../../../test/support/index-entries.ts";
import { all, parseMarkup, unsafeCharacters } from "../../../../../test/support/markup-check.ts";
import type { RunRecord, StepResult } from "../../../../core/records/record.ts";
import { CONTROLS, testedControls } from "./controls.ts";
import { controlsHtml, controlsMarkdown } from "./page.ts";
import { runTraits } from "./traits.ts";

function controlTags(record: RunRecord): readonly string[] {
  return testedControls(record).map(({ tag }) => tag);
}

/** The same run with a snapshot taken, verified and restored. */
function restoreRecord(ok = true): RunRecord {
  const base = passedRecord();
  const [crash, ...others] = base.steps as readonly [StepResult, ...StepResult[]];
  const [act] = crash.acts;
  if (act === undefined) throw new Error("no act");
  const acts = [
    { ...act, op: { op: "snapshot.save", member: "m1", file: "/s.db" } as const },
    { ...act, op: { op: "snapshot.verify", file: "/s.db", sentinelPrefix: null } as const },
    { ...act, ok, op: { op: "data.restore", member: "m1" } as unknown as typeof act.op },
  ];
  return { ...base, steps: [{ ...crash, acts }, ...others] };
}

test("a crash is evidence for recovery controls, not backup controls", () => {
  const tags = controlTags(passedRecord());
  expect(tags).toEqual(
    expect.arrayContaining([
      "soc2:A1.3",
      "nist-800-53:CP-4",
      "nist-800-53:CP-4(5)",
      "iso27001:A.5.30",
      "iso22301:8.5",
      "dora:11(6)",
    ]),
  );
  for (const tag of [
    "soc2:A1.2",
    "nist-800-53:CP-9",
    "nist-800-53:CP-9(1)",
    "iso27001:A.8.13",
    "dora:12(7)",
    "nist-800-53:CP-9(2)",
    "nist-800-53:CP-10(4)",
    "dora:12(2)",
  ])
    expect(tags).not.toContain(tag);
});

test("a restore, good or failed, is evidence for backup controls", () => {
  expect(controlTags(restoreRecord())).toEqual(
    expect.arrayContaining([
      "soc2:A1.2",
      "nist-800-53:CP-9(1)",
      "nist-800-53:CP-9(2)",
      "iso27001:A.8.13",
      "dora:12(7)",
      "pci-dss:12.10.2",
    ]),
  );
  expect(controlTags({ ...restoreRecord(false), outcome: "failed" })).toContain(
    "nist-800-53:CP-9(2)",
  );
  expect(runTraits(restoreRecord(false))).not.toContain("restored");
});

test("a failed injection is not evidence of a fault, although it has a timestamp", () => {
  const base = passedRecord();
  const steps = base.steps.map((step) => ({
    ...step,
    acts: step.acts.map((act) => ({ ...act, ok: false })),
  }));
  expect([
    steps.some(({ faultAtMs }) => faultAtMs !== null),
    runTraits(base).has("faultInjected"),
  ]).toEqual([true, true]);
  const traits = runTraits({ ...base, steps });
  expect([traits.has("faultInjected"), traits.has("objectiveMeasured")]).toEqual([false, false]);
});

test("failed runs are evidence, refused runs only for audit records, and unsealed runs not at all", () => {
  expect(controlTags(failedRecord())).toContain("nist-800-53:CP-4");
  expect(controlTags(refusedRecord())).toEqual([
    "nist-800-53:AU-3",
    "nist-800-53:AU-8",
    "nist-800-53:AU-9(3)",
  ]);
  expect(controlTags({ ...refusedRecord(), complete: false })).toEqual([]);
});

test("controls that a playbook names without evidence are reported", () => {
  const run = {
    ...passedRecord().run,
    playbook: {
      ...passedRecord().run.playbook,
      controls: ["soc2:A1.3", "nist-800-53:CP-9(2)", "own:42"],
    },
  };
  expect(controlsMarkdown(audit([{ ...passedRecord(), run }]), "2026Q4").match(/^- .*/gm)).toEqual([
    expect.stringContaining("CP-9"),
    "- own:42, named by etcd-leader-crash",
  ]);
});

test("every control has a unique tag and states what runs cannot show", () => {
  expect(new Set(CONTROLS.map(({ tag }) => tag)).size).toBe(CONTROLS.length);
  for (const { notShown, gist, relevant } of CONTROLS)
    expect(Math.min(notShown.length, gist.length, relevant.length)).toBeGreaterThan(0);
});

test("the pages are well formed and escape hostile names", () => {
  const records = [
    ...Object.values(RECORDS).map((make) => make()),
    hostileRecord("<script>x</script>|\u001b[31m\u202e", restoreRecord()),
  ];
  const html = controlsHtml(audit(records), "2026Q4");
  // A <summary> must not contain another interactive element.
  expect(all(parseMarkup(html, true), "summary").flatMap((each) => all(each, "a"))).toEqual([]);
  expect(all(parseMarkup(html, true), "details").every((each) => all(each, "a").length === 1)).toBe(
    true,
  );
  expect(all(parseMarkup(html, true), "script")).toEqual([]);
  expect(unsafeCharacters(html)).toEqual([]);
  const markdown = controlsMarkdown(audit(records), "2026Q4");
  expect(markdown).not.toContain("<script");
  const bars = markdown
    .split("\n")
    .filter((line) => line.startsWith("|"))
    .map((line) => line.replace(/\\\|/g, "").split("|").length);
  expect(new Set(bars)).toEqual(new Set([6]));
  expect(controlsMarkdown([], "2026Q4")).toContain("No run in this period");
});
