// Chooses a bucket's adapter by its scheme. Google's and Microsoft's SDKs are loaded by the first
// request.

import type { BucketPlace } from "../../../util/files/bucket-address.ts";
import type { Env } from "../../../util/files/user-folders.ts";
import { trimVariables } from "../../../util/pasted.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import { type Connection, openConnection } from "./connection.ts";
import { connectS3 } from "./s3/calls.ts";
import type { StoreCalls } from "./store.ts";

export type ObjectStore = StoreCalls & Pick<Connection, "now"> & Disposable;

/** Sends no request yet. Throws BUCKET_UNREACHABLE when the settings cannot be used. */
export function openStore(place: BucketPlace, env: Env): ObjectStore {
  const connection = openConnection(place.scheme);
  const load = async (): Promise<StoreCalls> => {
    const connect =
      place.scheme === "gs"
        ? (await import("./google-sdk.ts")).connectGoogle
        : (await import("./azure-sdk.ts")).connectAzure;
    return connect(place, trimVariables(env), connection);
  };
  const calls = place.scheme === "s3" ? connectS3(place, env, connection) : loadOnFirstCall(load);
  return { ...calls, now: connection.now, [Symbol.dispose]: () => connection[Symbol.dispose]() };
}

function loadOnFirstCall(load: () => Promise<StoreCalls>): StoreCalls {
  let loaded: Promise<StoreCalls> | undefined;
  const call = async <T>(
    work: (calls: StoreCalls) => Promise<T>,
    signal: AbortSignal,
  ): Promise<T> => {
    signal.throwIfAborted();
    loaded ??= load();
    // The SDKs' logins ignore the signal.
    return await unlessAborted(loaded.then(work), signal);
  };
  return {
    listPage: (request, signal) => call((calls) => calls.listPage(request, signal), signal),
    get: (key, signal) => call((calls) => calls.get(key, signal), signal),
    put: (key, upload, signal) => call((calls) => calls.put(key, upload, signal), signal),
    read: (key, part, signal) => call((calls) => calls.read(key, part, signal), signal),
  };
}
