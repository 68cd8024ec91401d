# Looks for false alarms, false passes and differences from real servers, with seeds that no earlier night has used.
# It also calls `.ci/run --all`, and gives the tests their further seeds and their whole matrices.
name: Nightly

on:
  schedule:
    - cron: '0 2 * * *'
  workflow_dispatch: {}

permissions:
  contents: read

jobs:
  all-tests:
    uses: ./.github/workflows/ci.yml
    with:
      all: true

  false-alarms:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - { tool: files, runs: 5000 }
          - { tool: passes, runs: 5000 }
          - { tool: random, runs: 100000 }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: |
          first=$((100000000 + GITHUB_RUN_NUMBER * 100000))
          npm run --silent tool -- ${{ matrix.tool }} "$first..$((first + ${{ matrix.runs }} - 1))"
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: alarms-${{ matrix.tool }}
          path: .zabsim/alarms
          include-hidden-files: true
          if-no-files-found: ignore

  real-servers:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      # The limit is a little above the share in reports/manual/measurements.md, so the job fails if the model gets
      # worse, and now and then by chance.
      - run: >-
          npm run --silent tool -- lockstep agreement --zookeeper 3.9.4
          --runs 1000 --seed "nightly-$GITHUB_RUN_NUMBER" --most 0.035
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: real-servers
          path: .zabsim
          include-hidden-files: true
