import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { fakeNode } from "../../../../test/support/fake-node.ts";
import { memberFrom } from "../../cluster/places.ts";
import { chooseEtcd, FIND_ETCD, parseEtcds } from "./find-etcd.ts";
import { kubeadm } from "./index.ts";

const machine = fakeNode("store-1", { isNode: false, controlPlane: false, address: "10.0.0.1" });
const member = (text: string) => {
  const found = chooseEtcd(parseEtcds(text));
  return found === null ? null : memberFrom(machine, found, kubeadm);
};

test("a service that has its settings in the environment, under a name of its own", () => {
  const text = `== process etcd.service /usr/local/bin/etcd
e ETCD_NAME=etcd1
e ETCD_DATA_DIR=/srv/etcd/
e ETCD_ADVERTISE_CLIENT_URLS=https://127.0.0.1:2379,https://10.0.0.7:2379
e ETCD_INITIAL_ADVERTISE_PEER_URLS=https://10.0.0.7:2380
`;
  expect(member(text)).toMatchObject({
    name: "etcd1",
    service: { kind: "unit", unit: "etcd.service", program: "/usr/local/bin/etcd" },
    dataDir: "/srv/etcd",
    clientUrl: "https://10.0.0.7:2379",
    peerUrl: "https://10.0.0.7:2380",
  });
});

test("the process counts before what lies on the disk; a unit that nobody enabled and a store for events are not meant", () => {
  const idle = "== unit etcd.service /usr/bin/etcd disabled\ne ETCD_NAME=package\n";
  const events = "== process etcd-events.service /usr/bin/etcd\ne ETCD_NAME=etcd1-events\ne ETCD_DATA_DIR=/var/lib/etcd-events\n";
  const manifest = "== manifest\na  command:\na name=cp-1\na data-dir=/var/lib/etcd\na  name: etcd-data\n";
  expect(member(`${idle}${events}`)).toBeNull();
  expect(member(`${manifest}${idle}`)).toMatchObject({ name: "cp-1", service: { kind: "static-pod", manifest: "etcd.yaml" } });
  expect(member(`${manifest}== process pod /x\na name=running\n`)).toMatchObject({ name: "running" });
  expect(member(idle.replace("disabled", "held"))).toMatchObject({ name: "package", peerUrl: "https://10.0.0.1:2380" });
});

test("the script runs in a POSIX shell", () => {
  expect(execFileSync("sh", { input: FIND_ETCD, encoding: "utf8" })).toMatch(/^(== |[ae] |$)/);
});
