/** What a rehearsal restores: a snapshot of etcd, or a dump of PostgreSQL. */
export type BackupKind = "etcd" | "dump";

/** One file, or one directory dump, before anything is read of it. */
export interface FoundBackup {
  /** Its whole path, or its address: s3://BUCKET/KEY. */
  readonly file: string;
  readonly sizeBytes: number;
  /** When it was last written. */
  readonly takenAt: Date;
  /** The version of an object that was listed. */
  readonly etag?: string;
  /** The files of a directory dump. */
  readonly parts?: readonly FoundBackup[];
}
