import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { sh } from "../rebuild/support/lost.ts";
import { startSpares } from "../rebuild/support/spares.ts";
import { needs } from "../support/needs.ts";
import {
  clusterSecret,
  deployDemoWorkloads,
  fleetLab,
  IMAGE,
  kindKubeconfig,
  pushSnapshot,
  whyNoFleet,
} from "./support/fleet.ts";

test("a fleet's pod rebuilds a cluster on spare machines", needs(whyNoFleet), async () => {
  await deployDemoWorkloads();
  await using lab = await fleetLab(clusterSecret("alpha", await kindKubeconfig("fleet-a")));
  const { cli } = lab;
  await sh(
    `mkdir "$1/bin"; for part in apiserver controller-manager scheduler; do cp "$(command -v kube-$part)" "$1/bin"; done
    printf 'FROM %s\\nCOPY . /usr/local/bin/\\n' "$2" | docker build -q -t "$2-kube" -f - "$1/bin"; docker push -q "$2-kube"`,
    cli.dir,
    IMAGE,
  );
  await using spares = await startSpares(cli, "", "reserve");
  const before = await spares.readState();
  // The pod comes from its node's address, not through the jump host.
  await sh(
    'for n in 1 2 3; do docker exec "reserve-server-$n" sh -c "sed -i s/@.*// /etc/ssh/sshd_config.d/testbed.conf; systemctl restart ssh"; done',
  );
  const hosts = Array.from(
    readFileSync(join(cli.dir, "reserve/ssh_config"), "utf8").matchAll(
      /server-\d\s+HostName (\S+)/g,
    ),
    ([, host]) => host,
  );
  expect(
    await lab.firedrill("kit", "--target", "kind:fleet-a", "--out", "kit.tar.gz"),
  ).toMatchObject({ code: 0 });
  const files = [
    `${cli.dir}/kit.tar.gz`,
    `${cli.dir}/reserve/known_hosts`,
    `ssh-privatekey=${cli.dir}/reserve/id`,
  ].map((file) => `--from-file=${file}`);
  await sh(
    'kubectl "$@"',
    "--kubeconfig",
    join(cli.dir, "management"),
    "-n",
    lab.name,
    "create",
    "secret",
    "generic",
    "kit",
    ...files,
  );
  const backup = {
    from: await pushSnapshot(lab, "fleet-a"),
    rebuild: { secret: "kit", spares: { hosts, user: "ops" } },
  };
  await lab.install({
    image: { tag: `${IMAGE.split(":").at(-1)}-kube` },
    clusters: { settings: { alpha: { backup } } },
    playbooks: { run: ["workloads/pod-loss"] },
  });
  await lab.start();
  await lab.ended();
  expect((await lab.attempts("alpha")).at(-1)).toMatchObject({
    playbook: "cluster-rebuild",
    outcome: "passed",
    backup: { kitFits: true },
  });
  expect(await spares.readState()).toBe(before);
});
