import { expect, test } from "vitest";
import { captureIo } from "../../../test/support/run-cli.ts";
import { subjectField } from "../../core/records/subject.ts";
import { loadRegistry } from "../registry.ts";
import { loadPlaybooks } from "./load-playbooks.ts";

const load = async (set: Record<string, string>, ...names: readonly string[]) =>
  (await loadPlaybooks(
    captureIo(import.meta.dirname).io,
    names,
    await loadRegistry(),
    set,
    false,
  )) ?? [];

test.each([
  ["shop/web", { service: { value: "kube-dns" }, appService: { value: "shop/web" } }],
  ["none", { service: { value: "kube-dns" }, appService: { value: "none" } }],
  ["rke2-coredns", { service: { value: "rke2-coredns" }, appService: { value: "" } }],
])(
  "--set service=%s reaches the right parameter of a DNS playbook",
  async (service, parameters) => {
    expect(await load({ service }, "workloads/dns-outage", "workloads/pod-loss")).toMatchObject([
      { parameters },
      { parameters: { service: { value: service } } },
    ]);
  },
);

test("the service probe changes a playbook's subject only when a Service is named", async () => {
  const subjects = async (set: Record<string, string>) =>
    (await load(set, "managed/worker-partition")).map((each) => subjectField(each).subject);
  expect(await subjects({ probeImage: "mirror.test/node:24" })).toEqual(["watch=demo"]);
  expect(await subjects({ service: "shop/web" })).toEqual(["service=shop/web watch=demo"]);
});
