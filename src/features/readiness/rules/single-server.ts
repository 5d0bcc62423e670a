// A rule of `firedrill check`, which reads a cluster and reports its weak spots.
import { distinctTexts, joinNames } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { defineRule, type RuleFinding } from "../rule.ts";

export const singleServer = defineRule({
  id: "single-server",
  title: say`Nothing else depends on one API server or etcd member`,
  why: say`Whatever knows only one server stops with that server, although the others work. If it is kube-proxy or the network add-on, Services and new pods stop working on every node.`,
  fix: say`For the API, use a load balancer in front of all API servers. For etcd, list every member. Then restart what reads the setting.`,
  severity: "high",
  needs: ["nodes", "pods", "routes"],
  source:
    "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/",
  judge: ({ routes: { hasSeveral, routes } }) => {
    if (!hasSeveral)
      return [{ unchecked: say`the cluster has fewer than two control plane nodes` }];
    const findings = routes.flatMap(
      ({ id, name, of, hosts, severity, onlyServer }): readonly RuleFinding[] => {
        if (onlyServer === null) return [];
        const given = [...new Set(hosts)].join(", ");
        const what =
          of === "api"
            ? say`Only the API server on ${onlyServer} (${given}) is known to ${name}.`
            : say`Only the etcd member on ${onlyServer} (${given}) is known to ${name}.`;
        return [{ subject: id, severity, what }];
      },
    );
    const unread = distinctTexts(
      routes.filter(({ hosts }) => hosts === null).map(({ name }) => name),
    );
    const unresolved = [...new Set(routes.flatMap((route) => route.unresolved ?? []))];
    return [
      ...new Map(findings.map((finding) => [finding.subject, finding])).values(),
      ...(unread.length > 0
        ? [
            {
              unchecked: say`could not read the server addresses of ${joinNames(unread)}: that needs SSH, and the role from firedrill rbac --check`,
              // Only the settings on a machine need SSH.
              isUnread: routes.some(
                ({ hosts, machine }) => hosts === null && machine === undefined,
              ),
            },
          ]
        : []),
      ...(unresolved.length > 0
        ? [{ unchecked: say`could not tell which machines are behind ${joinNames(unresolved)}` }]
        : []),
    ];
  },
});
