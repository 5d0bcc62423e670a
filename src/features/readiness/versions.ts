// Parses versions as programs and images report them: "v1.34.4+rke2r1", "3.6.5".

export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
}

/** The first version in a text; null when there is none. */
export function parseVersion(text: string | null | undefined): Version | null {
  const match = /(\d+)\.(\d+)(?:\.(\d+))?/.exec(text ?? "");
  return match === null
    ? null
    : { major: Number(match[1]), minor: Number(match[2]), patch: Number(match[3] ?? 0) };
}

/** Below 0 when the first is older. */
export function compareVersions(a: Version, b: Version): number {
  return a.major - b.major || a.minor - b.minor || a.patch - b.patch;
}

export function isOlder(version: string | null, than: string): boolean {
  const [a, b] = [parseVersion(version), parseVersion(than)];
  return a !== null && b !== null && compareVersions(a, b) < 0;
}
