import { expect, test } from "vitest";
import { parse } from "yaml";
import { messageText } from "../../../text/say.ts";
import { splitDocuments } from "./documents.ts";

const MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n";

test("documents keep their text, and empty ones are dropped", () => {
  const indented = "  apiVersion: v1\n  kind: Pod\n  metadata: { name: b }\n  mode: 0644\n";
  const list = JSON.stringify({ kind: "List", items: [parse(MAP), parse(MAP)] });
  const text = `---\n# nothing\n---\n${MAP}data:\n  x: |\n    ---\n---\n${indented}--- ${list}\n`;
  const { documents, problems } = splitDocuments(text, "all.yaml");
  expect(problems).toEqual([]);
  expect(documents.map((each) => each.text)).toEqual([
    `${MAP}data:\n  x: |\n    ---\n`,
    indented,
    list,
  ]);
  expect(documents.map(({ objects }) => objects.length)).toEqual([1, 1, 2]);
});

test("each bad document is named by its line, and never quoted", () => {
  const text = [MAP, "password: [hunter2\n", "replicas: 2\n", `${MAP}{{- if .x }}\n`, "a: *b\n"];
  const { problems } = splitDocuments(text.join("---\n"), "all.yaml");
  expect(problems.map(({ what }) => messageText(what))).toEqual([
    "all.yaml:6 is not valid YAML",
    "all.yaml:7 is not a Kubernetes object",
    "all.yaml:12 is a template, not a manifest",
    "all.yaml:14 is not valid YAML",
  ]);
});
