# Checks on a real Mac what test/support/macos simulates on Linux. Everything else runs in .ci/run.
# kind is left out: these runners can't start a virtual machine for Docker.
name: macOS
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  macos:
    runs-on: macos-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: brew install etcd
      - run: npm ci
      - name: Locks, processes, sockets, journals, approvals and evidence
        run: npx --no vitest run --project unit --project integration test/integration/commands/macos.test.ts src/util/os src/journal test/integration/evidence/approvals.test.ts test/integration/evidence/evidence.test.ts
      - name: The demo, local etcd drills, and what is refused
        run: npx --no vitest run --project e2e test/e2e/local-macos.test.ts
