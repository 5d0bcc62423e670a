import { expect, test } from "vitest";
import type { KubeClient } from "../../../core/kube/client.ts";
import { messageText } from "../../../text/say.ts";
import { hasCnpgArchive, readSafeguards, reviewSafeguards } from "./safeguards.ts";

test.each([
  [true, ['Could not check replication and WAL archiving at "b".']],
  [false, []],
])("unreadable safeguards are reported only for the writer (%s)", async (isWriter, expected) => {
  const before = await readSafeguards(
    async () => [],
    async () => null,
  );
  const remarks = await reviewSafeguards(Promise.reject(new Error("timed out")), before, {
    site: "b",
    isWriter,
  });
  expect(remarks.map((remark) => messageText(remark))).toEqual(expected);
});

const STORE = { backup: { barmanObjectStore: {} } };

test.each([
  [STORE, {}, /is off or failing/],
  [STORE, { backup: { volumeSnapshot: {} } }, /is off or failing/],
  [STORE, { plugins: [{ name: "x", isWALArchiver: true, enabled: false }] }, /is off or failing/],
  [STORE, { plugins: [{ name: "x", isWALArchiver: true }] }, /^$/],
  [STORE, null, /^Could not check/],
  [{}, {}, /^$/],
])("CloudNativePG's archive is read from the Clusters: %j, then %j", async (old, now, remark) => {
  const read = (spec: object | null) => {
    const list = async () =>
      spec === null ? Promise.reject(new Error("403")) : { items: [{ spec }] };
    return readSafeguards(
      async () => [[false, false, true, null, null, "db"]],
      (name) => hasCnpgArchive({ list } as unknown as KubeClient, name, "shop"),
    );
  };
  const remarks = await reviewSafeguards(read(now), await read(old), { site: "b", isWriter: true });
  expect(remarks.map((each) => messageText(each)).join()).toMatch(remark);
});
