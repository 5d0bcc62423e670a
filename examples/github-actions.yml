# Drills on kind for two versions of Kubernetes, every week what is cheap and every quarter everything, and one index over both.
# Copy it to .github/workflows/drills.yml. Outside a clone of Firedrill, replace `uses: ./` with OWNER/firedrill@VERSION.
name: Disaster-recovery drills

on:
  schedule:
    - cron: "17 2 * * 1"
    - cron: "17 4 1 1,4,7,10 *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  drill:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        kubernetes: [v1.33.4, v1.34.0]
    steps:
      - uses: actions/checkout@v7
      - uses: ./
        with:
          playbooks: ${{ github.event.schedule == '17 4 1 1,4,7,10 *' && 'suites/quarterly' || 'suites/weekly' }}
          node-image: kindest/node:${{ matrix.kubernetes }}
          artifact: firedrill-${{ matrix.kubernetes }}
          signing-key: ${{ secrets.FIREDRILL_SIGNING_KEY }}

  index:
    needs: drill
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { pattern: firedrill-*, path: jobs }
      - run: npm ci
      - run: npx --no firedrill report merge all jobs
      - uses: actions/upload-artifact@v7
        with: { name: all-drills, path: all }
