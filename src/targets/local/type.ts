// The "local" target type: etcd members and Kubernetes processes on this machine.
import type { ListedTarget, TargetType } from "../../core/target/target-type.ts";
import { rehearsalPrograms } from "../../operations/offline/rehearsal-programs.ts";
import { formatSize } from "../../util/size.ts";
import { localMaker } from "./maker.ts";

export const localType: TargetType = {
  type: "local",
  forms: [
    {
      id: "local",
      title: "etcd members as processes on this machine, disposable: deleted after the run",
    },
    {
      id: "local:NAME",
      title:
        "one started with `firedrill up --name NAME`; `firedrill status` shows those that are up",
    },
  ],
  platforms: ["linux", "darwin"],
  maker: localMaker,
  nameByContext: null,
  permissions: null,
  open: async (host, { name, onPrompt }, signal) => {
    const { openLocal } = await import("./open.ts");
    const rehearsal = rehearsalPrograms(host);
    return openLocal(
      { home: host.home, name, rehearsal, ...(onPrompt === undefined ? {} : { onPrompt }) },
      signal,
    );
  },
  destroy: async ({ home }, { name }, signal) => {
    const { destroyLocal } = await import("./destroy.ts");
    return destroyLocal(home, name, signal);
  },
  names: async (home) => {
    const { targetNames } = await import("./target-file.ts");
    return targetNames(home);
  },
  list: async ({ home }) => {
    const { listLocal } = await import("./list.ts");
    return (await listLocal(home)).map((info): ListedTarget => {
      const memory = info.memoryBytes === null ? "" : `, ${formatSize(info.memoryBytes)} of memory`;
      const kubernetes =
        info.kubernetesVersion === null ? "" : `, Kubernetes ${info.kubernetesVersion}`;
      const about = `etcd ${info.etcdVersion}${kubernetes}, supervisor ${info.supervisor}${memory}`;
      return { name: info.name, about, throwAway: info.throwAway, there: true, info: { ...info } };
    });
  },
  find: null,
  fate: async ({ home }, run) => {
    const { localExistence } = await import("./existence.ts");
    return localExistence(home, run);
  },
  contextName: (name) => `firedrill-${name}`,
};
