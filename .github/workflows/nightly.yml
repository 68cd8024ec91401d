# Looks for false alarms, each night with seeds that no earlier night has used.
name: Nightly

on:
  schedule:
    - cron: '0 2 * * *'
  workflow_dispatch: {}

permissions:
  contents: read

jobs:
  false-alarms:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - { tool: files, runs: 5000 }
          - { tool: random, runs: 100000 }
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      - run: npm ci
      - run: |
          first=$((100000000 + GITHUB_RUN_NUMBER * 100000))
          npm run --silent tool -- ${{ matrix.tool }} "$first..$((first + ${{ matrix.runs }} - 1))"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: alarms-${{ matrix.tool }}
          path: .zabsim/alarms
          include-hidden-files: true
          if-no-files-found: ignore
