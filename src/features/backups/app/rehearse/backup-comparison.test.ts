import { expect, test } from "vitest";
import { requireComparable } from "./backup-comparison.ts";

const live = (what: string, why = "forbidden") => ({
  what: "cluster:prod",
  cluster: "a",
  unreadable: [{ what, why }],
});

test("a cluster that can't be identified or counted refuses the comparison", () => {
  expect(() => requireComparable(live("secrets"), {})).toThrow("could not count secrets");
  expect(() => requireComparable({ ...live("pods"), cluster: null }, {})).toThrow("kube-system");
});

test.each([
  [live("secrets"), { ignore: ["configmaps,secrets"] }],
  [live("secrets"), { ignore: ["etcd"] }],
  [live("secrets"), { etcdOnly: true }],
  [live("pods"), {}],
  [live("widgets.example.com", "conversion webhook failed"), {}],
])("%j need not be counted with %j", (read, settings) => {
  expect(() => requireComparable(read, settings)).not.toThrow();
});
