/**
 * The import rules of this repository: reports → scenarios → sim → protocol, the order of the folders inside each of
 * these floors, and which file may use which library.
 */
const { overrides } = require('./.io-folders.json');

/** The folders below `reports/` that may do real input and output. */
const IO_FOLDERS = overrides[0].files.map((pattern) => pattern.replace('**', '')).join('|');

const forbid = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });

/**
 * The folders of each floor, from the bottom up. A folder may import from those in its own row and in earlier rows.
 */
const LAYERS = {
  protocol: [
    ['release'],
    ['database', 'auth', 'storage'],
    ['wire'],
    ['client'],
    ['processors', 'server'],
    ['election', 'leader', 'learner'],
  ],
  sim: [['kernel'], ['model'], ['world'], ['judge'], ['explain'], ['run'], ['io', 'user-code'], ['addons']],
  'sim/model': [['catalogues'], ['trace'], ['plan', 'expectations']],
  'sim/world': [['network', 'disk'], ['workload'], ['process'], ['faults']],
  'sim/judge': [['checkers'], ['metrics', 'harm']],
  'sim/addons/java': [['plan', 'proxy'], ['jvm'], ['servers'], ['clients']],
  scenarios: [
    ['io', 'stored'],
    ['series'],
    ['format'],
    ['history'],
    ['explain'],
    ['load', 'notes', 'fuzz'],
    ['compare'],
    ['downtime'],
    ['addons'],
  ],
  'scenarios/addons/java': [
    ['servers', 'clients'],
    ['api-comparison', 'calls'],
    ['downtime', 'patch'],
    ['campaigns'],
  ],
  reports: [['text'], ['page'], ['formats'], ['cli', 'api', 'addons'], ['site', 'build']],
};

/** The same for the checkers. `index.ts` puts their folders together, and its other files are below all of them. */
const CHECKERS = [
  'sim/judge/checkers',
  [['state'], ['promises'], ['recovery', 'limits'], ['conformance', 'user-code']],
];

/** The readers below the format of scenarios. */
const READERS = ['scenarios/format', [['yaml'], ['zoo-cfg']]];

/** Each entry point has one list of its add-ons. A second list has the names that it exports of them. */
const ADDON_LISTS = '^reports/(cli|api|page)/(addons|addon-exports)\\.ts$';

/** These test or measure the product with all its add-ons. */
const TESTS_OF_THE_WHOLE = '^test/(machines/|tools/|reports/manual/|reports/page/browser/|[^/]+$)';

/** A plan carries its kind of servers into each run that repeats it, so it has to name that type of the run. */
const NAMES_THE_SERVER_KIND = '^sim/model/plan/real-recording\\.ts$';

/** Each layer reads its stored data through this folder, whose schemas name the types of that layer. */
const THE_DOOR = '^scenarios/stored/';

const anyOf = (floor, folders) => `^${floor}/(${folders.join('|')})/`;

/** One rule for each row, against imports from the later rows. */
const layerRules = ([floor, rows]) =>
  rows
    .slice(0, -1)
    .map((row, index) =>
      forbid(
        `${floor}-${row[0]}-imports-downwards`,
        'See LAYERS in .dependency-cruiser.cjs.',
        { path: anyOf(floor, row), pathNot: `${NAMES_THE_SERVER_KIND}|${THE_DOOR}` },
        { path: anyOf(floor, rows.slice(index + 1).flat()) },
      ),
    );

/** Without this rule, a new folder could import from anywhere. */
const everyFolderHasALayer = ([floor, rows]) =>
  forbid(
    `${floor}-folder-has-no-layer`,
    'Add the folder to LAYERS in .dependency-cruiser.cjs.',
    // The packets, ids and interfaces that all of the protocol shares are at its root. No other floor has code there.
    { path: floor === 'protocol' ? '^protocol/[^/]+/' : `^${floor}/`, pathNot: anyOf(floor, rows.flat()) },
    {},
  );

module.exports = {
  forbidden: [
    ...[...Object.entries(LAYERS), CHECKERS, READERS].flatMap(layerRules),
    forbid(
      'readers-know-no-scenario',
      'YAML and a zoo.cfg are read without the format of scenarios.',
      { path: anyOf(READERS[0], READERS[1].flat()) },
      { path: '^scenarios/format/', pathNot: anyOf(READERS[0], READERS[1].flat()) },
    ),
    forbid(
      'core-imports-no-addon',
      'Only the list of an entry point names an add-on. See "Add-ons" in CONTRIBUTING.md.',
      { pathNot: `/addons/|${ADDON_LISTS}|${TESTS_OF_THE_WHOLE}` },
      { path: '/addons/' },
    ),
    forbid(
      'addons-are-independent',
      'An add-on can be read without the others. Only `downtime --to --real` needs two: deployments and java.',
      { path: '^(?:sim|scenarios|reports)/addons/([^/]+)/', pathNot: '/addons/deployments/' },
      { path: '/addons/', pathNot: '/addons/$1/' },
    ),
    forbid(
      'deployments-need-only-java',
      'A change of a deployment can be rehearsed on real servers.',
      { path: '^(scenarios|reports)/addons/deployments/' },
      { path: '/addons/(?!deployments/|java/)' },
    ),
    forbid(
      'recording-has-only-types',
      'This file is exempt from the order of the layers, so it must not load code.',
      { path: NAMES_THE_SERVER_KIND },
      { dependencyTypesNot: ['type-only'] },
    ),
    forbid(
      'jvm-knows-no-zookeeper',
      'The sealed JVM runs any Java code.',
      { path: '^sim/addons/java/jvm/' },
      { path: '^(protocol|sim)/', pathNot: '^sim/(io/|addons/java/jvm/|kernel/errors)' },
    ),
    forbid(
      'checkers-share-no-judge',
      'What all judges use must not need one of them.',
      { path: '^sim/judge/checkers/(?!index)[^/]+$' },
      { path: '^sim/judge/checkers/(?!state/)[^/]+/' },
    ),
    forbid(
      'nothing-in-checkers-imports-the-suite',
      'The suite is the top of sim/judge/checkers.',
      { path: '^sim/judge/checkers/' },
      { path: '^sim/judge/checkers/index\\.ts$' },
    ),
    forbid(
      'safety-knows-no-clock',
      'A promise of safety follows from the order of events. Rules about durations belong to limits/ or recovery/.',
      { path: '^sim/judge/checkers/(promises|state)/' },
      { path: '^sim/kernel/event-queue\\.ts$', dependencyTypesNot: ['type-only'] },
    ),
    ...Object.entries(LAYERS).map(everyFolderHasALayer),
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
      { pathNot: '^(reports/(cli|addons)|test)/' },
      { path: '^reports/cli/' },
    ),
    forbid(
      'nothing-imports-the-library-entries',
      'The entries are for other programs.',
      { pathNot: '^(reports/(api|addons)|test)/' },
      { path: '^reports/api/' },
    ),
    forbid(
      'runtime-knows-no-client',
      'The runtime gives code virtual time, whatever ZooKeeper client the code uses.',
      { path: '^sim/user-code/runtime/' },
      { path: '^sim/user-code/(?!runtime/)' },
    ),
    forbid(
      'npm-client-below-the-engine',
      'The engine at the root of sim/user-code puts the runtime and the client together.',
      { path: '^sim/user-code/npm-client/' },
      { path: '^sim/user-code/[^/]+$' },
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
      { pathNot: '^(scenarios/fuzz/|test/|reports/api/(fast-check\\.ts$|properties/))' },
      { path: 'node_modules/fast-check' },
    ),
    forbid(
      'zod-and-yaml-where-input-is-read',
      'Files, requests and the messages of a queue are read in scenarios/.',
      { pathNot: '^(scenarios|test)/' },
      { path: 'node_modules/(zod|yaml)/' },
    ),
    forbid(
      'node-modules-at-the-edge',
      "Node's own modules are for the command line, the library's entries, the site, the build and the folders in .io-folders.json.",
      { pathNot: `^(${IO_FOLDERS}|reports/(cli|api|addons|site|build)/|test/)` },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'checkers-read-the-trace',
      'A checker that looked into a server could share its mistake.',
      { path: '^sim/judge/checkers/' },
      { path: '^protocol/(election|leader|learner|processors|server|client)/' },
    ),
    forbid(
      'vitest-in-its-entry',
      'Only users of zabsim/vitest need vitest.',
      { pathNot: '^(reports/api/vitest\\.ts$|test/|vitest\\.config)' },
      { path: 'node_modules/vitest' },
    ),
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    // These need the packages of the site, which a clone may lack.
    exclude: { path: '^reports/site/(node_modules|dist|\\.vitepress)(/|$)' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: { extensions: ['.ts', '.js'] },
  },
};
