import { expect, test } from "vitest";
import type { Op } from "../../core/operations/index.ts";
import { messageText } from "../../text/say.ts";
import { faultText } from "./fault-text.ts";

const kill = (member: string): Op => ({ op: "member.stop", member, how: "kill" });
const tag = "fd-abc123-1";
const cut = (from: string, to: string) => ({
  from,
  to,
  cut: true,
  delayMs: 0,
  jitterMs: 0,
  rateBytes: 0,
});

test.each<{ breaks: readonly Op[]; victims?: readonly string[]; says: string }>([
  { breaks: [kill("m1")], says: "etcd leader m1 was killed" },
  { breaks: [kill("m2")], says: "etcd member m2 was killed" },
  { breaks: [kill("m2"), kill("m3")], says: "etcd members m2 and m3 were killed" },
  {
    breaks: ["m1", "m2", "m3"].flatMap((member): readonly Op[] => [
      kill(member),
      { op: "data.setAside", member, tag },
    ]),
    says: "all etcd data was destroyed",
  },
  {
    breaks: [kill("m2"), { op: "data.setAside", member: "m2", tag }],
    says: "etcd member m2 lost its data",
  },
  { breaks: [{ op: "node.power", node: "n1", how: "stop" }], says: "n1 was switched off" },
  {
    breaks: [
      {
        op: "links.set",
        links: [cut("m1", "m2"), cut("m2", "m1"), cut("m1", "m3"), cut("m3", "m1")],
      },
    ],
    victims: ["m1"],
    says: "etcd leader m1 was cut off",
  },
  ...["apiserver-m2", "apiserver-2"].map((server) => ({
    breaks: [{ op: "links.set" as const, links: [cut("m2", "m1"), cut("m2", "m3")] }],
    victims: ["m2", server],
    says: "etcd member m2 was cut off",
  })),
  {
    breaks: [{ op: "links.set", links: [cut("m1", "m3"), cut("m3", "m1")] }],
    victims: ["m3"],
    says: "the network between m1 and m3 was cut",
  },
  {
    breaks: [{ op: "links.set", links: [cut("m3", "m1")] }],
    victims: ["m3"],
    says: "connections from m3 to m1 were cut",
  },
  {
    breaks: [
      {
        op: "network.cut",
        tag,
        opened: "incoming",
        cuts: [{ node: "n1", peers: ["n2"], ports: [10_250] }],
      },
    ],
    says: "connections from n2 to n1 were cut",
  },
  {
    breaks: [
      { op: "routes.keep", node: "n1", tag, service: null },
      { op: "routes.drop", node: "n1" },
    ],
    says: "n1 lost its routes to pods",
  },
  {
    breaks: [{ op: "network.restart", node: "n1", service: "networking" }],
    says: "the network service of n1 was restarted",
  },
  { breaks: [{ op: "kube.addWebhook", tag }], says: "an admission webhook stopped answering" },
  {
    breaks: [
      { op: "pki.copyAside", node: "cp-2", tag },
      { op: "pki.expire", node: "cp-2", tag, serial: "1F00000000000A0B" },
      kill("cp-2"),
    ],
    says: "the API server's certificate on cp-2 expired",
  },
  {
    breaks: [{ op: "kube.wipeNamespace", name: "shop", uid: "u" }],
    says: "namespace shop was deleted",
  },
  {
    breaks: [{ op: "kube.labelNode", node: "n1", key: "zone", value: null, tag }],
    says: "the node label zone was removed",
  },
  {
    breaks: [
      {
        op: "kube.deletePods",
        namespace: "shop",
        pods: [{ name: "web-1", uid: "u" }],
        gracePeriodSeconds: 0,
      },
    ],
    says: "1 pod in shop was deleted",
  },
  // Procedures and operations with no description fall back to the step's name.
  {
    breaks: [kill("m1"), { op: "member.start", member: "m1" }],
    victims: ["m1"],
    says: 'step "Do it" (m1)',
  },
  { breaks: [{ op: "command.run", argv: ["true"], timeoutMs: 1 }], says: 'step "Do it"' },
])("$says", ({ breaks, victims = [], says }) => {
  expect(
    messageText(faultText({ stepName: "Do it", victims, breaks, leader: "m1", members: 3 })),
  ).toBe(says);
});

test("a machine is named once, without its components", () => {
  const victims = ["cp1", "apiserver-cp1", "kubelet-cp1", "scheduler-cp2"];
  expect(
    messageText(faultText({ stepName: "Restore", victims, breaks: [], leader: null, members: 3 })),
  ).toBe('step "Restore" (cp1 and scheduler-cp2)');
});
