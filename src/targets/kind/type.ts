// The "kind" target type: clusters of docker containers created by kind.
import type { ListedTarget, TargetType } from "../../core/target/target-type.ts";
import { findOptions } from "../../system/assets/find-options.ts";
import { kindMaker } from "./maker.ts";

export const kindType: TargetType = {
  type: "kind",
  forms: [
    {
      id: "kind",
      title: "a kind cluster on this machine's Docker, disposable: deleted after the run",
    },
    {
      id: "kind:NAME",
      title:
        "one started with `firedrill up --target kind --name NAME`, or any other kind cluster by its name",
    },
  ],
  platforms: ["linux", "darwin"],
  maker: kindMaker,
  nameByContext: null,
  permissions: null,
  open: async (host, request, signal) => {
    const { openKind } = await import("./open.ts");
    const tools = async (within: AbortSignal) => {
      const { findEtcd } = await import("../../system/assets/etcd.ts");
      return findEtcd(
        findOptions(host, () => undefined),
        within,
      );
    };
    return openKind({ home: host.home, env: host.env, tools, ...request }, signal);
  },
  destroy: async ({ home }, request, signal) => {
    const { destroyKind } = await import("./destroy.ts");
    return destroyKind({ home, ...request }, signal);
  },
  names: async (home) => {
    const { kindRecords } = await import("./record.ts");
    return kindRecords(home).map(({ name }) => name);
  },
  list: async ({ home }, signal) => {
    const { listKind } = await import("./list.ts");
    return (await listKind(home, signal)).map((info): ListedTarget => {
      const gone = info.there
        ? ""
        : `, it was deleted; forget it with: firedrill down kind:${info.name}`;
      const unchecked = info.unchecked ? ", state unknown: Docker is not responding" : "";
      const about = `kind cluster of layout ${info.config}${gone}${unchecked}`;
      return {
        name: info.name,
        about,
        throwAway: info.throwAway,
        there: info.there,
        info: { ...info },
      };
    });
  },
  find: async (_host, name, signal) => {
    const { kindContainers, unknownCluster } = await import("./cluster.ts");
    if ((await kindContainers(name, signal)).length === 0) throw await unknownCluster(name, signal);
    return {
      name,
      about: "kind cluster not created from this FIREDRILL_HOME",
      throwAway: false,
      there: true,
      info: {},
    };
  },
  fate: async ({ home }, run, signal) => {
    const { kindExistence } = await import("./existence.ts");
    return kindExistence(home, run, signal);
  },
  contextName: (name) => `kind-${name}`,
};
