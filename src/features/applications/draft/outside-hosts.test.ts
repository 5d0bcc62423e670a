import { expect, test } from "vitest";
import { splitDocuments } from "../deploy/documents.ts";
import { listEntries, listPods } from "../deploy/missing/manifests.ts";
import { listOutsideHosts } from "./outside-hosts.ts";

test.each([
  ["DB_URL", "postgres://u:p@ss.word/x@db.example.com:5432/a", ["db.example.com"]],
  ["DB_HOST", "10.1.2.3", ["10.1.2.3"]],
  ["A_URL", "http://db.shop:80", []],
  ["DB_HOST", "db.other.svc", []],
  ["API_TOKEN", "https://abc.def", []],
  ["A", "https://tok.abc:x@$(HOST)/r", []],
  ["A", "jdbc:postgresql://db/app?password=a@2.tail", []],
])("the outside hosts in %s=%s", (name, value, hosts) => {
  const spec = { containers: [{ image: "web:1", env: [{ name, value }] }] };
  const text = [
    { apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec },
    { apiVersion: "v1", kind: "Service", metadata: { name: "db" } },
  ]
    .map((each) => JSON.stringify(each))
    .join("\n---\n");
  const source = {
    label: "a",
    type: "manifests" as const,
    namespace: "shop",
    path: "",
    release: null,
    values: [],
    set: [],
    secrets: [],
  };
  const entries = listEntries([{ ...source, ...splitDocuments(text, "a") }]);
  expect(listOutsideHosts(entries, listPods(entries))).toEqual(hosts);
});
