// Every command in the README and the guides is run by a test, through test/support/reader.ts, or
// is listed here with a reason.

import { join } from "node:path";
import { globSync } from "tinyglobby";
import { expect, test } from "vitest";
import {
  claimedCommands,
  PAGES,
  readBlocks,
  readFences,
} from "../../support/documented-commands.ts";

/** By the start of "PAGE: COMMAND". Each entry excuses exactly one command. */
const NOT_RUN: Readonly<Record<string, readonly string[]>> = {
  "needs an account at a cloud provider": [
    "docs/guides/managed.md: aws eks create-access-entry",
    "docs/guides/managed.md: aws eks update-kubeconfig",
    "docs/guides/managed.md: az role assignment create",
    "docs/guides/managed.md: az aks get-credentials",
    "docs/guides/managed.md: gcloud projects add-iam-policy-binding",
    "docs/guides/managed.md: gcloud container clusters get-credentials",
    "docs/guides/backups.md: firedrill rehearse-backup --fetch 'gcloud",
  ],
  "needs a release; .ci/full release runs it in a container": ["docs/start/install.md: sha256sum"],
  "scripts/record-samples.ts runs it, for the picture below it": [
    "README.md: firedrill run --target kind",
  ],
  "starts the tests themselves": [
    "README.md: npm test",
    "README.md: .ci/run",
    "README.md: .ci/full",
  ],
  "needs the internet; .ci/full fleet builds the image with options for a mirror": [
    "docs/guides/fleet.md: docker build",
    "docs/start/install.md: docker build",
  ],
  "needs CloudNativePG, Velero and Argo CD at once; the data suite runs its playbooks one by one": [
    "docs/guides/data.md: firedrill plan --target cluster:shop --out exercise.json shop.yaml",
    "docs/guides/data.md: firedrill run --plan exercise.json",
  ],
};

/** The README repeats commands of this page, word for word. */
const QUOTED = "docs/start/exercise.md";

const excused = Object.values(NOT_RUN).flat();
const claimed = new Set(
  globSync("*/*.test.ts", { cwd: join(import.meta.dirname, "../.."), absolute: true })
    .flatMap(claimedCommands)
    .flatMap((command) => [command, command.replace(QUOTED, "README.md")]),
);
const commands = PAGES.flatMap((page) =>
  readBlocks(page).flatMap((block) => block.map((command) => `${page}: ${command}`)),
);
const untested = commands.filter((command) => !claimed.has(command));

test("every documented command is run by a test", () => {
  expect(commands.length).toBeGreaterThan(100);
  expect(untested.filter((command) => !excused.some((start) => command.startsWith(start)))).toEqual(
    [],
  );
});

test("each exception matches one untested command", () => {
  expect(
    excused.filter((start) => untested.filter((command) => command.startsWith(start)).length !== 1),
  ).toEqual([]);
});

test("no command hides in a block that is not marked as shell", () => {
  const blocks = PAGES.flatMap((page) => readFences(page, /^(text)?$/));
  expect(
    blocks.filter((text) => /^\s*(\$|firedrill|kubectl|helm|docker|np[mx]) /m.test(text)),
  ).toEqual([]);
});

test("a managed cluster's first report takes three commands", () => {
  expect(readBlocks("docs/guides/managed.md")[0]).toHaveLength(3);
});
