import { expect, test } from "vitest";
import { messageText } from "../../../text/say.ts";
import { listAllObjects, splitDocuments } from "./documents.ts";
import { resolveSource } from "./render.ts";
import { checkStandIns, describeStandIns, toStandIn } from "./stand-ins.ts";

const source = (text: string) => ({
  ...resolveSource({ path: "a.yaml", namespace: "shop", release: null, values: [], set: [] }, "/"),
  ...splitDocuments(text, "a.yaml"),
  secrets: [],
});
const withPods = (kind: string, group = "apps") =>
  `{ apiVersion: ${group}/v1, kind: ${kind}, metadata: { name: db }, spec: { template: { metadata: { labels: { a: b } }, spec: { containers: [{}] } } } }`;
const DEFINITION =
  "{ apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: { name: x }, spec: { group: argoproj.io, names: { kind: Rollout } } }";
const service = (hosts: string) =>
  `{ apiVersion: v1, kind: Service, metadata: { name: db, annotations: { firedrill.dev/hosts: "${hosts}" } } }`;
const check = (standIn: string, own: string, isSealed: boolean) =>
  checkStandIns([toStandIn(source(standIn)), source(own)], isSealed).map(({ what }) =>
    messageText(what),
  );

test("a stand-in's pods are marked, and run on the control plane", () => {
  const { documents } = toStandIn(source(withPods("StatefulSet")));
  const [applied] = listAllObjects(splitDocuments(documents[0]?.text ?? "", "").documents);
  const key = "node-role.kubernetes.io/control-plane";
  expect(applied?.["spec"]).toEqual({
    template: {
      metadata: { labels: { a: "b", "firedrill.dev/stand-in": "true" } },
      spec: {
        containers: [{}],
        nodeSelector: { [key]: "" },
        tolerations: [{ key, operator: "Exists" }],
      },
    },
  });
});

test("stand-ins are named by what they replace, servers first", () => {
  const text = [DEFINITION, service("a"), withPods("Deployment")].join("\n---\n");
  expect(describeStandIns(source(text))).toEqual(["shop/db", "Rollout controller"]);
});

test("a kind that makes pods can't be stubbed", () => {
  expect(check(DEFINITION, withPods("Rollout", "argoproj.io"), true)).toEqual([
    expect.stringContaining('Rollout "db" makes pods'),
  ]);
  expect(check(DEFINITION, withPods("Deployment"), true)).toEqual([]);
});

test("a real host's name is taken over only in a sealed cluster, and only if it is a name", () => {
  expect(check(service("db.acme.test"), "", true)).toEqual([]);
  expect(check(service("db.acme.test"), "", false)).toEqual([
    expect.stringContaining("would reach the real db.acme.test"),
  ]);
  expect(check(service("a { forward . 1.1.1.1 }"), "", true)).toEqual([
    expect.stringContaining("is not a host's name"),
  ]);
});
