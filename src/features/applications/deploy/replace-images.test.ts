import { expect, test } from "vitest";
import { splitDocuments } from "./documents.ts";
import { resolveSource } from "./render.ts";
import { findInheritedPulls, findUnmatchedImages } from "./replace-images.ts";

const SHOP = { shop: "mine:1" };
const source = (text: string) => ({
  ...resolveSource({ path: "a.yaml", namespace: null, release: null, values: [], set: [] }, "/"),
  ...splitDocuments(text, "a.yaml"),
  secrets: [],
});
const pod = (container: string, metadata = "{}") =>
  `apiVersion: v1\nkind: Pod\nmetadata: ${metadata}\nspec:\n  containers:\n    ${container}\n`;

test.each([
  ["a container", pod("- image: shop:1"), 0],
  [
    "a custom resource",
    "{ apiVersion: a.test/v1, kind: App, metadata: {}, spec: { web: { image: shop } } }",
    0,
  ],
  ["a comment", pod("# image: shop:1\n    - image: acme.io/shop:1"), 1],
  ["a chart's test", pod("- image: shop:1", "{ annotations: { helm.sh/hook: test } }"), 1],
  ["a ConfigMap", "{ apiVersion: v1, kind: ConfigMap, metadata: {}, data: { image: shop } }", 1],
])("only what runs can match a name: %s", (_name, text, problems) => {
  expect(findUnmatchedImages([source(text)], SHOP)).toHaveLength(problems);
});

test.each([
  ["- image: shop", 1],
  ["- image: shop:1", 0],
  ["- { image: shop, imagePullPolicy: Always }", 0],
])("an old release with %j passes on a forced pull %i times", (container, problems) => {
  expect(findInheritedPulls([source(pod(container))], SHOP)).toHaveLength(problems);
});
