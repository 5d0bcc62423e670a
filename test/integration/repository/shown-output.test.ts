// The tutorials' tests must not depend on how busy the machine was.
import { expect, test } from "vitest";
import { keepWording } from "../../support/shown-output.ts";

const ROW = keepWording("  Outage: etcd writes  991 ms    500 ms  ✗ missed");

test.for([
  "1.53 s    500 ms  ✗ missed",
  "1.53 s (1.25 s to 1.55 s)  500 ms  ✗ missed",
  "1.53 s (980 ms to 1.55 s: relay stalled)  500 ms  ✗ missed",
  "1.53 s (1.25 s to 1.55 s: runner         500 ms  ✗ missed\n      stalled)",
  "1.53 s (1.25 s to         500 ms  ✗ missed\n      1.55 s: runner stalled)",
])("a row is the shown one, whatever its bounds: %s", (cells) => {
  expect(keepWording(`  Outage: etcd writes  ${cells}`)).toContain(ROW);
  expect(keepWording(`  Outage: etcd writes  ${cells.replace("✗ missed", "✓ met")}`)).not.toContain(
    ROW,
  );
});
