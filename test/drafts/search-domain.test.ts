// The seal on a machine with a DNS search domain, as GitHub's runners have.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { tempCli } from "../e2e/support/cli.ts";
import { image, LAB_NAME, whyNoKind } from "../kind/support/lab.ts";
import { missingPrograms, needs } from "../support/needs.ts";

const API = `${LAB_NAME}-api`;
/** Gives each container two search domains, as such a machine would. The second is below a stand-in. */
const DOCKER = `#!/bin/sh
[ "$1" != run ] || { shift; set -- run --dns-search=cloud.test --dns-search=ci.corp.test "$@"; }
PATH=\${PATH#*:} exec docker "$@"
`;
const SUITE = `apiVersion: firedrill.dev/v2
kind: Suite
metadata: { name: search, title: Search }
spec:
  target: { type: kind, config: ./kind.yaml, standIns: [stand-in.yaml], deploy: [job.yaml], allowHosts: ["api.acme.test:80"] }
  playbooks: [workloads/pod-loss]
`;
const STAND_IN = `apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec: { containers: [{ name: db, image: "busybox:1.35", command: [httpd, -f, -h, /etc] }] }
---
apiVersion: v1
kind: Service
metadata: { name: db, annotations: { firedrill.dev/hosts: "db.acme.test, corp.test" } }
spec: { selector: { app: db }, ports: [{ port: 80 }] }
`;
/** Only a pod that has the search domain, and reaches all that it may, gets to the last call. */
const JOB = `apiVersion: batch/v1
kind: Job
metadata: { name: calls }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: calls
          image: busybox:1.35
          command: [sh, -ec]
          args:
            - |
              case $(cat /etc/resolv.conf) in *ci.corp.test*) ;; *) exit 1 ;; esac
              until wget -qO- http://db.default.svc.cluster.local/hosts; do sleep 1; done >/dev/null
              for host in db.acme.test corp.test api.acme.test pay.acme.test; do wget -qO- http://$host/hosts >/dev/null; done
`;

describe("a search domain", needs((await whyNoKind()) ?? missingPrograms("kubectl")), () => {
  test("makes no allowed host or stand-in count as blocked", async () => {
    await using cli = tempCli();
    const server = `require("http").createServer((_, answer) => answer.end()).listen(80)`;
    const network = ["--network=kind", "--network-alias=api.acme.test", `--name=${API}`];
    const command = ["node:24-bookworm-slim", "node", "-e", server];
    execFileSync("docker", ["run", "--detach", ...network, ...command]);
    onTestFinished(() => void execFileSync("docker", ["rm", "--force", API]));
    writeFileSync(join(cli.dir, "docker"), DOCKER, { mode: 0o755 });
    cli.file("kind.yaml", "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n");
    cli.file("stand-in.yaml", STAND_IN);
    cli.file("job.yaml", JOB);
    const env = { FIREDRILL_KIND_IMAGE: image ?? "", PATH: `${cli.dir}:${cli.env["PATH"]}` };
    const { code, stdout, stderr } = await cli.run(["run", cli.file("suite.yaml", SUITE)], { env });
    expect(code, stdout + stderr).toBe(3);
    expect(/the seal blocked calls to (.*)/.exec(stderr)?.[1], stderr).toBe("pay.acme.test");
  });
});
