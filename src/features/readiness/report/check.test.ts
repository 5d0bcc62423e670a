// Output formats of a check, rendered from a complete report.
import { expect, test } from "vitest";
import {
  all,
  parseMarkup,
  textContent,
  unsafeCharacters,
} from "../../../../test/support/markup-check.ts";
import { checkReady, pod, readyCluster } from "../../../../test/support/ready-cluster.ts";
import { CHINESE } from "../../../text/languages.ts";
import { ENGLISH } from "../../../text/say.ts";
import { renderCheckHtml, renderCheckText } from "./document.ts";
import { renderCheckJunit } from "./junit.ts";
import { renderCheckSarif } from "./sarif.ts";

/** A hostile object name, slightly worse than an API server would allow. */
const HOSTILE = '<img src=x onerror=alert(1)>"\u001b[31m\u202e';

/** Two serious findings, one minor, one accepted, and one that could not be checked. */
function brokenCluster() {
  const cluster = readyCluster();
  cluster.members.pop();
  cluster.api["/api/v1/nodes"][4].spec.unschedulable = true;
  const waiting = pod("shop", "big-0", undefined, {}, "StatefulSet", "big");
  waiting.status = {
    phase: "Pending",
    conditions: [
      { type: "PodScheduled", status: "False", reason: "Unschedulable", message: HOSTILE },
    ],
  };
  cluster.api["/api/v1/pods"].push(waiting);
  cluster.clocks.splice(1, 1, { node: HOSTILE, offsetMs: 5000, withinMs: 1 });
  cluster.refused["/apis/apiregistration.k8s.io/v1/apiservices"] = 403;
  return cluster;
}

const accepted = [
  { finding: "pending-pods/*", until: "2027-01-31", by: "shop team", why: "waits for new nodes" },
];
const plain = { width: 100, all: false, color: false };

/** Masks the rule count, so that adding a rule doesn't break snapshots. */
const maskRuleCount = (text: string): string => text.replace(/\d+ of \d+ rules/, "N of N rules");

test("the terminal lists the worst findings first, with reason and fix, then what was not checked", async () => {
  const text = renderCheckText(await checkReady(brokenCluster(), { accepted }), ENGLISH, plain);
  expect(maskRuleCount(text)).toMatchInlineSnapshot(`
    "etcd has an odd number of members, at least three
      ✗ high etcd-members (the next routine failure will cause an outage or data loss)
      - etcd has 2 members and cannot survive a failure.
      What to do: Add or remove a member until there are three or five.
      Why it matters: With one or two members, any failure stops etcd. A fourth or sixth member adds no
      fault tolerance, only another machine that can fail.

    Clocks agree
      ! medium clocks (recovery would be slower or harder)
      - The clock on <img src=x onerror=alert(1)>"[U+202E] differs from the other nodes by 5.0 s.
      What to do: Run "chronyc tracking" or "timedatectl" on the affected node, and use the same time
      servers on all nodes.
      Why it matters: Certificates and leases depend on accurate clocks. etcd warns at 1 s of drift, and
      tokens that appear to be issued in the future are rejected.

    Nodes are ready and free of resource pressure
      · low nodes (worth knowing)
      - w-2 is cordoned: nothing new is scheduled there.
      What to do: Uncordon the node when the maintenance is over: kubectl uncordon w-2.
      Why it matters: Pods from unhealthy nodes move to the remaining ones, which leaves less capacity
      for the next failure.

    Not checked
      - aggregated-apis: not allowed to read apiservices: grant access with a ClusterRole

    Accepted by the baseline
      - 1 pod of shop/statefulset/big could not be scheduled for 10 h. pending-pods/shop/statefulset/big
        (accepted until 2027-01-31 by shop team: waits for new nodes)

      Rule                                               Count  Severity
      etcd has an odd number of members, at least three  1      ✗ high
      Clocks agree                                       1      ! medium
      Nodes are ready and free of resource pressure      1      · low

      - N of N rules found no problems. 1 could not be checked in full.
      - Fix the errors under "Not checked". If access was denied, apply the role that "firedrill rbac
        --check" prints. To do without a rule, accept it in the --baseline file, as in "finding:
        not-checked/aggregated-apis".
      - To see what losing each node or zone would do, add --lose node or --lose zone.

    ✗ 3 findings: 1 high, 1 medium, 1 low; could not read the data for 1 rule
      etcd has 2 members and cannot survive a failure.
      cluster:prod · Kubernetes v1.34.4

    Next: Add or remove a member until there are three or five.
    "
  `);
  expect(unsafeCharacters(text)).toEqual([]);
});

test("a clean cluster reports no findings, in Chinese too", async () => {
  expect(
    maskRuleCount(renderCheckText(await checkReady(readyCluster()), ENGLISH, plain)),
  ).toMatchInlineSnapshot(`
    "  - To see what losing each node or zone would do, add --lose node or --lose zone.

    ✓ No findings
      N of N rules found no problems.
      cluster:prod · Kubernetes v1.34.4

    Next: Nothing to fix. Run a drill to test the recovery itself.
    "
  `);
  expect(
    renderCheckText(await checkReady(readyCluster(), { language: CHINESE }), CHINESE, plain),
  ).toContain("没有发现问题");
});

test("a rule's excess findings are counted unless all are requested", async () => {
  const cluster = readyCluster();
  for (const node of cluster.api["/api/v1/nodes"]) node.spec.unschedulable = true;
  cluster.api["/api/v1/nodes"].push({
    ...cluster.api["/api/v1/nodes"][4],
    metadata: { name: "w-9" },
  });
  const report = await checkReady(cluster);
  expect(renderCheckText(report, ENGLISH, plain)).toContain("and 1 more");
  expect(renderCheckText(report, ENGLISH, { ...plain, all: true })).toContain("w-9 is cordoned");
});

test("the page shows every finding and escapes cluster-supplied text", async () => {
  for (const text of [ENGLISH, CHINESE]) {
    const page = renderCheckHtml(
      await checkReady(brokenCluster(), { accepted, language: text }),
      text,
    );
    const root = parseMarkup(page, true);
    expect(all(root, "img")).toEqual([]);
    expect(all(root, "script")).toEqual([]);
    expect(unsafeCharacters(page)).toEqual([]);
    const shown = textContent(root);
    for (const id of ["etcd-members", "nodes/w-2/cordoned", "pending-pods/shop/statefulset/big"])
      expect(shown).toContain(id);
    const headline = all(root, "span").find(({ attributes }) => attributes["class"] === "sentence");
    expect(headline?.children).toEqual([expect.stringContaining("etcd")]);
  }
});

test("JUnit fails findings at or above the threshold and reports the rest", async () => {
  const report = await checkReady(brokenCluster(), { accepted });
  const root = parseMarkup(renderCheckJunit(report, "medium"), false);
  expect(all(root, "testcase")).toHaveLength(report.rules.length);
  expect(all(root, "failure").map(({ attributes }) => attributes["type"])).toEqual([
    "high",
    "medium",
  ]);
  expect(all(root, "error")).toHaveLength(1);
  expect(all(parseMarkup(renderCheckJunit(report, "high"), false), "failure")).toHaveLength(1);
});

test("SARIF fingerprints are stable across languages and dates", async () => {
  const log = JSON.parse(renderCheckSarif(await checkReady(brokenCluster(), { accepted })));
  const [run] = log.runs;
  expect(
    run.results.map(({ ruleId, level, suppressions }: Record<string, unknown>) => [
      ruleId,
      level,
      suppressions !== undefined,
    ]),
  ).toEqual([
    ["etcd-members", "error", false],
    ["clocks", "warning", false],
    ["nodes", "note", false],
    ["pending-pods", "warning", true],
  ]);
  for (const { ruleId, ruleIndex, locations, partialFingerprints } of run.results) {
    expect(run.tool.driver.rules[ruleIndex].id).toBe(ruleId);
    expect(
      () => new URL(locations[0].physicalLocation.artifactLocation.uri, "file:///"),
    ).not.toThrow();
    const id = expect.stringMatching(/^f1:/);
    expect(partialFingerprints).toEqual({ "firedrillFinding/v1": id, primaryLocationLineHash: id });
  }
});
