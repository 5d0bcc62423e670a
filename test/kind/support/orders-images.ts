// The chart in ./stores, and the images that it runs.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";

export const FOLDER = join(import.meta.dirname, "stores");
export const CHART = join(FOLDER, "chart");
export const CLIENT_IMAGE = "localhost/orders:1";
/** One image, under the names that Firedrill knows stores by. */
const IMAGES = [CLIENT_IMAGE, "localhost/postgres:15", "localhost/redis:7"];

/** Returns the flags that load the images into a cluster. */
export function buildOrdersImages(): readonly string[] {
  const authorities = globSync("*.crt", {
    cwd: "/usr/local/share/ca-certificates",
    absolute: true,
  });
  const ca = authorities.map((file) => readFileSync(file, "utf8")).join("");
  const tags = IMAGES.map((name) => `--tag=${name}`);
  execFileSync(
    "docker",
    ["build", "--quiet", "--network=host", "--build-arg=npm_config_ca", ...tags, FOLDER],
    { env: { ...process.env, DOCKER_BUILDKIT: "1", npm_config_ca: ca.trimEnd() } },
  );
  return IMAGES.map((name) => `--load-image=${name}`);
}
