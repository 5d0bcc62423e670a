// Disposes of several resources together, in reverse order.

/**
 * A stack of resources that are disposed together in reverse order, unless kept. It throws the first
 * error as it is, where AsyncDisposableStack would wrap several and so hide their codes.
 */
export interface ResourceStack extends AsyncDisposable {
  readonly use: <T extends Disposable | AsyncDisposable>(thing: T) => T;
  /** Transfers ownership to the caller, and returns the function that disposes of everything. */
  readonly keep: () => () => Promise<void>;
}

export function resourceStack(): ResourceStack {
  let things: (Disposable | AsyncDisposable)[] = [];
  const close = async (closing: readonly (Disposable | AsyncDisposable)[]): Promise<void> => {
    const errors: unknown[] = [];
    for (const thing of closing.toReversed()) {
      try {
        await (Symbol.asyncDispose in thing
          ? thing[Symbol.asyncDispose]()
          : thing[Symbol.dispose]());
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) throw errors[0];
  };
  const take = (): readonly (Disposable | AsyncDisposable)[] => {
    const taken = things;
    things = [];
    return taken;
  };
  return {
    use: (thing) => {
      things.push(thing);
      return thing;
    },
    keep: () => {
      const kept = take();
      return () => close(kept);
    },
    [Symbol.asyncDispose]: () => close(take()),
  };
}
