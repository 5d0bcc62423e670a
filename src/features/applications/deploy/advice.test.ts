import { expect, test } from "vitest";
import { messageText } from "../../../text/say.ts";
import { adviseOnChart, adviseOnKustomization } from "./advice.ts";

test.each([
  ["execution error at (app/templates/a.yaml:4:6): need host", adviseOnChart, "--helm-set"],
  ["missing in charts/ directory: db", adviseOnChart, "helm dependency build 'my app'"],
  ["chart requires kubeVersion: <1.20", adviseOnChart, "--image"],
  ["must specify --enable-helm", adviseOnKustomization, "--enable-helm 'my app' >"],
  ["file 'a' is not in or below 'b'", adviseOnKustomization, "LoadRestrictionsNone"],
])("the advice on %j changes something", (stderr, advise, text) => {
  expect(messageText(advise("my app", stderr))).toContain(text);
});
