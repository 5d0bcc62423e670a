import { expect, test } from "vitest";
import { type BackupContents, type BackupEvidence, differences } from "../../core/backup-evidence.ts";
import { proveRestored } from "./prove.ts";

const contents: BackupContents = {
  apiServer: "v1.34.4",
  servedInMs: 9_000,
  cluster: "u-1",
  objects: { pods: 40, secrets: 3 },
  unreadable: [],
  encryptedWith: null,
  certificates: { checked: 0, expired: [] },
  leases: null,
  notServed: null,
  notServedMessage: null,
};
const found: BackupEvidence = {
  source: "/b.db",
  skipped: [],
  takenAt: null,
  sizeBytes: 1,
  sha256: "a",
  revision: 7,
  keys: 43,
  steps: [],
  servedInMs: 3_000,
  kubernetes: contents,
  problem: null,
};
const inside = (more: Partial<BackupContents>): BackupEvidence => ({ ...found, kubernetes: { ...contents, ...more } });
const live = { what: "cluster:prod", cluster: "u-1", objects: { pods: 44, secrets: 3, "deployments.apps": 1 }, mustMatch: true };
const locked = { encryptedWith: "aescbc", certificates: null, unreadable: [{ what: "secrets", why: "no matching prefix found" }] };

test.each([
  ["restores", found, {}, true, undefined, /served by an API server after 9 s/],
  [
    "restores, of etcd alone",
    { ...found, kubernetes: null },
    { within: 3_000 },
    true,
    undefined,
    /43 keys at revision 7, served by etcd after 3 s/,
  ],
  [
    "is damaged",
    { ...found, problem: { what: "it is empty", message: null, cure: "name another", cureMessage: null } },
    {},
    false,
    true,
    /does not restore: it is empty; name another/,
  ],
  ["takes too long", found, { within: 8_000 }, false, true, /limit is 8 s/],
  ["no API server starts on", inside({ notServed: "it ended" }), {}, false, true, /no API server does: it ended/],
  ["has encrypted Secrets, without a key", inside(locked), {}, false, undefined, /encrypted \(aescbc\).* --encryption-config FILE/],
  [
    "has encrypted Secrets, with another key",
    inside(locked),
    { encryptionConfig: "/k" },
    false,
    true,
    /secrets in the backup cannot be read/,
  ],
  [
    "needs a conversion webhook",
    inside({ unreadable: [{ what: "orders.shop", why: "conversion webhook for x failed" }] }),
    {},
    true,
    undefined,
    /restores/,
  ],
  ["is older than the cluster", found, { compareWith: live }, true, undefined, /restores/],
  ["is of another cluster", found, { compareWith: { ...live, cluster: "u-2" } }, false, true, /another cluster than cluster:prod/],
  [
    "is of another cluster than the last one",
    found,
    { compareWith: { ...live, cluster: "u-2", mustMatch: false } },
    true,
    undefined,
    /restores/,
  ],
])("a backup that %s", (_what, evidence, wanted, proved, failed, because) => {
  const proof = proveRestored(evidence, wanted);
  expect([proof.proved, proof.failed]).toEqual([proved, failed]);
  expect(proof.because).toMatch(because);
});

test("kinds that differ, the most first; what could not be read is not missing", () => {
  expect(differences({ ...contents, unreadable: [{ what: "deployments.apps", why: "" }] }, live)).toEqual([
    { kind: "pods", backup: 40, other: 44 },
  ]);
  expect(differences(contents, live).map(({ kind }) => kind)).toEqual(["pods", "deployments.apps"]);
});
