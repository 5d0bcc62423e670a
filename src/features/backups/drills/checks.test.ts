import { expect, test } from "vitest";
import { loadRegistry } from "../../../app/registry.ts";
import { parsePlaybook } from "../../../playbook/parse.ts";

const registry = await loadRegistry();
const ETCD = { drill: "backup-rehearsal", with: { from: "/backups" } };
const DUMP = { drill: "database-restore", with: { from: "dump:///backups" } };
const VELERO = { drill: "velero-restore", with: { from: "velero://nightly" } };
const CRASH = { drill: "etcd-member-crash" };
const LIVE = { command: { argv: ["./has-key"], expects: "it is in firedrill-copy-shop" } };
const COPY = { http: { url: "http://web.firedrill-copy-shop/", throughApi: true } };

test.each<[string, object, number]>([
  ["after a snapshot's rehearsal", { method: [ETCD, { check: [LIVE] }] }, 1],
  ["after a dump's, and a wait", { method: [DUMP, { hold: "1s" }, { check: [LIVE] }] }, 1],
  ["at the end", { method: [CRASH, ETCD], after: { expect: ["etcd-healthy"] } }, 1],
  ["beside one of Velero's copy", { method: [VELERO, { check: [COPY, LIVE] }] }, 1],
  ["of a copy that is in no cluster", { method: [ETCD, { check: [COPY] }] }, 1],
  ["of Velero's copy", { method: [VELERO, { check: [COPY] }] }, 0],
  ["in the steady state", { steadyState: [LIVE], method: [ETCD] }, 0],
  ["that repeats the steady state", { steadyState: [LIVE], method: [ETCD, { check: [LIVE] }] }, 0],
  ["before the rehearsal", { method: [{ check: [LIVE] }, ETCD] }, 0],
  ["after a later fault", { method: [ETCD, CRASH, { check: [LIVE] }] }, 0],
])("a check %s", (_name, spec, refused) => {
  const playbook = {
    apiVersion: "firedrill.dev/v2",
    kind: "Playbook",
    metadata: { name: "p" },
    spec,
  };
  const parsed = parsePlaybook(JSON.stringify(playbook), "p.yaml", registry, { set: {} });
  const codes = "problems" in parsed ? parsed.problems.map(({ code }) => code) : [];
  expect(codes).toEqual(Array.from({ length: refused }, () => "reads-live-system"));
});
