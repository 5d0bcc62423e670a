// Reads a command line as Go programs such as etcd and Kubernetes do. nodes/layouts/flags.sh does
// the same on a node, where it also reads environments and settings files.

export interface Flag {
  readonly name: string;
  readonly value: string;
}

const FLAG = /^--?([a-z][\w.-]*)(?:=(.*))?$/is;

/**
 * Reads `--name=value`, `--name value` and `--name`, which is "true". The value of k3s's
 * `--kubelet-arg` and its like may begin with dashes.
 */
export function parseFlags(words: readonly unknown[]): readonly Flag[] {
  const takesFlag = (word = ""): boolean => /^--[\w-]+-arg$/.test(word);
  return words.map(String).flatMap((word, index, all) => {
    const [, written, value] = FLAG.exec(word) ?? [];
    if (written === undefined || takesFlag(all[index - 1])) return [];
    const [name, next] = [written.replaceAll("_", "-"), all[index + 1]];
    if (!takesFlag(word))
      return [{ name, value: value ?? (next === undefined || FLAG.test(next) ? "true" : next) }];
    // k3s also splits such a value at its equals sign, if it was a word of its own.
    const rest =
      /^--[^=]*$/.test(next ?? "") && all[index + 2]?.startsWith("-") === false
        ? `=${all[index + 2]}`
        : "";
    return [{ name, value: `${next ?? ""}${rest}` }];
  });
}

/** Each value of a flag, in order. */
export function flagValues(words: readonly string[], name: string): readonly string[] {
  return parseFlags(words).flatMap((flag) => (flag.name === name ? [flag.value] : []));
}

/** The value of a flag, or undefined. The last one wins. */
export function flagValue(words: readonly string[], name: string): string | undefined {
  return flagValues(words, name).at(-1);
}
