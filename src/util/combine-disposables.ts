/** Combines disposables into one that disposes of them in reverse order. */
export function combineDisposables(disposables: readonly Disposable[]): Disposable {
  return {
    [Symbol.dispose]: () => {
      for (const disposable of disposables.toReversed()) disposable[Symbol.dispose]();
    },
  };
}
