import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { captureIo, invokeCli } from "../../../../../test/support/run-cli.ts";
import { NET_FIRED, runbookRun } from "../../../../../test/support/runbook-run.ts";
import type { Playbook } from "../../../../core/playbook.ts";
import type { RunEvent } from "../../../../core/records/event.ts";
import { createJournal } from "../../../../journal/journal.ts";
import { plainProgress } from "../../../../report/progress/plain.ts";
import { openActive, thisProcess } from "../../../../runner/state.ts";
import { ENGLISH } from "../../../../text/say.ts";
import { sendReply } from "../../app/participate.ts";
import { refusePeopleInFleet } from "../../app/refuse-people-in-fleet.ts";
import { openInbox } from "../../runner/inbox.ts";
import { guideRunbooks } from "./guide.ts";

function show(
  events: readonly RunEvent[],
  display: { readonly blind?: true; readonly quiet?: true },
): string {
  const { io, ran } = captureIo("/");
  const guide = guideRunbooks({ ...io, isUnattended: true }, plainProgress(io.stdout, display), {
    ...display,
    language: ENGLISH,
  });
  for (const event of events) guide.event(event);
  return ran(0).out;
}

function tempFolder(): string {
  const dir = mkdtempSync(join(tmpdir(), "fd-guide-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  return dir;
}

test("even --quiet shows a step in full, without its control characters", () => {
  const out = show(runbookRun({ titles: ["a\u001b[2Jb\u0008", "c", "d"] }), { quiet: true });
  expect(out).toContain(
    "Step 1 of 3: ab␈ (docs/restore.md:10)\nRun it on: m2\n\n# --- commands\necho ab␈\n# ---\n\nThe safety net (automatic undo) fires in 57",
  );
});

test("a blind run reveals its fault when the runbook ends", () => {
  const events = runbookRun(NET_FIRED);
  const end = events.findIndex(({ type }) => type === "runbook.ended");
  expect(show(events.slice(0, end), { blind: true })).not.toMatch(/seed|Fault: |Recovery|checked/);
  expect(show(events.slice(0, end + 1), { blind: true })).toMatch(
    /seed.*Fault: .*the safety net is undoing the fault: m2 is still down/s,
  );
});

test.each([
  [
    [
      { type: "guard.checked", data: { guard: "window", ok: false, detail: "walrus" } },
      { type: "run.finished" },
    ],
  ],
  [[{ type: "aborted", data: { by: "error", reason: "walrus" } }]],
  [[{ type: "step.undone", data: { verified: false, because: "walrus" } }]],
])("a blind run shows %j", (events) => {
  expect(show(events as unknown as RunEvent[], { blind: true })).toContain("walrus");
});

test("the inbox keeps the first answer to the open question, and hands each remark over once", () => {
  const inbox = openInbox(tempFolder(), "run");
  const given = { step: "s2", stage: 1, answer: "done", by: "ann" } as const;
  expect(() => inbox.answer(given)).toThrow("not waiting for an answer to that step");
  inbox.ask(given);
  expect(() => inbox.answer({ ...given, step: "s4" })).toThrow(
    "not waiting for an answer to that step",
  );
  expect(() => inbox.answer({ ...given, note: "x".repeat(2001) })).toThrow("a note must have");
  inbox.answer(given);
  expect(() => inbox.answer({ ...given, by: "bob" })).toThrow('ann already answered "done"');
  expect(inbox.findAnswer(given)).toEqual(given);
  inbox.remark({ kind: "note", text: "late", by: "ann" });
  expect([inbox.takeRemarks().length, inbox.takeRemarks().length]).toEqual([1, 0]);
});

test("an answer names its run if several are waiting", async () => {
  const dir = tempFolder();
  const target = { type: "local", name: "lab", fingerprint: "f", throwAway: false };
  for (const [index, run] of ["walrus-aaa", "walrus-bbb"].entries()) {
    openActive(join(dir, "home"), {
      ...thisProcess(run),
      journal: "",
      playbook: "walrus",
      isBlind: true,
      target,
    });
    openInbox(join(dir, "home"), run).ask({ step: "s2", stage: index + 1 });
  }
  expect((await invokeCli(dir, "answer", "noticed")).err).toContain(
    "--run: aaa (local:lab), bbb (local:lab)",
  );
  expect((await invokeCli(dir, "answer", "noticed", "--run", "bbb")).err).toContain(
    "answer step 2",
  );
  expect((await invokeCli(dir, "answer", "step", "2", "other")).err).toContain(
    "what you did instead",
  );
});

test("an answer that follows the last one at once waits until the runner asks for it", async () => {
  const dir = tempFolder();
  const { io } = captureIo(dir);
  const journal = createJournal(join(dir, "events.jsonl"), 0, () => undefined);
  onTestFinished(() => journal.close());
  const target = { type: "local", name: "lab", fingerprint: "f", throwAway: false };
  openActive(io.home, { ...thisProcess("run"), journal: journal.file, playbook: "walrus", target });
  const inbox = openInbox(io.home, "run");
  const next = { step: "s2", stage: 1, answer: "done", by: "ann" } as const;
  inbox.ask({ step: "s2", stage: "decide" });
  inbox.answer({ ...next, stage: "decide" });
  const answered = sendReply(io, {}, next);
  inbox.ask(next);
  await expect.poll(() => inbox.findAnswer(next)).toEqual(next);
  journal.append({ type: "runbook.answered", data: next });
  expect(await answered).toEqual({ run: "run", amendment: null });
});

test("a fleet refuses only the runbooks that people follow", () => {
  const check = (by: string) => () =>
    refusePeopleInFleet([
      { name: "book", method: [{ kind: "runbook", by }] } as unknown as Playbook,
    ]);
  expect(check("people")).toThrow("unattended");
  expect(check("firedrill")).not.toThrow();
});
