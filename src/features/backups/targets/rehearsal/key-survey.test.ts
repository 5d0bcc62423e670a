import { expect, test } from "vitest";
import { seededRandom } from "../../../../util/random.ts";
import { listUnreadFolders, sortKeys } from "./key-survey.ts";
import { nameUnreadKeys } from "./other-keys.ts";

const cluster = (prefix: string): [string, boolean][] =>
  ["namespaces/default", "minions/a", "example.com/widgets/shop/a", "ranges/serviceips"].map(
    (key) => [`${prefix}/${key}`, true],
  );
const HEALTHY: [string, boolean][] = [...cluster("/registry"), ["compact_rev_key", false]];

test("an unknown prefix is found as a cluster, or named", () => {
  const random = seededRandom(1);
  const word = () => `/x${Math.floor(random() * 36 ** 5).toString(36)}`;
  for (let round = 0; round < 50; round++) {
    const top = word();
    const prefix = `${top}${random() < 0.5 ? word() : ""}`;
    const sort = (more: [string, boolean][]) => sortKeys(new Map([...HEALTHY, ...more]));
    expect(sort(cluster(prefix)).prefixes).toEqual(["/registry", prefix]);
    expect(sort([[`${prefix}/events/a`, true]])).toMatchObject({ strays: [top], others: [] });
    expect(sort([[`${prefix}/a`, false]])).toMatchObject({ strays: [], others: [top] });
  }
});

test("objects that no API server read are inconclusive, unless only etcd was asked for", () => {
  const keys = sortKeys(new Map([["/events/shop/a", true]]));
  expect(nameUnreadKeys(keys, false).findings).toMatchObject([{ answer: "unknown" }]);
  expect(nameUnreadKeys(keys, true)).toEqual({
    findings: [],
    notChecked: [{ kind: "stored-object", names: ["/events"] }],
  });
});

test("a kind that the API server doesn't serve is named", () => {
  const keys = sortKeys(new Map(HEALTHY));
  expect(listUnreadFolders(keys, "/registry", ["namespaces", "nodes"])).toEqual([
    "/registry/example.com/widgets",
  ]);
  expect(
    listUnreadFolders(keys, "/registry", ["namespaces", "nodes", "widgets.example.com"]),
  ).toEqual([]);
});

test("Calico's datastore is another program's", () => {
  const keys = sortKeys(new Map([...HEALTHY, ["/calico/resources/v3/ippools/default", true]]));
  expect(keys).toMatchObject({ strays: [], others: ["/calico"] });
});

test.each([
  ["/shop/orders/1", 1],
  ["/jobs/1", 1],
  ["/registry/secrets/shop/a", 1],
  ["/locks/leased", 0],
  ["/firedrill/run/1", 0],
  ["/registry/events/shop/a", 0],
  ["/registry/pods/shop/a", 0],
  ["/registry/tekton.dev/taskruns/ci/a", 0],
  ["/registry/clusterroles/system:node", 0],
])("%s adds %i to the durable keys", (key, added) => {
  const count = (more: [string, boolean][]): number =>
    sortKeys(new Map([...HEALTHY, ...more]), new Set(["/locks/leased"])).durable ?? Number.NaN;
  expect(count([[key, false]]) - count([])).toBe(added);
});
