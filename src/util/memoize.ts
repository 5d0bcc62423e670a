/** Calls `make` once for each argument. Arguments with the same `toKey` count as one. */
export function memoize<Argument, Made extends object>(
  make: (argument: Argument) => Made,
  toKey: (argument: Argument) => unknown = (argument) => argument,
): (argument: Argument) => Made {
  const known = new Map<unknown, Made>();
  return (argument) => {
    const key = toKey(argument);
    const made = known.get(key) ?? make(argument);
    known.set(key, made);
    return made;
  };
}
