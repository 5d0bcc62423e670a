// A planned, approved and signed exercise on the first cluster in FIREDRILL_MACHINES.
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { OPERATOR, type Workplace } from "./workplace.ts";

const SUITE = `apiVersion: firedrill.dev/v1
kind: Suite
metadata: { name: quarterly, title: A sample exercise }
spec:
  exercise:
    scenario: The control plane's leaders crash, one after the other
    risk: R-12, loss of a control plane component
    recoveryPlan: Control plane runbook, revision 14
    owner: platform team
    participants: [{ name: on-call engineer, role: operator }]
    assumptions:
      - { assumption: Writes continue with two of three etcd members, testedBy: [leader-crash] }
      - { assumption: A standby scheduler takes over, testedBy: [scheduler-failover] }
  playbooks:
    - etcd/leader-crash
    - kubernetes/scheduler-crash
    - kubernetes/controller-manager-crash
`;

export function recordExercise({ dir, run, write }: Workplace): void {
  const [machines = ""] = (process.env["FIREDRILL_MACHINES"] ?? "").split(":");
  if (machines === "")
    throw new Error("Set FIREDRILL_MACHINES to a folder with a kubeconfig and an ssh_config.");
  for (const name of ["kubeconfig", "ssh_config"])
    copyFileSync(join(machines, name), join(dir, name));
  write("quarterly.yaml", SUITE);
  for (const name of [OPERATOR, "approver"]) {
    run(`ssh-keygen -q -t ed25519 -N '' -C ${name} -f ${name}`);
    run(`echo "${name} $(cat ${name}.pub)" >> allowed_signers`);
  }
  run("firedrill keys init --out exercise.key");
  const signers = "--allowed-signers allowed_signers";
  const access = "--kubeconfig kubeconfig --ssh-config ssh_config";
  const keys = `--operator-key ${OPERATOR} --key exercise.key`;
  run(`firedrill target add staging --environment staging ${access} ${signers}`);
  run("firedrill plan --target cluster:staging --out exercise.json quarterly.yaml");
  run("firedrill approve --key approver --for 4h exercise.json");
  run(`firedrill run --plan exercise.json --operator ${OPERATOR} ${keys}`);
  run(`firedrill report verify --key exercise.pub ${signers} reports/*-quarterly-*/`);
  run("cp exercise.pub allowed_signers reports");
}
