// Three members shared by a test file, and the state compared before and after its runners are
// killed.

import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { withoutDefaults } from "../../support/without-defaults.ts";
import { type Cli, tempCli } from "./cli.ts";
import { KILLED_HOLD } from "./killing.ts";
import { readLabState } from "./read-state.ts";

export interface EtcdLab extends AsyncDisposable {
  readonly cli: Cli;
  readonly etcdctl: (...args: readonly string[]) => string;
  readonly see: () => Promise<EtcdLabState>;
}

/**
 * The cluster: members with their ids and processes, relays, the key space, and the files on disk.
 */
export interface EtcdLabState {
  readonly members: readonly {
    readonly name: string;
    readonly id: string | null;
    readonly running: boolean;
    readonly paused: boolean;
    readonly learner: boolean;
    readonly answers: boolean;
  }[];
  readonly links: readonly {
    readonly from: string;
    readonly to: string;
    readonly cut: boolean;
    readonly delayMs: number;
    readonly rateBytes: number;
  }[];
  readonly data: string;
  readonly files: readonly string[];
}

export interface Endpoints {
  readonly members: readonly { readonly clientUrl: string }[];
  readonly tls: { readonly caFile: string; readonly certFile: string; readonly keyFile: string };
}

export function etcdctlEnv({ members, tls }: Endpoints): NodeJS.ProcessEnv {
  return {
    ETCDCTL_API: "3",
    ETCDCTL_ENDPOINTS: members.map(({ clientUrl }) => clientUrl).join(","),
    ETCDCTL_CACERT: tls.caFile,
    ETCDCTL_CERT: tls.certFile,
    ETCDCTL_KEY: tls.keyFile,
  };
}

/** Starts `lab` through the CLI, with a small etcd quota and two keys. */
export async function startEtcdLab(): Promise<EtcdLab> {
  const cli = tempCli();
  const up = await cli.run(["up", "--name", "lab", "--quota", "32MiB", "--json"]);
  if (up.code !== 0) {
    await cli[Symbol.asyncDispose]();
    throw new Error(`up failed: ${up.stderr}`);
  }
  const endpoints = JSON.parse(up.stdout) as Endpoints;
  const etcdctl = (...args: readonly string[]): string =>
    spawnSync("etcdctl", [...args], {
      encoding: "utf8",
      env: { ...process.env, ...etcdctlEnv(endpoints) },
    }).stdout.trim();
  etcdctl("put", "/app/one", "1");
  etcdctl("put", "/app/two", "2");
  const dir = join(cli.home, "targets", "lab");
  return {
    cli,
    etcdctl,
    see: async () => {
      const view = await readLabState(cli.home, AbortSignal.timeout(30_000));
      return {
        members: (view?.members ?? []).map(({ name, id, running, paused, learner, answers }) => ({
          name,
          id,
          running,
          paused,
          learner,
          answers,
        })),
        links: (view?.links ?? []).map(({ from, to, cut, delayMs, rateBytes }) => ({
          from,
          to,
          cut,
          delayMs,
          rateBytes,
        })),
        data: etcdctl("get", "", "--prefix"),
        files: ["members/m1", "members/m2", "members/m3", "snapshots"].flatMap((folder) =>
          readdirSync(join(dir, folder)).map((name) => `${folder}/${name}`),
        ),
      };
    },
    [Symbol.asyncDispose]: () => cli[Symbol.asyncDispose](),
  };
}

/** A playbook whose runner will be killed; `method` is the YAML of its steps. */
export const killedPlaybook = (name: string, method: string): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ${name}, title: Killed while the fault is in }
spec:
  baseline: 500ms
  guards: { allowQuorumLoss: true, allowDataLoss: true, maxUnavailableMembers: 3 }
  after: { recoveredFor: 1s, soak: 1s }
  method:
${method}`);

/** A step whose hold no test waits for. */
export const heldStep = (drill: string, parameters = ""): string =>
  `    - { name: fault, drill: ${drill}, with: { ${parameters} }, ${KILLED_HOLD} }\n`;
