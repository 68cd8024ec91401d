/** The import rules of this repository: reports → scenarios → sim → protocol, and which file may use which library. */
const forbid = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });

module.exports = {
  forbidden: [
    forbid(
      'no-cycles',
      'Files that need each other are one idea.',
      {},
      { circular: true, viaOnly: { dependencyTypesNot: ['type-only'] } },
    ),
    forbid(
      'protocol-imports-nothing-above',
      'The protocol does not know that it is simulated.',
      { path: '^protocol/' },
      { path: '^(sim|scenarios|reports|test)/' },
    ),
    forbid(
      'sim-imports-protocol-only',
      'The simulated world does not know where its plan comes from, or how its result is shown.',
      { path: '^sim/' },
      { path: '^(scenarios|reports|test)/' },
    ),
    forbid(
      'scenarios-below-reports',
      'Scenarios do not know how a run is shown.',
      { path: '^scenarios/' },
      { path: '^(reports|test)/' },
    ),
    forbid(
      'tests-are-not-shipped',
      'Tests and their tools stay here.',
      { path: '^reports/' },
      { path: '^test/' },
    ),
    forbid(
      'nothing-imports-the-command-line',
      'The command line is the top of the program.',
      { pathNot: '^(reports/cli|test)/' },
      { path: '^reports/cli/' },
    ),
    forbid(
      'nothing-imports-the-library-entries',
      'The entries are for other programs.',
      { pathNot: '^(reports/api|test)/' },
      { path: '^reports/api/' },
    ),
    forbid(
      'leader-meets-learner-in-packets',
      'The two share packets, nothing else.',
      { path: '^protocol/leader/' },
      { path: '^protocol/learner/' },
    ),
    forbid(
      'learner-meets-leader-in-packets',
      'The two share packets, nothing else.',
      { path: '^protocol/learner/' },
      { path: '^protocol/leader/' },
    ),
    forbid(
      'seedrandom-in-one-file',
      'All random numbers have one source.',
      { pathNot: '^sim/kernel/random\\.ts$' },
      { path: 'node_modules/seedrandom' },
    ),
    forbid(
      'chalk-in-reports',
      'Only reports have colour.',
      { pathNot: '^reports/' },
      { path: 'node_modules/chalk' },
    ),
    forbid(
      'fast-check-in-fuzz-and-tests',
      'Only the fuzzer and the tests generate values.',
      { pathNot: '^(scenarios/fuzz/|test/|reports/api/fast-check\\.ts$)' },
      { path: 'node_modules/fast-check' },
    ),
    forbid(
      'zod-and-yaml-where-input-is-read',
      'Only the loader reads scenario files, only the control server reads requests, and one file what a queue sends.',
      { pathNot: '^((scenarios|reports/serve|test)/|reports/cli/queue/messages\\.ts$)' },
      { path: 'node_modules/(zod|yaml)/' },
    ),
    forbid(
      'node-modules-at-the-edge',
      "Node's own modules are for the scenario loader, the id of the build, the writer of files, the command line and the library entries.",
      {
        pathNot:
          '^(sim/gateway/|scenarios/files\\.ts$|scenarios/write-json-schema\\.ts$|reports/(cli|api|serve)/|reports/(build-id|hash-of-sources|whole-file)\\.ts$|test/)',
      },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'checkers-read-the-trace',
      'A checker that looked into a server could share its mistake.',
      { path: '^sim/checkers/' },
      { path: '^protocol/(election|leader|learner|processors|server|client)/' },
    ),
    forbid(
      'vitest-in-its-entry',
      'Only users of zabsim/vitest need vitest.',
      { pathNot: '^(reports/api/vitest\\.ts$|test/|vitest\\.config)' },
      { path: 'node_modules/vitest' },
    ),
    forbid(
      'no-dev-dependencies',
      'What is published must not need a development dependency.',
      // The page is bundled with what it needs.
      { path: '^(protocol|sim|scenarios|reports)/', pathNot: '^reports/(api/vitest\\.ts$|page/)' },
      { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['type-only'] },
    ),
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: { extensions: ['.ts', '.js'] },
  },
};
