// The "standalone" target type: a database, service or backup outside any cluster, reached by
// commands and probes from this machine.
import { rm } from "node:fs/promises";
import { createError } from "../../core/errors.ts";
import type { ListedTarget, TargetType } from "../../core/target/target-type.ts";
import { say } from "../../text/say.ts";
import {
  disposableNames,
  isDisposableName,
  namesWithCopies,
  newDisposableName,
  standaloneDir,
} from "./folders.ts";

function toListedTarget(name: string): ListedTarget {
  return { name, about: "no cluster", throwAway: isDisposableName(name), there: true, info: {} };
}

export const standaloneType: TargetType = {
  type: "standalone",
  forms: [
    {
      id: "standalone:NAME",
      title: "a database or service outside any cluster (see: firedrill target add --standalone)",
    },
    { id: "standalone", title: "this machine alone, with no guards: where backups are rehearsed" },
  ],
  platforms: ["linux"],
  maker: {
    flags: [],
    instead: "leave it out: this playbook needs no cluster",
    specFor: () => ({ type: "standalone" }),
    shared: null,
    forRun: async () => ({ name: newDisposableName(), stays: false }),
    start: async (_host, { name }) => {
      throw createError(
        "USAGE",
        say`a standalone target has nothing to start`,
        say`add the target: firedrill target add --standalone ${name}`,
      );
    },
  },
  nameByContext: null,
  permissions: null,
  open: async (host, request) => (await import("./open.ts")).openStandalone(host, request),
  destroy: async ({ home }, { name }, signal) => {
    if (!isDisposableName(name))
      throw createError(
        "GUARD_REFUSED",
        say`Firedrill did not create ${`standalone:${name}`}, so it will not delete it`,
        say`to remove the target's profile: firedrill target remove ${name}`,
      );
    const { endGuardians } = await import("../cluster/undo-timers/guardian.ts");
    const { featureMachineMakers } = await import("../../features/joined/machine-makers.ts");
    const [maker] = featureMachineMakers;
    const stopped = (await maker?.discardCopies(standaloneDir(home, name), signal)) ?? [];
    endGuardians(standaloneDir(home, name));
    await rm(standaloneDir(home, name), { recursive: true, force: true });
    return { stopped };
  },
  names: async (home) => disposableNames(home),
  list: async ({ home }) =>
    [...new Set([...disposableNames(home), ...namesWithCopies(home)])].map(toListedTarget),
  find: async (host, name) => {
    const { standaloneProfile } = await import("../profile/standalone.ts");
    const { environment } = standaloneProfile(host, { name });
    return { ...toListedTarget(name), about: `${environment}, no cluster` };
  },
  fate: async (_host, { name }) => ({
    gone: false,
    why: say`Firedrill cannot check whether the machines of ${`standalone:${name}`} still exist`,
  }),
  contextName: (name) => name,
};
