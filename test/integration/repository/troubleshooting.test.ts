// Readers search the troubleshooting page for the words on their screen, so its quotes must stay real.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { expect, test } from "vitest";

/** The fixed part of each quoted message, in the order of the page. */
const FRAGMENTS = [
  "cluster, so drills need a saved plan",
  "the live target or the playbook no longer match the saved plan:",
  "cluster, and the playbook is for",
  "the drill takes down up to",
  "cluster was unhealthy before the drill: check",
  "This machine was too busy to measure:",
  "The fault ended too soon for a verdict. Keep it in place longer.",
  "No limit covers this harm. Choose one that you accept.",
  "had no confirmed effect",
  "something else started",
  "so a new leader usually takes up to",
  "Firedrill restarted the member",
  "could not be completed:",
  "and no undo was recorded",
  "and the undo failed:",
  "The run stays open, and its fault may still be active.",
  "may be in place, because the journal has lost lines",
  "which can't answer without them",
  "its contexts are",
  "check that an API server is running at",
  "this machine does not know the host key of",
  "sudo asks for a password on",
  "etcd was not found on the nodes; specify the machines that run etcd with:",
  "cannot reach etcd from here: add its hosts or endpoints to firedrill.config.yaml",
  "in a role, and verify with",
  "the probing pod can't run",
  "no node outside the drill's blast radius can run the probing pod",
  "can't get its image (",
  "keeps exiting after it starts",
  "can't start, because",
  "because no node took its new pod",
  'unknown key "',
  "firedrill list drills",
  "a map cannot begin in the middle of a line",
  "is not on this machine and could not be fetched",
  "docker was not found on this machine",
  "kind was not found on this machine",
  "this user has no permission to access the Docker daemon",
  "files changed after SHA256SUMS was written:",
  "is missing and the journal has no seal: the run is still going, or its runner was killed",
  "which is not among the keys you provided",
  "the line endings were changed to CRLF, as git does on Windows",
  "put the missing folders back. If old runs are deleted on purpose, add --since",
];

const root = join(import.meta.dirname, "../../..");
const read = (file: string): string => readFileSync(join(root, file), "utf8");
const fences = read("docs/troubleshooting.md")
  .matchAll(/^```text\n(.*?)^```$/gms)
  .map(([, text = ""]) => text.replaceAll(/\s+/g, " "))
  .toArray();

test("every quoted message has a fragment, and every fragment is quoted", () => {
  expect(fences.filter((fence) => !FRAGMENTS.some((part) => fence.includes(part)))).toEqual([]);
  expect(FRAGMENTS.filter((part) => !fences.some((fence) => fence.includes(part)))).toEqual([]);
});

test("every fragment is still in the source", () => {
  const source = globSync("src/**/*.ts", { cwd: root, ignore: ["**/*.test.ts"] })
    .map(read)
    .join("\n")
    // A comment may still quote a message that the code no longer prints.
    .replaceAll(/^\s*(?:\/\/|\/?\*).*/gm, "");
  expect(FRAGMENTS.filter((part) => !source.includes(part))).toEqual([]);
});
