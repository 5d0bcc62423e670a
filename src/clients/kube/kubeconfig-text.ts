/** What goes into a kubeconfig that holds all it needs. */
export interface KubeconfigParts {
  /** Name of its cluster, its user and its context. */
  readonly name: string;
  readonly server: string;
  /** PEM as base64, as kubeconfigs have it. */
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** A kubeconfig for one client certificate. The text is a secret. */
export function kubeconfigText({ name, server, ca, cert, key }: KubeconfigParts): string {
  return `apiVersion: v1
kind: Config
clusters:
- name: ${name}
  cluster:
    server: ${server}
    certificate-authority-data: ${ca}
users:
- name: ${name}
  user:
    client-certificate-data: ${cert}
    client-key-data: ${key}
contexts:
- name: ${name}
  context:
    cluster: ${name}
    user: ${name}
current-context: ${name}
`;
}

/** What `kubeconfigText` made a text of; null when it did not, or somebody changed more than the values. */
export function partsOfKubeconfig(text: string): KubeconfigParts | null {
  const value = (key: string): string => new RegExp(`^ +${key}: (\\S+)$`, "m").exec(text)?.[1] ?? "";
  const parts = {
    name: /^current-context: (.+)$/m.exec(text)?.[1] ?? "",
    server: value("server"),
    ca: value("certificate-authority-data"),
    cert: value("client-certificate-data"),
    key: value("client-key-data"),
  };
  return kubeconfigText(parts) === text ? parts : null;
}

/** For any kind of credentials, by the fields of a kubeconfig's cluster and user. */
export function kubeconfigOf(cluster: object, user: object): string {
  const name = "default";
  return JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    "current-context": name,
    contexts: [{ name, context: { cluster: name, user: name } }],
    clusters: [{ name, cluster }],
    users: [{ name, user }],
  });
}
