apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  parameters: { who: { type: member, default: leader } }
  method:
    - name: Kill
      drill: crash
      with: { member: ${{ parameters.who }} }
    - name: Mend
      undo: Kill
