// The disk drills on kind, with a loop device under each member.
import { execFileSync } from "node:child_process";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { type Cli, pause, tempCli } from "../e2e/support/cli.ts";
import { image, whyNoKind } from "../kind/support/lab.ts";
import { playbookYaml } from "../support/drill-cases.ts";
import { needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";

const TARGET = "kind:disks";
const NODES = ["", "2", "3"].map((n) => `disks-control-plane${n}`);
const [FIRST = ""] = NODES;
const PATIENTLY = { timeout: 180_000, interval: 500 };
const values = { "kind:lab": TARGET };
const whyNot = await whyNoKind();

const on = (node: string, script: string): string =>
  execFileSync("docker", ["exec", node, "sh", "-c", script], { encoding: "utf8" }).trim();
const limits = (node: string): string =>
  on(
    node,
    "find /sys/fs/cgroup/ \\( -name io.max -o -name 'blkio.throttle.write_*' \\) -exec cat {} + 2>/dev/null; ls /run | grep firedrill-disks; true",
  );
const syncs = (): readonly number[] =>
  on(
    FIRST,
    "curl -s 127.0.0.1:2381/metrics | awk '/^etcd_disk_wal_fsync_duration_seconds_(sum|count)/ { print $2 }'",
  )
    .split("\n")
    .map(Number);
const etcdStartTime = (node: string): number =>
  Number(
    on(node, "curl -s 127.0.0.1:2381/metrics | awk '/^process_start_time_seconds/ { print $2 }'"),
  );

describe("disks on kind", needs(whyNot), () => {
  let cli: Cli;
  const start = (method: string, more = "") =>
    cli.start([
      "run",
      "--target",
      TARGET,
      cli.file(
        "own.yaml",
        playbookYaml("own", method, "recoveredFor: 2s, recoverWithin: 3m, soak: 1s", more),
      ),
    ]);
  beforeAll(() => {
    cli = tempCli();
  });
  afterEach(async () => {
    expect(NODES.map(limits).join("")).toBe("");
    await expect.poll(async () => (await cli.run(["status", TARGET])).code, PATIENTLY).toBe(0);
  }, 240_000);
  afterAll(async () => {
    await cli.run(["down", TARGET, "--force"]);
    await cli[Symbol.asyncDispose]();
  });

  test("each member gets a loop device", async () => {
    await createReader(cli).runLine("docs/guides/disks.md", "--config ha-disks", {
      values,
      env: { FIREDRILL_KIND_IMAGE: image ?? "" },
    });
    for (const node of NODES)
      expect(on(node, "findmnt -no SOURCE /var/lib/etcd")).toContain("/dev/loop");
  });

  test("the leader's syncs are slowed", async () => {
    await createReader(cli).runLine("docs/guides/disks.md", "disks/disk-slow", {
      values,
    });
    expect(cli.record().reasons.join(" ")).toMatch(/A sync took \d{3} ms/);
  });

  test.each([50, 1000])(
    "a latency of %i ms slows the syncs, by the test's own reading",
    async (ms) => {
      const run = start(
        `    - { name: slow, drill: disk-slow, with: { member: ${FIRST}, latency: ${ms}ms }, hold: 32s }\n`,
      );
      await expect.poll(run.output, PATIENTLY).toContain("holding for");
      const [fromS = 0, fromCount = 0] = syncs();
      await pause(29_000);
      const [toS = 0, toCount = 0] = syncs();
      expect((await run.ended).code, run.output()).toBe(0);
      expect((1000 * (toS - fromS)) / (toCount - fromCount)).toBeGreaterThan(ms / 2);
    },
  );

  test("a stalled leader is replaced, and no write or lease is lost", async () => {
    await createReader(cli).runLine("docs/guides/disks.md", "disks/disk-stall", { values });
    expect(cli.record().reasons.join(" ")).toMatch(
      /took over as leader; .* both claimed to be leader .*etcd kept a lease .* was renewing/,
    );
    expect(cli.record().data).toMatchObject({ complete: true, lost: 0 });
  });

  test("a full disk ends a member, which comes back by itself", async () => {
    await createReader(cli).runLine("docs/guides/disks.md", "disks/disk-full", {
      values,
    });
    expect(JSON.stringify(cli.record())).toContain("no space left on device");
    expect(cli.record().reasons.join(" ")).toContain("came back by itself");
  });

  test("the latency rises, and each dose is judged", async () => {
    const output = await createReader(cli).runLine("docs/guides/disks.md", "disks/disk-margin", {
      values,
    });
    expect(
      cli
        .record()
        .objectives[0]?.margin?.doses.map(({ verdict }) => verdict)
        .join(" "),
      output,
    ).toBe("met met met met met");
  });

  test("after kill -9 the node's timer lifts a stall", async () => {
    const run = start(
      `    - { name: stall, drill: disk-stall, with: { member: ${FIRST} }, hold: 10m }\n`,
    );
    await expect.poll(run.output, PATIENTLY).toContain("holding for");
    expect(limits(FIRST)).toMatch(/\b2\b/);
    run.child.kill("SIGKILL");
    await expect.poll(() => limits(FIRST), PATIENTLY).toBe("");
    expect((await cli.run(["recover"])).code).toBe(0);
  });

  test("a restarted container ends the fault, and the run is inconclusive", async () => {
    // The kubelet is slow to restart the member that crashed on its full disk. A worker that uses
    // the API server beside it would lose its heartbeat, which rightly fails a run.
    const [member = ""] = NODES.toSorted((a, b) => etcdStartTime(a) - etcdStartTime(b));
    const run = start(
      `    - { name: slow, drill: disk-slow, with: { member: ${member} }, hold: 8s }\n`,
    );
    await expect.poll(run.output, PATIENTLY).toContain("holding for");
    on(member, "kill -9 $(ls /run/firedrill-disks/*)");
    expect([(await run.ended).code, run.output()]).toEqual([
      3,
      expect.stringContaining("ended during the fault"),
    ]);
  });
});
