// The failing upgrade of docs/guides/pull-requests.md, on a disposable kind cluster.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { selectCommands } from "../../test/support/documented-commands.ts";
import { OPERATOR, ROOT, type Workplace } from "./workplace.ts";

export function recordUpgrade({ dir, run }: Workplace): void {
  cpSync(join(ROOT, "examples/pull-request"), dir, { recursive: true });
  run("docker build --quiet --tag shop:dev .");
  run("cp -r chart old");
  run(
    "sed -e 's|catalog: {}|catalog: { ports: [8080] }|' -e 's|//catalog/|//catalog:8080/|' old/values.yaml > chart/values.yaml",
  );
  const [command] = selectCommands("README.md", "--upgrade-from", "Line");
  run(`${command} --operator ${OPERATOR}`, 1);
}
