# Drills the shop in every pull request. Copy it to .github/workflows/drill.yml, and replace OWNER/firedrill@VERSION.
name: Drill the application

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

# A new commit cancels the drill of the last one.
concurrency:
  group: drill-${{ github.ref }}
  cancel-in-progress: true

jobs:
  drill:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: docker build --tag shop:dev .
      - uses: OWNER/firedrill@VERSION
        with:
          playbooks: suites/application
          deploy: ./chart
          load-image: shop:dev
          set: paths=web=/
