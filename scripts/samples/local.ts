// Three runs on a local etcd cluster: one passed, one failed, one inconclusive.
import { OPERATOR, type Workplace } from "./workplace.ts";

const MISSED = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: promise-missed, title: A promise that an election cannot keep, cadence: quarterly }
spec:
  requires: { etcd: { members: ">=3" } }
  objectives:
    - { id: writes-back, rto: 50ms, probes: [etcd-write], source: "A sample: no election is that fast" }
    - { id: reads-back, rto: 5s, probes: [etcd-read], source: "A sample: enough for one split vote" }
  method:
    - { name: Kill the leader, drill: etcd-member-crash, with: { member: leader }, hold: 6s }
`;

const UNPROVED = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: nothing-happened, title: A command without an effect, cadence: quarterly }
spec:
  requires: { etcd: { members: ">=3" } }
  objectives: [{ id: writes-back, rto: 5s, source: A sample }]
  probes: { writes: { type: etcd-write } }
  method:
    - name: Run a command that breaks nothing
      drill: command
      with: { argv: ["true"], undo: ["true"], effect: { argv: ["false"] } }
      hold: 1s
`;

export function recordLocal({ run, write }: Workplace): void {
  write("promise-missed.yaml", MISSED);
  write("nothing-happened.yaml", UNPROVED);
  const drill = `firedrill run --operator ${OPERATOR} --target local:samples`;
  run("firedrill up --name samples");
  try {
    run(`${drill} etcd/leader-crash`);
    run(`${drill} promise-missed.yaml`, 1);
    run(`${drill} nothing-happened.yaml`, 3);
  } finally {
    run("firedrill down samples --force");
  }
}
