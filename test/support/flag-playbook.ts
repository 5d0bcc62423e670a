import { withoutDefaults } from "./without-defaults.ts";

/** `command` is the fault, and `effect` checks that it worked. */
export function flagPlaybook(command = "[touch, flag]", effect = "[test, -e, flag]"): string {
  return withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: flag, title: A flag is set }
spec:
  target: { type: local }
  baseline: 1s
  objectives: [{ id: nothing-lost, rpo: 0 writes }]
  after: { recoveredFor: 1s, soak: 1s }
  method:
    - { name: Set it, drill: command, with: { argv: ${command}, undo: [rm, -f, flag], effect: { argv: ${effect}, exitCode: 0 } }, hold: 1s }
`);
}
