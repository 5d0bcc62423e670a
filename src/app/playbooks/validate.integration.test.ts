import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import type { Io } from "../io.ts";
import { validateFiles } from "./validate.ts";

test("a check that can't fail is one problem, at its line", async () => {
  const cwd = scratchFolder();
  writeFileSync(
    join(cwd, "p.yaml"),
    `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p }
spec:
  steadyState: [{ command: { argv: [echo, fine] } }]
  method: [{ drill: etcd-member-crash }]
`,
  );
  const io = { cwd, env: {}, interrupted: new AbortController().signal } as Io;
  expect(await validateFiles(io, ["p.yaml"], {})).toMatchObject({
    files: [{ ok: false }],
    problems: [{ code: "idle-check", line: 5 }],
  });
});
