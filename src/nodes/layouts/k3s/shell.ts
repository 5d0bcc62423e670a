// Scripts that inspect a k3s or RKE2 node and stop and start its service. `fd_data` is `server/db`.

import { readScript } from "../../../system/read-script.ts";
import { FLAG_FUNCTIONS } from "../flags.ts";
import { dropInDir, EDITED_FILE, HELD_FILE, SERVICE_FUNCTIONS } from "../systemd/unit-scripts.ts";
import type { Flavour } from "./flavour.ts";

/** A server without etcd uses SQLite, another database or other servers' etcd. */
const HAS_ETCD = readScript(import.meta.url, "has-etcd.sh");

export function listProcesses({ listProcesses: list, serverUnit }: Flavour): string {
  return `${HAS_ETCD}${list}\n${readScript(import.meta.url, "list-held.sh", { DROP_INS: dropInDir(serverUnit), HELD_FILE })}`;
}

export function listEdited({ serverUnit }: Flavour): string {
  return `[ ! -e ${dropInDir(serverUnit)}/${EDITED_FILE} ] || echo "o etcd"`;
}

/**
 * Prints etcd's last start settings as arguments, with the client certificates rather than the peer
 * ones.
 */
export function printEtcdArguments({ dataDir }: Flavour): string {
  return (
    FLAG_FUNCTIONS + readScript(import.meta.url, "print-etcd-arguments.sh", { DATA_DIR: dataDir })
  );
}

export function printServerSettings({ dataDir, program, serverUnit }: Flavour): string {
  return readScript(import.meta.url, "print-server-settings.sh", {
    DATA_DIR: dataDir,
    PROGRAM: program,
    PREFIX: program.toUpperCase(),
    SERVER_UNIT: serverUnit,
  });
}

/**
 * `stop_service HOW` and `release_service` act on the server's unit, or the agent's where there is
 * no server. Only the main process gets a signal: the shims of all containers are in the same
 * control group, and must outlive it as they do in a real crash.
 *
 * `start_server_with TYPE RESTART ARGUMENTS` adds to the unit's own command, which it copies as
 * written so that quotes and variables keep their meaning. That command may hold the cluster's
 * token, so it stays on the node. `keep_running` drops the addition without a restart.
 */
export function serviceFunctions({ serverUnit, agentUnit, beforeOtherData }: Flavour): string {
  const additions = dropInDir(serverUnit);
  return (
    SERVICE_FUNCTIONS +
    readScript(import.meta.url, "service-functions.sh", {
      SERVER_UNIT: serverUnit,
      AGENT_UNIT: agentUnit,
      EACH_DROP_INS: dropInDir("$fd_each"),
      HELD_FILE,
      DROP_INS: additions,
      BEFORE_OTHER_DATA: beforeOtherData,
      EDITED_FILE,
    })
  );
}

/** The undo timer's functions, except `bring_back_pki`. */
export function undoTimerFunctions(flavour: Flavour): string {
  return (
    serviceFunctions(flavour) +
    readScript(import.meta.url, "undo-functions.sh", {
      DROP_INS: dropInDir(flavour.serverUnit),
      HELD_FILE,
    })
  );
}
