import { say } from "../../../../text/say.ts";
import { describeDifference, describeGroups, describeValues } from "../../planes/difference.ts";
import type { PlaneProcess } from "../../planes/facts.ts";
import { hasTwins, listUnread, NO_TWINS, readFlag } from "../../planes/processes.ts";
import { SHARED_SETTINGS, type SharedSetting } from "../../planes/shared-settings.ts";
import { defineRule, type RuleFinding } from "../../rule.ts";

export const controlPlaneSettings = defineRule({
  id: "control-plane-settings",
  title: say`All control planes have the same settings`,
  why: say`Any control plane may get a request, or take over after a failure. If one has other settings, the cluster behaves differently from that moment on.`,
  fix: say`Give the setting the same value on every control plane, and restart them one at a time. Also change it where your installer keeps it, such as the ConfigMap kubeadm-config.`,
  severity: "high",
  needs: ["planeProcesses"],
  source: "https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/",
  judge: ({ planeProcesses: processes }) =>
    hasTwins(processes)
      ? [
          ...SHARED_SETTINGS.flatMap((setting) => compareSetting(processes, setting)),
          ...listUnread(processes, SHARED_SETTINGS),
        ]
      : [NO_TWINS],
});

function compareSetting(
  processes: readonly PlaneProcess[],
  { role, flag, reading, severity, normalize }: SharedSetting,
): readonly RuleFinding[] {
  const all = readFlag(processes, role, flag).map(({ machine, values, flags }) => ({
    machine,
    value: normalize(values, flags),
  }));
  if (new Set(all.map(({ value }) => value)).size < 2) return [];
  const evidence = reading === "value" ? describeValues(all) : [describeGroups(all)];
  return [{ ...describeDifference(role, flag), severity, evidence }];
}
