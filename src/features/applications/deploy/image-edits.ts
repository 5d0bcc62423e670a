// Puts the team's own images into the text of manifests. Each edit is a regular expression that
// JavaScript and Go read alike, because helm applies it to a chart.

export interface Edit {
  readonly pattern: string;
  /** It replaces what lies between the pattern's two groups. */
  readonly text: string;
}

/** The key `image`, and YAML's anchors, folds and quotes before its value. */
const KEY = String.raw`(\bimage["']?\s*:\s*(?:&\S+\s+)?(?:[>|]-?\s+)?["']?)`;
const DOCKER_HUB = String.raw`(?:(?:index\.)?docker\.io/)?(?:library/)?`;
/** A tag may be empty, or a placeholder that the team's pipeline fills in. */
const ANY_TAG = String.raw`(?::(?:\$\{[^}\n]*\}|\$\(\w+\)|%!s\(<nil>\)|<[\w-]+>|[\w.$%-])*)?`;
const ANY_DIGEST = "(?:@sha256:[0-9a-f]+)?";
const END = String.raw`(["'\s,}]|$)`;

/** A new cluster pulls every other image once anyway, so this edit need not single out containers. */
export const NO_FORCED_PULLS: Edit = {
  pattern: String.raw`(\bimagePullPolicy["']?\s*:\s*["']?)Always${END}`,
  text: "IfNotPresent",
};

/** Replaces the image `name`. Without a tag or a digest, that name matches every version. */
export function replaceImage(name: string, image: string): Edit {
  const short = name.replace(new RegExp(`^${DOCKER_HUB}`), "");
  const literal = short.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`);
  const version = `${/[:@][^/]*$/.test(short) ? "" : ANY_TAG}${ANY_DIGEST}`;
  return { pattern: `${KEY}${DOCKER_HUB}${literal}${version}${END}`, text: image };
}

/** Whether replacing `name` would replace this image. */
export function namesImage(name: string, image: string): boolean {
  return new RegExp(replaceImage(name, "").pattern).test(`image: ${image}`);
}

export function applyEdits(text: string, edits: readonly Edit[]): string {
  return edits.reduce(
    (edited, edit) =>
      edited.replaceAll(
        new RegExp(edit.pattern, "g"),
        (_all, before: string, after: string) => `${before}${edit.text}${after}`,
      ),
    text,
  );
}

/** The same edits as a Helm template, of the text that `expression` yields. */
export function editInHelm(expression: string, edits: readonly Edit[]): string {
  const calls = edits.reduce(
    (inner, { pattern, text }) =>
      `(regexReplaceAll ${JSON.stringify(pattern)} ${inner} ${JSON.stringify(`\${1}${text}\${2}`)})`,
    // helm removes this text of a missing value only at the very end.
    `(replace "<no value>" "" ${expression})`,
  );
  return `{{ ${calls} }}`;
}
