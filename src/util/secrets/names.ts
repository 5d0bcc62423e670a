// The one rule that tells from the name of a setting whether its value may be a secret.

const SECRET_NAME =
  /passw|passphrase|secret|token|credential|(?:dsn|key|pass|pwd|[-_]pw|[-_]auth|authorization|^sig|signature|webhook.?url)$|(?:api|access|private).?key/i;
/** Such a setting only names a secret, or only looks like one. */
const REFERENCE_NAME =
  /^existing|^(?:old)?pwd$|(?:name|namespace|ref|file|path|dir|stdin|variable|(?<!webhook.?)url|(?:ask|by)pass|initial.?cluster.?token|(?:password|user|topology|label|public).?key)$/i;
/** These settings have a "key" that only names a label or an entry. */
export const SELECTOR_NAME = /^(?:tolerations|affinity|topology\w+)$|ref$/i;

export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name) && !REFERENCE_NAME.test(name);
}

/** Whether a chart's value is a secret, going by its name as `helm --set` takes it. */
export function isSecretPath(path: string): boolean {
  const names = path.split(/(?<!\\)\./).map((name) => name.replace(/(?:\[\d+\])+$/, ""));
  const decisive = names.find((name) => SELECTOR_NAME.test(name) || isSecretName(name));
  return decisive !== undefined && !SELECTOR_NAME.test(decisive);
}

const SWITCH = /^(?:true|false|yes|no|on|off|none|null|[01]|…|)$/i;
const PATH = /^(?:~|\.\.?)?\/[\w.@/-]*$|^[\w./-]+\.(?:pem|key|crt|pub|json|ya?ml)$/;
const PUBLIC_KEY = /^(?:(?:sk-)?(?:ssh|ecdsa)-\S+ AAAA|-----BEGIN PUBLIC KEY)/;
/** One in 64 of these begins with a slash, as a path does. */
const BASE64_KEY = /^(?=.*[A-Z])(?=.*[a-z])[A-Za-z\d/]{32,}$/;

/** False for a switch, a path, a public key, and a value that is masked already. */
export function mayBeSecret(value: string): boolean {
  return (
    !SWITCH.test(value) &&
    !PUBLIC_KEY.test(value) &&
    !value.includes("[redacted") &&
    (!PATH.test(value) || BASE64_KEY.test(value))
  );
}

/** In a command, these are a variable, another command's output or a placeholder. */
const REFERENCE = /^(?:\$[A-Z_][A-Z\d_]*\b|\$\{|<[\w-]+(?:>|$)|\{\{|`)|\$\(/;

/** Whether a value in a command may be a secret, as opposed to saying where to get one. */
export function isLiteralSecret(value: string): boolean {
  return mayBeSecret(value) && !REFERENCE.test(value);
}

const SECRET_OBJECT = /^-*secrets?$|(?:pull|ssh|tls|key).?secrets?$/i;
const OBJECT_NAME = /^[a-z\d.-]+(?:\/[\w.-]+)*$/;

/** Whether a command or a field assigns a secret. Kubernetes has `key` and `secret` for names. */
export function assignsSecret(name: string, value: string): boolean {
  const isName = /^-*key$/.test(name) || (SECRET_OBJECT.test(name) && OBJECT_NAME.test(value));
  return isSecretName(name) && !isName && isLiteralSecret(value);
}
