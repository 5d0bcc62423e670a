import { expect, test } from "vitest";
import { fakeNode } from "../../../test/support/fake-node.ts";
import { LAYOUTS } from "./index.ts";
import { serviceSchema } from "./keeper.ts";

const machine = fakeNode("cp-1");
/** The format that journals store. */
const STORED = [
  '{"kind":"static-pod","manifest":"etcd.yaml"}',
  '{"kind":"unit","unit":"etcd.service","program":"/usr/bin/etcd"}',
];
const services = STORED.map((text) => serviceSchema.parse(JSON.parse(text)));

test("a stored member is started by its original supervisor", () => {
  const keepers = services.map((service) => LAYOUTS.kubeadm.etcd.keeper({ machine, service }));
  expect(keepers.map(({ undoTimer, shellName }) => [undoTimer.start.join(" "), shellName])).toEqual(
    [
      ["release_manifest etcd.yaml", ""],
      ["release_unit etcd.service", "etcd.service"],
    ],
  );
});

test.each(
  Object.entries({
    kubeadm: LAYOUTS.kubeadm,
    k3s: LAYOUTS.k3s("/data"),
    rke2: LAYOUTS.rke2("/data"),
  }),
)(
  "the %s shell defines every function that its undo timers call",
  (_name, { keeper, etcd, shell }) => {
    const keepers = [
      keeper(machine, "apiserver"),
      keeper(machine, "kubelet"),
      ...[etcd.usual.service, ...services].map((service) => etcd.keeper({ machine, service })),
    ];
    const called = keepers
      .flatMap(({ undoTimer }) => [undoTimer.stop("kill"), undoTimer.start, undoTimer.wait])
      .flatMap((call) => call?.[0] ?? []);
    expect(
      [...called, "bring_back_pki", "dm_bring_back"].filter(
        (name) => !shell.undoTimer.includes(`\n${name}() {`),
      ),
    ).toEqual([]);
  },
);
