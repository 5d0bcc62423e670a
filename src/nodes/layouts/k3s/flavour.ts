// RKE2 is built on k3s's code: one service a machine, the same folders, the same commands. A flavour says where the two differ.

import type { Role } from "../processes.ts";

export interface Flavour {
  /** As people write it. */
  readonly title: string;
  readonly program: string;
  /** Holds the folders `server` and `agent`. */
  readonly dataDir: string;
  readonly serverUnit: string;
  readonly agentUnit: string;
  /** Where other servers join. Null: at the API server's port. */
  readonly supervisorPort: number | null;
  /** Roles that end with a server's service. The others are processes that outlive it. */
  readonly inService: readonly Role[];
  /** Prints the `p` lines of `Layout.shell.processes`. It may call `fd_has_etcd`. */
  readonly listProcesses: string;
  /** Runs before a server starts on other data. */
  readonly beforeOtherData: string;
  /** The name for the certificate that the API server itself presents; "apiserver" if it does so at its public port. */
  readonly apiServerCertificate: string;
}
