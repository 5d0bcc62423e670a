/** Combines disposables into one that disposes of them in reverse order. */
export function together(disposables: readonly Disposable[]): Disposable {
  return {
    [Symbol.dispose]: () => {
      for (const disposable of disposables.toReversed()) disposable[Symbol.dispose]();
    },
  };
}
