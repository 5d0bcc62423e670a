import { expect, test } from "vitest";
import { compareContent, contentName, readContent } from "./content.ts";

test.each([
  ["kube-proxy", "mode: ipvs", 'mode: ""', "lost"],
  ["kube-proxy", "ipvs: { strictARP: true }", "ipvs: { strictARP: false }", "lost"],
  ["kube-proxy", "mode: ipvs", "", "lost"],
  ["kube-proxy", "conntrack: { maxPerCore: 9 }", "conntrack: { maxPerCore: 0 }", "same"],
  ["kubelet-config", "maxPods: 250", "cgroupDriver: systemd", "lost"],
  ["kubelet-config", "readOnlyPort: 0", "readOnlyPort: 10255", "lost"],
  ["kubelet-config", "readOnlyPort: 0", "cgroupDriver: systemd", "same"],
  ["kubelet-config", "syncFrequency: 90s", "syncFrequency: 1m30s", "same"],
])("%s goes from '%s' to '%s': %s", (name, before, after, expected) => {
  const holding = (text: string, server: string) => ({
    metadata: { namespace: "kube-system", name },
    data:
      name === "kube-proxy"
        ? { "config.conf": text, "kubeconfig.conf": server }
        : { kubelet: text },
  });
  const old = holding(before, "old");
  expect(contentName("configmaps", old)).not.toBeNull();
  expect(compareContent(readContent(old), holding(after, "new"), "10.0.0.9")).toBe(expected);
});
