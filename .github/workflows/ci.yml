name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Runs all tests, with their further seeds and their whole matrices.
        type: boolean

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages. Ubuntu has Chromium only as a snap.
    container:
      image: node:26-bookworm
      # Some tests kill processes, and wait until they are gone. That needs a process 1 that reaps orphans.
      options: --init
    timeout-minutes: ${{ inputs.all && 180 || 90 }}
    steps:
      - uses: actions/checkout@v7
      # The runner's user owns the clone, and the container runs as root.
      - run: git config --global --add safe.directory '*'
      # .ci/run installs Java 25 with micromamba, and with --all Gradle, Docker Compose, actionlint and the newest Node.
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run ${{ inputs.all && '--all' || '' }}
        env:
          ALL_SEEDS: ${{ inputs.all && '1' || '0' }}

  fingerprints:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: npm run --silent tool -- fingerprints > node-26.txt
      - uses: actions/upload-artifact@v7
        with:
          name: node-26
          path: node-26.txt

  # Many tests need a POSIX shell, signals or Debian's packages, so these systems run only a part of them.
  other-systems:
    runs-on: ${{ matrix.system }}-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        system: [macos, windows]
    defaults:
      run:
        # PowerShell would go on after a failed command.
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci && npm start
      - run: npm run --silent tool -- fingerprints > node-26-${{ matrix.system }}.txt
      - uses: actions/upload-artifact@v7
        with:
          name: node-26-${{ matrix.system }}
          path: node-26-${{ matrix.system }}.txt
      - run: npx vitest run --project node test/protocol test/sim/judge/checkers test/sim/run
      - name: Use the package in a new project
        run: |
          mkdir ../try-zabsim
          npm pack --pack-destination ../try-zabsim
          cd ../try-zabsim
          npm init -y
          npm install --save-dev ./zabsim-*.tgz vitest @types/node
          npx zabsim init
          npx zabsim run scenarios --seeds 1..5
          npx vitest run
          npx zabsim fuzz --runs 20 --seed 1
          npx zabsim logs node_modules/zabsim/test/testdata/logs/recorded/leader-paused

  same-runs-everywhere:
    needs: [fingerprints, other-systems]
    # A failed test on one system must not hide whether the runs differ.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: node-*
          merge-multiple: true
      - run: |
          test -s node-26.txt
          diff node-26.txt node-26-macos.txt
          diff node-26.txt node-26-windows.txt
