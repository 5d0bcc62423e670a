// The shop in examples/pull-request.
import { execFileSync } from "node:child_process";
import { join } from "node:path";

export const EXAMPLE = join(import.meta.dirname, "..", "..", "examples", "pull-request");
export const CHART = join(EXAMPLE, "chart");
export const SHOP_IMAGE = "shop:dev";

export function buildShop(): void {
  execFileSync("docker", ["build", "--quiet", "--tag", SHOP_IMAGE, EXAMPLE]);
}
