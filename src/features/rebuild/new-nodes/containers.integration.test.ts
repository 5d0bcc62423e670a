import { expect, test } from "vitest";
import { fakePrograms } from "../../../../test/support/fake-programs.ts";
import type { Distribution } from "../../backups/kit/original.ts";
import { findNodeImage } from "./containers.ts";

test.each([
  ["v1.36.3", "kindest/node:v1.36.1"],
  ["v1.36.4", "kindest/node:v1.36.4"],
  ["v1.99.7", "kindest/node:v1.99.2"],
])("a snapshot of %s is rebuilt on %s", async (version, published) => {
  using fake = fakePrograms();
  fake.add("docker", `[ "$1" = images ] || [ "$*" = "pull --quiet ${published}" ]`);
  const distribution = {
    procedures: { nodeImages: "kindest/node", title: "Kubernetes" },
    blueprint: { version },
  } as Distribution;
  expect(await findNodeImage(undefined, distribution, new AbortController().signal)).toBe(
    published,
  );
});
