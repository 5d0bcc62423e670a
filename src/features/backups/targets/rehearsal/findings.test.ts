import { expect, test } from "vitest";
import type { BackupContents } from "../../core/evidence.ts";
import {
  countAmounts,
  judgeOlderServer,
  judgeServed,
  type RehearsalInputs,
  type ServedSnapshot,
} from "./findings.ts";

const objects = { namespaces: 5, secrets: 3, pods: 40 };
const kubernetes: BackupContents = {
  apiServer: "1.34.4",
  servedInMs: 1,
  cluster: "a",
  objects,
  unreadable: [],
  encryptedWith: null,
  certificates: null,
  leases: null,
  notServed: null,
  notServedMessage: null,
};
const survey = {
  objects,
  unreadable: [],
  builtIn: { namespaces: 4 },
  hasUserObjects: true,
  referenceCount: 0,
  dangling: [],
};
const served: ServedSnapshot = {
  keys: 99,
  durableKeys: 9,
  stored: { prefix: "/registry", uid: "a", bootstrapKeys: [] },
  kubernetes,
  survey,
};
const live = {
  what: "cluster:prod",
  cluster: "a",
  objects: { namespaces: 30, secrets: 3, "deployments.apps": 12 },
  mustMatch: true,
};
const given: RehearsalInputs = { encryptionConfig: null, compareWith: null };

const answers = (one: ServedSnapshot, other: RehearsalInputs): readonly string[] =>
  judgeServed(one, other).map(({ question, answer }) => `${question} ${answer}`);
const unreadable = (why: string): Partial<BackupContents> => ({
  unreadable: [{ what: "secrets", why }],
});

test.each<readonly [Partial<BackupContents>, string | null, readonly string[]]>([
  [{}, null, ["whole yes"]],
  [unreadable("illegal wireType 7"), null, ["whole no"]],
  [unreadable("conversion webhook for x failed"), null, ["whole yes", "whole warning"]],
  [unreadable('no kind "Secret" is registered for version "v2"'), null, ["whole unknown"]],
  [
    { ...unreadable("identity transformer tried to read encrypted data"), encryptedWith: "aescbc" },
    null,
    ["whole unknown"],
  ],
  [{ ...unreadable("failed to decrypt data"), encryptedWith: "aescbc" }, "/enc.yaml", ["whole no"]],
  [
    { ...unreadable("failed to decrypt DEK"), encryptedWith: "kms" },
    "/enc.yaml",
    ["whole unknown"],
  ],
  [
    { notServed: "no key, or past its deadline", logEnd: "cannot decode the range of services" },
    null,
    ["whole no"],
  ],
  [
    {
      notServed: "it exited",
      logEnd: "error opening encryption provider configuration",
    },
    "/enc.yaml",
    ["whole unknown"],
  ],
  [{ notServed: "still starting", startTimedOut: true }, null, ["whole unknown"]],
])("findings for the API server result %j", (contents, encryptionConfig, expected) => {
  expect(
    answers(
      { ...served, kubernetes: { ...kubernetes, ...contents } },
      { ...given, encryptionConfig },
    ),
  ).toEqual(expected);
});

test("a backup of another cluster is wrong even without an API server, and a new cluster or bare etcd is also not enough", () => {
  const other = { ...given, compareWith: { ...live, cluster: "b" } };
  const etcdOnly = { ...served, kubernetes: null, survey: null };
  expect(answers(etcdOnly, { ...given, compareWith: live })).toEqual(["right yes"]);
  expect(answers(etcdOnly, other)).toEqual(["right no"]);
  expect(
    answers({ ...etcdOnly, stored: { prefix: null, uid: null, bootstrapKeys: [] } }, other),
  ).toEqual(["right no", "enough no"]);
  expect(answers({ ...served, survey: { ...survey, hasUserObjects: false } }, other)).toContain(
    "enough no",
  );
});

test("amounts exclude Kubernetes' built-in objects from both backup and live counts", () => {
  expect(
    countAmounts(served, { ...given, compareWith: live })?.map((one) => [
      one.name,
      one.count,
      one.live,
    ]),
  ).toEqual([
    ["namespaces", 1, 26],
    ["secrets", 3, 3],
    ["deployments.apps", 0, 12],
  ]);
});

test.each([
  ["1.35", [], ["warning"]],
  ["1.35", ["/registry/newkinds"], ["warning", "unknown"]],
  ["1.34", ["/registry/oldkinds"], []],
  ["1.9", [], []],
])("Kubernetes %s, read by API server 1.34 without %j", (release, skipped, expected) => {
  const findings = judgeOlderServer(kubernetes, release, skipped);
  expect(findings.map(({ answer }) => answer)).toEqual(expected);
});

test("without an API server, the durable keys are counted beside the total", () => {
  expect(countAmounts({ ...served, kubernetes: null, survey: null }, given)).toMatchObject([
    { name: "", count: 99 },
    { name: "durable keys", count: 9 },
  ]);
});
