import { mkdirSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import type { StepIntent } from "../../core/records/event.ts";
import { redactDeep } from "../../util/redact.ts";
import { withSecrets } from "../../util/secrets/known.ts";
import type { ActContext } from "../acts.ts";
import { exactUndoFile } from "../state.ts";
import { exactIntent } from "./exact-undo.ts";
import { undoTimerId } from "./timer.ts";
import { reconcileWithTimers } from "./unconfirmed.ts";

test("a timer's secret stays out of the journal, and only its own undo gets it back", async () => {
  using home = mkdtempDisposableSync(join(tmpdir(), "firedrill-test-"));
  mkdirSync(dirname(exactUndoFile(home.path, "run")), { recursive: true });
  const undoWith = (password: string): StepIntent["undo"] => [
    { op: "command.run", argv: ["redis-cli", "-a", password], timeoutMs: 1000 },
  ];
  const ops = undoWith("Invented7Horse");
  const context = {
    journal: { append: redactDeep },
    target: { undoTimers: async () => [{ id: undoTimerId("run", "s2"), ops, afterMs: 1 }] },
  } as unknown as ActContext;
  const [event] = await withSecrets({}, () => reconcileWithTimers(context, home.path, "run", []));
  if (event?.type !== "step.intent") throw new Error("no intent");
  expect(JSON.stringify(event)).not.toContain("Invented7Horse");
  expect(exactIntent(home.path, "run", event.data)?.undo).toEqual(ops);
  const other = { ...event.data, step: "s1", undo: undoWith("[redacted:PASSWORD]") };
  expect(exactIntent(home.path, "run", other)).toBeNull();
});
