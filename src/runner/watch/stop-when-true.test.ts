import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { z } from "zod";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { defineAssertion, type Finding } from "../../core/assertion.ts";
import { createJournal, readJournal } from "../../journal/journal.ts";
import type { RunAborted } from "../abort.ts";
import { checkStops, watchStops } from "./stop-when-true.ts";

const dir = mkdtempSync(join(tmpdir(), "firedrill-stops-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const not: Finding = { ok: false, observed: "1 ms" };
const unclear: Finding = { ok: false, unclear: true, observed: "no answer" };
const holds: Finding = { ok: true, observed: "900 ms", evidence: { m1: 900 } };

function optionsFor(...findings: readonly Finding[]) {
  let looks = 0;
  const params = z.strictObject({});
  const check = async (): Promise<Finding> =>
    findings[Math.min(looks++, findings.length - 1)] ?? not;
  const assertion = defineAssertion({
    id: "slow",
    title: "Slow",
    summary: "Is slow.",
    needs: [],
    params,
    stops: params,
    check,
  });
  const guards = { stopWhenTrue: [{ assertion: "slow", params: {}, withinMs: 0 }] };
  return {
    playbook: { guards } as unknown as Parameters<typeof checkStops>[0]["playbook"],
    registry: { drills: [], assertions: [assertion], probes: [] },
    target: memoryTarget(),
    runId: "r",
  };
}

test("a run starts only if its stop conditions can be read", async () => {
  const { signal } = new AbortController();
  expect(await checkStops(optionsFor(not), signal)).toEqual([
    { guard: "stop condition", ok: true, detail: "1 ms" },
  ]);
  expect(await checkStops(optionsFor(unclear), signal)).toEqual([
    { guard: "stop condition", ok: false, detail: "no answer" },
  ]);
});

test("a condition that holds only after the method is over neither stops the run nor is journaled", async () => {
  const journal = createJournal(join(dir, "over.jsonl"), 0, () => undefined);
  const stops: RunAborted[] = [];
  const options = {
    ...optionsFor(holds),
    journal,
    everyMs: 1,
    stop: (reason: RunAborted) => void stops.push(reason),
  };
  const watching = await watchStops(options, new AbortController().signal);
  watching.end();
  await watching[Symbol.asyncDispose]();
  expect([stops, readJournal(journal.file).events]).toEqual([[], []]);
  journal.close();
});

test("a condition stops the run once it holds, not while it is unreadable, and its values are journaled", async () => {
  const journal = createJournal(join(dir, "events.jsonl"), 0, () => undefined);
  const { promise, resolve } = Promise.withResolvers<RunAborted>();
  const options = { ...optionsFor(not, unclear, holds), journal, everyMs: 1, stop: resolve };
  const watching = await watchStops(options, new AbortController().signal);
  expect(await promise).toMatchObject({ by: "guard", message: "stopWhen: 900 ms" });
  await watching[Symbol.asyncDispose]();
  expect(readJournal(journal.file).events.map(({ data }) => data)).toEqual([
    { guard: "stop condition", ok: false, detail: "900 ms", evidence: { m1: 900 } },
  ]);
  journal.close();
});
