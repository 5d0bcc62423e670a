// Threads that exit cooperatively. `worker.terminate()` and process exit can interrupt a thread
// inside Node's native code, which aborts the entire process. That has happened while its HTTP
// parser reported a truncated response, as it does for every closed watch.
import { parentPort, Worker, type WorkerOptions } from "node:worker_threads";
import { deadline } from "./clock.ts";

/** A thread responds within one event loop turn; one that takes longer than this is blocked. */
const MAX_EXIT_MS = 5000;

interface ExitRequest {
  readonly type: "exit";
  /** Set to 1 once the thread has stopped working. */
  readonly exiting: Int32Array;
}

export interface Thread {
  readonly worker: Omit<Worker, "terminate">;
  /**
   * Asks the thread to exit and waits for it. A blocked one is left to exit when it wakes up.
   * Idempotent.
   */
  readonly end: () => Promise<void>;
}

/** Starts a thread whose entry calls `listenToParent`. */
export function startThread(file: string, options: WorkerOptions): Thread {
  const worker = new Worker(file, options);
  const exited = Promise.withResolvers<void>();
  const exiting = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const requestExit = (): void =>
    worker.postMessage({ type: "exit", exiting } satisfies ExitRequest, []);
  const endBeforeProcess = (): void => {
    requestExit();
    Atomics.wait(exiting, 0, 0, MAX_EXIT_MS);
  };
  process.once("exit", endBeforeProcess);
  worker.once("exit", () => {
    process.off("exit", endBeforeProcess);
    exited.resolve();
  });
  const end = async (): Promise<void> => {
    requestExit();
    using limit = deadline("ending a thread", MAX_EXIT_MS);
    limit.signal.addEventListener("abort", () => exited.resolve(), { once: true });
    await exited.promise;
    worker.unref();
  };
  return { worker, end };
}

/** Makes a thread exit when its parent requests it, and passes on all other messages. */
export function listenToParent(onMessage?: (message: unknown) => void): void {
  parentPort?.on("message", (message: ExitRequest | { readonly type?: undefined }) => {
    if (message.type !== "exit") return onMessage?.(message);
    Atomics.store(message.exiting, 0, 1);
    Atomics.notify(message.exiting, 0);
    process.exit(0);
  });
}
