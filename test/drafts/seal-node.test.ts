// The seal on one bare node, whose upstream DNS server is a container of this test.
import { execFileSync, spawnSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { KubeClient } from "../../src/core/kube/client.ts";
import {
  prepareNodes,
  sealCluster,
} from "../../src/features/applications/targets/kind/seal/seal.ts";
import { kindContainers } from "../../src/targets/kind/cluster.ts";
import { image, LAB_NAME, whyNoKind } from "../kind/support/lab.ts";
import { needs } from "../support/needs.ts";

const [NODE, DNS] = [`${LAB_NAME}-control-plane`, `${LAB_NAME}-dns`];
const { signal } = new AbortController();
const kube = {
  get: async () => ({ data: { "config.conf": "mode: iptables" } }),
  patch: async () => ({}),
} as unknown as KubeClient;
/** Logs the first label of each query, and answers with an address for documentation. */
const SERVER = `const socket = require("dgram").createSocket("udp4", (query, from) => {
  console.log(query.toString("latin1", 13, 13 + query[12]));
  const question = query.subarray(12, query.indexOf(0, 12) + 5);
  const hex = (text) => Buffer.from(text, "hex");
  const parts = [query.subarray(0, 2), hex("81800001000100000000"), question, hex("c00c000100010000001e0004c0000201")];
  socket.send(Buffer.concat(parts), from.port, from.address);
}).bind(53)`;

const docker = (...args: readonly string[]) =>
  execFileSync("docker", args, { encoding: "utf8" }).trim();
const onNode = (script: string) =>
  spawnSync("docker", ["exec", NODE, "sh", "-c", script], { encoding: "utf8" }).stdout;
const seal = async () =>
  sealCluster(
    kube,
    { containers: await kindContainers(LAB_NAME, signal), allowedHosts: [], redirects: new Map() },
    signal,
  );

describe("a node", needs(await whyNoKind()), () => {
  beforeAll(async () => {
    docker(
      "run",
      "--detach",
      "--network=kind",
      `--name=${DNS}`,
      "node:24-bookworm-slim",
      "node",
      "-e",
      SERVER,
    );
    const address = docker("inspect", "--format={{.NetworkSettings.Networks.kind.IPAddress}}", DNS);
    docker(
      ..."run --detach --tty --privileged --cgroupns=private --tmpfs=/run --volume=/var --network=kind".split(
        " ",
      ),
      `--label=io.x-k8s.kind.cluster=${LAB_NAME}`,
      "--label=io.x-k8s.kind.role=control-plane",
      `--name=${NODE}`,
      `--hostname=${NODE}`,
      `--dns=${address}`,
      image ?? "",
    );
    await prepareNodes(LAB_NAME, signal);
  });
  afterAll(() => void docker("rm", "--force", "--volumes", NODE, DNS));

  test("asks its upstream server for containerd, and for no other program", async () => {
    await seal();
    expect(onNode("getent ahostsv4 database.acme.test.")).toBe("");
    const pull = "sh /var/lib/firedrill-seal/seal.sh print_addresses registry.acme.test.";
    expect(onNode(pull)).toBe("192.0.2.1\n");
    expect(onNode("getent ahostsv4 database.acme.test.")).toBe("");
    expect(new Set(docker("logs", DNS).split("\n"))).toEqual(new Set(["registry"]));
  });

  test.each([
    ["chain forward { oifname", "pod-udp, pod-tcp"],
    ["chain input { iifname", "pod-dns"],
  ])("whose filter lacks %j fails the proof", async (rule, escaped) => {
    onNode(
      `printf '#!/bin/sh\n[ "$1" = -f ] || exec /usr/sbin/nft "$@"\ngrep -vF "${rule}" | /usr/sbin/nft "$@"\n' >/usr/local/sbin/nft; chmod +x /usr/local/sbin/nft`,
    );
    const error = await seal().catch((thrown: Error) => thrown);
    expect(error).toMatchObject({
      code: "GUARD_REFUSED",
      message: expect.stringContaining("got out"),
    });
    expect(
      String(error)
        .match(/pod-\w+/g)
        ?.toSorted(),
    ).toEqual(escaped.split(", ").toSorted());
  });
});
