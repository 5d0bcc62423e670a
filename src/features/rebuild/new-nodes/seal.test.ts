import { describe, expect, test } from "vitest";
import { emptyOriginal } from "../../backups/kit/original.ts";
import type { CheckContext } from "../levels/checks.ts";
import { startClimb } from "../levels/climb.ts";
import { sealAndStock } from "../prepare.ts";
import type { NewNodes } from "./new-nodes.ts";
import { requireSealed, resolveMirror, sealNodes } from "./seal.ts";
import type { Stock } from "./stock.ts";

const { signal } = new AbortController();
const TAG = "fd-ab12-1";
const NAMES = ["first", "second", "worker"] as const;
const PEERS = [
  "ip daddr { 192.0.2.0, 192.0.2.1, 192.0.2.2 } accept",
  ...[0, 1, 2].map((index) => `meta protocol ip ether daddr 02:00:00:00:00:0${index} accept`),
];

/** What the functions of seal.sh print, call by call. */
type Outputs = Readonly<Record<string, readonly string[]>>;

/** Three nodes in memory, whose seals hold unless `flaws` has other outputs for them. */
function fakeNodes(flaws: Readonly<Record<string, Outputs>> = {}, sshPort: number | null = null) {
  const calls: string[][] = [];
  const nodes = NAMES.map((name, index) => {
    const outputs: Outputs = {
      count_arrivals: ["0", "4"],
      count_stopped_lookups: ["1"],
      check_seal: ["intact"],
      print_mac: [`02:00:00:00:00:0${index}`],
      ...flaws[name],
    };
    const script = async (text: string, [called = "", ...args]: readonly string[]) => {
      const earlier = calls.filter(([node, each]) => node === name && each === called).length;
      calls.push([name, called, ...args]);
      const exitCode = called === TAG || text.includes(`${called}()`) ? 0 : 127;
      return { exitCode, stdout: outputs[called]?.[earlier] ?? "", stderr: "" };
    };
    return { name, address: `192.0.2.${index}`, sshPort, access: { script } };
  }) as unknown as NewNodes;
  const callsOf = (name: string) =>
    calls.filter(([node]) => node === name).map((each) => each.slice(1));
  const rulesOf = (name: string) =>
    callsOf(name).flatMap(([called, rules = ""]) => (called === "seal" ? [rules.split("\n")] : []));
  return { nodes, callsOf, rulesOf };
}

const refusal = (why: string) => ({ code: "GUARD_REFUSED", message: expect.stringContaining(why) });

test("a node is closed to all and probed, then opened to the other nodes alone and probed again", async () => {
  const { nodes, callsOf } = fakeNodes();
  await sealNodes(nodes, null, signal);
  const probe = [["send_probes", "192.0.2.0"], ["count_arrivals"]];
  expect(callsOf("worker")).toEqual([
    ["seal", ""],
    ["keep_seal"],
    ["print_mac", "192.0.2.2"],
    ...probe,
    ["seal", PEERS.join("\n")],
    ...probe,
    ["count_stopped_lookups"],
  ]);
});

test.each([
  ["first", "second", "1"],
  ["second", "worker", "4"],
  ["worker", "first", "1"],
  ["first", "second", "not a number"],
])(
  "a leak from %s to %s (%s) stops the rebuild, and no seal is opened",
  async (from, to, count) => {
    const { nodes, rulesOf } = fakeNodes({ [to]: { count_arrivals: [count, "4"] } });
    await expect(sealNodes(nodes, null, signal)).rejects.toMatchObject(
      refusal(`from ${from} escaped the isolated network`),
    );
    expect(NAMES.map(rulesOf)).toEqual([[[""]], [[""]], [[""]]]);
  },
);

test.each<[string, Outputs, string]>([
  [
    "one probe never arrives where it may",
    { count_arrivals: ["0", "3", "3", "3", "4"] },
    "can't be tested",
  ],
  ["no DNS query was stopped", { count_stopped_lookups: ["0"] }, "DNS query"],
  ["the DNS queries can't be counted", { count_stopped_lookups: ["?"] }, "DNS query"],
])("a seal is not proved if %s", async (_name, second, why) => {
  await expect(sealNodes(fakeNodes({ second }).nodes, null, signal)).rejects.toMatchObject(
    refusal(why),
  );
});

test("allowed probes get three tries", async () => {
  const { nodes } = fakeNodes({ second: { count_arrivals: ["0", "2", "3", "4"] } });
  await expect(sealNodes(nodes, null, signal)).resolves.toBeUndefined();
});

test("a spare machine arms its way out first, and keeps only its lifelines", async () => {
  const { nodes, callsOf, rulesOf } = fakeNodes({}, 2222);
  await sealNodes(nodes, null, signal);
  const lifelines = [
    "tcp sport 2222 tcp flags & ack == ack accept",
    "udp sport 68 udp dport 67 accept",
    "meta protocol 0x8809 accept",
  ];
  expect(callsOf("first")[0]).toEqual(["arm_unseal"]);
  expect(rulesOf("first")).toEqual([lifelines, [...lifelines, ...PEERS]]);
});

test("a mirror is open on one port, and not to pods", async () => {
  const { nodes, rulesOf } = fakeNodes();
  await sealNodes(nodes, { url: "", host: "", address: "192.0.2.9", port: 5000 }, signal);
  expect(rulesOf("first")[1]).toEqual([
    ...PEERS,
    "ip daddr 192.0.2.9 tcp dport 5000 meta skuid 0 accept",
  ]);
});

test.each(["", "x 02:00:00:00:00:02", "02:00:00:00:00:02 x"])(
  "%j is no MAC address, and opens nothing",
  async (mac) => {
    const { nodes, rulesOf } = fakeNodes({ worker: { print_mac: [mac] } });
    await sealNodes(nodes, null, signal);
    expect(rulesOf("first")[1]).toEqual(PEERS.slice(0, -1));
  },
);

test.each(["changed", ""])(
  "a seal whose check later prints %j stops the rebuild",
  async (output) => {
    await requireSealed(fakeNodes().nodes, signal);
    const { nodes } = fakeNodes({ worker: { check_seal: [output] } });
    await expect(requireSealed(nodes, signal)).rejects.toMatchObject(
      refusal("the isolation rules on worker"),
    );
  },
);

test("nodes that leak get their undo, and nothing of the cluster", async () => {
  const { nodes, callsOf } = fakeNodes({ second: { count_arrivals: ["1"] } });
  const stock = {
    distribution: { procedures: { nodeFunctions: "" } },
    files: [],
    mirror: null,
  } as unknown as Stock;
  await expect(sealAndStock(nodes, TAG, stock, signal)).rejects.toMatchObject(
    refusal("escaped the isolated network"),
  );
  expect(callsOf("first").map(([called]) => called)).toEqual([
    TAG,
    "seal",
    "keep_seal",
    "print_mac",
    "send_probes",
    "count_arrivals",
  ]);
});

test("the seal is checked while the copy comes up", async () => {
  const copy = {
    nodes: fakeNodes({ first: { check_seal: ["changed"] } }).nodes,
    original: emptyOriginal(),
  };
  const { climb } = startClimb({ copy, signal } as unknown as CheckContext, 0, 0);
  await expect(climb([])).rejects.toMatchObject(refusal("the isolation rules on first"));
});

// Node answers for an IP address itself, so these send no query.
describe("a mirror's address", () => {
  test.each([
    ["http://192.0.2.9", 80],
    ["https://192.0.2.9", 443],
    ["https://192.0.2.9:5000", 5000],
  ])("%s has the port %i", async (url, port) => {
    expect(await resolveMirror(url)).toMatchObject({ url, address: "192.0.2.9", port });
  });

  test("can't be the loopback", async () => {
    await expect(resolveMirror("http://127.0.0.1")).rejects.toMatchObject({
      code: "TARGET_UNREACHABLE",
    });
  });
});
