// A rule of `firedrill check`, which reads a cluster and reports its weak spots.
import { counted, say } from "../../../text/say.ts";
import { capNames } from "../../../util/cap-names.ts";
import { defineRule } from "../rule.ts";
import { parseVersion } from "../versions.ts";

/** Kubelets before 1.25 may be two minor versions older, later ones three. */
const MAX_BEHIND = 3;
const MAX_BEHIND_BEFORE_25 = 2;

export const versionSkew = defineRule({
  id: "version-skew",
  title: say`Kubelets within the supported version skew`,
  why: say`Kubelets outside the supported skew are untested with this API server, and block the next control plane upgrade.`,
  fix: say`Upgrade these nodes, oldest first: drain, upgrade kubelet, uncordon.`,
  severity: "medium",
  needs: ["version", "nodes"],
  source: "https://kubernetes.io/releases/version-skew-policy/",
  judge: ({ version: server, nodes }) => {
    const serverMinor = parseVersion(server)?.minor;
    if (serverMinor === undefined) return [];
    const byVersion = Map.groupBy(nodes, ({ status }) => status?.nodeInfo?.kubeletVersion ?? "");
    return [...byVersion].flatMap(([version, on]) => {
      // Simulated kubelets use other version formats, such as "kwok-0.7.0".
      const minor = version.startsWith("v") ? parseVersion(version)?.minor : undefined;
      if (minor === undefined) return [];
      const max = minor < 25 ? MAX_BEHIND_BEFORE_25 : MAX_BEHIND;
      const evidence = [capNames(on.map(({ metadata }) => metadata.name))];
      if (minor > serverMinor)
        return [
          {
            subject: version,
            what: say`Found ${counted(on.length, "kubelet")} running ${version}, which is newer than the API server (${server}).`,
            evidence,
          },
        ];
      return serverMinor - minor > max
        ? [
            {
              subject: version,
              what: say`Found ${counted(on.length, "kubelet")} running ${version}, which is more than ${max} minor versions behind the API server (${server}).`,
              evidence,
            },
          ]
        : [];
    });
  },
});
