import { expect, test } from "vitest";
import { fakeKube } from "../../../../test/support/fake-kube.ts";
import { KubeError } from "../../../core/kube/status.ts";
import { say } from "../../../text/say.ts";
import { findVeleroBackup, scratchNamespace, type VeleroJob } from "./velero.ts";

const { signal } = new AbortController();
const kube = fakeKube();
for (const [day, phase, expiration] of [
  [1, "Completed", "2020-01-01T00:00:00Z"],
  [2, "Completed"],
  [3, "PartiallyFailed"],
  [4, "InProgress"],
] as const) {
  const metadata = {
    name: `nightly-${day}`,
    namespace: "velero",
    labels: { "velero.io/schedule-name": "nightly" },
  };
  kube.put("backups.velero.io", {
    metadata,
    status: { phase, expiration, startTimestamp: `2019-12-0${day}T00:00:00Z` },
  } as VeleroJob);
}

test("a schedule resolves to its newest finished backup, even a partially failed one", async () => {
  expect(
    (await findVeleroBackup(kube, "velero", "velero://schedule/nightly", signal)).metadata.name,
  ).toBe("nightly-3");
});

test.each([
  ["nightly-1", "expired at 2020"],
  ["nightly-4", "is in phase InProgress"],
  ["schedule/weekly", "has no backup matching"],
])("velero://%s is refused: %s", async (name, why) => {
  await expect(findVeleroBackup(kube, "velero", `velero://${name}`, signal)).rejects.toThrow(why);
});

test("a cluster without Velero is distinguished from a missing backup", async () => {
  const status = { code: 404, reason: "", message: "", retryAfterS: null, causes: [] };
  const bare = {
    ...kube,
    list: () => Promise.reject(new KubeError("KUBE_CALL_FAILED", say`x`, status)),
  };
  await expect(findVeleroBackup(bare, "velero", "velero://a", signal)).rejects.toThrow(
    "Velero is not installed",
  );
});

test("long names with the same prefix get distinct scratch namespaces within the length limit", () => {
  const names = ["a", "b"].map((end) => scratchNamespace(`${"x".repeat(62)}${end}`));
  expect([new Set(names).size, ...names.map(({ length }) => length)]).toEqual([2, 63, 63]);
});
