// Settings of the control plane's processes on one machine, in a form that can be compared.

/** "server" is the stored configuration of k3s or RKE2, and "admin" the node's own kubeconfig. */
export type SettingsRole =
  "apiserver" | "controller-manager" | "scheduler" | "etcd" | "server" | "admin";

/**
 * What leaves the node for a flag. All digests are salted.
 *
 * - value: the flag's value.
 * - presence: "set".
 * - secret: a digest of the value.
 * - text: a digest of the file that it names, without comments, layout, order and paths.
 * - keys: for each key or certificate in that file, `DIGEST/PUBLIC`. The second digest is of the
 *   public key, and empty if the node can't derive that.
 * - encryption: that EncryptionConfiguration as JSON, with a digest for every name and key.
 * - servers: each server's URL in that kubeconfig.
 */
export type Reading = "value" | "presence" | "secret" | "text" | "keys" | "encryption" | "servers";

export interface WantedSetting {
  readonly role: SettingsRole;
  readonly flag: string;
  readonly reading: Reading;
}

/**
 * One process's values by flag, in the order given. An unset flag is absent, and null could not be
 * read.
 */
export type ProcessSettings = ReadonlyMap<string, readonly (string | null)[]>;

/** A role is absent if its process doesn't run, or its settings can't be found. */
export type MachineSettings = ReadonlyMap<SettingsRole, ProcessSettings>;

/** Digests can be compared only if they were read with the same salt. */
export type ReadSettings = (
  machine: string,
  wanted: readonly WantedSetting[],
  salt: string,
  signal: AbortSignal,
) => Promise<MachineSettings>;
