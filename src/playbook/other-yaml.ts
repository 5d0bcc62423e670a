// Folders hold more than playbooks. This reads the text, not the tree: a playbook with broken YAML or a typo must be reported, never skipped.

const KIND = /^\ufeff?["']?kind["']?\s*:\s*["']?(\w+)/m;
/** Firedrill's other files, and what may carry a playbook inside. */
const OTHER_KINDS: ReadonlySet<string> = new Set(["Config", "Baseline", "ConfigMap"]);
const PLAYBOOK_SIGNS = [
  /apiVersion["']?\s*:\s*["']?firedrill/i,
  /\bkind["']?\s*:\s*["']?(?:playbook|suite)\b/i,
  /^[ \t-]*(?:steadyState|drill)\s*:/m,
];

/** Whether a file is plainly neither a playbook nor a suite. */
export function isOtherYaml(text: string): boolean {
  return OTHER_KINDS.has(KIND.exec(text)?.[1] ?? "") || !PLAYBOOK_SIGNS.some((sign) => sign.test(text));
}
