import { expect, test } from "vitest";
import { needs } from "../support/needs.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { tempCli } from "./support/cli.ts";
import { whyNoKubernetes } from "./support/kube-lab.ts";

test(
  "a flood rises, is judged at each dose, and is then undone",
  needs(await whyNoKubernetes()),
  async () => {
    await using cli = tempCli();
    const file = cli.file(
      "rise.yaml",
      withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: rise, title: rise }
spec:
  target:
    type: local
    members: 1
    kubernetes: { nodes: 100, apiServer: { args: [--max-requests-inflight=20, --max-mutating-requests-inflight=10] } }
  baseline: 1s
  objectives: [{ id: fast, latency: 30s, percentile: 50, probes: [client], source: test }]
  probes: { client: { type: api-read, as: ordinary-client, every: 250ms, deadline: 30s } }
  method:
    - { name: flood, drill: api-overload, rise: { from: 8, to: 32, factor: 4 }, hold: 10s }
  after: { recoveredFor: 1s, soak: 1s }
`),
    );
    const { code, stdout, stderr } = await cli.run(["run", file]);
    expect(code, stdout + stderr).toBe(0);
    const { objectives, steps, residue } = cli.record();
    expect(
      objectives[0]?.margin?.doses.map(({ dose, verdict }) => `${dose} ${verdict}`).join(", "),
      stdout,
    ).toBe("8 met, 32 met");
    expect(stdout + stderr).toMatch(/32 clients sent [1-9]/);
    expect([steps[0]?.undo?.verified, residue]).toEqual([true, []]);
  },
);
