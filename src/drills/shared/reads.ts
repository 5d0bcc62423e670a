import type { EtcdReader } from "../../core/target/target.ts";

/** Whether a quorum read succeeds. The drill expects a failure, so it is not thrown. */
export async function canReadWithQuorum(etcd: EtcdReader, signal: AbortSignal): Promise<boolean> {
  try {
    await etcd.revision(signal);
    return true;
  } catch {
    signal.throwIfAborted();
    return false;
  }
}
