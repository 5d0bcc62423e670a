import type { PowerWay } from "../power-commands.ts";

/** How a machine is reached by SSH. */
export interface SshNodeOptions extends PowerWay {
  /** What `ssh` is given. */
  readonly host: string;
  readonly user: string | null;
  /** Extra arguments for ssh, e.g. ["-F", "/path/ssh_config"]. */
  readonly options: readonly string[];
  /** For the sockets of open connections: private, and with a path of at most 80 characters. Made when it is not there. */
  readonly controlDir: string;
}
