import { ProgramFailedError } from "../../../src/core/errors.ts";
import type { Workload } from "../../../src/core/kube/objects.ts";
import type { customOperations } from "../../../src/core/operations/custom.ts";
import { say } from "../../../src/text/say.ts";
import { type Fakes, reachApi } from "./world.ts";

export const customFakes: Fakes<typeof customOperations> = {
  "command.run": (op, { cluster }) => {
    const [verb = "", name = ""] = op.argv;
    if (verb === "set") cluster.switches.add(name);
    if (verb === "unset") cluster.switches.delete(name);
    if (verb === "has" && !cluster.switches.has(name))
      throw new ProgramFailedError(1, say`"has ${name}" ended with exit code 1`);
    return { argv: op.argv, exitCode: 0 };
  },
  "change.run": ({ argv }, world) => {
    if (argv.at(-1) === "deploy-web") stampWeb(reachApi(world.plane));
    return { exitCode: 0 };
  },
  "change.check": () => ({ exitCode: 0 }),
  "change.rollBack": () => ({ exitCode: 0 }),
  "manual.prompt": () => ({ answer: "yes" }),
};

/** Gives the Deployment web a new pod template. */
function stampWeb(kube: ReturnType<typeof reachApi>): void {
  const web = kube.all<Workload>("deployments").find(({ metadata }) => metadata.name === "web");
  const metadata = { ...web?.spec?.template?.metadata, annotations: { version: "2" } };
  const spec = { ...web?.spec, template: { ...web?.spec?.template, metadata } };
  kube.put("deployments", { ...web, spec } as Workload);
}
